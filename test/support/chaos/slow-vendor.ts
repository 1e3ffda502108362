// A fake provider for the slow API, with the schema and behaviour of OpenStack's: tags are a second request, a create waits for the
// machine, values that the API does not return are kept from the state, and a conflict is reported with its status. It runs as a separate
// process (slow-vendor-main.ts) that may be killed at any time.
import { setTimeout as sleep } from "node:timers/promises";
import type { Diagnostic } from "../../../provider/terraform/framework/diagnostic.js";
import type { Context, DataSource, Provider, Resource, StateResponse } from "../../../provider/terraform/framework/resource.js";
import type { Attribute } from "../../../provider/terraform/framework/schema.js";
import { BigDecimal, isUnknown, type ObjectValue, unknown, type Value } from "../../../provider/terraform/framework/value.js";
import { attributes, kept, settledObject } from "../fakes/providers/from-schema.js";
import type { CloudSchema } from "../fixtures/cloud-schema.js";
import { vendorError, vendorWarning } from "../fixtures/vendor-diagnostic.js";
import type { CloudObject, Fault, Values } from "./slow-cloud.js";

type Shown = Pick<CloudObject, "id" | "values"> & { readonly status: string };
type Attributes = Readonly<Record<string, Attribute>>;

/** What only another object can have; nested ones by the name of their block. */
const replace: Readonly<Record<string, readonly string[]>> = {
  openstack_networking_subnet_v2: ["network_id", "cidr"],
  openstack_networking_port_v2: ["network_id"],
  openstack_networking_router_interface_v2: ["router_id", "subnet_id"],
  openstack_networking_secgroup_rule_v2: ["security_group_id", "direction", "ethertype", "protocol", "port_range_min", "port_range_max"],
  openstack_networking_floatingip_v2: ["pool"],
  openstack_blockstorage_volume_v3: ["availability_zone", "volume_type"],
  openstack_compute_instance_v2: ["image_id", "user_data", "availability_zone", "config_drive", "network", "scheduler_hints"],
  openstack_compute_servergroup_v2: ["name", "policies"],
  openstack_compute_volume_attach_v2: ["instance_id", "volume_id"],
  openstack_lb_loadbalancer_v2: ["vip_subnet_id", "vip_address"],
  openstack_lb_listener_v2: ["loadbalancer_id", "protocol", "protocol_port"],
  openstack_lb_pool_v2: ["listener_id", "protocol"],
  openstack_lb_monitor_v2: ["pool_id", "type"],
  openstack_lb_member_v2: ["pool_id", "address", "protocol_port"],
};
/** A read does not bring these back. */
const notTold = ["user_data", "scheduler_hints", "config_drive", "enable_online_resize", "delete_default_rules"];
/** Ids that the client can tell beforehand. */
const idOf: Readonly<Record<string, (values: Values) => string>> = {
  openstack_compute_volume_attach_v2: ({ instance_id, volume_id }) => `${instance_id}/${volume_id}`,
};
const waited = ["openstack_compute_instance_v2", "openstack_lb_loadbalancer_v2"];

/** As JSON, without what is not known. */
function known(value: Value): unknown {
  if (value instanceof BigDecimal) return Number(value.text);
  if (value === null || typeof value !== "object" || isUnknown(value)) return value;
  if (Array.isArray(value)) return value.filter((item) => !isUnknown(item)).map((item) => known(item as Value));
  return Object.fromEntries(
    Object.entries(value as ObjectValue)
      .filter(([, item]) => item !== null && !isUnknown(item))
      .map(([name, item]) => [name, known(item)]),
  );
}

/** What the API says, with unknowns where it says nothing and the vendor fills in. */
function shaped(all: Attributes, values: Values): ObjectValue {
  const one = ([name, of]: readonly [string, Attribute]): readonly [string, Value] => {
    const value = values[name] as Value | undefined;
    if (of.nested && Array.isArray(value)) {
      const { attributes: inner } = of.nested;
      return [name, value.map((item) => shaped(inner, item as unknown as Values))];
    }
    return [name, value ?? (of.computed ? unknown : null)];
  };
  return Object.fromEntries(Object.entries(all).map(one));
}

interface Reply {
  readonly status: number;
  readonly body: unknown;
}

class Client {
  constructor(private readonly url: string) {}

