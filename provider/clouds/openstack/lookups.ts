// Finds OpenStack objects by the names that the mapping gives them, or through their parents. Every type of the mapping is covered, so a
// lost response never needs manual cleanup.
import { equalValues } from "../../terraform/framework/equal.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { type DataLookup, dataLookup } from "../../terraform/shim/data-lookup.js";
import { hasErrors } from "../../terraform/shim/diagnostics.js";
import type { Lookup, Verdict } from "../../terraform/shim/instance-types.js";
import type { Vendor } from "../../terraform/shim/vendor.js";
import { by, objects, text } from "../shared/arguments.js";
import { listedIn } from "../shared/listed.js";
import { lookupsOf, type VendorFacts } from "../shared/lookups.js";
import { novaFault } from "./nova-fault.js";

/** Errors with which the provider's data sources report no match. */
const none = /returned no results|no results|not found|No .* found|could not find|Unable to find/i;

/** Errors with which they report several matches. */
const several = /more than one|multiple results/i;

/**
 * Neutron creates a router, then its gateway. If its database rejects the gateway, it deletes the router and creates another, up to ten
 * times (neutron/db/l3_db.py, create_router). A router that we gave an interface in the meantime survives, leaving two.
 */
const gatewayMs = 60_000;
const withGateway: NonNullable<Lookup["ready"]> = ({ external_network_id }, wanted, waitedMs) =>
  text(wanted.external_network_id) === null || text(external_network_id) !== null ? "ready" : waitedMs < gatewayMs ? "wait" : "failed";

const found = (dataSource: string, config: DataLookup["config"], id = "id", ours?: DataLookup["ours"]): Lookup =>
  dataLookup({ dataSource, config, id, none, several, ...(ours ? { ours } : {}) });

/**
 * Reads a status that only the data source reports. For example, a volume in "error" exists and has an id, but cannot be attached. `config`
 * queries by id where the data source supports it.
 */
const statusIn =
  (dataSource: string, attribute: string, good: RegExp, config: (id: string, wanted: ObjectValue) => ObjectValue | null) =>
  async (vendor: Vendor, id: string, wanted: ObjectValue): Promise<Verdict> => {
    const lookupArgs = config(id, wanted);
    if (lookupArgs === null) return "ready";
    const { state, diagnostics } = await vendor.readData(dataSource, lookupArgs);
    // With several matches the status cannot be attributed to one of them.
    if (hasErrors(diagnostics)) return diagnostics.some((d) => several.test(`${d.summary}\n${d.detail}`)) ? "ready" : "wait";
    const status = state?.id === id ? text(state[attribute]) : null;
    return status === null || good.test(status) ? "ready" : /^error/i.test(status) ? "failed" : "wait";
  };

const diskStatus = statusIn("openstack_blockstorage_volume_v3", "status", /^(available|in-use|reserved|attaching)$/, (_, wanted) =>
  by("name")(wanted),
);
const balancerStatus = statusIn("openstack_lb_loadbalancer_v2", "provisioning_status", /^ACTIVE$/, (id) => ({ loadbalancer_id: id }));

const named: Readonly<Record<string, Lookup>> = {
  openstack_networking_network_v2: found("openstack_networking_network_v2", by("name")),
  openstack_networking_router_v2: { ...found("openstack_networking_router_v2", by("name")), ready: withGateway },
  // the provider deletes a new group's default rules, and a read does not show whether it did
  openstack_networking_secgroup_v2: { ...found("openstack_networking_secgroup_v2", by("name")), mayBeHalfMade: true },
  openstack_networking_floatingip_v2: found("openstack_networking_floatingip_v2", by("description")),
  openstack_networking_port_v2: found("openstack_networking_port_ids_v2", by("name", "network_id"), "ids"),
  openstack_blockstorage_volume_v3: { ...found("openstack_blockstorage_volume_v3", by("name")), status: diskStatus },
  openstack_compute_servergroup_v2: found("openstack_compute_servergroup_v2", by("name")),
  openstack_lb_loadbalancer_v2: { ...found("openstack_lb_loadbalancer_v2", by("name")), status: balancerStatus },
};

