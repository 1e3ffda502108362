// Calls and waits of an addon's operations. They throw AddonFailed, because nearly every step ends the operation if it fails.
import { UserError } from "../../base/user-error.js";
import { fieldConflicts } from "../../clients/kube/apply-object.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { describeFailure, type Failure, type Outcome, ok } from "../../clients/kube/outcome.js";
import { type PollResult, poll } from "../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";

export type AddonFailure =
  | "invalid"
  | "source"
  | "exists"
  | "owned"
  | "conflict"
  | "rejected"
  | "hook-failed"
  | "timeout"
  | "stopped"
  | "unreachable";

export class AddonFailed extends UserError {
  constructor(
    readonly code: AddonFailure,
    message: string,
  ) {
    super(message);
  }
}

export interface AddonOperation extends OperationOptions {
  readonly client: KubeClient;
  readonly name: string;
}

/** Long enough for a load balancer to drop a dead API server, and for a webhook's pod to start. */
const unreachableMs = 30_000;
const unavailableMs = 120_000;

/** An apply with a field that the schema lacks is answered with 500 too, but without a reason. */
function patienceFor(failure: Failure): number {
  if (failure.kind !== "status") return failure.kind === "unreachable" ? unreachableMs : 0;
  const passing = failure.status === 500 ? failure.reason !== "" : failure.status > 500 || [409, 429].includes(failure.status);
  return passing && fieldConflicts(failure).length === 0 ? unavailableMs : 0;
}

export const conflictAdvice =
  "Set resolve_conflicts_on_create or resolve_conflicts_on_update to OVERWRITE to take these fields over, or resolve_conflicts_on_update to PRESERVE to leave them to their owners.";

export function addonFailure(failure: Failure): AddonFailed {
  if (fieldConflicts(failure).length > 0) return new AddonFailed("conflict", `${failure.message}. ${conflictAdvice}`);
  if (failure.kind !== "status") return new AddonFailed(failure.kind, describeFailure(failure));
  const advice = failure.status === 422 ? ". If the field is immutable, delete the object with kubectl" : "";
  return new AddonFailed("rejected", `${failure.message}${advice}`);
}

/** Runs an idempotent step, and repeats it for a while after a failure that may pass. */
export async function attempt<T>(operation: AddonOperation, step: () => Promise<Outcome<T>>): Promise<T> {
  const { clock, signal, deadline, log } = operation;
  let since: number | undefined;
  for (;;) {
    const outcome = await step();
    if (outcome.ok) return outcome.value;
    if (since === undefined && patienceFor(outcome.failure) > 0) log(`addon ${operation.name}: retrying after a temporary failure`);
    since ??= clock.now();
    if (signal.aborted || clock.now() >= Math.min(deadline, since + patienceFor(outcome.failure))) throw addonFailure(outcome.failure);
    await clock.sleep(1_000, signal);
  }
}

/** Polls until the operation's deadline. An API that stays unreachable ends the wait earlier. */
export async function waitFor<T>(operation: AddonOperation, what: string, look: () => Promise<Outcome<PollResult<T>>>): Promise<T> {
  const waited = await poll(async () => ok(await attempt(operation, look)), waitOptions({ everyMs: 500, ...operation }, what));
  if (waited.ok) return waited.value;
  throw addonFailure(waited.failure);
}
