import { beforeEach, describe, expect, it } from "vitest";
import type { Action, Change } from "../../../../provider/composite/change.js";
import { type Instance, type Inventory, InventoryWriter } from "../../../../provider/composite/instance.js";
import { findNameConflicts, findUnownedCreates, findUntracked } from "../../../../provider/composite/untracked.js";
import type { Search, Vendor } from "../../../../provider/composite/vendor.js";
import { error } from "../../../../provider/terraform/framework/diagnostic.js";
import { type ObjectValue, unknown } from "../../../../provider/terraform/framework/value.js";
import type { Found } from "../../../../provider/terraform/shim/instance-types.js";
import { VendorProblem } from "../../../../provider/terraform/shim/vendor.js";

const disk = "toy_disk";
const net = "toy_net";
const group = "toy_group";
const machine = "toy_machine";
const instance = (type: string, attributes: ObjectValue): Instance => ({
  type,
  schema_version: 0,
  attributes,
  private: {},
  dependencies: [],
});
const inventory: Inventory = {
  "cp/a/disk": { current: instance(disk, { id: "d-1", name: "demo-a" }), deposed: [] },
  net: { current: instance(net, { id: "n-1", name: "demo" }), deposed: [] },
  group: { current: instance(group, { id: "g-1", members: ["m-1", "m-2"] }), deposed: [] },
  "cp/a/machine": { current: instance(machine, { id: "m-1" }), deposed: [instance(machine, { id: "m-2" })] },
  "cp/a/node": { current: instance("honest_node", { id: "x" }), deposed: [] },
};

/** By "TYPE NAME": what the cloud answers. */
let cloud: Record<string, Found>;
let asked: string[];
let notes: Map<string, { readonly type: string; readonly id: string | null }>;
beforeEach(() => {
  cloud = {};
  asked = [];
  notes = new Map();
});

const search: Search = {
  async find(type, { name }, known, begun) {
    if (type === machine && !begun) return null;
    asked.push(`${type} ${String(name)}`);
    const found = cloud[`${type} ${String(name)}`] ?? { kind: "none" };
    return found.kind === "ids" ? { ...found, ids: found.ids.filter((id) => type !== machine || !known.includes(id)) } : found;
  },
  swept: [disk],
  lists: { [group]: { type: machine, ids: ({ members }) => members as readonly string[] } },
  noted: () => notes,
};
const vendorOf = (type: string): Vendor => (type.startsWith("honest_") ? {} : { search }) as Vendor;
const base = { cluster: "demo", inventory, vendorOf };
const words = (told: readonly { readonly severity: string; readonly summary: string; readonly detail: string }[]) =>
  told.map(({ severity, summary, detail }) => `${severity} ${summary}: ${detail.split(". ")[0]}`);

describe("the search next to existing objects", () => {
  const sweep = async (after = new InventoryWriter(inventory)) => words(await findUntracked({ ...base, after }));

  it("says nothing when there is nothing else, and asks only for what costs money", async () => {
    expect(await sweep()).toEqual([]);
    expect(asked).toEqual([`${disk} demo-a`]);
  });

  it("names others of the same name, and not the one of the state", async () => {
    cloud[`${disk} demo-a`] = { kind: "ids", ids: ["d-1", "d-9"] };
    expect(await sweep()).toEqual(['warning Untracked objects found: demo: cp/a/disk: toy_disk "demo-a", d-9']);
  });

  it("tells that there are several where the cloud does not say which", async () => {
    cloud[`${disk} demo-a`] = { kind: "unknown", why: "several", diagnostics: [error("fake-error", "more than one", "")] };
    expect((await sweep())[0]).toContain('toy_disk "demo-a", several matches, IDs not reported');
  });

  it("knows what a list of ours holds without asking, and what is about to go or has just gone is ours", async () => {
    const listed = new InventoryWriter(inventory);
    listed.seen("group", instance(group, { id: "g-1", members: ["m-1", "m-2", "m-3"] }));
    listed.seen("cp/a/machine", null);
    expect(await sweep(listed)).toEqual(["warning Untracked objects found: demo: group: toy_machine, m-3"]);
    expect(asked).toEqual([`${disk} demo-a`]);
  });

  it("reports a failed lookup instead of treating it as no match", async () => {
    cloud[`${disk} demo-a`] = { kind: "unknown", diagnostics: [error("fake-error", "connection refused", "")] };
    expect(await sweep()).toEqual(["warning Cannot check for objects with the same name: cp/a/disk: toy_disk: connection refused"]);
  });
});

