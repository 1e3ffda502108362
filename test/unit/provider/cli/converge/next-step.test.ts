import { describe, expect, it } from "vitest";
import { afterPlanApplied, isRefusal, nextStep, type Rules } from "../../../../../provider/cli/converge/next-step.js";
import type { PlanView } from "../../../../../provider/cli/converge/plan-view.js";
import { afterWait, type History, noHistory } from "../../../../../provider/composite/decide.js";
import { change, roll, view } from "./plans.js";

const rules = (over: Partial<Rules> = {}): Rules => ({ limit: 100, yes: false, allowDestroy: false, ...over });
const passed = (...views: readonly PlanView[]): History => views.reduce(afterPlanApplied, noHistory);
const blocked = view({ pending: 2 });
const disk = change("honest_local_disk.a", "delete");
const why = [{ kind: "rollout", text: "etcd member c does not answer." }] as const;

describe("next", () => {
  it.each([
    ["nothing to do", view(), noHistory, rules(), { kind: "done" }],
    ["an output that changes is something to do", view({ outputsChange: true }), passed(roll(0)), rules(), { kind: "apply" }],
    ["the first plan is asked for", roll(0), noHistory, rules(), { kind: "ask", destroys: [] }],
    ["not with --yes", roll(0), noHistory, rules({ yes: true }), { kind: "apply" }],
    ["later ones are not", roll(1), passed(roll(0)), rules(), { kind: "apply" }],
    ["what is destroyed is asked for later too", view({ changes: [disk] }), passed(roll(0)), rules(), { kind: "ask", destroys: [disk] }],
    ["and with --yes", view({ changes: [disk] }), noHistory, rules({ yes: true }), { kind: "ask", destroys: [disk] }],
    ["not with both", view({ changes: [disk] }), noHistory, rules({ yes: true, allowDestroy: true }), { kind: "apply" }],
    [
      "the first is asked for all the same",
      view({ changes: [disk] }),
      noHistory,
      rules({ allowDestroy: true }),
      { kind: "ask", destroys: [disk] },
    ],
    [
      "the limit",
      roll(1),
      passed(roll(0)),
      rules({ limit: 1 }),
      { kind: "stop", reason: expect.stringMatching(/^reached --limit of 1 apply with/) },
    ],
    ["done at the limit is done", view(), passed(roll(0)), rules({ limit: 1 }), { kind: "done" }],
  ] as const)("%s", (_, plan, history, given, expected) => {
    expect(nextStep(plan, why, history, given)).toEqual(expected);
  });
});

describe("no progress", () => {
  it("retries once when the update is blocked, then stops with the reason", () => {
    expect(nextStep(blocked, why, noHistory, rules())).toEqual({
      kind: "wait",
      reason: "the rolling update of 2 machines is blocked: etcd member c does not answer.",
    });
    expect(nextStep(blocked, why, afterWait(noHistory), rules())).toMatchObject({
      kind: "stop",
      reason: expect.stringContaining("etcd member c"),
    });
  });

  it("resets the wait count after an apply", () => {
    expect(nextStep(blocked, why, afterPlanApplied(afterWait(noHistory), roll(0)), rules())).toMatchObject({ kind: "wait" });
  });

  it("applies the same plan twice and no more", () => {
    const ever = view({ changes: [change("time_static.now", "update")] });
    expect(nextStep(ever, [], afterPlanApplied(noHistory, ever), rules())).toEqual({ kind: "apply" });
    expect(nextStep(ever, [], afterPlanApplied(afterPlanApplied(noHistory, ever), ever), rules())).toEqual({
      kind: "stop",
      reason: "the plan is unchanged after 2 applies: time_static.now changes in every plan.",
    });
  });

  it("is not a plan that looks alike at another stage of the rolling update", () => {
    const noise = change("time_static.now", "update");
    const steps = [0, 1, 2, 3].map((n) => view({ ...roll(n), changes: [noise] }));
    expect(nextStep(steps[3] ?? view(), [], steps.slice(0, 3).reduce(afterPlanApplied, noHistory), rules())).toEqual({ kind: "apply" });
  });
});

it.each([
  [["node-removal-refused"], true],
  [["node-drain-refused", "node-removal-refused"], true],
  [["node-drain-refused", undefined], false],
  [["provider-bug"], false],
  [[], false],
])("errors with codes %j are a refusal: %s", (codes, is) => {
  expect(isRefusal(codes)).toBe(is);
});
