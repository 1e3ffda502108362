import { describe, expect, it } from "vitest";
import { openstack } from "../../../../../provider/clouds/openstack/lookups.js";
import { guardedLookup } from "../../../../../provider/composite/guarded-lookup.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import type { Lookup } from "../../../../../provider/terraform/shim/instance-types.js";
import type { Vendor } from "../../../../../provider/terraform/shim/vendor.js";
import { clusterOn } from "../../../../support/fixtures/cloud-specs.js";

/** Answers as the vendor's data sources do, and keeps what they were asked. */
function vendor(state: ObjectValue | null, words = "") {
  const asked: unknown[] = [];
  const diagnostics = words === "" ? [] : [{ severity: "error" as const, summary: words, detail: "" }];
  const readData = async (type: string, config: ObjectValue) => {
    asked.push([type, { ...config }]);
    return { state, private: new Uint8Array(), diagnostics };
  };
  return { asked, plugin: { readData } as unknown as Vendor };
}

/** Answers reads of resources, by "TYPE ID"; what it does not have is gone. */
function reader(objects: Readonly<Record<string, ObjectValue>>, words = "") {
  const asked: string[] = [];
  const plugin = {
    schema: async () => ({ version: 0, type: { object: {} }, block: { attributes: { id: { type: "string" } }, blocks: {} } }),
    read: async (type: string, { state }: { readonly state: ObjectValue }) => {
      asked.push(`${type} ${String(state.id)}`);
      const diagnostics = words === "" ? [] : [{ severity: "error" as const, summary: words, detail: "" }];
      return { state: objects[`${type} ${String(state.id)}`] ?? null, private: new Uint8Array(), diagnostics };
    },
  } as unknown as Vendor;
  return { asked, plugin };
}

function lookupOf(type: string, wanted: ObjectValue = {}): Lookup {
  const found = openstack.lookups(type, wanted);
  if (!found) throw new Error(`${type} is not looked for`);
  return found.lookup;
}

it.each([
  ["openstack_blockstorage_volume_v3", "status", { available: "ready", creating: "wait", error: "failed" }, { name: "demo" }],
  [
    "openstack_lb_loadbalancer_v2",
    "provisioning_status",
    { ACTIVE: "ready", PENDING_CREATE: "wait", ERROR: "failed" },
    { loadbalancer_id: "7" },
  ],
])("a %s that is in error is not taken for a good one", async (type, attribute, verdicts, asked) => {
  const { status } = lookupOf(type);
  for (const [word, verdict] of Object.entries(verdicts)) {
    const told = vendor({ id: "7", [attribute]: word });
    expect(await status?.(told.plugin, "7", { name: "demo" }), word).toBe(verdict);
    expect(told.asked).toEqual([[type, asked]]);
  }
  expect(await status?.(vendor(null, "connection refused").plugin, "7", { name: "demo" })).toBe("wait");
  expect(await status?.(vendor(null, "Your query returned multiple results").plugin, "7", { name: "demo" })).toBe("ready");
});

describe("an object on OpenStack", () => {
  it("has a lookup for every type of the mapping", () => {
    const types = new Set(clusterOn("openstack").resources.flatMap(({ type, data }) => (data || type.startsWith("honest_") ? [] : [type])));
    expect(types.size).toBeGreaterThan(15);
    for (const type of types) expect(openstack.lookups(type, {}), type).not.toBeNull();
  });

  it("is found by its name", async () => {
    const net = vendor({ id: "n-1" });
    const wanted = { name: "demo" };
    expect(await lookupOf("openstack_networking_network_v2").find(net.plugin, wanted)).toEqual({ kind: "ids", ids: ["n-1"] });
    expect(net.asked).toEqual([["openstack_networking_network_v2", { name: "demo" }]]);
  });

  it("is absent only when the provider reports no match", async () => {
    const wanted = { name: "demo" };
    const lookup = lookupOf("openstack_networking_network_v2");
    expect(await lookup.find(vendor(null, "Your query returned no results").plugin, wanted)).toEqual({ kind: "none" });
    expect(await lookup.find(vendor(null, "connection refused").plugin, wanted)).toMatchObject({ kind: "unknown" });
  });
});

