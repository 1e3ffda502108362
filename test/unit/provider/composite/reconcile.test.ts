import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ref, type VendorResource } from "../../../../constructs/iaas/resource.js";
import { blocksOf, forecast } from "../../../../provider/composite/forecast.js";
import { InventoryWriter } from "../../../../provider/composite/instance.js";
import { type Reconciled, reconcile } from "../../../../provider/composite/reconcile.js";
import { warning } from "../../../../provider/terraform/framework/diagnostic.js";
import { type FakeVendor, fakeVendor } from "../../../support/fakes/clouds/in-memory.js";
import { testClock } from "../../../support/harness/clock.js";

interface Thing {
  readonly value?: string;
  readonly fixed?: string;
  readonly needs?: readonly string[];
  readonly first?: boolean;
}
const resources = (things: Readonly<Record<string, Thing>>): readonly VendorResource[] =>
  Object.entries(things).map(([name, { value = "v", fixed = "f", needs = [], first = false }]) => ({
    type: "thing",
    name,
    args: { name, value, fixed, needs: needs.map((other) => ref(other, "id")) },
    lifecycle: { createBeforeDestroy: first },
  }));

const signal = new AbortController().signal;
const run = (cloud: FakeVendor, writer: InventoryWriter, wanted: readonly VendorResource[], tracksCluster = true): Promise<Reconciled> =>
  reconcile({
    resources: wanted,
    writer,
    signal,
    log: () => undefined,
    tracksCluster: () => tracksCluster,
    vendorsOf: () => () => cloud,
    outside: () => undefined,
    clock: testClock(),
  });
const listed = async (cloud: FakeVendor, writer: InventoryWriter, wanted: readonly VendorResource[]) => {
  const plan = await forecast({ resources: wanted, inventory: writer.inventory(), vendorOf: () => cloud, outside: () => undefined });
  return Object.fromEntries(blocksOf(plan.changes).map(({ name, action }) => [name, action]));
};
const errorsOf = ({ diagnostics }: Reconciled) => diagnostics.filter((d) => d.severity === "error").map((d) => d.detail);

async function made(things: Readonly<Record<string, Thing>>) {
  const cloud = fakeVendor();
  const writer = new InventoryWriter({});
  const first = await run(cloud, writer, resources(things));
  expect(errorsOf(first)).toEqual([]);
  cloud.calls.length = 0;
  return { cloud, writer };
}

