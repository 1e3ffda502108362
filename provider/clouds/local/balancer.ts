// The load balancer: HAProxy with a fixed address on the machines' network. It also joins a network of its own, only to publish a port on
// the Docker host, which an internal network cannot do.
import { chooseAddress } from "./address.js";
import { hasFile, putFiles, readMachineFile } from "./archive.js";
import { setNetworks } from "./balancer-networks.js";
import { candidatePorts, isPortTaken, portTaken } from "./balancer-port.js";
import { isDeadOrRemoving } from "./container-gone.js";
import { removeContainer } from "./container-remove.js";
import type { Core } from "./core.js";
import { EngineError, hasStatus, refused } from "./error.js";
import { execIn } from "./exec.js";
import { type Listener, parseHaproxy, renderHaproxy, renderServerState, serverStateFile } from "./haproxy-config.js";
import { filterOf, idLabel, isOurs, type Labels, labelsOf, nameConflict, nameLabel } from "./labels.js";
import { machineConsole } from "./logs.js";
import { containerNameOf } from "./names.js";
import { readNetwork } from "./network.js";
import type { Owned } from "./ownership.js";
import { refuseOtherState, stateLabels } from "./ownership.js";

export interface BalancerSpec extends Listener, Owned {
  readonly cluster: string;
  readonly name: string;
  readonly networkId: string;
  readonly address: string;
  readonly image: string;
  /** null: choose a free port. */
  readonly publishedPort: number | null;
  readonly publishedAddress: string;
}

export interface Balancer extends Listener {
  readonly id: string;
  readonly container: string;
  readonly image: string;
  readonly running: boolean;
  readonly publishedPort: number;
  readonly publishedAddress: string;
}

interface Inspected {
  readonly Id: string;
  readonly Name: string;
  readonly State: { readonly Status: string; readonly Running: boolean; readonly Paused: boolean; readonly ExitCode: number };
  readonly Config: { readonly Image: string; readonly Labels: Labels | null };
  readonly HostConfig: {
    readonly PortBindings: Readonly<Record<string, readonly { readonly HostIp: string; readonly HostPort: string }[]>> | null;
  };
}

const configFile = "/etc/honest-local/haproxy.cfg";
const nextConfigFile = "/etc/honest-local/haproxy.next.cfg";
const claimFile = "/etc/honest-local/claimed";
const edgeName = (container: string): string => `${container}-public`;

const configFiles = (path: string, listener: Listener, before = listener.backends) => [
  { path: "/etc/honest-local", folder: true as const },
  { path, content: renderHaproxy(listener) },
  { path: serverStateFile, content: renderServerState(listener, before) },
];

async function ensureEdge(core: Core, spec: BalancerSpec, container: string): Promise<string> {
  const name = edgeName(container);
  const found = await core.find<{ Id: string; Labels: Labels | null }>(`/networks/${name}`);
  if (found) {
    if (isOurs(found.Labels, spec.cluster, "balancer-network")) return name;
    throw nameConflict(core.host, "network", name, found.Labels);
  }
  await core.json("/networks/create", {
    method: "POST",
    json: {
      Name: name,
      CheckDuplicate: true,
      Driver: "bridge",
      Labels: labelsOf(spec.cluster, "balancer-network", name, { [nameLabel]: spec.name }),
    },
  });
  return name;
}

/** Removes a container left by a killed run. Throws if it belongs to a Terraform state or was not created by honest-paas. */
async function removeLeftover(core: Core, spec: BalancerSpec, container: string): Promise<void> {
  const found = await core.find<Inspected>(`/containers/${container}/json`);
  if (!found) return;
  if (!isOurs(found.Config.Labels, spec.cluster, "balancer")) throw nameConflict(core.host, "container", container, found.Config.Labels);
  if (!isDeadOrRemoving(found.State.Status)) refuseOtherState(found.Config.Labels, spec);
  if (!isDeadOrRemoving(found.State.Status) && (await hasFile(core, found.Id, claimFile)))
    throw refused(
      "local-owned-by-other-state",
      `Load balancer "${spec.name}" already exists`,
      `Container "${container}" of cluster "${spec.cluster}" belongs to another Terraform state.`,
      `Use another cluster name or destroy that cluster. If its state is lost, remove the load balancer: docker rm -f ${container}`,
    );
  await removeContainer(core, found.Id);
}