describe("a machine on OpenStack", () => {
  const machine = "openstack_compute_instance_v2";
  const group = "openstack_compute_servergroup_v2";
  const wanted = { name: "demo-web-a-0", scheduler_hints: [{ group: "g" }] };
  const objects = {
    [`${group} g`]: { id: "g", members: ["old", "new", "other"] },
    [`${machine} old`]: { id: "old", name: "demo-web-a-0" },
    [`${machine} new`]: { id: "new", name: "demo-web-a-0" },
    [`${machine} other`]: { id: "other", name: "demo-web-a-1" },
  };
  const guard = { address: "group/web/a/0/machine", type: machine, known: ["old"], begun: () => true, part: true };

  it("is found by its name in its server group, and its predecessor is not asked for", async () => {
    const cloud = reader(objects);
    expect(await guardedLookup(lookupOf(machine), guard).find(cloud.plugin, wanted)).toEqual({ kind: "ids", ids: ["new"] });
    expect(cloud.asked).toEqual([`${group} g`, `${machine} new`, `${machine} other`]);
  });

  it("is not there when its group is not, or has none of its name", async () => {
    expect(await lookupOf(machine).find(reader({}).plugin, wanted)).toEqual({ kind: "none" });
    expect(await lookupOf(machine).find(reader(objects).plugin, { ...wanted, name: "demo-web-b-0" })).toEqual({ kind: "none" });
  });

  it("is unknown when the cloud is unreachable or its server group is unknown", async () => {
    expect(await lookupOf(machine).find(reader(objects, "connection refused").plugin, wanted)).toMatchObject({ kind: "unknown" });
    expect(await lookupOf(machine).find(reader(objects).plugin, { name: "x", scheduler_hints: [] })).toMatchObject({ kind: "unknown" });
  });

  it("is ready when Nova has built it", () => {
    const { ready } = lookupOf(machine);
    expect(["build", "active", "error"].map((power_state) => ready?.({ power_state }, wanted, 0))).toEqual(["wait", "ready", "failed"]);
  });
});

describe("a router of OpenStack", () => {
  const { ready } = lookupOf("openstack_networking_router_v2");
  const wanted = { name: "demo", external_network_id: "public" };

  // Neutron creates the router first, and may delete it and start over
  it.each([
    ["public", 0, "ready"],
    ["", 0, "wait"],
    ["", 59_000, "wait"],
    ["", 60_000, "failed"],
  ])("with the gateway %j after %i ms: %s", (external_network_id, waitedMs, verdict) => {
    expect(ready?.({ external_network_id }, wanted, waitedMs)).toBe(verdict);
  });

  it("needs none when none is wanted", () => {
    expect(ready?.({ external_network_id: "" }, { name: "demo", external_network_id: null }, 0)).toBe("ready");
  });
});

describe("a part of another object on OpenStack", () => {
  it("is a member of the address and port in its pool", async () => {
    const member = [
      { id: "m1", address: "10.0.0.11", protocol_port: 6443 },
      { id: "m2", address: "10.0.0.12", protocol_port: 6443 },
      { id: "m3", address: "10.0.0.12", protocol_port: 80 },
    ];
    const cloud = reader({ "openstack_lb_members_v2 p": { id: "p", member } });
    const wanted = { pool_id: "p", name: "demo-cp-b", address: "10.0.0.12", protocol_port: 6443 };
    expect(await lookupOf("openstack_lb_member_v2").find(cloud.plugin, wanted)).toEqual({ kind: "ids", ids: ["m2"] });
  });

  it("is a floating IP association only if it points to the wanted port", async () => {
    const lookup = lookupOf("openstack_networking_floatingip_associate_v2");
    const wanted = { floating_ip: "203.0.113.7", port_id: "vip" };
    const cloud = vendor({ id: "f-1", port_id: "vip" });
    expect(await lookup.find(cloud.plugin, wanted)).toEqual({ kind: "ids", ids: ["f-1"] });
    expect(cloud.asked).toEqual([["openstack_networking_floatingip_v2", { address: "203.0.113.7" }]]);
    expect(await lookup.find(vendor({ id: "f-1", port_id: "" }).plugin, wanted)).toEqual({ kind: "none" });
  });

  it("is the rule that Neutron names when it refuses a second one", () => {
    const type = "openstack_networking_secgroup_rule_v2";
    const id = "0a1b2c3d-0000-4000-8000-123456789abc";
    const said = (summary: string) => [{ severity: "error" as const, summary, detail: "" }];
    const refusal = said(
      `Error creating ${type}: ... but got 409 instead: {"message": "Security group rule already exists. Rule id is ${id}."}`,
    );
    expect(lookupOf(type).refusedFor?.(refusal)).toBe(id);
    expect(lookupOf(type).refusedFor?.(said("Quota exceeded for resources: ['security_group_rule']"))).toBeNull();
    const guard = { address: "firewall/a", type, known: [id], begun: () => true, part: true };
    expect(guardedLookup(lookupOf(type), guard).refusedFor?.(refusal)).toBeNull();
  });
});
