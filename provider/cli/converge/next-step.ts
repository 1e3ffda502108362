// The next step of converge: the shared decision of provider/composite, plus confirmations and messages. Pure.
import { afterApply, decide, type History, type Limits, type StopReason } from "../../composite/decide.js";
import { describeReasons, type WaitReason } from "../../composite/wait-reason.js";
import { type Change, fingerprint, isEmpty, type PlanView, unexpected } from "./plan-view.js";

export interface Rules {
  /** --limit: the maximum number of applies. */
  readonly limit: number;
  /** --yes: apply the first plan without confirmation. */
  readonly yes: boolean;
  /** --allow-destroy: do not confirm destroys that are not part of a rolling update. */
  readonly allowDestroy: boolean;
}

export type Next =
  | { readonly kind: "done" }
  | { readonly kind: "apply" }
  /** Apply after confirmation. */
  | { readonly kind: "ask"; readonly destroys: readonly Change[] }
  /** The rolling update is blocked, possibly only for a moment. */
  | { readonly kind: "wait"; readonly reason: string }
  | { readonly kind: "stop"; readonly reason: string };

/** Also waits once for a maintenance window, because other clusters in the stack may be blocked for another reason. */
const limitsOf = ({ limit }: Rules): Limits => ({ maxWaits: 1, maxWaitsForWindow: 1, maxRepeats: 2, maxApplies: limit });

/** Terraform applies a saved plan as a whole, so the plan is one unit of work. */
const workOf = (view: PlanView): readonly string[] => (isEmpty(view) ? [] : [fingerprint(view)]);

export const afterPlanApplied = (history: History, view: PlanView): History => afterApply(history, workOf(view));

export function nextStep(view: PlanView, reasons: readonly WaitReason[], history: History, rules: Rules): Next {
  const limits = limitsOf(rules);
  const decision = decide({ work: workOf(view), pending: view.pending, reasons }, history, limits);
  if (decision.kind === "done") return decision;
  if (decision.kind === "wait") return { kind: "wait", reason: blocked(view, decision.reasons) };
  if (decision.kind === "stop") return { kind: "stop", reason: describeStop(decision.reason, view, reasons, limits) };
  const destroys = unexpected(view);
  const confirm = (destroys.length > 0 && !rules.allowDestroy) || (history.applies === 0 && !rules.yes);
  return confirm ? { kind: "ask", destroys } : decision;
}

const why = (reasons: readonly WaitReason[]): string => describeReasons(reasons) || "the plan gives no reason";

const blocked = ({ pending }: PlanView, reasons: readonly WaitReason[]): string =>
  `the rolling update of ${pending === 1 ? "1 machine" : `${pending} machines`} is blocked: ${why(reasons)}`;

function describeStop(stop: StopReason, view: PlanView, reasons: readonly WaitReason[], limits: Limits): string {
  switch (stop.kind) {
    case "blocked":
    case "outside-window":
      return blocked(view, reasons);
    case "no-progress":
      return `the plan is unchanged after ${limits.maxRepeats} applies: ${recurring(view)} in every plan.${view.pending > 0 ? ` ${why(reasons)}` : ""}`;
    case "apply-limit":
      return `reached --limit of ${limits.maxApplies} ${limits.maxApplies === 1 ? "apply" : "applies"} with changes remaining`;
    default:
      return stop satisfies never;
  }
}

function recurring({ changes }: PlanView): string {
  const names = changes.slice(0, 5).map(({ address }) => address);
  const more = changes.length > names.length ? ` and ${changes.length - names.length} more` : "";
  return names.length === 0 ? "outputs change" : `${names.join(", ")}${more} ${changes.length === 1 ? "changes" : "change"}`;
}

const refusalCodes: readonly (string | undefined)[] = ["node-removal-refused", "node-drain-refused"];

/** Whether an apply failed only because honest_node refused to take a node down. The node still runs, so converge exits with 2. */
export const isRefusal = (codes: readonly (string | undefined)[]): boolean =>
  codes.length > 0 && codes.every((code) => refusalCodes.includes(code));
