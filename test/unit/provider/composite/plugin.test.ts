import { describe, expect, it } from "vitest";
import { ref, text } from "../../../../constructs/iaas/resource.js";
import type { LookupOf } from "../../../../provider/clouds/shared/lookups.js";
import { forecast } from "../../../../provider/composite/forecast.js";
import { type Inventory, InventoryWriter } from "../../../../provider/composite/instance.js";
import { planAll } from "../../../../provider/composite/plan.js";
import type { PluginOptions } from "../../../../provider/composite/plugin.js";
import type { Provider } from "../../../../provider/terraform/framework/resource.js";
import type { Journal } from "../../../../provider/terraform/shim/journal.js";
import type { Open } from "../../../../provider/terraform/shim/journal-entries.js";
import { type Vendor, VendorLost, VendorProblem } from "../../../../provider/terraform/shim/vendor.js";
import { inProcessVendor } from "../../../support/fakes/providers/in-process-vendor.js";
import { forgetfulJournal } from "../../../support/fakes/providers/toy-vendor.js";
import { cloud, did, errorsOf, events, given, later, lookups, losing, machine, net, plugin, quiet, turn } from "./plugin-fixture.js";

describe("a search beside what the state has", () => {
  const searching = (over: Partial<PluginOptions> = {}, start?: () => Promise<Vendor>) => plugin(start, over).search ?? expect.fail("none");
  const wanted = { name: "demo" };

  it("asks as a create would, and for a part of ours only where one was begun", async () => {
    given.found = () => ({ kind: "ids", ids: ["7"] });
    expect(await searching().find("toy_net", wanted, [], false)).toEqual({ kind: "ids", ids: ["7"] });
    const part: LookupOf = (...asked) => ({ ...(lookups(...asked) ?? expect.fail("no lookup")), part: true });
    const parts = searching({ facts: { lookups: part, swept: [], lists: {} } });
    expect(await parts.find("toy_net", wanted, [], false)).toBeNull();
    expect(await parts.find("toy_net", wanted, [], true)).toEqual({ kind: "ids", ids: ["7"] });
    const none = searching({ facts: { lookups: () => null, swept: [], lists: {} } });
    expect(await none.find("toy_net", wanted, [], true)).toBeNull();
  });

  it("does not treat an unavailable plugin as a missing object", async () => {
    const gone = searching({}, async () => Promise.reject(new VendorProblem("It is not installed", "add it")));
    expect(await gone.find("toy_net", wanted, [], false)).toMatchObject({
      kind: "unknown",
      diagnostics: [{ summary: "It is not installed" }],
    });
  });

  it("knows the creates of the journal, not what was about to change or go", () => {
    const open = (action: "create" | "update" | "delete", id: string | null): Open => ({
      intent: { n: 1, address: "a", type: "toy_net", action, hash: "", id: null, vendor: null, at: "" },
      id,
    });
    const noted = new Map([
      ["made", open("create", "7")],
      ["lost", open("create", null)],
      ["changed", open("update", "8")],
      ["gone", open("delete", "9")],
    ]);
    expect([...searching({ noted: () => noted }).noted()]).toEqual([
      ["made", { type: "toy_net", id: "7" }],
      ["lost", { type: "toy_net", id: null }],
    ]);
  });
});

