import { expect, it } from "vitest";
import { defaultRolloutPolicy } from "../../../../../provider/fleet/waves.js";
import { type Member, nextStep, plannerCluster } from "../../../../../provider/service/core/waves.js";

const now = 1_000_000_000;
const done = { state: "updated", finished_at: new Date(0), checks: 5 } as const;
const closed = { window: { open: false, opens: now + 1 } };

/** Three clusters in runner group a, one for each wave, and one in runner group b. */
function stepOf(...members: readonly (Partial<Member> & Partial<typeof closed>)[]) {
  const clusters = [0, 1, 2, 3].map((position) => {
    const { window, ...given } = members[position] ?? {};
    const member: Member = {
      position,
      shard: position < 3 ? "a" : "b",
      state: "pending",
      finished_at: null,
      checks: 0,
      failed_checks: 0,
      ...given,
    };
    return { ...plannerCluster(member, now), ...(window ? { window } : {}) };
  });
  return nextStep({ clusters, shards: ["a", "b"], policy: { ...defaultRolloutPolicy, soakMs: 0 }, now });
}

it("waits for the canary's first health check, and halts if one fails", () => {
  expect(stepOf({ ...done, checks: 0 })).toMatchObject({ kind: "wait", reason: "soak" });
  expect(stepOf({ ...done, failed_checks: 1 })).toMatchObject({ kind: "halt" });
  expect(stepOf(done)).toMatchObject({ kind: "update", wave: { stage: "early" } });
});

it("takes another canary for a skipped one", () => {
  expect(stepOf({ state: "skipped" })).toMatchObject({ kind: "update", wave: { stage: "canary" }, clusters: ["0000001"] });
});

it("passes a last wave that only waits for windows, but no earlier wave, and does not finish without it", () => {
  expect(stepOf(done, done, closed)).toMatchObject({ kind: "update", wave: { shard: "b" } });
  expect(stepOf(done, closed, closed)).toMatchObject({ kind: "wait", reason: "window", wave: { stage: "early" } });
  expect(stepOf(done, done, closed, done)).toMatchObject({ kind: "wait", reason: "window", wave: { shard: "a" } });
});
