// Before a cluster is destroyed, deletes the objects of interrupted creates, which are in no state and would be orphaned. They can be
// deleted first: nothing depends on them, because dependents are only started after a create has returned.
import type { Diagnostic } from "../framework/diagnostic.js";
import type { ObjectValue } from "../framework/value.js";
import { destroySafely } from "./change-safely.js";
import type { Found } from "./instance-types.js";
import { planDestroy, readObject, stateOfMarks } from "./object.js";
import type { Run } from "./run.js";
import { lookUpSettled } from "./settle.js";
import { unknownOutcome } from "./unknown-outcome.js";

/** Deletes the object of the open create at `address`. On errors it may still exist, and the journal entry is kept. */
export async function clearInterrupted(run: Run, address: string): Promise<readonly Diagnostic[]> {
  const open = run.journal.open.get(address);
  if (open?.intent.action !== "create") return [];
  const { type, wanted = {} } = open.intent;
  const found = await find(run, type, open.id, wanted);
  if (found.kind === "unknown") return [...found.diagnostics, unknownOutcome(run, address, type, wanted)];
  for (const id of found.kind === "ids" ? found.ids : []) {
    // a route or pool member is read by its parent as well as its id
    const failed = await remove(run, address, type, { ...wanted, id });
    if (failed.length > 0) return failed;
    run.log("info", `${address}: deleted ${id}, which an interrupted attempt created`);
  }
  run.journal.forget(new Set([address]));
  return [];
}

async function find({ vendors, lookups, timing, clock }: Run, type: string, id: string | null, wanted: ObjectValue): Promise<Found> {
  if (id !== null) return { kind: "ids", ids: [id] };
  const lookup = lookups[type];
  // the caller that opened the journal has already waited for requests in flight
  return lookup
    ? lookUpSettled(vendors.get, lookup, wanted, { since: 0, settleMs: timing.settleMs, clock })
    : { kind: "unknown", why: "nothing to go by", diagnostics: [] };
}

async function remove(run: Run, address: string, type: string, marks: ObjectValue): Promise<readonly Diagnostic[]> {
  const vendor = await run.vendors.get();
  const seen = await readObject(vendor, type, await stateOfMarks(vendor, type, marks));
  if (seen.outcome === "gone") return [];
  if (seen.outcome === "unknown" || seen.state === null) return seen.diagnostics;
  const removed = await destroySafely(run, address, planDestroy(type, seen.state));
  return removed.outcome === "done" ? [] : removed.diagnostics;
}
