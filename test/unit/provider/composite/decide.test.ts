import { expect, it } from "vitest";
import {
  afterApply,
  afterWait,
  type Decision,
  decide,
  type History,
  type Limits,
  noHistory,
  type PlanSummary,
} from "../../../../provider/composite/decide.js";
import { waitReasons } from "../../../../provider/composite/wait-reason.js";

const limits: Limits = { maxWaits: 2, maxWaitsForWindow: 0, maxRepeats: 2, maxApplies: 3 };
const rollout = { kind: "rollout", text: "a is not Ready" } as const;
const window = { kind: "maintenance-window", text: "closed" } as const;
const plan = (work: readonly string[], pending = 0, reasons: PlanSummary["reasons"] = []): PlanSummary => ({ work, pending, reasons });
const applied = (...plans: readonly (readonly string[])[]): History => plans.reduce(afterApply, noHistory);
const waitedTwice = afterWait(afterWait(noHistory));

it.each<[string, PlanSummary, History, Decision]>([
  ["an empty plan is done", plan([]), noHistory, { kind: "done" }],
  ["an empty plan at the apply limit is done", plan([]), applied(["a"], ["b"], ["c"]), { kind: "done" }],
  ["changes are applied", plan(["a"]), noHistory, { kind: "apply" }],
  ["changes are applied outside the window too", plan(["a"], 1, [window]), waitedTwice, { kind: "apply" }],
  ["a blocked update waits", plan([], 1, [rollout]), afterWait(noHistory), { kind: "wait", reasons: [rollout] }],
  ["a blocked update without a reason waits", plan([], 1), noHistory, { kind: "wait", reasons: [] }],
  ["a blocked update stops at the wait limit", plan([], 1, [rollout]), waitedTwice, { kind: "stop", reason: { kind: "blocked" } }],
  ["an apply resets the waits", plan([], 1, [rollout]), afterApply(waitedTwice, ["a"]), { kind: "wait", reasons: [rollout] }],
  ["a closed window has its own limit", plan([], 2, [rollout, window]), noHistory, { kind: "stop", reason: { kind: "outside-window" } }],
  ["work may repeat up to the limit", plan(["a"]), applied(["a"]), { kind: "apply" }],
  ["equal keys in one plan count once", plan(["a"]), applied(["a", "a", "a"]), { kind: "apply" }],
  [
    "repeated work stops the loop",
    plan(["a", "b"]),
    applied(["a", "b"], ["a"]),
    { kind: "stop", reason: { kind: "no-progress", repeated: ["a"] } },
  ],
  [
    "a repeat is reported before the apply limit",
    plan(["a"]),
    applied(["a"], ["b"], ["a"]),
    { kind: "stop", reason: { kind: "no-progress", repeated: ["a"] } },
  ],
  ["the apply limit stops the loop", plan(["d"]), applied(["a"], ["b"], ["c"]), { kind: "stop", reason: { kind: "apply-limit" } }],
])("%s", (_, summary, history, expected) => {
  expect(decide(summary, history, limits)).toEqual(expected);
});

it("waits for a maintenance window if the limits allow it", () => {
  expect(decide(plan([], 1, [window]), noHistory, { ...limits, maxWaitsForWindow: 1 })).toEqual({ kind: "wait", reasons: [window] });
});

it("derives wait reasons from codes alone, without duplicates", () => {
  const codes = [
    "rollout-waiting",
    "rollout-waiting",
    "rollout-outside-window",
    "boot-documents-pending",
    "cluster-unreadable",
    "other",
    undefined,
  ];
  const reasons = waitReasons(codes.map((code) => ({ code, text: "maintenance window" })));
  expect(reasons.map(({ kind }) => kind)).toEqual(["rollout", "maintenance-window", "boot-documents", "cluster-unreadable"]);
});
