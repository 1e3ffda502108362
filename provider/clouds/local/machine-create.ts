// Creates a machine, or resumes the creation that an interrupted run started.
import { randomBytes } from "node:crypto";
import { chooseAddress } from "./address.js";
import { hasFile, putFiles } from "./archive.js";
import { isDeadOrRemoving } from "./container-gone.js";
import type { Core } from "./core.js";
import { EngineError, hasStatus, refused } from "./error.js";
import { copyImages, storedImages } from "./image-store.js";
import { digestOf, inputLabel, isOurs, type Labels, labelsOf, nameConflict, nameLabel, zoneLabel } from "./labels.js";
import { containerBody, dataFolders } from "./machine-container.js";
import { dropMachine } from "./machine-delete.js";
import { attachDisks } from "./machine-disks.js";
import { claimFile, machineFiles } from "./machine-files.js";
import { type Inspected, inspectMachine, machinesNamed } from "./machine-find.js";
import { type Machine, toMachine } from "./machine-read.js";
import type { MachineShape } from "./machine-shape.js";
import { startContainer, startMachine } from "./machine-start.js";
import { containerNameOf, dataVolumeName } from "./names.js";
import { readNetwork } from "./network.js";
import type { Owned } from "./ownership.js";
import { isOfOtherState, refuseOtherState, stateLabels } from "./ownership.js";
import { sweepMachineData } from "./sweep.js";

export interface MachineSpec extends Owned {
  readonly cluster: string;
  readonly name: string;
  readonly networkId: string;
  /** A machine with a fixed address is the only one of its name. Without one, a replacement may run alongside it. */
  readonly address: string | null;
  readonly zone: string | null;
  readonly image: string;
  readonly shape: MachineShape;
  readonly userData: Uint8Array;
  readonly hostname: string | null;
  readonly diskIds: readonly string[];
  /** Container name for a machine without a fixed address. */
  readonly nameFor: (id: string) => string;
  /** Further labels of its container. */
  readonly labels?: Labels;
}

export const newMachineId = (): string => `i-${randomBytes(6).toString("hex")}`;

const inputOf = (spec: MachineSpec): string =>
  digestOf(
    spec.networkId,
    spec.address,
    spec.zone,
    spec.image,
    spec.shape.cpus,
    spec.shape.memoryMib,
    Buffer.from(spec.userData).toString("base64"),
    spec.hostname,
  );

/** The container that an interrupted create with the same inputs left, or null. Removes other leftovers and dead containers. */
async function findResumable(core: Core, spec: MachineSpec, containerName: string): Promise<Inspected | null> {
  let found: Inspected | null = null;
  for (const row of await machinesNamed(core, spec.cluster, spec.name)) {
    // Check the claim before the status. A machine whose removal starts in between loses its claim and must not be adopted.
    const claimed = await hasFile(core, row.container, claimFile);
    const container = await core.find<Inspected>(`/containers/${row.container}/json`);
    if (!container) continue;
    const usable = !isDeadOrRemoving(container.State.Status);
    // Machines without a fixed address may share a name.
    if (spec.address === null && isOfOtherState(container.Config.Labels, spec)) continue;
    if (usable) refuseOtherState(container.Config.Labels, spec);
    if (usable && claimed) {
      if (spec.address === null) continue;
      throw refused(
        "local-owned-by-other-state",
        `Machine "${spec.name}" already exists`,
        `Container "${containerName}" (${row.id}) of cluster "${spec.cluster}" belongs to another Terraform state.`,
        `Use another cluster name or destroy that cluster. If its state is lost, remove the machine: docker rm -f ${containerName}`,
      );
    }
    if (usable && found === null && row.input === inputOf(spec)) found = container;
    else await dropMachine(core, spec.cluster, row.id, container);
  }
  return found;
}

async function checkNameFree(core: Core, cluster: string, containerName: string): Promise<void> {
  const taken = await core.find<{ Config: { Labels: Labels | null } }>(`/containers/${containerName}/json`);
  if (!taken || isOurs(taken.Config.Labels, cluster, "machine")) return;
  throw nameConflict(core.host, "container", containerName, taken.Config.Labels);
}

async function createVolumes(core: Core, spec: MachineSpec, id: string): Promise<void> {
  for (const folder of Object.keys(dataFolders)) {
    const name = dataVolumeName(spec.cluster, id, folder);
    await core.json("/volumes/create", {
      method: "POST",
      json: { Name: name, Labels: labelsOf(spec.cluster, "machine-data", id, { [nameLabel]: spec.name }) },
    });
  }
}

