// No machine, Node, address or token is left behind, wherever the manager is killed. HONEST_SEED selects other histories.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { removePool } from "../../../../../provider/cluster/autoscaling/remove.js";
import { nodeNameOfMachine, revisionOf, Simulation } from "../../../../support/autoscaling/simulation.js";

const names = (objects: readonly { metadata: { name: string } }[]): readonly string[] =>
  objects.map(({ metadata }) => metadata.name).sort();

/** The cloud, the Nodes, the addresses and the ledger agree, and no token exists. */
function expectConsistent(world: Simulation): void {
  const machines = world.cloud.existing.map(nodeNameOfMachine).sort();
  expect(names(world.nodes)).toEqual(machines);
  expect(world.addresses).toEqual(machines);
  expect(world.ledger.machines.map(({ id }) => id).sort()).toEqual(world.cloud.existing.map(({ id }) => id).sort());
  expect(world.tokens).toEqual([]);
  expect(JSON.stringify(world.ledger)).not.toContain("token");
}

async function destroy(world: Simulation, withoutApi = true): Promise<void> {
  const removal = { ...world.options, client: world.client, cloud: world.cloud, group: "web", drainTimeoutMs: 60_000, withoutApi };
  expect(await removePool(removal)).toEqual({ removed: true });
}

const moments = Array.from({ length: 22 }, (_, n) => n + 1).flatMap((call) =>
  (["before", "after"] as const).map((when) => ({ call, when })),
);

describe("a kill at any call", () => {
  it.each([true, false])("leaves exactly the requested machine, on a cloud with idempotent requests: %s", async (idempotent) => {
    for (const { call, when } of moments) {
      const world = await new Simulation().start(0);
      Object.assign(world.cloud, { idempotent, lagMs: 12_000 });
      await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 });
      const killed = world.manager;
      killed.killAt(call, when);
      await world.run(10, 15_000);
      expect(killed.signal.aborted).toBe(true);
      expect(world.cloud.existing, `${when} call ${call}`).toHaveLength(1);
      expectConsistent(world);
    }
  });

  it("finishes a removal", async () => {
    for (const { call, when } of moments.slice(0, 36)) {
      const world = await new Simulation().start(1);
      await world.manager.NodeGroupDeleteNodes({ id: "web/a", nodes: [{ name: names(world.nodes)[0] }] });
      world.manager.killAt(call, when);
      await world.run(6);
      expect(world.cloud.existing, `${when} call ${call}`).toEqual([]);
      expectConsistent(world);
    }
  });

  it("leaves nothing after a destroy that follows at once", async () => {
    for (const { call, when } of moments.slice(6, 22)) {
      const world = await new Simulation().start(0);
      world.cloud.lagMs = 20_000;
      await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 2 });
      world.manager.killAt(call, when);
      await world.run(1, 0);
      await destroy(world);
      await world.run(3, 30_000);
      expect(world.cloud.existing, `${when} call ${call}`).toEqual([]);
      expectConsistent(world);
    }
  });
});

describe("after a restore of etcd", () => {
  it("adopts the machines that have joined since, and forgets those that were deleted since", async () => {
    const world = await new Simulation().start(1);
    const snapshot = world.store.snapshot();
    await world.manager.NodeGroupDeleteNodes({ id: "web/a", nodes: [{ name: names(world.nodes)[0] }] });
    await world.manager.NodeGroupIncreaseSize({ id: "web/b", delta: 2 });
    await world.run(20);
    world.store.back(snapshot);
    await world.run(10);
    expect(world.cloud.existing.map(({ zone }) => zone)).toEqual(["b", "b"]);
    expect(await world.manager.NodeGroupTargetSize({ id: "web/b" })).toEqual({ size: 2 });
    expectConsistent(world);
  });

  it("deletes a machine whose token was lost, after 15 minutes", async () => {
    const world = await new Simulation().start(0);
    const snapshot = world.store.snapshot();
    await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 });
    await world.run(1);
    world.store.back(snapshot);
    await world.run(14, 60_000);
    expect(world.cloud.existing).toHaveLength(1);
    await world.run(9, 60_000);
    expect(world.cloud.existing).toEqual([]);
    expectConsistent(world);
  });
});

it("concludes nothing while the cloud cannot be listed", async () => {
  const world = await new Simulation().start(2);
  world.cloud.down = "rejected";
  await world.run(10, 600_000);
  expect(world.nodes).toHaveLength(2);
  expect(world.problems).toEqual(["node group web: cannot list the machines: the cloud is down"]);
  world.cloud.down = null;
  await world.run(2);
  expect(world.problems).toEqual([]);
  expectConsistent(world);
});

it("falls back from an instance type that the cloud has retired, and reports the refusal of the last", async () => {
  const world = new Simulation();
  world.cloud.retired.add("2x4096");
  await world.start(1, { revision: revisionOf("r1", { instanceTypes: ["2x4096", "4x8192"] }) });
  expect(world.cloud.existing).toMatchObject([{ instanceType: "4x8192" }]);
  expectConsistent(world);
  world.cloud.retired.add("4x8192");
  await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 });
  await world.run(3);
  expect(world.problems).toEqual([expect.stringMatching(/\(rejected\): .*4x8192 is deprecated/)]);
});

