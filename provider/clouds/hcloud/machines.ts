// Elastic machines on Hetzner Cloud. A create request cannot choose the subnet, and the lowest free address may be that of a future control
// plane node. So a server is created off, attached to the workers' subnet and then started, as Terraform does without a public IP. Every
// list takes each new server one step further, so no call waits and a crash between the steps loses nothing.
import { CloudError, failureByStatus, type Host, hasCode, jsonOf, listed, operations, rejected, send, setting } from "../shared/http.js";
import type { Caller, CloudAccess, CloudFailure, CloudMachine, InstanceTypeInfo, MachineCloud, NewMachine } from "../shared/machines.js";

interface Server {
  readonly id: number;
  readonly name: string;
  readonly status: string;
  readonly created: string;
  readonly locked?: boolean;
  readonly labels: Readonly<Record<string, string>>;
  readonly location?: { readonly name: string };
  readonly server_type: { readonly name: string };
  readonly private_net?: readonly { readonly ip: string }[];
}

interface ApiError {
  readonly code: string;
  readonly message: string;
}

/** An action that failed after its request was accepted. */
interface FailedAction {
  readonly command: string;
  readonly error: ApiError;
}

type Call = <T>(method: string, path: string, body: object | undefined, signal: AbortSignal) => Promise<T>;

const labels = {
  elastic: "honest-paas/elastic",
  pool: "honest-paas/pool",
  revision: "honest-paas/revision",
  /** Until its first start. It tells a new server from one that was shut down. */
  new: "honest-paas/new",
} as const;

/** The most servers in a spread placement group. */
const placementGroupSize = 10;

const kinds: Readonly<Record<string, CloudFailure["kind"]>> = {
  resource_unavailable: "no-capacity",
  placement_error: "no-capacity",
  // The type is withdrawn, or does not fit the server.
  invalid_server_type: "no-capacity",
  resource_limit_exceeded: "quota",
  no_subnet_available: "quota",
  locked: "unavailable",
  maintenance: "unavailable",
};

function kindOf({ code, message }: ApiError): CloudFailure["kind"] | undefined {
  // A type that the location does not offer has no code of its own.
  if (code === "invalid_input" && message.includes("unsupported location for server type")) return "no-capacity";
  return Object.hasOwn(kinds, code) ? kinds[code] : undefined;
}

/** A server that cannot be created or started may work as another type. Its network or firewall would fail again. */
function failureOfAction({ name }: Server, { command, error }: FailedAction): CloudFailure {
  const byCommand = ["create_server", "start_server"].includes(command) ? "no-capacity" : "rejected";
  const message = `the action ${command} of ${name} failed: ${error.code}: ${error.message}`;
  return { kind: kindOf(error) === "quota" ? "quota" : byCommand, message };
}

function hcloudApi({ settings, credentials }: CloudAccess, { env }: Host): Call {
  return async <T>(method: string, path: string, data: object | undefined, signal: AbortSignal): Promise<T> => {
    const endpoint = env.HCLOUD_ENDPOINT || "https://api.hetzner.cloud/v1";
    const headers = { authorization: `Bearer ${setting(credentials, "token")}`, "content-type": "application/json" };
    const response = await send(`${endpoint}${path}`, {
      method,
      headers,
      body: data && JSON.stringify(data),
      ca: settings.ca,
      env,
      signal,
    });
    const content = jsonOf<T & { readonly error?: ApiError }>(response);
    if (response.status < 300) return content as T;
    const { code = `HTTP ${response.status}`, message = "" } = content?.error ?? {};
    const words = `${method} ${path.split("?")[0]}: ${code}: ${message}`;
    const kind = kindOf({ code, message });
    throw new CloudError(kind ? { kind, message: words } : failureByStatus(response, words), code);
  };
}

function stateOf({ status, labels: own }: Server): CloudMachine["state"] {
  if (status === "deleting") return "deleting";
  if (status === "running" || status === "migrating") return "running";
  return own[labels.new] === undefined && (status === "off" || status === "stopping") ? "stopped" : "creating";
}

const machineOf = (server: Server): CloudMachine => ({
  id: String(server.id),
  name: server.name,
  zone: server.location?.name ?? "",
  instanceType: server.server_type.name,
  pool: server.labels[labels.pool] ?? "",
  revision: server.labels[labels.revision] ?? "",
  state: stateOf(server),
  address: server.private_net?.[0]?.ip ?? null,
  createdAt: Date.parse(server.created),
});

/** The API takes an ID as a number and a name as a string. */
const idOrName = (value: string): number | string => (/^\d+$/.test(value) ? Number(value) : value);

function serverRequest({ cluster, clusterUid }: CloudAccess, machine: NewMachine, placementGroup: number | undefined): object {
  const { template } = machine;
  return {
    name: machine.name,
    server_type: machine.instanceType,
    image: idOrName(machine.image),
    location: machine.zone,
    user_data: machine.userData,
    start_after_create: false,
    placement_group: placementGroup,
    public_net: { enable_ipv4: template.public_ipv4 === "true", enable_ipv6: false },
    firewalls: listed(template.firewall_ids, template.own_firewall_ids).map((id) => ({ firewall: Number(id) })),
    ssh_keys: (JSON.parse(template.ssh_keys ?? "[]") as readonly string[]).map(idOrName),
    labels: {
      ...machine.tags,
      "honest-paas/cluster": cluster,
      "honest-paas/role": "worker",
      [labels.elastic]: clusterUid,
      [labels.pool]: machine.pool,
      [labels.revision]: machine.revision,
      [labels.new]: "",
    },
  };
}

