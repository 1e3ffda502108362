// The CAs of a managed cluster are rotated: three applies, each does what its plan listed and ends with an empty plan.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { blocks, type Managed, managed } from "./fixture.js";

describe("a rotation of honest_cluster", () => {
  let m: Managed;
  beforeAll(async () => {
    m = await managed();
    m.want(wanted());
    await m.w.init();
    await m.w.apply();
  });
  afterAll(() => m.close());

  const wanted = (state?: string) => ({
    cluster: { control_plane: { replicas: 3 }, ...(state ? { certificates: { rotation: { number: 1, state } } } : {}) },
    groups: { workers: {} },
  });
  const living = () => [...m.cloud.cluster.machines.living.keys()].sort();

  async function step(state: string): Promise<readonly string[]> {
    m.want(wanted(state));
    const { json, text } = await m.w.plan();
    expect(text).not.toMatch(/Code: (rollout-|boot-documents-pending)/);
    const done = await m.w.apply();
    expect(done.stdout).not.toContain("Code: apply-differs-from-plan");
    await m.w.expectEmptyPlan();
    for (const address of ["honest_cluster.this", "honest_node_group.workers"])
      expect(await m.state(address)).toMatchObject({ status: "ACTIVE", pending: [] });
    return blocks(json);
  }

  it("create", { timeout: 300_000 }, async () => {
    const before = living();
    await step("create");
    expect(living()).toEqual(before);
  });
  it("promote", { timeout: 300_000 }, async () => {
    const before = living();
    const planned = await step("promote");
    expect(planned.filter((line) => /^replace .*machine$/.test(line))).toEqual([
      "replace cp/a/machine",
      "replace cp/b/machine",
      "replace cp/c/machine",
    ]);
    expect(living().some((id) => before.includes(id))).toBe(false);
  });
  it("retire", { timeout: 300_000 }, async () => {
    const before = living();
    await step("retire");
    expect(living()).toEqual(before);
  });
});