it("reports why the cloud terminated a new machine, and tries no other type for it", async () => {
  const world = await new Simulation().start(1, { revision: revisionOf("r1", { instanceTypes: ["2x4096", "4x8192"], image: "broken" }) });
  world.cloud.terminate("i-1", { kind: "rejected", message: "the KMS key is disabled" });
  await world.run(4);
  expect(world.problems).toEqual([expect.stringMatching(/\(rejected\): .*i-1.* before it joined: the KMS key is disabled/)]);
  await world.run(8, 30_000);
  expect([world.cloud.created.length, world.ledger.machines]).toEqual([1, []]);
});

describe("a new machine whose address differs from another's only in the place of a dot", () => {
  const addresses = (world: Simulation) => world.cloud.existing.map(({ address }) => address);

  it.each([
    ["kube-router", "10.0.0.3"],
    ["cilium", "10.0.12.3"],
  ])("leaves a cluster with %s a machine at %s", async (cni, kept) => {
    const world = new Simulation(cni);
    world.cloud.addresses.push("10.0.1.23", "10.0.12.3");
    await world.start(2);
    await world.run(8, 30_000);
    expect(addresses(world)).toEqual(["10.0.1.23", kept]);
    expectConsistent(world);
  });

  it("gives way to a Node that Terraform manages", async () => {
    const world = new Simulation();
    world.patchNode("demo-cp-a", { status: { addresses: [{ type: "InternalIP", address: "10.0.1.23" }] } });
    world.cloud.addresses.push("10.0.12.3");
    await world.start(1);
    await world.run(8, 30_000);
    expect([addresses(world), world.problems]).toEqual([["10.0.0.2"], []]);
    expectConsistent(world);
  });
});

it("creates nothing once the cluster is torn down", async () => {
  const world = await new Simulation().start(0);
  await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 });
  await world.client.patch(
    { apiVersion: "v1", kind: "ConfigMap", namespace: "kube-system", name: "honest-paas" },
    { data: { torn_down: "true" } },
  );
  await world.run(3);
  expect(world.cloud.created).toEqual([]);
  await expect(world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 })).rejects.toThrow("being destroyed");
});

it("keeps the pool consistent and within its limit in random histories", async () => {
  const events: Readonly<Record<string, (world: Simulation, n: number) => unknown>> = {
    grow: (world, n) => world.manager.NodeGroupIncreaseSize({ id: `web/${n % 2 ? "a" : "b"}`, delta: 1 + (n % 3) }),
    shrink: (world, n) =>
      world.manager.NodeGroupDeleteNodes({ id: `web/${n % 2 ? "a" : "b"}`, nodes: [{ name: names(world.nodes)[n % 3] }] }),
    cancel: (world, n) => world.manager.NodeGroupDecreaseTargetSize({ id: `web/${n % 2 ? "a" : "b"}`, delta: -1 }),
    kill: (world, n) => world.manager.killAt(n + 1, n % 2 ? "before" : "after"),
    update: (world, n) => world.publish({ revision: revisionOf(`r${n % 3}`), maxSurge: n % 2 }),
    terminate: (world, n) => world.cloud.terminate(world.cloud.existing[n % 3]?.id ?? ""),
    interrupt: (world, n) =>
      world.patchNode(names(world.nodes)[n % 3] ?? "none", { metadata: { annotations: { "honest-paas.dev/interruption": "soon" } } }),
    outage: (world, n) => Object.assign(world.cloud, { down: n % 2 ? "unavailable" : null }),
    capacity: (world, n) => (n % 2 ? world.cloud.soldOut.add("2x4096") : world.cloud.soldOut.clear()),
  };
  const history = fc.array(fc.tuple(fc.constantFrom("grow", "grow", "kill", ...Object.keys(events)), fc.nat(19)), {
    minLength: 8,
    maxLength: 20,
  });
  const cloud = fc.record({ idempotent: fc.boolean(), failsLate: fc.boolean(), lagMs: fc.constantFrom(0, 20_000) });
  const check = fc.asyncProperty(history, cloud, fc.boolean(), async (steps, faults, destroys) => {
    const world = await new Simulation().start(0);
    Object.assign(world.cloud, faults);
    for (const [event, n] of steps) {
      // The autoscaler's calls may be refused.
      await Promise.resolve()
        .then(() => events[event]?.(world, n))
        .catch(() => undefined);
      await world.run(1 + (n % 2));
    }
    world.cloud.down = null;
    world.cloud.soldOut.clear();
    if (destroys) await destroy(world, false);
    await world.run(destroys ? 2 : 45, 30_000);
    expectConsistent(world);
    expect(world.cloud.existing.length).toBeLessThanOrEqual(destroys ? 0 : 6);
    expect(new Set(world.cloud.existing.map(({ revision }) => revision)).size).toBeLessThanOrEqual(1);
  });
  await fc.assert(check, { seed: Number(process.env.HONEST_SEED ?? 16), numRuns: Number(process.env.HONEST_RUNS ?? 12) });
});
