// A mistake in the spec can always be corrected, both during bootstrap and on the only control plane node of a running cluster.
// Whole stacks against a fake cluster.
import { afterEach, describe, expect, it, onTestFinished } from "vitest";
import { type Fixture, fixture, type Wanted } from "../membership/fixture.js";
import { fastPolls } from "../rollout/fast-polls.js";
import { bootStates, changes, flat } from "./fixture.js";

let open: Fixture | undefined;
afterEach(async () => {
  await open?.close();
  open = undefined;
});

const maxPods = (value: string, replicas: 1 | 3): Partial<Wanted> => ({
  controlPlanes: replicas,
  props: { controlPlane: { replicas, componentFlags: { "kubelet.max-pods": value } } } as never,
  timeouts: { create: "3s", update: "3s", delete: "150s" },
});
const mirror = (url: string): Partial<Wanted> => ({
  controlPlanes: 3,
  props: { controlPlane: { replicas: 3 }, mirror: { binaries: url, images: url } } as never,
  timeouts: { create: "3s", update: "3s", delete: "150s" },
});
const machinesOf = (json: Parameters<typeof changes>[0]): readonly string[] =>
  Object.entries(changes(json))
    .filter(([address]) => /^honest_local_machine/.test(address))
    .map(([address, actions]) => `${address.split(".")[1]} ${actions}`);
const releases = async (f: Fixture): Promise<readonly unknown[]> => Object.values(await bootStates(f.w)).map((state) => state.release);

describe("a bootstrap that failed", () => {
  it.each([
    ["a wrong flag", maxPods("wrong", 3), maxPods("60", 3)],
    ["a wrong mirror", mirror("http://mirror.wrong.example:8080"), mirror("http://mirror.example:8080")],
  ])("because of %s is corrected by the next apply, which replaces all machines without an API server", async (_case, wrong, right) => {
    const f = await fixture({ around: fastPolls({ fastRemovals: true }).around });
    open = f;
    await f.w.init();
    f.cloud.cluster.reachable = false;
    f.want({ ...wrong, workers: 1 });
    await f.w.apply([], { expectFail: true });

    f.want({ ...right, workers: 1, timeouts: { create: "60s", update: "60s", delete: "150s" } });
    const plan = await f.w.plan();
    expect(machinesOf(plan.json).filter((row) => /cp/.test(row))).toHaveLength(3);
    expect(flat(plan.text)).toMatch(/Cluster demo could not be read/);
    // only the machines that are right bring the API up
    f.cloud.cluster.machines.events.length = 0;
    const up = setInterval(() => {
      f.cloud.cluster.reachable ||= f.cloud.cluster.machines.events.filter((event) => event.startsWith("start demo-cp")).length === 3;
    }, 20);
    try {
      await f.w.apply();
    } finally {
      clearInterval(up);
    }
    await f.w.expectEmptyPlan();
  });
});

describe("the only control plane node", () => {
  it("was given a revision that never came up: the correction goes through", async () => {
    const f = await fixture({ around: fastPolls().around });
    open = f;
    await f.w.init();
    f.want(maxPods("60", 1));
    await f.w.apply();
    await f.w.expectEmptyPlan();
    const before = await releases(f);

    f.want(maxPods("wrong", 1));
    f.cloud.broken.add("demo-cp-a");
    await f.w.apply([], { expectFail: true });
    f.cloud.cluster.reachable = false;
    expect(await releases(f)).not.toEqual(before);

    f.cloud.broken.clear();
    f.want(maxPods("70", 1));
    expect(machinesOf((await f.w.plan()).json)).toHaveLength(1);
    // its API comes back with the machine that is right
    const { events } = f.cloud.cluster.machines;
    events.length = 0;
    const up = setInterval(() => {
      f.cloud.cluster.reachable ||= events.includes("start demo-cp-a");
    }, 20);
    onTestFinished(() => clearInterval(up));
    f.want({ ...maxPods("70", 1), timeouts: { create: "60s", update: "60s", delete: "20s" } });
    await f.w.apply();
    await f.w.expectEmptyPlan();
  });
});