async function runContainer(core: Core, spec: BalancerSpec, container: string, id: string, port: number): Promise<void> {
  const network = await readNetwork(core, spec.networkId);
  if (!network)
    throw refused(
      "local-network-not-found",
      "Network not found",
      `Load balancer "${spec.name}" needs network ${spec.networkId}, which does not exist on ${core.host}.`,
      "Run terraform apply again to recreate the network.",
    );
  const edge = await ensureEdge(core, spec, container);
  await core.lock(`addresses:${spec.networkId}`, async () => {
    const address = await chooseAddress(core, { name: network.engineName, cidr: network.cidr }, spec.address);
    await core.json("/containers/create", {
      method: "POST",
      query: { name: container },
      json: {
        Image: spec.image,
        Hostname: container.slice(0, 63),
        Entrypoint: ["haproxy", "-W", "-db", "-f", configFile],
        Cmd: [],
        StopSignal: "SIGUSR1",
        ExposedPorts: { [`${spec.port}/tcp`]: {} },
        Labels: labelsOf(spec.cluster, "balancer", id, { [nameLabel]: spec.name, ...stateLabels(spec) }),
        HostConfig: {
          NetworkMode: edge,
          PortBindings: { [`${spec.port}/tcp`]: [{ HostIp: spec.publishedAddress, HostPort: String(port) }] },
          Tmpfs: { "/run": "" },
          // It must not route between the cluster's network and a management network.
          Sysctls: { "net.ipv4.ip_forward": "0" },
          // Unlike a machine, it has no disks to set up first, so Docker may restart it.
          RestartPolicy: { Name: "unless-stopped" },
          LogConfig: { Type: "json-file", Config: { "max-size": "2m", "max-file": "2" } },
        },
        NetworkingConfig: { EndpointsConfig: { [edge]: {} } },
      },
    });
    const joined = await core.call(`/networks/${spec.networkId}/connect`, {
      method: "POST",
      json: { Container: container, EndpointConfig: { IPAMConfig: { IPv4Address: address } } },
    });
    await joined.bytes();
  });
  await setNetworks(core, container, spec.otherNetworkIds ?? [], []);
  await putFiles(core, container, configFiles(configFile, spec));
  await start(core, container);
}

async function start(core: Core, container: string): Promise<void> {
  await (await core.call(`/containers/${container}/start`, { method: "POST" })).bytes();
  await core.clock.sleep(300);
  const now = await core.find<Inspected>(`/containers/${container}/json`);
  if (now?.State.Running && now.State.Status !== "restarting") return;
  throw new EngineError("refused", {
    code: "local-container-exited",
    what: `Load balancer "${container}" exited immediately`,
    detail: `haproxy exited with code ${now?.State.ExitCode ?? "unknown"}:\n${(await machineConsole(core, container, 20)).trim() || "(no output)"}`,
    fix: "Check that the image contains haproxy and that each backend has the form address:port.",
  });
}

/** Starts the container on the first candidate port that is free. */
async function place(core: Core, spec: BalancerSpec, container: string, id: string): Promise<void> {
  const ports = spec.publishedPort === null ? [...candidatePorts(container)] : [spec.publishedPort];
  for (const [n, port] of ports.entries()) {
    try {
      return await runContainer(core, spec, container, id, port);
    } catch (cause) {
      await removeContainer(core.withSignal(AbortSignal.timeout(15_000)), container);
      if (hasStatus(cause, 404) && /no such image/i.test(cause.detail))
        throw refused(
          "local-image-not-found",
          `Image "${spec.image}" not found`,
          `Load balancer "${spec.name}" needs this image, which does not exist on ${core.host}.`,
          "Load the image into the Docker Engine first. Only honest-paas/machine:<version> images are built on demand.",
        );
      if (!isPortTaken(cause)) throw cause;
      if (n === ports.length - 1) throw await portTaken(core, spec.publishedAddress, port, cause);
    }
  }
}

async function dropEdge(core: Core, cluster: string, container: string): Promise<void> {
  const name = edgeName(container);
  const found = await core.find<{ Labels: Labels | null }>(`/networks/${name}`);
  if (found && isOurs(found.Labels, cluster, "balancer-network")) await core.drop(`/networks/${name}`);
}

export async function createBalancer(core: Core, spec: BalancerSpec, id: string): Promise<Balancer> {
  const container = containerNameOf(spec.cluster, spec.name);
  await removeLeftover(core, spec, container);
  try {
    await place(core, spec, container, id);
  } catch (cause) {
    if (!(cause instanceof EngineError && cause.kind === "unreachable"))
      await dropEdge(core.withSignal(AbortSignal.timeout(15_000)), spec.cluster, container);
    throw cause;
  }
  return mustRead(core, spec.cluster, id);
}

