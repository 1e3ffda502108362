// What a reconcile loop does after a plan. Pure. The managed resources and `honest-paas converge` share it and differ only in limits.
import type { WaitReason } from "./wait-reason.js";

export interface PlanSummary {
  /** One key for each unit of work; empty if the plan changes nothing. A key that returns after it was applied is a repeat. */
  readonly work: readonly string[];
  /** Number of machines that this plan leaves on an old revision. */
  readonly pending: number;
  readonly reasons: readonly WaitReason[];
}

export interface History {
  readonly applies: number;
  /** How many applies contained each key. */
  readonly applied: ReadonlyMap<string, number>;
  /** Waits since the last apply. */
  readonly waits: number;
}

export interface Limits {
  /** Consecutive waits for a blocked rolling update. */
  readonly maxWaits: number;
  /** Replaces `maxWaits` while a machine waits for the maintenance window. */
  readonly maxWaitsForWindow: number;
  /** How often the same work may be applied. */
  readonly maxRepeats: number;
  readonly maxApplies: number;
}

export type StopReason =
  | { readonly kind: "blocked" }
  | { readonly kind: "outside-window" }
  | { readonly kind: "no-progress"; readonly repeated: readonly string[] }
  | { readonly kind: "apply-limit" };

export type Decision =
  | { readonly kind: "done" }
  | { readonly kind: "apply" }
  | { readonly kind: "wait"; readonly reasons: readonly WaitReason[] }
  | { readonly kind: "stop"; readonly reason: StopReason };

export function decide({ work, pending, reasons }: PlanSummary, history: History, limits: Limits): Decision {
  if (work.length === 0) {
    if (pending === 0) return { kind: "done" };
    const outsideWindow = reasons.some(({ kind }) => kind === "maintenance-window");
    if (history.waits < (outsideWindow ? limits.maxWaitsForWindow : limits.maxWaits)) return { kind: "wait", reasons };
    return { kind: "stop", reason: { kind: outsideWindow ? "outside-window" : "blocked" } };
  }
  const repeated = work.filter((key) => (history.applied.get(key) ?? 0) >= limits.maxRepeats);
  if (repeated.length > 0) return { kind: "stop", reason: { kind: "no-progress", repeated } };
  if (history.applies >= limits.maxApplies) return { kind: "stop", reason: { kind: "apply-limit" } };
  return { kind: "apply" };
}

export const noHistory: History = { applies: 0, applied: new Map(), waits: 0 };

export const afterWait = (history: History): History => ({ ...history, waits: history.waits + 1 });

export const afterApply = ({ applies, applied }: History, work: readonly string[]): History => ({
  applies: applies + 1,
  applied: new Map([...applied, ...work.map((key) => [key, (applied.get(key) ?? 0) + 1] as const)]),
  waits: 0,
});
