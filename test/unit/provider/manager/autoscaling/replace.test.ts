import { describe, expect, it } from "vitest";
import { readPoolState } from "../../../../../provider/cluster/autoscaling/read.js";
import { nodeNameOfMachine, revisionOf, Simulation } from "../../../../support/autoscaling/simulation.js";

const revisions = (world: Simulation): readonly string[] => world.cloud.existing.map(({ revision }) => revision);
const nodeNames = (world: Simulation): readonly string[] => world.cloud.existing.map(nodeNameOfMachine);
const interruption = { metadata: { annotations: { "honest-paas.dev/interruption": "2030-01-02T12:02:00Z" } } };

async function progress(world: Simulation) {
  const metadata = { name: "honest-paas-autoscaler", namespace: "kube-system" };
  const spec = { holderIdentity: "pod_1", leaseDurationSeconds: 30, renewTime: new Date(world.clock.now()).toISOString() };
  await world.client.apply({ apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata, spec });
  const read = await readPoolState(world.client, "web", world.options.signal);
  return read.ok ? { outdated: read.value?.outdated, cause: read.value?.wait?.cause } : read;
}

/** The most machines and the fewest schedulable Nodes from now on. */
function extremes(world: Simulation): { most: number; fewest: number } {
  const seen = { most: 0, fewest: Number.POSITIVE_INFINITY };
  world.watch = () => {
    seen.most = Math.max(seen.most, world.cloud.existing.length);
    seen.fewest = Math.min(seen.fewest, world.nodes.filter(({ spec }) => !(spec as { unschedulable?: boolean }).unschedulable).length);
  };
  return seen;
}

describe("a rolling update", () => {
  it.each([
    [{ maxSurge: 1 }, { most: 5, fewest: 4 }],
    [{ maxSurge: 2 }, { most: 6, fewest: 4 }],
    [
      { maxSurge: 0, maxUnavailable: 1 },
      { most: 4, fewest: 3 },
    ],
    [
      { maxSurge: 0, maxUnavailablePercentage: 50 },
      { most: 4, fewest: 2 },
    ],
  ])("with %j stays within %j", async (config, limits) => {
    const world = await new Simulation().start(4, { maxSize: 4 });
    const seen = extremes(world);
    await world.publish({ ...config, maxSize: 4, revision: revisionOf("r2") });
    expect(await progress(world)).toEqual({ outdated: 4, cause: undefined });
    await world.run(30);
    expect(revisions(world)).toEqual(["r2", "r2", "r2", "r2"]);
    expect(seen).toEqual(limits);
    expect(await progress(world)).toEqual({ outdated: 0, cause: undefined });
  });

  it("never overrides a PodDisruptionBudget, and reports it after the drain timeout", async () => {
    const world = await new Simulation().start(1);
    world.workloads.deploy("db", 1);
    world.workloads.budget("db", "db", 1);
    await world.publish({ revision: revisionOf("r2") });
    await world.run(30, 60_000);
    expect(revisions(world)).toEqual(["r1", "r2"]);
    expect(world.problems).toEqual([expect.stringMatching(/cannot be drained: default\/db-1 is kept by a PodDisruptionBudget/)]);
    expect(await progress(world)).toEqual({ outdated: 1, cause: "drain-blocked" });
    world.workloads.budget("db", "db", 0);
    await world.run(5);
    expect(revisions(world)).toEqual(["r2"]);
    expect(world.workloads.podsOn(nodeNames(world)[0] ?? "")).toHaveLength(1);
  });

  it("starts only inside the maintenance window, while new machines get the new revision at once", async () => {
    const world = await new Simulation().start(1);
    await world.publish({ revision: revisionOf("r2"), window: { days: [], hour: 14, durationHours: 1, timezone: "UTC" } });
    await world.run(1);
    await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 });
    await world.run(5);
    expect(revisions(world)).toEqual(["r1", "r2"]);
    expect(await progress(world)).toEqual({ outdated: 1, cause: "window-closed" });
    world.clock.advance(2 * 3_600_000);
    await world.run(8);
    expect(revisions(world)).toEqual(["r2", "r2"]);
  });

  it("keeps creating the previous version until the control plane is upgraded", async () => {
    const world = await new Simulation().start(1);
    await world.publish({ revision: revisionOf("r2", { version: "1.37.2" }) });
    await world.publish({ revision: revisionOf("r3", { version: "1.37.2" }) });
    await world.run(1);
    await world.manager.NodeGroupIncreaseSize({ id: "web/a", delta: 1 });
    await world.run(5);
    expect(revisions(world)).toEqual(["r1", "r1"]);
    expect(await progress(world)).toEqual({ outdated: 2, cause: "control-plane-older" });
    world.patchNode("demo-cp-a", { status: { nodeInfo: { kubeletVersion: "v1.37.2" } } });
    await world.run(14);
    expect(revisions(world)).toEqual(["r3", "r3"]);
  });

  it.each([
    [1, 3],
    [0, 2],
  ])(
    "to a revision that cannot boot, with max_surge %i, keeps %i of three machines until the spec is corrected",
    async (maxSurge, kept) => {
      const world = await new Simulation().start(3);
      await world.publish({ maxSurge, revision: revisionOf("r2", { image: "broken" }) });
      await world.run(70, 60_000);
      expect(revisions(world).filter((id) => id === "r1")).toHaveLength(kept);
      expect(await progress(world)).toMatchObject({ cause: "machine-failed" });
      await world.publish({ maxSurge, revision: revisionOf("r3") });
      await world.run(40, 10_000);
      expect(revisions(world)).toEqual(Array.from({ length: kept }, () => "r3"));
      expect(world.problems).toEqual([]);
    },
  );

  it("pauses while an updated node is not Ready, and replaces that node first in the next update", async () => {
    const world = await new Simulation().start(3);
    await world.publish({ revision: revisionOf("r2") });
    await world.run(2);
    const broken = nodeNames(world).at(-1) ?? "";
    world.setNotReady(broken);
    await world.run(10);
    expect(revisions(world)).toEqual(["r1", "r1", "r2"]);
    expect(await progress(world)).toEqual({ outdated: 2, cause: "machine-failed" });
    await world.publish({ revision: revisionOf("r3") });
    await world.run(4);
    expect(revisions(world).slice(0, 3)).toEqual(["r1", "r1", "r3"]);
  });

  it("moves the machines of a removed zone", async () => {
    const world = await new Simulation().start(2);
    await world.publish({ zones: { b: { labels: {}, template: {} } } });
    await world.run(14);
    expect(world.cloud.existing.map(({ zone }) => zone)).toEqual(["b", "b"]);
  });
});