describe("a plugin behind the port", () => {
  it("keeps a retained object, and deletes it once it is no longer retained", async () => {
    const writer = new InventoryWriter({});
    did(await turn(writer, [net, machine()]));
    const vendor = plugin();
    const input = { resources: [], inventory: writer.inventory(), vendorOf: () => vendor, outside: () => undefined };
    const actions = async (retained?: ReadonlySet<string>) =>
      (await planAll({ ...input, ...(retained ? { retained } : {}) })).changes.map(({ name, action }) => `${action} ${name}`);
    expect(await actions(new Set(["network"]))).toEqual(["delete machine", "no-op network"]);
    expect(await actions()).toEqual(["delete machine", "delete network"]);
  });

  it("creates, keeps, updates in place, replaces and deletes", async () => {
    const first = new InventoryWriter({});
    expect(did(await turn(first, [net, machine()]))).toEqual({ network: "create", machine: "create" });
    const second = later(first);
    expect(did(await turn(second, [net, machine()]))).toEqual({});
    expect(did(await turn(second, [net, machine({}, { size: 2 })]))).toEqual({ machine: "update" });
    expect(did(await turn(later(second), [net, machine({}, { size: 2, net: "other" })]))).toEqual({ machine: "replace" });
    expect(did(await turn(second, [net, machine()]))).toMatchObject({ machine: "create" });
    expect(did(await turn(second, []))).toEqual({ network: "delete", machine: "delete" });
  });

  it("asks for the plan of an object once, and of a replacement twice, as Terraform does", async () => {
    const writer = new InventoryWriter({});
    did(await turn(writer, [net, machine()]));
    const asked: string[] = [];
    const counting = async (): Promise<Vendor> => {
      const inner = inProcessVendor(cloud.provider as Provider, quiet);
      return {
        ...inner,
        plan(type, request) {
          asked.push(`${type} ${request.prior === null ? "anew" : "from what is there"}`);
          return inner.plan(type, request);
        },
      };
    };
    const input = (args: object) => {
      const vendor = plugin(counting);
      return { resources: [net, machine({}, args)], inventory: writer.inventory(), vendorOf: () => vendor, outside: () => undefined };
    };
    const same = input({});
    await planAll(same);
    await forecast(same);
    expect(asked.splice(0)).toEqual(["toy_net from what is there", "toy_machine from what is there"]);
    const other = input({ net: "other" });
    const now = await planAll(other);
    const later = await forecast(other);
    expect(now.changes.map(({ action }) => action)).toEqual(["replace", "no-op"]);
    expect(later.changes).toEqual(now.changes);
    expect(asked.sort()).toEqual(["toy_machine anew", "toy_machine from what is there", "toy_net from what is there"]);
  });

  it("asks the next one when a vendor dies of something else in the middle of a plan, a read or a look at a schema", async () => {
    const dying = new Set(["plan", "read", "schema"] as const);
    const start = async (): Promise<Vendor> => {
      const inner = inProcessVendor(cloud.provider as Provider, quiet);
      let lives = true;
      const dies = async (call: "plan" | "read" | "schema"): Promise<void> => {
        if (!dying.delete(call)) return;
        lives = false;
        throw new VendorLost("it died", "panic: boom");
      };
      return {
        ...inner,
        alive: () => lives,
        schema: async (type) => (await dies("schema")) ?? inner.schema(type),
        plan: async (type, request) => (await dies("plan")) ?? inner.plan(type, request),
        read: async (type, object) => (await dies("read")) ?? inner.read(type, object),
      };
    };
    const vendor = plugin(start);
    const writer = new InventoryWriter({});
    expect(did(await turn(writer, [net, machine()], vendor))).toEqual({ network: "create", machine: "create" });
    const { attributes, private: held = {} } = writer.current("network") ?? { attributes: {} };
    const seen = await vendor.read({ type: "toy_net", state: attributes, private: held });
    expect(seen).toMatchObject({ state: { name: "demo" }, diagnostics: [] });
    expect([...dying]).toEqual([]);
  });

  it("gives a replacement a new name suffix, and keeps that of an unchanged object", async () => {
    const encodeUnknown = (size: number, other: string) =>
      machine(
        { lifecycle: { ignoreChanges: ["name"], createBeforeDestroy: true } },
        { name: text("demo-", { raw: "substr(uuid(), 0, 5)" }), size, net: other },
      );
    const writer = new InventoryWriter({});
    did(await turn(writer, [encodeUnknown(1, "x")]));
    const name = writer.current("machine")?.attributes.name;
    expect(name).toMatch(/^demo-[0-9a-f]{5}$/);
    expect(did(await turn(writer, [encodeUnknown(2, "x")]))).toEqual({ machine: "update" });
    expect(writer.current("machine")?.attributes.name).toBe(name);
    expect(did(await turn(writer, [encodeUnknown(2, "y")]))).toEqual({ machine: "replace" });
    expect(writer.current("machine")?.attributes.name).not.toBe(name);
    expect(events.slice(-2)).toEqual(["create toy_machine demo-xxxxx", "delete toy_machine demo-xxxxx"]);
  });

  it("judges what is written, not what an object has beside it", async () => {
    // as the interface of a machine, which says for it whether sources are checked
    const inner = inProcessVendor(cloud.provider as Provider, quiet);
    const both = { severity: "error", summary: "Conflicting arguments", detail: "size conflicts with net" } as const;
    const strict: Vendor = { ...inner, validate: async (_, { size, net }) => (size !== null && net !== null ? [both] : []) };
    const vendor = plugin(async () => strict);
    const alone = (name: string) => machine({ lifecycle: { ignoreChanges: ["size"] } }, { name, size: null });
    const writer = new InventoryWriter({});
    did(await turn(writer, [net, alone("x")], vendor));
    const [id = ""] = [...cloud.world.objects.keys()].filter((key) => key.startsWith("toy_machine"));
    cloud.world.drift(id, { size: 3 });
    writer.set("machine", {
      ...(writer.current("machine") ?? expect.fail("none")),
      attributes: { ...cloud.world.objects.get(id)?.object },
    });
    expect(did(await turn(writer, [net, alone("y")], vendor))).toEqual({ machine: "update" });
    expect(writer.current("machine")?.attributes).toMatchObject({ name: "y", size: 3 });
  });

  it("refuses an expression that it does not know", async () => {
    const odd = machine({}, { name: text("demo-", { raw: "timestamp()" }) });
    expect(errorsOf(await turn(new InventoryWriter({}), [net, odd]))).toEqual([expect.stringContaining("timestamp()")]);
    expect(events).toEqual([]);
  });

  it("replaces where what it is triggered by changes, although the vendor would change it in place", async () => {
    const triggered = (size: number) => [
      { ...net, args: { name: "demo", size } },
      machine({ lifecycle: { replaceTriggeredBy: [ref("network", "size")] } }),
    ];
    const writer = new InventoryWriter({});
    did(await turn(writer, triggered(1)));
    expect(did(await turn(writer, triggered(1)))).toEqual({});
    expect(did(await turn(writer, triggered(2)))).toEqual({ network: "update", machine: "replace" });
  });

  it("adopts an object whose create response was lost, without a duplicate", async () => {
    losing.add("demo");
    given.found = (name) => {
      const ids = [...cloud.world.objects.values()].filter(({ object }) => object.name === name).map(({ object }) => String(object.id));
      return ids.length > 0 ? { kind: "ids", ids } : { kind: "none" };
    };
    const writer = new InventoryWriter({});
    await turn(writer, [net]);
    expect(events.filter((event) => event === "create toy_net demo")).toHaveLength(1);
    expect(writer.current("network")?.attributes.id).toBe("net-0001");
  });

  it("does not touch a foreign object with the same name", async () => {
    given.found = () => ({ kind: "ids", ids: ["theirs"] });
    const writer = new InventoryWriter({});
    const reconciled = await turn(writer, [net]);
    expect(errorsOf(reconciled)).toEqual([
      expect.stringMatching(/An object with this name already exists: Cannot create network: .*theirs/),
    ]);
    expect(events).toEqual([]);
    expect(writer.names()).toEqual([]);
  });

  it("does not touch it either when an earlier run had only started a delete", async () => {
    given.found = () => ({ kind: "ids", ids: ["theirs"] });
    const intent = { n: 1, address: "network", type: "toy_net", action: "delete", hash: "", id: "gone", vendor: null, at: "" } as const;
    given.journal = { ...given.journal, open: new Map([["network", { intent, id: "gone" }]]) };
    const writer = new InventoryWriter({});
    const reconciled = await turn(writer, [net]);
    expect(errorsOf(reconciled)).toEqual([
      expect.stringMatching(/An object with this name already exists: Cannot create network: .*theirs/),
    ]);
    expect(writer.names()).toEqual([]);
  });

  it("begins nothing when it is stopped while the journal is opened", async () => {
    const stop = new AbortController();
    const opened = async (): Promise<Journal> => {
      stop.abort();
      return given.journal;
    };
    const vendor = plugin(undefined, { signal: stop.signal, journal: opened });
    expect(errorsOf(await turn(new InventoryWriter({}), [net], vendor))).toEqual([
      expect.stringMatching(/^Apply interrupted: The change to network was not started/),
    ]);
    expect(events).toEqual([]);
  });

  it("reports an unavailable plugin once and keeps the inventory", async () => {
    const writer = new InventoryWriter({});
    did(await turn(writer, [net, machine()]));
    const before = writer.inventory();
    const problem = new VendorProblem("The provider toy is not part of this configuration", "Add this: required_providers");
    const vendor = plugin(() => Promise.reject(problem));
    expect(errorsOf(await turn(writer, [net, machine()], vendor))).toEqual([problem.message]);
    expect(writer.inventory()).toEqual(before);
    expect(errorsOf(await turn(new InventoryWriter({}), [net, machine()], vendor))).toEqual([problem.message]);
  });

  it("refuses what a newer version of the vendor's provider has stored, and touches nothing", async () => {
    const writer = new InventoryWriter({});
    did(await turn(writer, [net, machine()]));
    events.length = 0;
    const newer = Object.entries(writer.inventory()).map(([name, { current }]) => [
      name,
      { current: current && { ...current, schema_version: 9 }, deposed: [] },
    ]);
    const stored = new InventoryWriter(Object.fromEntries(newer) as Inventory);
    const before = stored.inventory();
    const refused = /State was written by a newer provider: toy_(net|machine) is stored in schema version 9; .* supports up to version 0/;
    for (const wanted of [[net, machine({}, { size: 2 })], []])
      expect(errorsOf(await turn(stored, wanted))).toEqual([expect.stringMatching(refused), expect.stringMatching(refused)]);
    expect(stored.inventory()).toEqual(before);
    expect(events).toEqual([]);
  });

  it("says which argument the vendor does not know", async () => {
    const odd = { ...net, args: { name: "demo", colour: "red" } };
    expect(errorsOf(await turn(new InventoryWriter({}), [odd]))).toEqual([
      expect.stringMatching(/toy_net, colour: .*no argument "colour"/),
    ]);
  });

  it("reads data sources at plan, and says when there is nothing", async () => {
    const world = { type: "toy_net", name: "shared/world", data: true, args: { name: "world" } };
    const inside = machine({}, { net: ref("shared/world", "id") });
    const vendor = plugin();
    const told = { ...vendor, data: async () => ({ state: { id: "w-1" }, private: {}, diagnostics: [] }) };
    const writer = new InventoryWriter({});
    expect(did(await turn(writer, [world, inside], told))).toEqual({ machine: "create" });
    expect(writer.current("machine")?.attributes.net).toBe("w-1");
    expect(writer.names()).toEqual(["machine"]);
    const silent = { ...vendor, data: async () => ({ state: null, private: {}, diagnostics: [] }) };
    expect(errorsOf(await turn(new InventoryWriter({}), [world, inside], silent))).toEqual([expect.stringContaining("shared/world")]);
  });
});

