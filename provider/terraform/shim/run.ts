// What the journaled operations share: the journal, the plugin pool and the timeouts.

import { createHash } from "node:crypto";
import type { Clock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { type Diagnostic, error } from "../framework/diagnostic.js";
import type { Log } from "../framework/resource.js";
import { type ObjectValue, unknownAsNull } from "../framework/value.js";
import { stateJson } from "../protocol/state-text.js";
import type { Applied, Lookups, ObjectPlan, ObjectState } from "./instance-types.js";
import type { Journal } from "./journal.js";
import { lostDiagnostic } from "./object.js";
import { type Vendor, VendorProblem } from "./vendor.js";
import type { VendorPool } from "./vendor-pool.js";

export interface ExecutorTiming {
  /** How long the cloud may still act on a request after its sender has died. @default 10 000 */
  readonly settleMs: number;
  /** How long an adopted object may take to become ready. @default 600 000 */
  readonly readyMs: number;
  /** The interval for polling an object that is not ready. @default 2000 */
  readonly pollMs: number;
  /** From `drain` to the Stop RPC, which cancels the plugin's work. @default 600 000 */
  readonly graceMs: number;
  /** From Stop to terminating a plugin that ignores it or hangs. @default 60 000 */
  readonly stopMs: number;
  /** The maximum number of concurrent operations. @default 10, as in Terraform */
  readonly atOnce: number;
}
/** The context of a journaled operation. */
export interface Run {
  readonly vendors: VendorPool;
  readonly journal: Journal;
  readonly lookups: Lookups;
  readonly log: Log;
  readonly timing: ExecutorTiming;
  readonly clock: Clock;
  /** The time after which no earlier run can have sent a request; see `lookUpSettled`. */
  readonly since: number;
  readonly draining: () => boolean;
}

export const stopped = (address: string): Diagnostic =>
  error(
    "operation-not-started",
    "Apply interrupted",
    `The change to ${address} was not started, because the provider was asked to stop. Apply again to continue.`,
  );

export async function configHash(vendor: Vendor, plan: ObjectPlan): Promise<string> {
  const { type } = await vendor.schema(plan.type);
  return createHash("sha256").update(stateJson(type, plan.config)).digest("hex");
}

/** Runs `work` with a journal entry before and after it. If the first entry cannot be written, the work does not start. */
export async function journaled(
  run: Run,
  address: string,
  plan: ObjectPlan,
  action: "create" | "update" | "delete",
  work: (vendor: Vendor) => Promise<Applied>,
): Promise<Applied> {
  let vendor: Vendor;
  let n: number;
  try {
    vendor = await run.vendors.get();
    const hash = plan.config === null ? "" : await configHash(vendor, plan);
    const wanted = action === "create" ? { wanted: await marksOf(vendor, plan, run.lookups[plan.type]?.marks) } : {};
    n = run.journal.begin({ address, type: plan.type, action, hash, ...wanted, id: idOf(plan.prior), vendor: vendor.process });
  } catch (cause) {
    return { outcome: "failed", state: plan.prior, diagnostics: [notStarted(address, cause)] };
  }
  const refused = await run.journal.replicate?.().catch((cause: unknown) => notStarted(address, cause));
  // The intent stays open: an earlier attempt may have created the object, and the next run only looks once more.
  if (refused) return { outcome: "failed", state: plan.prior, diagnostics: [refused] };
  const applied = await work(vendor);
  tryRecord(run, address, () => run.journal.end({ n, outcome: applied.outcome, id: idOf(applied.state) }));
  return applied;
}

/** Writes an entry that only duplicates the state. If the write fails, the result is kept and the next run does one extra lookup. */
export function tryRecord({ log }: Run, address: string, write: () => void): void {
  try {
    write();
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === undefined) throw cause;
    log("warn", `could not record the result of ${address} in the journal: ${messageOf(cause)}`);
  }
}

/** The arguments that identify an object: names, references and their equivalents. Never its content. */
const marks = /^(name|description|address|floating_ip|protocol_port|ip_range|scheduler_hints)$|_id$/;

/** The values to look an object up by if the response to its create is lost. */
async function marksOf(vendor: Vendor, { type, planned }: ObjectPlan, more: readonly string[] = []): Promise<ObjectValue> {
  const { type: wire } = await vendor.schema(type);
  const known = JSON.parse(stateJson(wire, unknownAsNull(planned ?? {}))) as ObjectValue;
  return Object.fromEntries(Object.entries(known).filter(([name, value]) => value !== null && (marks.test(name) || more.includes(name))));
}

function notStarted(address: string, cause: unknown): Diagnostic {
  const code = (cause as NodeJS.ErrnoException).code;
  if (cause instanceof VendorProblem || code === undefined) return lostDiagnostic(cause);
  return error(
    "journal-unwritable",
    "Cannot write the journal",
    `The change to ${address} was not started, because without a journal entry an interruption could orphan the object: ${messageOf(cause)}.`,
  );
}

export const idOf = (state: ObjectState | null): string | null => {
  const id = state?.value.id ?? null;
  return typeof id === "string" && id !== "" ? id : null;
};