describe("reconcile", () => {
  it("does not replace a new object that reads back differently, because no plan listed that", async () => {
    const cloud = fakeVendor();
    const apply: FakeVendor["apply"] = (ask) =>
      cloud.apply(ask.planned?.name === "machine" ? { ...ask, planned: { ...ask.planned, fixed: "forgotten" } } : ask);
    const writer = new InventoryWriter({});
    const wanted = resources({ machine: {}, member: { needs: ["machine"] } });
    const { diagnostics } = await run({ ...cloud, apply }, writer, wanted, false);
    expect(cloud.calls).toEqual(["create machine", "create member"]);
    expect(diagnostics).toMatchObject([
      { severity: "warning", detail: expect.stringContaining("machine (thing) was created by this apply") },
    ]);
    expect(await listed(cloud, writer, wanted)).toEqual({ machine: "replace", member: "replace" });
  });

  it("creates objects in dependency order and deletes them in reverse", async () => {
    const { cloud, writer } = await made({ net: {}, disk: {}, machine: { needs: ["net", "disk"] }, member: { needs: ["machine"] } });
    const gone = await run(cloud, writer, []);
    expect(errorsOf(gone)).toEqual([]);
    expect(cloud.calls.indexOf("delete member")).toBeLessThan(cloud.calls.indexOf("delete machine"));
    expect(cloud.objects.size).toBe(0);
    expect(writer.names()).toEqual([]);
  });

  it("replaces a machine and its membership, the membership going first and coming last; the disk stays", async () => {
    const { cloud, writer } = await made({ disk: {}, machine: { needs: ["disk"] }, member: { needs: ["machine"] } });
    const did = await run(
      cloud,
      writer,
      resources({ disk: {}, machine: { needs: ["disk"], fixed: "new" }, member: { needs: ["machine"] } }),
    );
    expect(errorsOf(did)).toEqual([]);
    expect(cloud.calls).toEqual(["delete member", "delete machine", "create machine", "create member"]);
  });

  it("applies create-before-destroy to an object and its dependencies", async () => {
    const { cloud, writer } = await made({ boot: {}, machine: { needs: ["boot"] }, member: { needs: ["machine"], first: true } });
    const did = await run(
      cloud,
      writer,
      resources({ boot: { fixed: "new" }, machine: { needs: ["boot"] }, member: { needs: ["machine"], first: true } }),
    );
    expect(errorsOf(did)).toEqual([]);
    expect(cloud.calls).toEqual(["create boot", "create machine", "create member", "delete member", "delete machine", "delete boot"]);
  });

  it("does nothing the second time", async () => {
    const { cloud, writer } = await made({ net: {}, machine: { needs: ["net"] } });
    const again = await run(cloud, writer, resources({ net: {}, machine: { needs: ["net"] } }));
    expect([...again.did], "did").toEqual([]);
    expect(cloud.calls).toEqual([]);
  });

  it("recreates an object that was deleted externally", async () => {
    const { cloud, writer } = await made({ net: {}, machine: { needs: ["net"] } });
    for (const [id, { name }] of cloud.objects) if (name === "machine") cloud.objects.delete(id);
    const again = await run(cloud, writer, resources({ net: {}, machine: { needs: ["net"] } }));
    expect(Object.fromEntries(again.did)).toEqual({ machine: "create" });
  });

  it("holds up only what comes after a failure, and goes on where it ended", async () => {
    const cloud = fakeVendor();
    const writer = new InventoryWriter({});
    const wanted = resources({ net: {}, machine: { needs: ["net"] }, disk: {}, member: { needs: ["machine"] } });
    cloud.failing.add("create machine");
    const first = await run(cloud, writer, wanted);
    expect(errorsOf(first)).toEqual(["create machine"]);
    expect(writer.names()).toEqual(["disk", "net"]);
    cloud.failing.clear();
    cloud.calls.length = 0;
    const second = await run(cloud, writer, wanted);
    expect(errorsOf(second)).toEqual([]);
    expect(cloud.calls).toEqual(["create machine", "create member"]);
  });

  it("replaces a tainted object", async () => {
    const cloud = fakeVendor();
    const writer = new InventoryWriter({});
    const wanted = resources({ machine: {} });
    cloud.failing.add("half create machine");
    await run(cloud, writer, wanted);
    expect(cloud.objects.size).toBe(1);
    cloud.failing.clear();
    expect(await listed(cloud, writer, wanted)).toEqual({ machine: "replace" });
    await run(cloud, writer, wanted);
    expect(cloud.objects.size).toBe(1);
    expect(cloud.calls).toEqual(["create machine", "delete machine", "create machine"]);
  });

  it("remembers a deposed object that could not be deleted, and deletes it the next time", async () => {
    const { cloud, writer } = await made({ machine: { first: true } });
    const wanted = resources({ machine: { first: true, fixed: "new" } });
    cloud.failing.add("delete machine");
    const first = await run(cloud, writer, wanted);
    expect(errorsOf(first)).toEqual(["delete machine"]);
    expect(cloud.objects.size).toBe(2);
    cloud.failing.clear();
    expect(await listed(cloud, writer, wanted)).toEqual({ machine: "no-op", "machine (replaced before)": "delete" });
    expect(errorsOf(await run(cloud, writer, wanted))).toEqual([]);
    expect([...cloud.objects.values()].map(({ fixed }) => fixed)).toEqual(["new"]);
    expect(await listed(cloud, writer, wanted)).toEqual({ machine: "no-op" });
  });

  it("keeps an object whose replacement is refused, so reverting the change leaves nothing to do", async () => {
    const { cloud, writer } = await made({ machine: { first: true } });
    const before = writer.inventory();
    cloud.failing.add("create machine");
    expect(errorsOf(await run(cloud, writer, resources({ machine: { first: true, fixed: "new" } })))).toEqual(["create machine"]);
    expect(writer.inventory()).toEqual(before);
    expect(await listed(cloud, writer, resources({ machine: { first: true } }))).toEqual({ machine: "no-op" });
  });

  it("keeps the old object deposed while its replacement may exist", async () => {
    const { cloud, writer } = await made({ machine: { first: true } });
    cloud.failing.add("lost create machine");
    const wanted = resources({ machine: { first: true, fixed: "new" } });
    await run(cloud, writer, wanted);
    expect(await listed(cloud, writer, wanted)).toEqual({ machine: "create", "machine (replaced before)": "delete" });
  });

  it("ends with an error when the same change comes back for ever", async () => {
    const cloud = fakeVendor();
    const forgetful = { ...cloud, read: async () => ({ state: null, private: {}, diagnostics: [] }) };
    const ended = await run(forgetful, new InventoryWriter({}), resources({ machine: {} }));
    expect(errorsOf(ended)).toEqual([expect.stringContaining("create machine")]);
  });

  it("begins nothing after a stop", async () => {
    const stop = new AbortController();
    stop.abort();
    const cloud = fakeVendor();
    const ended = await reconcile({
      resources: resources({ machine: {} }),
      writer: new InventoryWriter({}),
      signal: stop.signal,
      log: () => undefined,
      tracksCluster: () => true,
      vendorsOf: () => () => cloud,
      outside: () => undefined,
      clock: testClock(),
    });
    expect(cloud.calls).toEqual([]);
    expect(errorsOf(ended)).toEqual([expect.stringContaining("create machine")]);
  });
});