  async send(method: string, path: string, signal: AbortSignal | null, values?: unknown): Promise<Reply> {
    const body = values === undefined ? {} : { body: JSON.stringify(values) };
    const response = await fetch(`${this.url}/${path}`, { method, ...body, ...(signal ? { signal } : {}) });
    const text = await response.text();
    return { status: response.status, body: text === "" ? null : JSON.parse(text) };
  }
}

const refused = (method: string, path: string, { status, body }: Reply): Diagnostic =>
  vendorError(
    `Error of ${method}`,
    `Expected HTTP response code [200 201 204] when accessing [${method} ${path}], but got ${status} instead: ${body}`,
  );
const broken = (what: string, cause: unknown): Diagnostic =>
  vendorError(`Error of ${what}`, `${cause instanceof Error ? `${cause.message}: ${String(cause.cause ?? "")}` : String(cause)}`);

/** What a real plugin's bug looks like from outside. */
function suffer(fault: Fault): Promise<never> | undefined {
  if (fault === "panic") {
    process.stderr.write("panic: runtime error: invalid memory address or nil pointer dereference\n\ngoroutine 1 [running]:\n");
    process.exit(2);
  }
  return fault === "hang" ? new Promise(() => undefined) : undefined;
}

function resource(type: string, all: Attributes, client: Client): Resource {
  const path = (id: Value | undefined): string => `${type}/${encodeURIComponent(String(id))}`;
  const isMachine = type === "openstack_compute_instance_v2";
  const stateOf = ({ id, values, status }: Shown, before: ObjectValue): ObjectValue => {
    const { id: _, ...shape } = shaped(all, isMachine ? { ...values, power_state: status.toLowerCase() } : values);
    const told = Object.fromEntries(notTold.filter((name) => name in all).map((name) => [name, before[name] ?? null]));
    return settledObject(all, { ...shape, ...told, id }, id);
  };
  /** What the API knows of others of an object: machines of a group, members of a pool. */
  const more = async (id: string): Promise<Values> => {
    if (type !== "openstack_compute_servergroup_v2") return {};
    const { body } = await client.send("GET", "openstack_compute_instance_v2", null);
    const hints = ({ values }: Shown) => (values.scheduler_hints ?? []) as readonly { readonly group?: string }[];
    return { members: (body as readonly Shown[]).filter((one) => hints(one)[0]?.group === id).map((one) => one.id) };
  };
  const look = async (id: Value | undefined, signal: AbortSignal | null): Promise<Shown | null> => {
    const { status, body } = await client.send("GET", path(id), signal);
    if (status === 404) return null;
    const shown = body as Shown;
    return { ...shown, values: { ...shown.values, ...(await more(shown.id)) } };
  };

  async function create(planned: ObjectValue, { signal }: Context): Promise<StateResponse> {
    const { tags, id: _, ...args } = known(planned) as Values;
    const made = idOf[type];
    const reply = await client.send("POST", type, signal, { ...args, ...(made ? { id: made(args) } : {}) });
    if (reply.status >= 400) return { state: null, diagnostics: [refused("POST", type, reply)] };
    const { id, fault } = reply.body as { readonly id: string; readonly fault?: Fault };
    await suffer(fault ?? "warn");
    if (tags !== undefined) await client.send("PATCH", path(id), signal, { tags });
    let seen = await look(id, signal);
    while (seen && waited.includes(type) && seen.status !== "ACTIVE") {
      await sleep(50);
      seen = await look(id, signal);
    }
    if (!seen) return { state: null, diagnostics: [vendorError("Gone", `${type} ${id} vanished while it was made`)] };
    const diagnostics = fault === "warn" ? [vendorWarning("Deprecated", `${type} will be another in the next version`)] : [];
    return { state: stateOf(seen, planned), diagnostics };
  }

  return {
    name: type,
    schema: { version: 0, description: "As the vendor says.", attributes: all },
    async plan({ prior, proposed, config }) {
      if (proposed === null) return { planned: null };
      const planned = prior === null ? proposed : kept(proposed, prior, config ?? {});
      return { planned: isMachine ? { ...planned, power_state: "active" } : planned };
    },
    async create({ planned }, context) {
      try {
        return await create(planned, context);
      } catch (cause) {
        return { state: null, diagnostics: [broken(`POST ${type}`, cause)] };
      }
    },
    async read({ state }) {
      try {
        const seen = await look(state.id, null);
        return { state: seen && stateOf(seen, state) };
      } catch (cause) {
        return { state, diagnostics: [broken(`GET ${type}`, cause)] };
      }
    },
    async update({ prior, planned }, { signal }) {
      try {
        const reply = await client.send("PATCH", path(prior?.id), signal, known(planned));
        if (reply.status >= 400) return { state: prior, diagnostics: [refused("PATCH", path(prior?.id), reply)] };
        const seen = await look(prior?.id, signal);
        return { state: seen && stateOf(seen, planned) };
      } catch (cause) {
        return { state: prior, diagnostics: [broken(`PATCH ${type}`, cause)] };
      }
    },
    async delete({ prior }, { signal }) {
      try {
        const reply = await client.send("DELETE", path(prior.id), signal);
        if (reply.status < 400 || reply.status === 404) return { state: null };
        return { state: prior, diagnostics: [refused("DELETE", path(prior.id), reply)] };
      } catch (cause) {
        return { state: prior, diagnostics: [broken(`DELETE ${type}`, cause)] };
      }
    },
  };
}