async function createContainer(
  core: Core,
  spec: MachineSpec,
  id: string,
  containerName: string,
  network: { name: string; cidr: string },
): Promise<string> {
  await createVolumes(core, spec, id);
  // Docker reserves an address only when the container starts, so choose it and create the container under one lock.
  return core.lock(`addresses:${spec.networkId}`, async () => {
    const address = await chooseAddress(core, network, spec.address);
    const body = await containerBody(core, {
      cluster: spec.cluster,
      id,
      image: spec.image,
      hostname: spec.hostname ?? spec.name,
      shape: spec.shape,
      network: network.name,
      address,
      labels: labelsOf(spec.cluster, "machine", id, {
        [nameLabel]: spec.name,
        [inputLabel]: inputOf(spec),
        ...stateLabels(spec),
        ...spec.labels,
        ...(spec.zone === null ? {} : { [zoneLabel]: spec.zone }),
      }),
    });
    const { Id } = await core.json<{ Id: string }>("/containers/create", { method: "POST", query: { name: containerName }, json: body });
    return Id;
  });
}

/** Like Promise.all, but fails only after both have ended, so that the cleanup finds all that they created. */
async function both<A, B>(a: A | Promise<A>, b: Promise<B>): Promise<readonly [A, B]> {
  await Promise.allSettled([a, b]);
  return [await a, await b];
}

const idOf = (found: Inspected): string => found.Config.Labels?.["honest-paas.dev/id"] ?? "";

export async function createMachine(core: Core, spec: MachineSpec): Promise<Machine> {
  return core.lock(`machine:${spec.cluster}:${spec.name}`, async () => {
    const network = await readNetwork(core, spec.networkId);
    if (!network)
      throw refused(
        "local-network-not-found",
        "Network not found",
        `Machine "${spec.name}" needs network ${spec.networkId}, which does not exist on ${core.host}.`,
        "Run terraform apply again to recreate the network.",
      );
    const fixedName = containerNameOf(spec.cluster, spec.name);
    const found = await findResumable(core, spec, fixedName);
    await sweepMachineData(core, spec.cluster, spec.name);
    const id = found ? idOf(found) : newMachineId();
    const containerName = spec.address === null ? containerNameOf(spec.cluster, spec.nameFor(id)) : fixedName;
    if (!found) await checkNameFree(core, spec.cluster, containerName);
    try {
      if (found === null || found.State.Status === "created") {
        const [container, disks] = await both(
          found?.Id ?? createContainer(core, spec, id, containerName, { name: network.engineName, cidr: network.cidr }),
          attachDisks(core, spec.cluster, id, spec.image, spec.diskIds),
        );
        const { gateway, internal } = network;
        await putFiles(
          core,
          container,
          machineFiles({ id, hostname: spec.hostname ?? spec.name, userData: spec.userData, disks, gateway, internal }),
        );
        await copyImages(core, container, await storedImages(core, spec.cluster));
        await startContainer(core, container, containerName);
      } else {
        await startMachine(core, spec.cluster, id, found);
      }
      const made = await inspectMachine(core, spec.cluster, id);
      if (!made)
        throw refused(
          "local-container-removed",
          `Machine "${spec.name}" was removed`,
          "Its container was removed while it was being created.",
          "Run terraform apply again.",
        );
      return await toMachine(core, made);
    } catch (cause) {
      throw await cleanUp(core, spec, id, cause);
    }
  });
}

/** Removes the remains of a failed create. The next create finds whatever cannot be removed now. */
async function cleanUp(core: Core, spec: MachineSpec, id: string, cause: unknown): Promise<unknown> {
  if (cause instanceof EngineError && cause.kind === "unreachable") return cause;
  const patient = core.withSignal(AbortSignal.timeout(30_000));
  try {
    await dropMachine(patient, spec.cluster, id, await inspectMachine(patient, spec.cluster, id));
  } catch (second) {
    if (!(second instanceof EngineError)) throw second;
  }
  if (hasStatus(cause, 404) && /no such image/i.test(cause.detail))
    return new EngineError("refused", {
      code: "local-image-not-found",
      what: `Image "${spec.image}" not found`,
      detail: `Machine "${spec.name}" needs this image, which does not exist on ${core.host}.`,
      fix: "Load the image into the Docker Engine first. Only honest-paas/machine:<version> images are built on demand (honest-paas image build).",
      cause,
    });
  return cause;
}
