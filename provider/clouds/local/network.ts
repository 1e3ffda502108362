// One bridge network per cluster, without egress by default: a machine that connects to the service network before kube-proxy is up must
// not reach an outside host.

import { gatewayOf, overlaps, parseCidr, type Range } from "./address.js";
import type { Core } from "./core.js";
import { sweepElasticMachines } from "./elastic.js";
import { EngineError, hasStatus, refused } from "./error.js";
import { clashingRoute, formatRange } from "./host-routes.js";
import { describeOwner, digestOf, inputLabel, isOurs, type Labels, labelsOf, nameConflict, nameLabel } from "./labels.js";
import { dropMark, hasMark, setMark } from "./mark.js";
import { containerNameOf } from "./names.js";
import type { Owned } from "./ownership.js";
import { refuseOtherState, stateLabels } from "./ownership.js";
import { sweepCluster } from "./sweep.js";

export interface NetworkSpec extends Owned {
  readonly cluster: string;
  readonly name: string;
  readonly cidr: string;
  readonly internal: boolean;
  readonly mtu: number | null;
}
export interface Network {
  readonly id: string;
  /** The Docker network's name. */
  readonly engineName: string;
  readonly cidr: string;
  readonly gateway: string;
  readonly internal: boolean;
}

interface Found {
  readonly Id: string;
  readonly Name: string;
  readonly Options?: Readonly<Record<string, string>> | null;
  readonly IPAM: { readonly Config: readonly { readonly Subnet?: string; readonly Gateway?: string }[] | null };
  readonly Labels: Labels | null;
  readonly Containers?: Readonly<Record<string, { readonly Name: string }>> | null;
}

/**
 * Without masquerading, packets that leave the network get no reply, and machines have a default route that leads nowhere
 * (machine-files.ts). Docker's own "internal" option is not used: with br_netfilter, which is usual on container hosts, it drops all
 * packets with pod addresses, even between two machines.
 */
const masquerade = "com.docker.network.bridge.enable_ip_masquerade";

const toNetwork = (found: Found): Network => {
  const config = found.IPAM.Config?.[0];
  const range = parseCidr(config?.Subnet ?? "");
  return {
    id: found.Id,
    engineName: found.Name,
    cidr: config?.Subnet ?? "",
    gateway: config?.Gateway || (range ? gatewayOf(range) : ""),
    internal: found.Options?.[masquerade] === "false",
  };
};

const inputOf = (spec: NetworkSpec): string => digestOf(spec.cidr, spec.internal, spec.mtu);

/** Describes the Docker network that overlaps the range; "" if there is none. Docker's own error does not name it. */
async function overlapping(core: Core, range: Range): Promise<string> {
  const all = await core.json<readonly Found[]>("/networks");
  const hit = all.find((n) =>
    (n.IPAM.Config ?? []).some((c) => {
      const other = parseCidr(c.Subnet ?? "");
      return other !== null && overlaps(range, other);
    }),
  );
  return hit ? `Network "${hit.Name}" uses ${hit.IPAM.Config?.map((c) => c.Subnet).join(", ")}; ${describeOwner(hit.Labels)}.` : "";
}

const otherRange =
  "Choose another range: set cidr of honest_local_network, or vpc_config.cidr in a cluster spec. For honest-paas demo, another name (HONEST_DEMO_NAME) selects another range.";

/** Throws if the range overlaps a Docker network or a route of the Docker host. */
async function checkRangeFree(core: Core, cidr: string, name: string, cause?: EngineError): Promise<void> {
  const range = parseCidr(cidr);
  const network = range ? await overlapping(core, range) : "";
  const route = range && !network ? clashingRoute(core.host, range) : undefined;
  const who = route ? `The Docker host has a route to ${formatRange(route.range)} via ${route.device}.` : network;
  if (!who && !cause) return;
  throw new EngineError("refused", {
    code: "local-cidr-in-use",
    what: `CIDR range ${cidr} is already in use`,
    detail: [`Cannot create network "${name}" on ${core.host}${cause ? `: ${cause.detail}` : ""}.`, who].filter(Boolean).join(" "),
    fix: otherRange,
    cause,
  });
}