describe("what an interrupted create has left, before a destroy", () => {
  const noted = (address: string, id: string | null, more = {}) => {
    const intent = { n: 1, address, type: "toy_net", action: "create", hash: "", id: null, vendor: null, at: "", ...more } as const;
    return [address, { intent, id }] as const;
  };
  const cleared = async (open: readonly (readonly [string, Open])[], over: Partial<PluginOptions> = {}) => {
    given.journal = { ...forgetfulJournal(), open: new Map(open) };
    const vendor = plugin(undefined, { noted: () => given.journal.open, ...over });
    return (
      (await vendor.clear?.(
        (name) => name !== "theirs",
        () => ["net-0001"],
      )) ?? expect.fail("it clears nothing")
    );
  };
  const three = async (): Promise<void> => {
    const writer = new InventoryWriter({});
    await turn(
      writer,
      [1, 2, 3].map((n) => ({ ...net, name: `n${n}`, args: { name: `demo-${n}` } })),
    );
    events.length = 0;
  };

  it("goes by its id or by what it is looked for by; what the state has, and others' stay", async () => {
    await three();
    given.found = (name) => (name === "demo-2" ? { kind: "ids", ids: ["net-0002"] } : { kind: "none" });
    const open = [noted("a", "net-0001"), noted("b", null, { wanted: { name: "demo-2" } }), noted("c", null), noted("theirs", "net-0003")];
    expect(await cleared(open)).toEqual([]);
    expect(events).toEqual(["delete toy_net demo-2"]);
    expect(await cleared([noted("d", "net-0003")])).toEqual([]);
    expect(events).toHaveLength(2);
  });

  it("is an error if the outcome is unknown, with what to look for and what to remove then", async () => {
    const [told, ...more] = await cleared([noted("a", null, { wanted: { name: "demo-2" } })], {
      facts: { lookups: () => null, swept: [], lists: {} },
    });
    expect(more).toEqual([]);
    expect(told?.severity).toBe("error");
    expect(told?.detail).toContain('toy_net "demo-2"');
    expect(told?.detail).toContain("rm journal");
  });
});