/** A cluster's router has one interface. */
const ofRouter = (wanted: ObjectValue): ObjectValue | null => {
  const router = text(wanted.router_id);
  return router === null ? null : { device_id: router, device_owner: "network:router_interface" };
};

/** The provider builds this id from the instance and the volume. The following read shows whether the attachment exists. */
const volumeAttachment: Lookup = {
  async find(_, wanted) {
    const ends = [text(wanted.instance_id), text(wanted.volume_id)];
    return ends.includes(null) ? { kind: "none" } : { kind: "ids", ids: [ends.join("/")] };
  },
};

/** The association has the id of the floating IP, which exists anyway. It matches only if it points to the wanted port. */
const tied = found(
  "openstack_networking_floatingip_v2",
  ({ floating_ip }) => (text(floating_ip) === null ? null : { address: floating_ip ?? null }),
  "id",
  (address, { port_id }) => text(port_id) !== null && address.port_id === port_id,
);

/** In an Octavia pool, address and port identify a member. */
const inPool = listedIn("openstack_lb_member_v2", {
  type: "openstack_lb_members_v2",
  id: ({ pool_id }) => text(pool_id),
  candidates: ({ member }, wanted) =>
    objects(member)
      .filter((one) => ["address", "protocol_port"].every((name) => equalValues(one[name] ?? null, wanted[name] ?? null)))
      .flatMap(({ id }) => text(id) ?? []),
});

/** No data source lists a group's rules. Neutron rejects a duplicate rule, and its error names the existing one. */
const inGroup: Lookup = {
  find: async () => ({ kind: "none" }),
  refusedFor(diagnostics) {
    for (const { summary, detail } of diagnostics) {
      const id = /rule already exists\. Rule id is ([0-9a-f-]{36})/i.exec(`${summary}\n${detail}`)?.[1];
      if (id !== undefined) return id;
    }
    return null;
  },
};

const groupOf = ({ scheduler_hints }: ObjectValue): string | null => text(objects(scheduler_hints)[0]?.group);

const membersOf = ({ members }: ObjectValue): readonly string[] =>
  Array.isArray(members) ? members.flatMap((id: Value) => text(id) ?? []) : [];

/** Nova adds an instance to its server group before it responds, and lists the members that are not deleted. */
const machine = listedIn("openstack_compute_instance_v2", {
  type: "openstack_compute_servergroup_v2",
  id: groupOf,
  candidates: membersOf,
  is: ({ name }, wanted) => text(name) !== null && name === wanted.name,
  // if it were adopted while still building, the next plan would want to start it
  ready: ({ power_state }) => (power_state === "active" ? "ready" : power_state === "error" ? "failed" : "wait"),
});

const parts: Readonly<Record<string, Lookup>> = {
  openstack_networking_subnet_v2: found("openstack_networking_subnet_ids_v2", by("name", "network_id"), "ids"),
  openstack_networking_router_interface_v2: found("openstack_networking_port_ids_v2", ofRouter, "ids"),
  openstack_networking_secgroup_rule_v2: inGroup,
  openstack_networking_floatingip_associate_v2: tied,
  openstack_compute_instance_v2: { ...machine, whyFailed: novaFault },
  openstack_compute_volume_attach_v2: volumeAttachment,
  openstack_lb_listener_v2: found("openstack_lb_listener_v2", by("name", "loadbalancer_id")),
  openstack_lb_pool_v2: found("openstack_lb_pool_v2", by("name")),
  openstack_lb_monitor_v2: found("openstack_lb_pool_v2", by("pool_id"), "healthmonitor_id"),
  openstack_lb_member_v2: inPool,
};

export const openstack: VendorFacts = {
  // the data source requires a name, whose value has no effect
  preflight: { dataSource: "openstack_identity_auth_scope_v3", config: { name: "honest-paas" }, account: "project_id" },
  // compute, networking, blockstorage, lb: each asks Keystone about a token that is not in its cache
  serviceOf: (type) => type.split("_")[1] ?? null,
  lookups: lookupsOf(named, parts),
  swept: ["openstack_blockstorage_volume_v3", "openstack_networking_floatingip_v2", "openstack_lb_loadbalancer_v2"],
  // a refresh reads the server groups anyway
  lists: { openstack_compute_servergroup_v2: { type: "openstack_compute_instance_v2", ids: membersOf } },
};