/** All members of a pool as one resource, of which only the read is of use here. */
function membersOf(client: Client): Resource {
  const none = async (): Promise<StateResponse> => ({
    state: null,
    diagnostics: [vendorError("Not here", "openstack_lb_members_v2 is only read")],
  });
  const member = { id: text, address: text, protocol_port: { ...text, type: "number" } as Attribute };
  return {
    name: "openstack_lb_members_v2",
    schema: {
      version: 0,
      description: "As the vendor says.",
      attributes: {
        id: { type: "string", computed: true, description: "Id." },
        pool_id: { type: "string", required: true, description: "As the vendor says." },
        member: { nested: { mode: "set", attributes: member }, optional: true, computed: true, description: "As the vendor says." },
      },
    },
    async read({ state }) {
      try {
        const { body } = await client.send("GET", "openstack_lb_member_v2", null);
        const all = (body as readonly Shown[]).filter(({ values }) => values.pool_id === state.id);
        const member = all.map(({ id, values: { address, protocol_port } }) => ({ id, address, protocol_port }) as ObjectValue);
        return { state: { ...state, member } };
      } catch (cause) {
        return { state, diagnostics: [broken("GET openstack_lb_members_v2", cause)] };
      }
    },
    create: none,
    update: none,
    delete: none,
  };
}

const text: Attribute = { type: "string", optional: true, computed: true, description: "As the vendor says." };

/** What data sources can be asked for, beside what stands on the object itself. */
function asked(type: string, { id, values, status }: Shown, servers: readonly Shown[], monitors: readonly Shown[]): Values {
  if (type === "openstack_lb_pool_v2") {
    const monitor = monitors.find((one) => one.values.pool_id === id);
    return { ...values, id, pool_id: id, healthmonitor_id: monitor?.id ?? "" };
  }
  if (type === "openstack_networking_port_v2") {
    const server = servers.find((one) => ((one.values.network ?? []) as readonly { port?: string }[])[0]?.port === id);
    return { ...values, id, port_id: id, device_id: server?.id ?? "" };
  }
  if (type === "openstack_networking_router_interface_v2")
    return { ...values, id, port_id: id, device_id: values.router_id, device_owner: "network:router_interface" };
  if (type === "openstack_blockstorage_volume_v3") return { ...values, id, status: "available" };
  if (type === "openstack_lb_loadbalancer_v2")
    return { ...values, id, loadbalancer_id: id, provisioning_status: status === "ACTIVE" ? status : "PENDING_CREATE" };
  if (type === "openstack_networking_secgroup_v2") return { ...values, id, secgroup_id: id };
  return { ...values, id };
}

interface Source {
  readonly name: string;
  /** Types of the objects that it finds. */
  readonly of: readonly string[];
  /** Answers with a list of ids. */
  readonly many?: true;
  readonly attributes: readonly string[];
}

