// The reconcile loop of the managed resources: refresh, plan and apply until nothing is pending or `decide` stops it.
// honest_boot and honest_node choose which machine is updated next (provider/cluster/lifecycle/rollout), exactly as they do for constructs.
import type { VendorResource } from "../../constructs/iaas/resource.js";
import { type Clock, systemClock } from "../base/clock.js";
import { type Diagnostic, error } from "../terraform/framework/diagnostic.js";
import type { ObjectValue } from "../terraform/framework/value.js";
import { applyAll, type StepResult } from "./apply.js";
import type { Action, Change } from "./change.js";
import { afterApply, afterWait, decide, type Limits, noHistory } from "./decide.js";
import type { InventoryWriter } from "./instance.js";
import { differsAfterCreate, type Plan, planAll } from "./plan.js";
import { deduplicate, refreshAll } from "./refresh.js";
import type { LookUp } from "./resolve.js";
import type { VendorOf } from "./vendor.js";
import { describeReasons, type WaitReason, waitReasons } from "./wait-reason.js";

export interface ReconcileInput {
  readonly resources: readonly VendorResource[];
  readonly writer: InventoryWriter;
  /** Called once per round, so that no round uses cluster facts cached by an earlier one. */
  readonly vendorsOf: (round: number) => VendorOf;
  readonly outside: LookUp;
  /** See `PlanInput`. */
  readonly retained?: ReadonlySet<string>;
  readonly signal: AbortSignal;
  readonly log: (message: string) => void;
  /** See `ApplyInput`. */
  readonly onStep?: (step: StepResult) => void;
  /** @default systemClock */
  readonly clock?: Clock;
  /** Types to refresh in every round. Others are refreshed only in the first. */
  readonly tracksCluster: (type: string) => boolean;
}
export interface Reconciled {
  /** The net action on each object over all rounds. */
  readonly did: ReadonlyMap<string, Action>;
  /** Machines that still wait for their new revision. Empty when all are up to date. */
  readonly pending: readonly string[];
  /** Why they wait. */
  readonly reasons: readonly WaitReason[];
  readonly diagnostics: readonly Diagnostic[];
  readonly rounds: number;
}

const pollMs = 5_000;
/** Waits a minute for a blocked rolling update, and not at all for a maintenance window. The resource's timeout bounds the applies. */
const limits: Limits = { maxWaits: 12, maxWaitsForWindow: 0, maxRepeats: 3, maxApplies: Number.POSITIVE_INFINITY };

export async function reconcile(input: ReconcileInput): Promise<Reconciled> {
  const { resources, writer, outside, signal, log, onStep, retained = new Set(), clock = systemClock } = input;
  const did = new Map<string, Action>();
  const justCreated = new Map<string, ObjectValue>();
  const onCreate = ({ name, type }: Change, config: ObjectValue): void => {
    // An object that is refreshed in every round may have a new reason to be replaced.
    if (!input.tracksCluster(type)) justCreated.set(name, config);
  };
  let warnings: readonly Diagnostic[] = [];
  let history = noHistory;
  for (let round = 1; ; round++) {
    const vendorOf = input.vendorsOf(round);
    const only = round === 1 ? undefined : ({ type }: { readonly type: string }) => input.tracksCluster(type);
    const read = await refreshAll({ writer, vendorOf, signal, ...(only ? { only } : {}) });
    const plan = await planAll({ resources, inventory: writer.inventory(), vendorOf, outside, retained, justCreated });
    const pending = pendingOf(plan);
    const reasons = reasonsOf(plan);
    const end = (diagnostics: readonly Diagnostic[]): Reconciled => ({
      did,
      pending,
      reasons,
      rounds: round,
      diagnostics: deduplicate([...warnings, ...plan.diagnostics.filter(({ code }) => code === differsAfterCreate), ...diagnostics]),
    });
    const errors = [...read.diagnostics, ...plan.diagnostics].filter((d) => d.severity === "error");
    if (errors.length > 0) return end(errors);

    const changes = plan.changes.filter(({ action }) => action !== "no-op");
    const work = changes.map(({ action, name }) => `${action} ${name}`);
    const next = decide({ work, pending: pending.length, reasons }, history, limits);
    if (next.kind === "done") return end(read.diagnostics);
    if (signal.aborted) return end(work.length > 0 ? [interruptedError(work)] : read.diagnostics);
    if (next.kind === "stop") return end(next.reason.kind === "no-progress" ? [noProgress(next.reason.repeated)] : read.diagnostics);
    if (next.kind === "wait") {
      history = afterWait(history);
      log(`${pending.length === 1 ? "1 machine is" : `${pending.length} machines are`} waiting: ${describeReasons(next.reasons)}`);
      await clock.sleep(pollMs, signal);
      continue;
    }

    history = afterApply(history, work);
    log(`round ${round}: ${work.join(", ")}`);
    const applied = await applyAll({ plan, writer, vendorOf, outside, signal, log, onCreate, ...(onStep ? { onStep } : {}) });
    const done = new Set(applied.done);
    for (const change of changes) if (idsOf(change).some((id) => done.has(id))) recordAction(did, change);
    warnings = deduplicate([...warnings, ...applied.diagnostics.filter((d) => d.severity === "warning")]);
    const failures = applied.diagnostics.filter((d) => d.severity === "error");
    if (failures.length > 0) return end(failures);
  }
}

const idsOf = ({ name, deposed }: Change): readonly string[] => (deposed ? [] : [`apply ${name}`, `destroy ${name}`]);

/** Merges an object's actions from several rounds into one. */
function recordAction(did: Map<string, Action>, { name, action }: Change): void {
  const before = did.get(name);
  if (before === undefined || before === "update") did.set(name, action);
  else if (before === "delete" && action === "create") did.set(name, "replace");
  else if (action === "delete") did.set(name, "delete");
}

/** "NAME: REVISION" for each machine that waits for its new revision. */
export const pendingOf = ({ changes }: Plan): readonly string[] =>
  changes.flatMap(({ planned, name }) =>
    typeof planned?.pending === "string" ? [`${name.replace(/\/boot$/, "")}: ${planned.pending}`] : [],
  );

/** An unreadable cluster is left out, because the refresh reports it in a warning of its own. */
export const reasonsOf = ({ diagnostics }: Plan): readonly WaitReason[] =>
  waitReasons(diagnostics.map(({ code, detail }) => ({ code, text: detail }))).filter(({ kind }) => kind !== "cluster-unreadable");

const interruptedError = (work: readonly string[]): Diagnostic =>
  error(
    "apply-interrupted",
    "Apply interrupted",
    `Remaining changes: ${work.join(", ")}. Running steps have finished. Apply again to continue.`,
  );

const noProgress = (repeated: readonly string[]): Diagnostic =>
  error(
    "no-progress",
    "Apply is making no progress",
    `These changes were applied ${limits.maxRepeats} times and are planned again: ${repeated.join(", ")}. Either something else reverts them, or the cluster returns values that differ from those written. The log shows what each round did.`,
  );