async function describeType(call: Call, name: string, signal: AbortSignal): Promise<InstanceTypeInfo> {
  type ServerType = { readonly cores: number; readonly memory: number; readonly disk: number; readonly architecture: string };
  const path = `/server_types?${new URLSearchParams({ name })}`;
  const [type] = (await call<{ server_types: readonly ServerType[] }>("GET", path, undefined, signal)).server_types;
  if (!type) throw rejected(`Hetzner Cloud has no server type ${name}`);
  const architecture = type.architecture === "arm" ? "arm64" : "amd64";
  return { cpus: type.cores, memoryMib: Math.round(type.memory * 1024), gpus: 0, architecture, rootDiskGib: type.disk };
}

export function hcloudMachines(access: CloudAccess, caller: Caller, host: Host): MachineCloud {
  const call = hcloudApi(access, host);
  const run = operations(host, Object.values(access.credentials));

  async function servers(filter: Readonly<Record<string, string>>, signal: AbortSignal): Promise<readonly Server[]> {
    type Page = { readonly servers: readonly Server[]; readonly meta?: { readonly pagination?: { readonly next_page: number | null } } };
    const query = { ...filter, label_selector: `${labels.elastic}=${access.clusterUid}`, sort: "id", per_page: "50" };
    const all: Server[] = [];
    for (let page: number | null | undefined = 1; page; ) {
      const found: Page = await call<Page>("GET", `/servers?${new URLSearchParams({ ...query, page: String(page) })}`, undefined, signal);
      all.push(...found.servers);
      page = found.meta?.pagination?.next_page;
    }
    return all.filter((server) => server.labels[labels.elastic] === access.clusterUid);
  }

  function nextStep({ id, status, private_net = [], labels: own }: Server, signal: AbortSignal): Promise<unknown> {
    if (status === "running") {
      const { [labels.new]: _, ...others } = own;
      return call("PUT", `/servers/${id}`, { labels: others }, signal);
    }
    if (private_net.length > 0) return call("POST", `/servers/${id}/actions/poweron`, {}, signal);
    // Terraform's ID of a subnet is "NETWORK-RANGE".
    const [network, ip_range] = setting(access.settings, "worker_subnet_id").split("-");
    return call("POST", `/servers/${id}/actions/attach_to_network`, { network: Number(network), ip_range }, signal);
  }

  /** The server's status shows no failure: it only stays off. */
  async function failedAction({ id }: Server, signal: AbortSignal): Promise<FailedAction | undefined> {
    try {
      return (await call<{ actions: readonly FailedAction[] }>("GET", `/servers/${id}/actions?status=error`, undefined, signal)).actions[0];
    } catch (cause) {
      // The server was deleted after the list, which the next one shows.
      throw hasCode(cause, "not_found") ? new CloudError({ kind: "unavailable", message: (cause as CloudError).message }) : cause;
    }
  }

  async function advanced(server: Server, signal: AbortSignal): Promise<CloudMachine> {
    const machine = machineOf(server);
    if (server.labels[labels.new] === undefined || server.locked || !["off", "running"].includes(server.status)) return machine;
    try {
      const failed = server.status === "off" ? await failedAction(server, signal) : undefined;
      if (failed) return { ...machine, state: "failed", failure: failureOfAction(server, failed) };
      await nextStep(server, signal);
      return machine;
    } catch (cause) {
      if (!(cause instanceof CloudError) || cause.failure.retryAfterMs !== undefined) throw cause;
      const passes = cause.failure.kind === "unavailable" || hasCode(cause, "server_already_attached") || server.status === "running";
      return passes ? machine : { ...machine, state: "failed", failure: cause.failure };
    }
  }

  /** A server beyond the group's size runs without one. */
  async function placementGroupOf({ template }: NewMachine, signal: AbortSignal): Promise<number | undefined> {
    const id = setting(template, "placement_group_id");
    const found = await call<{ placement_group: { servers: readonly number[] } }>("GET", `/placement_groups/${id}`, undefined, signal);
    return found.placement_group.servers.length < placementGroupSize ? Number(id) : undefined;
  }

  async function create(machine: NewMachine, signal: AbortSignal): Promise<CloudMachine> {
    const [existing] = await servers({ name: machine.name }, signal);
    if (existing) return advanced(existing, signal);
    const request = serverRequest(access, machine, await placementGroupOf(machine, signal));
    // Names are unique in a project, so a request that races with an earlier one fails with 409, and the caller retries.
    return advanced((await call<{ server: Server }>("POST", "/servers", request, signal)).server, signal);
  }

  async function list(signal: AbortSignal): Promise<readonly CloudMachine[]> {
    const machines: CloudMachine[] = [];
    for (const server of await servers({}, signal))
      machines.push(caller === "manager" ? await advanced(server, signal) : machineOf(server));
    return machines;
  }

  /** The primary IP that was created with the server is deleted with it. */
  async function remove({ id }: CloudMachine, signal: AbortSignal): Promise<void> {
    await call("DELETE", `/servers/${id}`, undefined, signal).catch((cause: unknown) => {
      if (!hasCode(cause, "not_found")) throw cause;
    });
  }

  return {
    create: (machine, signal) => run(() => create(machine, signal)),
    list: (signal) => run(() => list(signal)),
    delete: (machine, signal) => run(() => remove(machine, signal)),
    describeType: (name, signal) => run(() => describeType(call, name, signal)),
  };
}
