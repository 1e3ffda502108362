// The container of the local cloud API. It is the only one of a cluster that holds the Docker Engine's socket.
import { chooseAddress } from "./address.js";
import { type ApiConfig, configFile, disposableFile, readyFile, stateFolder } from "./api/protocol.js";
import { putFiles, readMachineFile } from "./archive.js";
import { isDeadOrRemoving, unlessGone } from "./container-gone.js";
import { removeContainer } from "./container-remove.js";
import type { Core } from "./core.js";
import { EngineError, refused } from "./error.js";
import { digestOf, inputLabel, isOurs, type Labels, labelsOf, nameConflict } from "./labels.js";
import { machineConsole } from "./logs.js";
import { readNetwork } from "./network.js";

export interface ApiSpec {
  readonly config: ApiConfig;
  /** An image of the Docker Engine with Node.js. */
  readonly image: string;
  /** The text of local-api.cjs. */
  readonly program: string;
  /** Path of the socket on the Docker host. */
  readonly socket: string;
  /** null: choose a free one. */
  readonly address: string | null;
}

const tokenLabel = "honest-paas.dev/token-sha256";

export interface ApiContainer {
  /** Tells the containers of two states apart; null if an earlier release created it. */
  readonly tokenSha256: string | null;
  readonly running: boolean;
  /** Digest of the spec that it was created from. */
  readonly input: string;
}

interface Inspected {
  readonly State: { readonly Status: string };
  readonly RestartCount: number;
  readonly Config: { readonly Labels: Labels | null };
}

const programFile = "/etc/honest-local/local-api.cjs";
const startMs = 120_000;

/** Also the name of its volume. The dot keeps it apart from the names of machines and load balancers. */
export const apiContainerName = (cluster: string): string => `${cluster}.cloud-api`;

export const apiInput = ({ config, image, program, socket }: Omit<ApiSpec, "address">): string =>
  digestOf(JSON.stringify(config), image, program, socket);

/** null if it does not exist. */
export async function readApiContainer(core: Core, cluster: string): Promise<ApiContainer | null> {
  const name = apiContainerName(cluster);
  const found = await core.find<Inspected>(`/containers/${name}/json`);
  if (!found) return null;
  if (!isOurs(found.Config.Labels, cluster, "api")) throw nameConflict(core.host, "container", name, found.Config.Labels);
  return {
    running: found.State.Status === "running",
    input: found.Config.Labels?.[inputLabel] ?? "",
    tokenSha256: found.Config.Labels?.[tokenLabel] ?? null,
  };
}

/** Lets the requests in flight finish first. */
export async function removeApiContainer(core: Core, cluster: string): Promise<void> {
  const name = apiContainerName(cluster);
  if (!(await readApiContainer(core, cluster))) return;
  await unlessGone(core, name, async () => (await core.call(`/containers/${name}/stop`, { method: "POST", query: { t: 30 } })).bytes());
  await removeContainer(core, name);
}

/** The provider may have no route into the Docker network, so the server writes a file once it listens. */
async function awaitServing(core: Core, name: string, socket: string): Promise<void> {
  for (const deadline = core.clock.now() + startMs; ; await core.clock.sleep(200)) {
    const found = await core.find<Inspected>(`/containers/${name}/json`);
    const alive = found !== null && found.RestartCount === 0 && !isDeadOrRemoving(found.State.Status) && found.State.Status !== "exited";
    if (alive && (await readMachineFile(core, name, readyFile)) !== null) return;
    if (alive && core.clock.now() < deadline) continue;
    throw new EngineError("refused", {
      code: "local-api-not-serving",
      what: "The local cloud API did not start",
      detail: `Container ${name} logged:\n${(await machineConsole(core, name, 20)).trim() || "(no output)"}`,
      fix: `Check that ${socket} is the Docker Engine's socket on the Docker host, or set docker_socket of honest_local_api.`,
    });
  }
}

/** Replaces the container, if there is one, and returns its address. Load balancers, disks and the API's volume stay. */
export async function startApiContainer(core: Core, spec: ApiSpec): Promise<string> {
  const { cluster, networkId } = spec.config;
  const name = apiContainerName(cluster);
  const network = await readNetwork(core, networkId);
  if (!network)
    throw refused(
      "local-network-not-found",
      "Network not found",
      `The local cloud API needs network ${networkId}, which does not exist on ${core.host}.`,
      "Run terraform apply again to recreate the network.",
    );
  await removeApiContainer(core, cluster);
  await core.json("/volumes/create", { method: "POST", json: { Name: name, Labels: labelsOf(cluster, "api", name) } });
  const address = await core.lock(`addresses:${networkId}`, async () => {
    const address = await chooseAddress(core, { name: network.engineName, cidr: network.cidr }, spec.address, true);
    await core.json("/containers/create", {
      method: "POST",
      query: { name },
      json: {
        Image: spec.image,
        Entrypoint: ["node", "--max-semi-space-size=2", programFile],
        Cmd: [],
        Labels: labelsOf(cluster, "api", name, { [inputLabel]: apiInput(spec), [tokenLabel]: spec.config.tokenSha256 }),
        HostConfig: {
          NetworkMode: network.engineName,
          // Unlike Binds, Mounts fails for a missing source instead of creating a directory there.
          Mounts: [
            { Type: "bind", Source: spec.socket, Target: "/var/run/docker.sock" },
            { Type: "volume", Source: name, Target: stateFolder },
          ],
          RestartPolicy: { Name: "unless-stopped" },
          LogConfig: { Type: "json-file", Config: { "max-size": "2m", "max-file": "2" } },
        },
        NetworkingConfig: { EndpointsConfig: { [network.engineName]: { IPAMConfig: { IPv4Address: address } } } },
      },
    });
    return address;
  });
  try {
    await putFiles(core, name, [
      { path: "/etc/honest-local", folder: true },
      { path: programFile, content: spec.program },
      { path: configFile, content: JSON.stringify(spec.config) },
    ]);
    await (await core.call(`/containers/${name}/start`, { method: "POST" })).bytes();
    await awaitServing(core, name, spec.socket);
  } catch (cause) {
    if (!(cause instanceof EngineError && cause.kind === "unreachable"))
      await removeContainer(core.withSignal(AbortSignal.timeout(15_000)), name);
    throw cause;
  }
  return address;
}

/** The disks that Kubernetes would delete with their claims, as the manager last reported them. */
export async function disposableDisks(core: Core, cluster: string): Promise<readonly string[]> {
  return JSON.parse((await readMachineFile(core, apiContainerName(cluster), disposableFile)) ?? "[]") as readonly string[];
}

export const dropApiVolume = (core: Core, cluster: string): Promise<unknown> => core.drop(`/volumes/${apiContainerName(cluster)}`);