function dataSource({ name, of, many, attributes: names }: Source, client: Client): DataSource {
  const attribute = (one: string): readonly [string, Attribute] => [
    one,
    one === "external"
      ? { type: "bool", optional: true, computed: true, description: "As the vendor says." }
      : one === "protocol_port"
        ? { type: "number", optional: true, computed: true, description: "As the vendor says." }
        : text,
  ];
  const schema: Attributes = {
    ...Object.fromEntries(names.map(attribute)),
    id: text,
    ...(many ? { ids: { type: { list: "string" }, computed: true, description: "As the vendor says." } } : {}),
  };
  return {
    name,
    schema: { version: 0, description: "As the vendor says.", attributes: schema },
    async read({ config }) {
      if (config.external === true) return { state: { ...nulls(schema), ...config, id: "public" } };
      try {
        const lists = await Promise.all([...of, ...besides].map(async (type) => (await client.send("GET", type, null)).body));
        const [servers = [], monitors = []] = lists.splice(of.length) as readonly (readonly Shown[])[];
        const all = lists.flatMap((body, n) => (body as readonly Shown[]).map((shown) => asked(of[n] ?? "", shown, servers, monitors)));
        const wanted = Object.entries(config).filter(([, value]) => value !== null);
        const found = all.filter((values) => wanted.every(([key, value]) => String(values[key]) === String(value)));
        if (many) return { state: { ...nulls(schema), ...config, id: "list", ids: found.map(({ id }) => String(id)) } };
        const [first, second] = found;
        if (second)
          return {
            state: null,
            diagnostics: [vendorError("Your query returned more than one result", `${name}: ${found.map(({ id }) => id).join(", ")}`)],
          };
        if (!first) return { state: null, diagnostics: [vendorError("Your query returned no results", name)] };
        const values = Object.keys(schema).map((key) => [key, (first[key] as Value | undefined) ?? null] as const);
        return { state: Object.fromEntries(values) };
      } catch (cause) {
        return { state: null, diagnostics: [broken(`GET ${name}`, cause)] };
      }
    },
  };
}

/** What others say of an object. */
const besides = ["openstack_compute_instance_v2", "openstack_lb_monitor_v2"];

const nulls = (schema: Attributes): ObjectValue => Object.fromEntries(Object.keys(schema).map((name) => [name, null]));

const port = "openstack_networking_port_v2";
const portFields = ["name", "network_id", "device_id", "device_owner", "port_id"];
const sources: readonly Source[] = [
  { name: "openstack_networking_network_v2", of: ["openstack_networking_network_v2"], attributes: ["name", "external"] },
  { name: "openstack_networking_router_v2", of: ["openstack_networking_router_v2"], attributes: ["name"] },
  { name: "openstack_networking_secgroup_v2", of: ["openstack_networking_secgroup_v2"], attributes: ["name", "secgroup_id"] },
  {
    name: "openstack_networking_floatingip_v2",
    of: ["openstack_networking_floatingip_v2"],
    attributes: ["description", "address", "port_id"],
  },
  { name: "openstack_networking_port_ids_v2", of: [port, "openstack_networking_router_interface_v2"], many: true, attributes: portFields },
  { name: port, of: [port], attributes: portFields },
  { name: "openstack_networking_subnet_ids_v2", of: ["openstack_networking_subnet_v2"], many: true, attributes: ["name", "network_id"] },
  { name: "openstack_blockstorage_volume_v3", of: ["openstack_blockstorage_volume_v3"], attributes: ["name", "status"] },
  { name: "openstack_compute_servergroup_v2", of: ["openstack_compute_servergroup_v2"], attributes: ["name"] },
  {
    name: "openstack_lb_loadbalancer_v2",
    of: ["openstack_lb_loadbalancer_v2"],
    attributes: ["name", "loadbalancer_id", "provisioning_status"],
  },
  { name: "openstack_lb_listener_v2", of: ["openstack_lb_listener_v2"], attributes: ["name", "loadbalancer_id"] },
  { name: "openstack_lb_pool_v2", of: ["openstack_lb_pool_v2"], attributes: ["name", "pool_id", "healthmonitor_id"] },
];

/** The vendor's default, which the extract of its schema does not have. */
const filledIn = (type: string): Attributes => (type === "openstack_compute_instance_v2" ? { power_state: text } : {});

export function slowVendor({ resources }: CloudSchema, url: string): Provider {
  const client = new Client(url);
  const id: Attribute = { type: "string", computed: true, description: "Id." };
  return {
    version: "3.4.0",
    schema: {
      version: 0,
      description: "As the vendor says.",
      attributes: { region: { type: "string", optional: true, description: "As the vendor says." } },
    },
    resources: [
      ...Object.entries(resources).map(([type, of]) =>
        resource(type, { ...attributes(of, replace[type] ?? []), ...filledIn(type), id }, client),
      ),
      membersOf(client),
    ],
    dataSources: [
      ...sources.map((source) => dataSource(source, client)),
      {
        name: "openstack_identity_auth_scope_v3",
        schema: { version: 0, description: "As the vendor says.", attributes: { name: text, project_id: text } },
        read: async ({ config }) => ({ state: { ...config, project_id: "p1" } }),
      },
    ],
    ephemeralResources: [],
  };
}