const find = async (core: Core, cluster: string, id: string): Promise<Inspected | null> => {
  const rows = await core.json<readonly { readonly Id: string }[]>("/containers/json", {
    query: { all: true, filters: filterOf(cluster, "balancer", { [idLabel]: id }) },
  });
  return rows[0] ? core.find<Inspected>(`/containers/${rows[0].Id}/json`) : null;
};

export async function readBalancer(core: Core, cluster: string, id: string): Promise<Balancer | null> {
  const found = await find(core, cluster, id);
  if (!found || isDeadOrRemoving(found.State.Status)) return null;
  const [binding] = Object.values(found.HostConfig.PortBindings ?? {})[0] ?? [];
  const config = await readMachineFile(core, found.Id, configFile);
  const listener = parseHaproxy(config ?? "");
  return {
    id,
    container: found.Name.replace("/", ""),
    image: found.Config.Image,
    running: found.State.Running && !found.State.Paused,
    publishedPort: Number(binding?.HostPort ?? 0),
    publishedAddress: binding?.HostIp ?? "",
    ...listener,
    port: listener?.port ?? 0,
    backends: listener?.backends ?? {},
  };
}

/** Reads the load balancer and marks it as owned by a Terraform state, which distinguishes it from the leftover of a killed run. */
export async function claimBalancer(core: Core, cluster: string, id: string): Promise<Balancer | null> {
  const balancer = await readBalancer(core, cluster, id);
  if (!balancer || (await hasFile(core, balancer.container, claimFile))) return balancer;
  try {
    await putFiles(core, balancer.container, [{ path: claimFile, content: "" }]);
    return balancer;
  } catch (cause) {
    // removed meanwhile
    if (hasStatus(cause, 404)) return null;
    throw cause;
  }
}

async function mustRead(core: Core, cluster: string, id: string): Promise<Balancer> {
  const balancer = await readBalancer(core, cluster, id);
  if (balancer) return balancer;
  throw refused(
    "local-container-removed",
    "Load balancer was removed",
    "Its container was removed during the operation.",
    "Run terraform apply again.",
  );
}

/** Validates the new configuration, then reloads HAProxy without dropping connections. */
async function reload(core: Core, { container, backends }: Balancer, listener: Listener): Promise<void> {
  await putFiles(core, container, configFiles(nextConfigFile, listener));
  const checked = await execIn(core, container, ["haproxy", "-c", "-f", nextConfigFile]);
  if (checked.code !== 0)
    throw refused(
      "local-balancer-config-invalid",
      "Invalid haproxy configuration",
      (checked.stderr || checked.stdout).trim(),
      "Check that each backend has the form address:port and that its name contains only letters, digits, dots and dashes.",
    );
  await putFiles(core, container, configFiles(configFile, listener, backends));
  await (await core.call(`/containers/${container}/kill`, { method: "POST", query: { signal: "SIGUSR2" } })).bytes();
}

/** Applies the spec by a reload, or recreates the container at the same address if the image or a port changed. */
export async function updateBalancer(core: Core, spec: BalancerSpec, id: string): Promise<Balancer> {
  const now = await mustRead(core, spec.cluster, id);
  const port = spec.publishedPort ?? now.publishedPort;
  if (now.image !== spec.image || now.publishedPort !== port || now.publishedAddress !== spec.publishedAddress || now.port !== spec.port) {
    await removeContainer(core, now.container);
    await place(core, { ...spec, publishedPort: port }, now.container, id);
    return mustRead(core, spec.cluster, id);
  }
  const before = (now.otherNetworkIds ?? []).filter((network) => network !== spec.networkId);
  await setNetworks(core, now.container, spec.otherNetworkIds ?? [], before);
  if (now.running) await reload(core, now, spec);
  else {
    const paused = (await find(core, spec.cluster, id))?.State.Paused === true;
    if (paused) await (await core.call(`/containers/${now.container}/unpause`, { method: "POST" })).bytes();
    else {
      await putFiles(core, now.container, configFiles(configFile, spec));
      try {
        await start(core, now.container);
      } catch (cause) {
        throw isPortTaken(cause) ? await portTaken(core, spec.publishedAddress, port, cause) : cause;
      }
    }
    if (paused) await reload(core, now, spec);
  }
  return mustRead(core, spec.cluster, id);
}

export async function deleteBalancer(core: Core, cluster: string, name: string, id: string): Promise<void> {
  const found = await find(core, cluster, id);
  // Delete its network first, which needs the container stopped. After an interruption the next run still finds the container.
  if (found) await (await core.call(`/containers/${found.Id}/stop`, { method: "POST", query: { t: 1 } })).bytes();
  await dropEdge(core, cluster, found ? found.Name.replace("/", "") : containerNameOf(cluster, name));
  if (found) await removeContainer(core, found.Id);
}