/** Creates the network, or adopts the one that an interrupted run created. */
export async function createNetwork(core: Core, spec: NetworkSpec): Promise<Network> {
  const name = containerNameOf(spec.cluster, spec.name);
  const existing = (await core.json<readonly Found[]>("/networks", { query: { filters: JSON.stringify({ name: [`^${name}$`] }) } })).find(
    (n) => n.Name === name,
  );
  if (existing) {
    if (!isOurs(existing.Labels, spec.cluster, "network")) throw nameConflict(core.host, "network", name, existing.Labels);
    refuseOtherState(existing.Labels, spec);
    if (await hasMark(core, spec.cluster, name))
      throw refused(
        "local-owned-by-other-state",
        `Network "${name}" already exists`,
        `Cluster "${spec.cluster}" already exists on ${core.host} and belongs to another Terraform state.`,
        "Use another cluster name or destroy that cluster first. If its state is lost, run honest-paas demo destroy, or remove every object labeled " +
          `honest-paas.dev/cluster=${spec.cluster}.`,
      );
    if (existing.Labels?.[inputLabel] === inputOf(spec)) return toNetwork(existing);
    // An interrupted run created it with other inputs. Nothing is attached to it yet.
    await removeNetwork(core, existing.Id, name);
  }
  await dropMark(core, spec.cluster, name);
  await checkRangeFree(core, spec.cidr, name);
  const range = parseCidr(spec.cidr);
  try {
    const { Id } = await core.json<{ Id: string }>("/networks/create", {
      method: "POST",
      json: {
        Name: name,
        CheckDuplicate: true,
        Driver: "bridge",
        IPAM: { Driver: "default", Config: [{ Subnet: spec.cidr, ...(range ? { Gateway: gatewayOf(range) } : {}) }] },
        Options: {
          [masquerade]: String(!spec.internal),
          ...(spec.mtu === null ? {} : { "com.docker.network.driver.mtu": String(spec.mtu) }),
        },
        Labels: labelsOf(spec.cluster, "network", name, { [nameLabel]: spec.name, [inputLabel]: inputOf(spec), ...stateLabels(spec) }),
      },
    });
    const made = await core.find<Found>(`/networks/${Id}`);
    if (!made)
      throw new EngineError("answer", {
        code: "local-network-not-found",
        what: `Network "${name}" was removed`,
        detail: "It was removed while it was being created.",
      });
    return toNetwork(made);
  } catch (cause) {
    // Another process took the range between the check and the create.
    if (cause instanceof EngineError && /overlap/i.test(cause.detail)) await checkRangeFree(core, spec.cidr, name, cause);
    throw cause;
  }
}

export async function readNetwork(core: Core, id: string): Promise<Network | null> {
  const found = await core.find<Found>(`/networks/${id}`);
  return found ? toNetwork(found) : null;
}

/** Reads the network and marks it as owned by a Terraform state. */
export async function claimNetwork(core: Core, cluster: string, id: string): Promise<Network | null> {
  const network = await readNetwork(core, id);
  if (network) await setMark(core, cluster, network.engineName);
  return network;
}

async function removeNetwork(core: Core, id: string, name: string): Promise<void> {
  try {
    await core.drop(`/networks/${id}`);
  } catch (cause) {
    if (!hasStatus(cause, 403, 409)) throw cause;
    const found = await core.find<Found>(`/networks/${id}`);
    const names = Object.values(found?.Containers ?? {}).map((c) => c.Name);
    throw new EngineError("refused", {
      code: "local-network-in-use",
      what: `Network "${name}" is in use`,
      detail: names.length > 0 ? `These containers are attached to it: ${names.join(", ")}.` : (cause as EngineError).detail,
      fix: "Remove them first. For containers that Terraform does not manage, run docker rm -f NAME.",
      cause,
    });
  }
}

export async function deleteNetwork(core: Core, cluster: string, id: string): Promise<void> {
  const found = await core.find<Found>(`/networks/${id}`);
  // Clean up after machines that were deleted outside Terraform; nothing else would. Delete the network last, so that the next run still
  // finds it after an interruption.
  await sweepElasticMachines(core, cluster);
  await sweepCluster(core, cluster);
  if (found) await dropMark(core, cluster, found.Name);
  if (found) await removeNetwork(core, id, found.Name);
}
