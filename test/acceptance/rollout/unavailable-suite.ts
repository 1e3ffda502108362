// Rolling updates without surge: max_unavailable workers are deleted at a time, and then their replacements are created.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { NodeGroupProps } from "../../../constructs/spec/gen/spec.js";
import { workersSeen } from "../../support/fakes/kube/workers-seen.js";
import { changes, flat } from "../boot/fixture.js";
import { type Fixture, type FixtureOptions, fixture } from "../membership/fixture.js";
import { fastPolls } from "./fast-polls.js";

const size = 4;
const flags = (n: number): Partial<NodeGroupProps> => ({ componentFlags: { "kubelet.max-pods": String(n) } });

/** In which order machines go is the engine's doing, and what it remembers of an order is a fake its state. */
export function unavailableSuite(engine: Pick<FixtureOptions, "engine" | "program"> = {}): void {
  let f: Fixture;
  beforeAll(async () => {
    f = await fixture({ ...engine, around: fastPolls().around });
    await f.w.init();
    want({ maxUnavailable: 1 });
    await f.w.apply();
    await f.w.expectEmptyPlan();
  });
  afterAll(() => f.close());

  const want = (updateConfig: NodeGroupProps["updateConfig"], group: Partial<NodeGroupProps> = {}, workers = size): void =>
    f.want({ workers, group: { ...group, updateConfig } });
  const plan = async () => {
    const { exitCode, text, json } = await f.w.plan();
    const machines = Object.entries(changes(json)).filter(([address]) => /^honest_local_machine/.test(address));
    const replaced = machines.filter(([, action]) => action !== "no-op");
    return { exitCode, text: flat(text), machines: replaced.map(([address, action]) => `${/_(w_a_\d)_/.exec(address)?.[1]} ${action}`) };
  };
  /** What the machines have seen of an apply. */
  const apply = async (...args: readonly string[]) => {
    const { events } = f.cloud.cluster.machines;
    const mark = events.length;
    await f.w.apply(args);
    const seen = events.slice(mark);
    return { ...workersSeen(seen, size), stops: seen.filter((event) => event.startsWith("stop ")).length, seen };
  };

  it("one at a time: a worker goes, its replacement comes, and the next apply does the next", async () => {
    want({ maxUnavailable: 1 }, flags(50));
    const first = await plan();
    expect(first.machines).toEqual(["w_a_0 delete+create"]);
    expect(first.text).toMatch(/node group w: updating demo-w-a-0 now; demo-w-a-1, demo-w-a-2, demo-w-a-3 are queued/);
    for (let n = 0; n < size; n += 1) expect(await apply()).toMatchObject({ most: size, fewest: size - 1, stops: 1 });
    await f.w.expectEmptyPlan();
  });

  it("two at a time", async () => {
    want({ maxUnavailable: 2 }, flags(60));
    expect((await plan()).machines).toEqual(["w_a_0 delete+create", "w_a_1 delete+create"]);
    for (let n = 0; n < size / 2; n += 1) expect(await apply()).toMatchObject({ most: size, fewest: size - 2, stops: 2 });
    await f.w.expectEmptyPlan();
  });

  it("a number above its size is its size", async () => {
    want({ maxUnavailable: 50 }, flags(70));
    expect(await apply()).toMatchObject({ most: size, fewest: 0, stops: size });
    await f.w.expectEmptyPlan();
  });

  it("is switched to surge updates and back, and no machine is touched", async () => {
    const machines = () => [...f.cloud.cluster.machines.living.keys()];
    const before = machines();
    for (const updateConfig of [{ maxSurge: 1 }, { maxUnavailable: 1 }, undefined, { maxUnavailable: 2 }]) {
      want(updateConfig, flags(70));
      expect((await plan()).machines).toEqual([]);
      expect(await apply()).toMatchObject({ stops: 0 });
      await f.w.expectEmptyPlan();
    }
    expect(machines()).toEqual(before);
  });

  it("updates in the new order right after a switch, also when both come in one plan", async () => {
    want({ maxSurge: 2 }, flags(80));
    const first = await plan();
    expect(first.machines, first.text).toEqual(["w_a_0 create+delete", "w_a_1 create+delete"]);
    expect(await apply()).toMatchObject({ most: size + 2, fewest: size, stops: 2 });
    want({ maxUnavailable: 1 }, flags(80));
    expect((await plan()).machines).toEqual(["w_a_2 delete+create"]);
    expect(await apply()).toMatchObject({ most: size, fewest: size - 1, stops: 1 });
    expect(await apply()).toMatchObject({ most: size, fewest: size - 1, stops: 1 });
    await f.w.expectEmptyPlan();
  });

  it("keeps to the number at the preflight check too, when the operator has all machines replaced in one plan", async () => {
    const all = (await f.w.resources()).filter(({ address }) => /^honest_local_machine\..*_w_a_/.test(address));
    expect(all).toHaveLength(size);
    const seen = await apply(...all.map(({ address }) => `-replace=${address}`));
    expect(seen).toMatchObject({ most: size, fewest: size - 1, stops: size });
    await f.w.expectEmptyPlan();
  });

  it("changes no honest_node when the group only grows", async () => {
    want({ maxUnavailable: 1 }, flags(80), size + 1);
    const { json } = await f.w.plan();
    const nodes = Object.entries(changes(json)).filter(([address, action]) => /^honest_node\./.test(address) && action !== "no-op");
    expect(nodes.map(([, action]) => action)).toEqual(["create"]);
    await f.w.apply();
    await f.w.expectEmptyPlan();
  });
}