describe("a blocked rolling update", () => {
  /** The warning's text mentions the maintenance window in every case, so only its code can decide. */
  async function blockedBy(code: string) {
    const { cloud, writer } = await made({ machine: {} });
    const plan: FakeVendor["plan"] = async (call) => {
      const planned = await cloud.plan(call);
      const diagnostics = [warning(code, "Any summary", "maintenance window")];
      return { ...planned, planned: { ...planned.planned, pending: "r2" }, diagnostics };
    };
    const clock = testClock();
    const result = await reconcile({
      resources: resources({ machine: {} }),
      writer,
      signal,
      clock,
      log: () => undefined,
      tracksCluster: () => true,
      vendorsOf: () => () => ({ ...cloud, plan, equal: () => true }),
      outside: () => undefined,
    });
    return { ...result, slept: clock.slept };
  }

  it.each([
    ["rollout-waiting", "rollout", 12],
    ["boot-documents-pending", "boot-documents", 12],
    ["rollout-outside-window", "maintenance-window", 0],
  ])("with code %s has reason %s and ends without an error after %i waits", async (code, kind, waits) => {
    expect(await blockedBy(code)).toMatchObject({
      pending: ["machine: r2"],
      reasons: [{ kind }],
      diagnostics: [],
      slept: Array.from({ length: waits }, () => 5_000),
    });
  });
});

describe("what the plan listed", () => {
  const names = ["a", "b", "c", "d", "e", "f"];
  /** Each may need those whose letter comes before its own. */
  const things = fc
    .tuple(
      ...names.map((_, n) =>
        fc.option(
          fc.record({
            value: fc.constantFrom("v", "w"),
            fixed: fc.constantFrom("f", "g"),
            needs: fc.subarray(names.slice(0, n)),
            first: fc.boolean(),
          }),
          { nil: undefined, freq: 4 },
        ),
      ),
    )
    .map((list) => {
      const there = new Set(names.filter((_, n) => list[n] !== undefined));
      return Object.fromEntries(
        list.flatMap((thing, n) => (thing ? [[names[n] ?? "", { ...thing, needs: thing.needs.filter((other) => there.has(other)) }]] : [])),
      );
    });

  it("is what the apply did, for any two configurations; the cloud then has exactly what is wanted", async () => {
    await fc.assert(
      fc.asyncProperty(things, things, async (before, after) => {
        const { cloud, writer } = await made(before);
        const wanted = resources(after);
        const plan = await listed(cloud, writer, wanted);
        const done = await run(cloud, writer, wanted);
        expect(errorsOf(done)).toEqual([]);
        expect(Object.fromEntries(Object.entries(plan).filter(([, action]) => action !== "no-op"))).toEqual(Object.fromEntries(done.did));
        expect([...cloud.objects.values()].map(({ name }) => name).sort()).toEqual(Object.keys(after).sort());
        expect(writer.names()).toEqual(Object.keys(after).sort());
        expect((await run(cloud, writer, wanted)).did.size).toBe(0);
      }),
      { numRuns: 150 },
    );
  });
});