describe("the search for planned creates", () => {
  const change = (name: string, type: string, planned: ObjectValue, action: Action = "create"): Change => ({
    name,
    type,
    action,
    planned,
    resource: null,
    prior: null,
    deposed: false,
    createFirst: false,
    destroyPrivate: null,
    dependencies: [],
  });
  const sweep = async (...changes: readonly Change[]) => words(await findNameConflicts({ ...base, changes }));

  it("looks up only planned creates and reports name conflicts", async () => {
    cloud[`${net} other`] = { kind: "ids", ids: ["n-1", "n-5"] };
    const told = await sweep(
      change("net2", net, { name: "other" }),
      change("cp/b/machine", machine, { name: "demo-b" }),
      change("cp/a/disk", disk, { name: "demo-a" }, "update"),
      change("cp/b/node", "honest_node", { name: "b" }),
    );
    expect(told).toEqual(['warning Objects with these names already exist: demo: net2: toy_net "other", n-5']);
    expect(asked).toEqual([`${net} other`]);
  });

  it("calls ours what an interrupted run has begun, by the journal's id or by name", async () => {
    notes = new Map([
      ["net2", { type: net, id: "n-7" }],
      ["cp/b/machine", { type: machine, id: null }],
      ["cp/c/machine", { type: disk, id: null }],
    ]);
    cloud[`${machine} demo-b`] = { kind: "ids", ids: ["m-1", "m-7"] };
    const told = await sweep(
      change("net2", net, { name: unknown }),
      change("cp/b/machine", machine, { name: "demo-b" }),
      change("cp/c/machine", machine, { name: "demo-c" }),
    );
    expect(told).toEqual([
      'warning An interrupted apply already created some objects: demo: cp/b/machine: toy_machine "demo-b", m-7; net2: toy_net, n-7',
    ]);
    expect(asked).toEqual([`${machine} demo-b`]);
  });

  it("recognizes objects from its own checkpoint, when the cloud has it as well", async () => {
    const lost = { ...inventory, net2: { current: instance(net, { id: "n-2", name: "other" }), deposed: [] } };
    cloud[`${net} other`] = { kind: "ids", ids: ["n-2", "n-1"] };
    const changes = [change("net2", net, { name: "other" })];
    const told = words(await findNameConflicts({ ...base, inventory: lost, changes }));
    expect(told).toEqual(['warning An interrupted apply already created some objects: demo: net2: toy_net "other", n-2']);
    delete cloud[`${net} other`];
    expect(await findNameConflicts({ ...base, inventory: lost, changes })).toEqual([]);
  });

  it("says nothing of what goes before they come", async () => {
    cloud[`${disk} demo-a`] = { kind: "ids", ids: ["d-1", "d-9"] };
    const told = await findNameConflicts({
      ...base,
      inventory: {},
      going: inventory,
      changes: [change("cp/a/disk", disk, { name: "demo-a" })],
    });
    expect(words(told)).toEqual(['warning Objects with these names already exist: demo: cp/a/disk: toy_disk "demo-a", d-9']);
  });

  it("is silent about what hangs on an id that is not known yet, and not about a cloud that is silent", async () => {
    cloud[`${net} a`] = { kind: "unknown", why: "nothing to go by", diagnostics: [error("fake-error", "nothing to look for", "")] };
    cloud[`${net} b`] = { kind: "unknown", diagnostics: [error("fake-error", "connection refused", "")] };
    expect(await sweep(change("a", net, { name: "a" }), change("b", net, { name: "b" }))).toEqual([
      "warning Cannot check for objects with the same name: b: toy_net: connection refused",
    ]);
  });

  it("goes on without a journal that cannot be read, and says so", async () => {
    const broken = {
      ...search,
      noted: () => {
        throw new VendorProblem("The journal of an earlier run cannot be read", "it is damaged");
      },
    };
    const told = await findNameConflicts({
      ...base,
      vendorOf: () => ({ search: broken }) as unknown as Vendor,
      changes: [change("n", net, { name: "x" })],
    });
    expect(words(told)).toEqual(["warning The journal of an earlier run cannot be read: it is damaged"]);
    expect(asked).toEqual([`${net} x`]);
  });
});

describe("journal entries without an owner", () => {
  const open = (wanted: readonly string[], types = [net]) => words(findUnownedCreates(base, new Set(wanted), types));

  it("are reported with their IDs, except those that the state or the configuration has", () => {
    notes = new Map([
      ["group/old/a/0/machine", { type: machine, id: null }],
      ["net", { type: net, id: null }],
      ["cp/a/disk", { type: disk, id: "d-1" }],
      ["gone", { type: disk, id: "d-4" }],
    ]);
    expect(open(["net"])).toEqual([
      "warning An interrupted apply may have left untracked objects: demo: The journal lists gone: toy_disk, d-4; group/old/a/0/machine: toy_machine, ID unknown",
    ]);
  });

  it("are none where there are none, or where nothing is a vendor's", () => {
    expect(open([])).toEqual([]);
    notes = new Map([["net", { type: net, id: null }]]);
    expect(open([], ["honest_node"])).toEqual([]);
  });
});
