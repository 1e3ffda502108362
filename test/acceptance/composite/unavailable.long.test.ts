// honest_node_group with max_unavailable: one apply goes on until nothing is pending, and the group never has a machine more.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { workersSeen } from "../../support/fakes/kube/workers-seen.js";
import { type Managed, managed } from "./fixture.js";

const size = 4;
const group = (update_config: object, max_pods = 50) => ({
  workers: { scaling_config: { desired_size: size }, component_flags: { "kubelet.max-pods": String(max_pods) }, update_config },
});

describe("a managed group with max_unavailable", () => {
  let m: Managed;
  beforeAll(async () => {
    m = await managed();
    await m.w.init();
    m.want({ groups: group({ max_unavailable: 1 }) });
    await m.w.apply();
    await m.w.expectEmptyPlan();
  });
  afterAll(() => m.close());

  const apply = async () => {
    const { events } = m.cloud.cluster.machines;
    const mark = events.length;
    const { stdout } = await m.w.apply();
    expect(stdout).not.toContain("Code: apply-differs-from-plan");
    await m.w.expectEmptyPlan();
    const seen = events.slice(mark).filter((event) => /^(start|register|stop) /.test(event));
    return { ...workersSeen(seen, size), seen: seen.map((event) => event.replace(/-[0-9a-f]{5}$/, "")) };
  };

  it("one at a time, each gone before the next begins, as its steps say", async () => {
    m.want({ groups: group({ max_unavailable: 1 }, 60) });
    const { json } = await m.w.plan();
    const after = json.resource_changes?.find(({ type }) => type === "honest_node_group")?.change.after as { steps: readonly string[] };
    const names = [0, 1, 2, 3].map((n) => `demo-workers-a-${n}`);
    expect(after.steps).toEqual(
      names.map((name) => `${name}: replaced, drained first (at most 10m) and deleted before its replacement is created`),
    );
    const { most, fewest, seen } = await apply();
    expect([most, fewest]).toEqual([size, size - 1]);
    expect(seen).toEqual(names.flatMap((name) => [`stop ${name}`, `start ${name}`, `register ${name}`]));
  });

  it("two at a time", async () => {
    m.want({ groups: group({ max_unavailable: 2 }, 70) });
    expect(await apply()).toMatchObject({ most: size, fewest: size - 2 });
  });

  it("switches to max_surge and back in place, and uses the new order from then on", async () => {
    m.want({ groups: group({ max_surge: 1 }, 70) });
    expect((await apply()).seen).toEqual([]);
    m.want({ groups: group({ max_surge: 1 }, 80) });
    expect(await apply()).toMatchObject({ most: size + 1, fewest: size });
    m.want({ groups: group({ max_unavailable: 1 }, 80) });
    expect((await apply()).seen).toEqual([]);
    m.want({ groups: group({ max_unavailable: 1 }, 90) });
    expect(await apply()).toMatchObject({ most: size, fewest: size - 1 });
  });

  it("repairs in that order too: a NotReady worker is deleted before its replacement is created", async () => {
    const sick = [...m.cloud.cluster.machines.living.values()].find(({ name }) => name === "demo-workers-a-2");
    if (!sick) throw new Error("no third worker");
    Object.assign(sick, { sick: true, sickForMs: 10 * 60_000 });
    const { workers } = group({ max_unavailable: 1 }, 90);
    m.want({ groups: { workers: { ...workers, node_repair_config: { enabled: true, min_repair_wait_time_mins: 5 } } } });
    expect((await apply()).seen).toEqual(["stop demo-workers-a-2", "start demo-workers-a-2", "register demo-workers-a-2"]);
  });

  it.each([
    ["more and fewer machines at once", { groups: group({ max_surge: 1, max_unavailable: 1 }) }, /cannot be combined with max_surge = 1/],
    ["two control plane nodes", { cluster: { upgrade_policy: { max_unavailable: 2 } } }, /more than one etcd member at a time/],
  ])("refuses %s", async (_, wanted, why) => {
    m.want(wanted);
    const { exitCode, text } = await m.w.plan([], { expectFail: true });
    expect([exitCode, text.replace(/[\s│]+/g, " ")]).toEqual([1, expect.stringMatching(why)]);
  });
});
