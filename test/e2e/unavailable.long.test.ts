// A group whose account has no room for a machine more: its workers go, one or two at a time, and their successors are made then.
// Pods move off a worker before it goes. One control plane and two workers; the steps build on each other, in order.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ChangedCluster } from "../support/clusters/changed-cluster.js";
import { run } from "../support/clusters/demo-project.js";

const version = "1.36.3";
const workers = 2;
const cluster = new ChangedCluster("e2e-tight", 1, workers, version);
const group = (updateConfig: object, pods: number) => ({ group: { updateConfig, componentFlags: { "kubelet.max-pods": String(pods) } } });

beforeAll(() => cluster.make(), 900_000);
afterAll(() => cluster.close(), 300_000);

const containers = async (): Promise<readonly string[]> => {
  const listed = await cluster.must(run("docker", ["ps", "--all", "--format", "{{.Names}}", "--filter", "name=e2e-tight-w-"]));
  return listed.stdout.split("\n").filter(Boolean).sort();
};

/** Most machines and fewest Ready workers while `change` runs, looked at twice a second. */
async function during(change: () => Promise<unknown>) {
  let most = 0;
  let fewest = workers;
  let looks = 0;
  let ended = false;
  const look = async (): Promise<void> => {
    const [machines, nodes] = await Promise.all([containers(), cluster.nodes()]);
    most = Math.max(most, machines.length);
    // a worker's Node is deleted when it is drained, before its machine goes
    fewest = Math.min(fewest, nodes.filter((node) => !node.controlPlane && node.ready).length);
    looks += 1;
  };
  const watching = (async () => {
    while (!ended) {
      // one look in which the only API server is busy says nothing
      await look().catch((cause: unknown) => console.log(`not seen: ${String(cause).slice(0, 200)}`));
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
  })();
  const begun = Date.now();
  try {
    await change();
  } finally {
    ended = true;
    await watching;
  }
  expect(looks).toBeGreaterThan(3);
  return { most, fewest, seconds: Math.round((Date.now() - begun) / 1000) };
}
const converge = async (): Promise<void> => {
  const ran = await cluster.project.tool(["converge", "--yes"], { timeoutMs: 900_000 });
  expect(ran.code, ran.stdout + ran.stderr).toBe(0);
};
const settled = async (what: string, seen: object): Promise<void> => {
  console.log(`${what}: ${JSON.stringify(seen)}`);
  await cluster.whole();
  await cluster.isTheSame();
  await cluster.emptyPlan();
};

describe("a group that may not grow", () => {
  it("comes to be so in place", async () => {
    const before = await containers();
    await cluster.want(version, { group: { updateConfig: { maxUnavailable: 1 } } });
    await cluster.project.apply();
    expect(await containers()).toEqual(before);
    await settled("switched", { machines: before.length });
  }, 300_000);

  it("rolls one after the other, and what runs on a worker moves first", async () => {
    await cluster.must(cluster.project.kubectl(["create", "deployment", "idle", "--image=registry.k8s.io/pause:3.10.2", "--replicas=2"]));
    const before = await containers();
    await cluster.want(version, group({ maxUnavailable: 1 }, 60));
    const seen = await during(converge);
    expect(seen).toMatchObject({ most: workers, fewest: workers - 1 });
    expect((await containers()).filter((name) => before.includes(name))).toEqual([]);
    await settled("one at a time", seen);
  }, 900_000);

  it("keeps one when a person has both replaced in one plan", async () => {
    const listed = await cluster.must(cluster.project.terraform(["state", "list"]));
    const machines = listed.stdout.split("\n").filter((address) => /^honest_local_machine\..*_w_a_/.test(address));
    expect(machines).toHaveLength(workers);
    const replace = machines.map((address) => `-replace=${address}`);
    const seen = await during(() =>
      cluster.must(cluster.project.terraform(["apply", "-auto-approve", "-no-color", "-input=false", ...replace])),
    );
    expect(seen).toMatchObject({ most: workers, fewest: workers - 1 });
    await settled("both replaced in one apply", seen);
  }, 900_000);

  it("two at a time: all of it is away, and comes back", async () => {
    await cluster.want(version, group({ maxUnavailable: 2 }, 70));
    const seen = await during(() => cluster.project.apply());
    expect(seen).toMatchObject({ most: workers, fewest: 0 });
    await settled("two at a time", seen);
  }, 900_000);

  it("may grow again: switched in place, and it uses surge machines from then on", async () => {
    const before = await containers();
    await cluster.want(version, group({ maxSurge: 1 }, 70));
    await cluster.project.apply();
    expect(await containers()).toEqual(before);
    await cluster.want(version, group({ maxSurge: 1 }, 80));
    const seen = await during(converge);
    expect(seen).toMatchObject({ most: workers + 1, fewest: workers });
    await settled("by successors again", seen);
  }, 900_000);
});
