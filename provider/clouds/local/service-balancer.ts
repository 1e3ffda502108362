// The load balancer of a Service: an HAProxy container with an address in the cluster's network, and its ports published on the Docker host.

import { text } from "node:stream/consumers";
import { sendDirectly } from "../../base/net/request.js";
import { chooseAddress } from "./address.js";
import type { BalancerInfo, BalancerRequest } from "./api/protocol.js";
import { putFiles } from "./archive.js";
import { removeContainer } from "./container-remove.js";
import type { Core } from "./core.js";
import { EngineError } from "./error.js";
import { digestOf, filterOf, inputLabel, type Labels, labelsOf, nameLabel } from "./labels.js";
import { machineConsole } from "./logs.js";
import type { Network } from "./network.js";
import { renderServiceHaproxy, type ServiceHaproxy } from "./service-haproxy-config.js";

export interface ServiceBalancerSpec extends BalancerRequest {
  readonly cluster: string;
  readonly name: string;
  readonly network: Network;
  readonly image: string;
  readonly publishedAddress: string;
}

interface Row {
  readonly Id: string;
  readonly State: string;
  readonly Labels: Labels;
  readonly Ports: readonly { readonly IP?: string; readonly PrivatePort: number; readonly PublicPort?: number }[] | null;
  readonly NetworkSettings: {
    readonly Networks: Readonly<Record<string, { readonly IPAMConfig: { readonly IPv4Address?: string } | null }>>;
  };
}

const configFile = "/etc/honest-local/haproxy.cfg";
const loadMs = 30_000;

const rowsOf = (core: Core, cluster: string, name?: string): Promise<readonly Row[]> =>
  core.json("/containers/json", {
    query: { all: true, filters: filterOf(cluster, "service-balancer", name === undefined ? {} : { [nameLabel]: name }) },
  });

const toInfo = ({ Labels, Ports, NetworkSettings }: Row): BalancerInfo => ({
  name: Labels[nameLabel] ?? "",
  address: Object.values(NetworkSettings.Networks)[0]?.IPAMConfig?.IPv4Address ?? "",
  published: Object.fromEntries(
    (Ports ?? []).flatMap(({ IP, PrivatePort, PublicPort }) =>
      PublicPort && !IP?.includes(":") ? [[PrivatePort, `${IP}:${PublicPort}`]] : [],
    ),
  ),
});

export const listServiceBalancers = async (core: Core, cluster: string): Promise<readonly BalancerInfo[]> =>
  (await rowsOf(core, cluster)).map(toInfo);

/** What cannot change while the container exists. Its image may be an older one: HAProxy behaves the same in all. */
const inputOf = ({ ports, publishedAddress }: ServiceBalancerSpec): string =>
  digestOf(publishedAddress, ...ports.map(({ port }) => port).sort());

/** A container that replaces `old` takes over its address. */
function create(core: Core, spec: ServiceBalancerSpec, old: Row | undefined): Promise<{ readonly id: string; readonly address: string }> {
  const { cluster, name, network } = spec;
  const each = <T>(value: T): Readonly<Record<string, T>> => Object.fromEntries(spec.ports.map(({ port }) => [`${port}/tcp`, value]));
  return core.lock(`addresses:${network.id}`, async () => {
    if (old) await removeContainer(core, old.Id);
    const address = await chooseAddress(core, { name: network.engineName, cidr: network.cidr }, (old && toInfo(old).address) || null);
    const { Id } = await core.json<{ Id: string }>("/containers/create", {
      method: "POST",
      query: { name: `${cluster}.lb.${name}` },
      json: {
        Image: spec.image,
        Entrypoint: ["haproxy", "-W", "-db", "-f", configFile],
        Cmd: [],
        StopSignal: "SIGTERM",
        ExposedPorts: each({}),
        Labels: labelsOf(cluster, "service-balancer", name, { [nameLabel]: name, [inputLabel]: inputOf(spec) }),
        HostConfig: {
          NetworkMode: network.engineName,
          // Docker chooses the ports, so a caller cannot occupy a well-known one.
          PortBindings: each([{ HostIp: spec.publishedAddress, HostPort: "" }]),
          CapDrop: ["ALL"],
          CapAdd: ["NET_BIND_SERVICE"],
          RestartPolicy: { Name: "unless-stopped" },
          LogConfig: { Type: "json-file", Config: { "max-size": "2m", "max-file": "2" } },
        },
        NetworkingConfig: { EndpointsConfig: { [network.engineName]: { IPAMConfig: { IPv4Address: address } } } },
      },
    });
    return { id: Id, address };
  });
}

/** null if HAProxy does not answer. */
const loadedRevision = (host: string, port: number): Promise<string | null> =>
  sendDirectly(new URL(`http://${host}:${port}`), { signal: AbortSignal.timeout(2_000) })
    .then(text)
    .catch(() => null);

/** HAProxy ignores the reload signal while it starts or reloads, so the signal is repeated until the new revision answers. */
async function load(core: Core, id: string, address: string, config: ServiceHaproxy, running: boolean): Promise<void> {
  const post = async (action: string, query = {}) => (await core.call(`/containers/${id}/${action}`, { method: "POST", query })).bytes();
  if (running && (await loadedRevision(address, config.revisionPort)) === config.revision) return;
  await putFiles(core, id, [
    { path: "/etc/honest-local", folder: true },
    { path: configFile, content: config.text },
  ]);
  if (!running)
    await post("start").catch(async (cause: unknown) => {
      // Another process may have taken its address. The next request creates it with a free one.
      if (cause instanceof EngineError && cause.kind === "answer") await removeContainer(core, id);
      throw cause;
    });
  const deadline = core.clock.now() + loadMs;
  for (let signalAt = running ? 0 : core.clock.now() + 5_000; core.clock.now() < deadline; await core.clock.sleep(100)) {
    if (core.clock.now() >= signalAt) {
      await post("kill", { signal: "SIGUSR2" });
      signalAt = core.clock.now() + 3_000;
    }
    if ((await loadedRevision(address, config.revisionPort)) === config.revision) return;
  }
  throw new EngineError("answer", {
    code: "local-balancer-not-serving",
    what: "Load balancer did not load its configuration",
    detail: (await machineConsole(core, id, 5)).trim(),
  });
}

/** Creates or updates it, and returns once it serves the spec. Only a change of its ports interrupts connections. */
export function putServiceBalancer(core: Core, spec: ServiceBalancerSpec): Promise<BalancerInfo> {
  return core.lock(`service-balancer:${spec.name}`, async () => {
    const [found] = await rowsOf(core, spec.cluster, spec.name);
    const usable = found && found.Labels[inputLabel] === inputOf(spec) && ["running", "created", "exited"].includes(found.State);
    const { id, address } = usable ? { id: found.Id, address: toInfo(found).address } : await create(core, spec, found);
    await load(core, id, address, renderServiceHaproxy(spec), usable === true && found.State === "running");
    const [serving] = await rowsOf(core, spec.cluster, spec.name);
    return serving ? toInfo(serving) : { name: spec.name, address, published: {} };
  });
}

/** Without a name, deletes all of the cluster. */
export const deleteServiceBalancer = (core: Core, cluster: string, name?: string): Promise<void> =>
  core.lock(`service-balancer:${name}`, async () => {
    for (const { Id } of await rowsOf(core, cluster, name)) await removeContainer(core, Id);
  });