it("changes labels and taints in place", async () => {
  const world = await new Simulation().start(1);
  await world.publish({ zones: { a: { labels: { team: "a" }, template: {} } }, taints: ["batch:NoSchedule"] });
  await world.run(2);
  expect(world.cloud.created).toHaveLength(1);
  expect(world.nodes[0]?.metadata.labels).toEqual({ team: "a", "honest-paas.dev/elastic": "true", "honest-paas.dev/pool": "web" });
  expect(world.nodes[0]?.spec).toMatchObject({ taints: [{ key: "batch", effect: "NoSchedule" }] });
});

it("removes the surplus when max_size is lowered", async () => {
  const world = await new Simulation().start(4);
  await world.publish({ maxSize: 1 });
  await world.run(5);
  expect(world.nodes).toHaveLength(1);
  expect(world.cloud.existing).toHaveLength(1);
});

describe("a spot interruption", () => {
  it("drains an elastic node and replaces it, even outside the window", async () => {
    const world = await new Simulation().start(1, { window: { days: [], hour: 2, durationHours: 1, timezone: "UTC" } });
    const [old = ""] = nodeNames(world);
    world.workloads.deploy("app", 1);
    world.patchNode(old, interruption);
    await world.run(6);
    expect(nodeNames(world)).toEqual([expect.not.stringMatching(old)]);
    expect(world.workloads.podsOn(nodeNames(world)[0] ?? "")).toHaveLength(1);
  });

  it("only drains a worker that Terraform manages", async () => {
    const world = await new Simulation().start(0);
    world.addNode("demo-web-a-0-1a2b3", "1.36.3");
    world.workloads.deploy("app", 1);
    world.patchNode("demo-web-a-0-1a2b3", interruption);
    await world.run(2);
    expect(world.workloads.podsOn("demo-web-a-0-1a2b3")).toEqual([]);
    expect(world.store.list("api/v1/nodes")).toHaveLength(2);
    expect(world.cloud.created).toEqual([]);
  });
});

describe("node repair", () => {
  it("replaces a machine after the waiting time", async () => {
    const world = await new Simulation().start(2, { repairAfterMinutes: 10 });
    const [broken = "", healthy] = nodeNames(world);
    world.setNotReady(broken);
    await world.run(10, 60_000);
    expect(nodeNames(world)).toEqual([broken, healthy]);
    await world.run(6);
    expect(nodeNames(world)).toEqual([healthy, expect.not.stringMatching(broken)]);
  });

  it.each([
    ["it is off", null, 1, {}],
    ["most nodes are NotReady", 10, 2, {}],
    ["the node is in maintenance", 10, 1, { "honest-paas.dev/maintenance": "disk" }],
  ])("replaces nothing if %s", async (_, repairAfterMinutes, count, annotations) => {
    const world = await new Simulation().start(2, { repairAfterMinutes });
    for (const name of nodeNames(world).slice(0, count)) {
      world.setNotReady(name);
      world.patchNode(name, { metadata: { annotations } });
    }
    await world.run(5, 600_000);
    expect(world.cloud.created.map(({ state }) => state)).toEqual(["running", "running"]);
  });
});
