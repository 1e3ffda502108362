// Plans honest_machine_pool. The number of machines never causes a change. A rolling update that the manager can work on does, so that
// the apply waits for it; a blocked one only causes a warning, as in honest_boot.

import type { UpdateWait } from "../../cluster/autoscaling/progress.js";
import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import { equalValues } from "../../terraform/framework/equal.js";
import type { PlanRequest, PlanResponse } from "../../terraform/framework/resource.js";
import { hasUnknown, isUnknown, known, unknown } from "../../terraform/framework/value.js";
import { describePool } from "../boot/render.js";
import { specOf } from "../boot/schema.js";
import { bootInputs, releaseOf } from "./input.js";
import type { Pool } from "./schema.js";
import { decodePool } from "./schema.js";
import { machineProblems } from "./validate.js";

export type PoolPrivate = {
  /** Of the document that the last apply wrote. */
  readonly digest?: string;
  /** It was left for honest_barrier to write, and no refresh has seen it since. */
  readonly deferred?: boolean;
  /** Why the rolling update was blocked at the last refresh; "unread" if the API did not answer. */
  readonly wait?: UpdateWait | "unread" | null;
};

export const elasticMachines = (count: number): string => `${count} elastic ${count === 1 ? "machine" : "machines"}`;

export const pendingCount = (pool: Pool): number => decodePool(pool).pending_count ?? 0;

export const waitingWarning = (pool: Pool, { cause, text }: UpdateWait): Diagnostic =>
  warning(
    cause === "window-closed" ? "rollout-outside-window" : "rollout-waiting",
    "Rolling update is pending",
    `${describePool(pool)}: the update of ${elasticMachines(pendingCount(pool))} waits, because ${text}. The manager continues it without another apply.`,
  );

const observed: Partial<Pool> = { published: true, machines: unknown, pending: unknown, pending_count: unknown };

export function planPool({ prior, proposed, private: held }: PlanRequest<Pool>): PlanResponse<Pool> {
  if (proposed === null) return { planned: null };
  const refused = prior && retireRefusal(prior, proposed);
  if (refused) return { planned: prior, diagnostics: [refused] };
  if (prior !== null && equalValues(prior, proposed)) {
    const { wait = null } = held as PoolPrivate;
    const isRolling = pendingCount(prior) > 0;
    if (prior.published !== true || (isRolling && wait === null)) return { planned: { ...prior, ...observed } };
    return { planned: prior, diagnostics: isRolling && wait !== null && wait !== "unread" ? [waitingWarning(prior, wait)] : [] };
  }
  const isSpecKnown = !hasUnknown(proposed.spec);
  const id = isSpecKnown ? `${specOf(proposed).cluster}:${specOf(proposed).pool}` : (prior?.id ?? unknown);
  if (prior !== null && equalValues(bootInputs(prior), bootInputs(proposed)))
    return { planned: { ...proposed, ...observed, id, release: prior.release, boot_template: prior.boot_template } };
  const release = isSpecKnown && !isUnknown(proposed.pki) ? releaseOf(proposed) : unknown;
  const planned: Pool = { ...proposed, ...observed, id, release, boot_template: unknown };
  if (prior !== null && id !== prior.id) return { planned, replace: ["spec"] };
  const count = prior ? decodePool(prior).machines.length : 0;
  const rolls = prior !== null && count > 0 && typeof release === "string" && release !== prior.release;
  const detail = (): string =>
    `${describePool(proposed)}: machine revision ${prior?.release} → ${known(release)} replaces ${elasticMachines(count)}.`;
  return {
    planned,
    diagnostics: [
      ...machineProblems(proposed),
      ...(rolls ? [warning("pool-rolling-update", "Elastic machines will be replaced", detail())] : []),
    ],
  };
}

/** A machine of an older revision may have only the old CAs, and could not rejoin. So may those that the pool would create. */
function retireRefusal(prior: Pool, proposed: Pool): Diagnostic | null {
  const retired = proposed.retired;
  if (typeof retired !== "number" || retired === prior.retired) return null;
  if (generationIn(prior.pki) >= retired && pendingCount(prior) === 0) return null;
  return error(
    "ca-rotation-refused",
    "Cannot continue the CA rotation",
    `${describePool(prior)}: elastic machines may still have boot documents from before rotation ${retired} was promoted. Set certificates.rotation back to { number = ${retired}, state = "promote" }, apply until no update is pending (honest-paas converge), then retire. Nothing was changed.`,
    ["retired"],
  );
}
