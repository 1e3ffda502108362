import { expect, it } from "vitest";
import { removePool } from "../../../../../provider/cluster/autoscaling/remove.js";
import { Simulation } from "../../../../support/autoscaling/simulation.js";

const remove = (world: Simulation, withoutApi = false) =>
  removePool({ ...world.options, client: world.client, cloud: world.cloud, group: "web", drainTimeoutMs: 20_000, withoutApi });

async function withBudget(): Promise<Simulation> {
  const world = await new Simulation().start(2);
  world.workloads.deploy("db", 2);
  world.workloads.budget("db", "db", 2);
  return world;
}

it("moves the pods away, then deletes machines, Nodes and the pool, without a manager", async () => {
  const world = await new Simulation().start(2);
  world.workloads.deploy("app", 2);
  world.addNode("demo-web-a-0-1a2b3", "1.36.3");
  expect(await remove(world)).toEqual({ removed: true });
  expect(world.workloads.podsOn("demo-web-a-0-1a2b3")).toHaveLength(2);
  expect([world.cloud.existing, world.nodes, world.addresses, world.store.list("api/v1/secrets")]).toEqual([[], [], [], []]);
});

it("leaves the machines of another pool alone", async () => {
  const world = await new Simulation().start(1);
  await world.publish({ group: "batch" });
  await world.run(1);
  await world.manager.NodeGroupIncreaseSize({ id: "batch/a", delta: 1 });
  await world.run(3);
  await remove(world);
  expect(world.cloud.existing).toMatchObject([{ pool: "batch" }]);
});

it("returns everything to service if a PodDisruptionBudget blocks the drain", async () => {
  const world = await withBudget();
  expect(await remove(world)).toMatchObject({ removed: false, step: "drain", why: expect.stringContaining("PodDisruptionBudget") });
  await world.run(1);
  expect(world.nodes.map(({ spec }) => (spec as { unschedulable?: boolean }).unschedulable)).toEqual([undefined, undefined]);
  expect(await world.manager.NodeGroupTargetSize({ id: "web/a" })).toEqual({ size: 2 });
});

it("does not drain a cluster that is being destroyed", async () => {
  const world = await withBudget();
  expect(await remove(world, true)).toEqual({ removed: true });
  expect(world.cloud.existing).toEqual([]);
});

it("deletes machines without the API only if the cluster is being destroyed or is lost", async () => {
  const world = await new Simulation().start(2);
  world.apiDown = true;
  expect(await remove(world)).toMatchObject({ removed: false, step: "api" });
  expect(world.cloud.existing).toHaveLength(2);
  expect(await remove(world, true)).toEqual({ removed: true });
  expect(world.cloud.existing).toEqual([]);
});

it("fails if the cloud refuses, and finishes in the next run", async () => {
  const world = await new Simulation().start(1);
  world.cloud.down = "rejected";
  expect(await remove(world, true)).toEqual({ removed: false, step: "cloud", why: "cannot list the machines: the cloud is down" });
  world.cloud.down = null;
  expect(await remove(world, true)).toEqual({ removed: true });
  expect(world.cloud.existing).toEqual([]);
});
