// Updates and deletes that survive a lost response, by reading the object to find out what happened.
import { type Diagnostic, error } from "../framework/diagnostic.js";
import type { Applied, ObjectPlan, ObjectState, Seen } from "./instance-types.js";
import { applyObject, destroyObject, planObject, readObject } from "./object.js";
import { isRetryable } from "./refusal.js";
import { journaled, type Run, stopped } from "./run.js";

const maxAttempts = 4;

/** Retries while the object is still in use. An object that no longer exists counts as deleted. */
export async function destroySafely(run: Run, address: string, plan: ObjectPlan): Promise<Applied> {
  let state = plan.prior;
  if (state === null) return { outcome: "done", state: null, diagnostics: [] };
  for (let attempt = 1; ; attempt += 1) {
    const here: ObjectState = state;
    const applied = await journaled(run, address, { ...plan, prior: here }, "delete", (vendor) => destroyObject(vendor, plan.type, here));
    if (applied.outcome === "done") return applied;
    const seen = await reread(run, plan.type, applied.state ?? here);
    if (seen.outcome === "gone") return { outcome: "done", state: null, diagnostics: [] };
    state = seen.state ?? here;
    const last = attempt === maxAttempts || run.draining() || !isRetryable(applied.diagnostics);
    if (last) return { outcome: seen.outcome === "unknown" ? "unknown" : "failed", state, diagnostics: applied.diagnostics };
    run.log("info", `${address} could not be deleted yet (attempt ${attempt} of ${maxAttempts})`);
    await run.clock.sleep(run.timing.pollMs * 2 ** (attempt - 1));
  }
}

/** Reads the object, with a restarted plugin if the first one dies. */
async function reread(run: Run, type: string, state: ObjectState): Promise<Seen> {
  for (;;) {
    const vendor = await run.vendors.get();
    const seen = await readObject(vendor, type, state);
    if (seen.outcome !== "unknown" || vendor.alive()) return seen;
  }
}

/** If the response is lost, reads the object and plans the update again. */
export async function updateSafely(run: Run, address: string, first: ObjectPlan): Promise<Applied> {
  let plan = first;
  for (let attempt = 1; ; attempt += 1) {
    const current = plan;
    const applied = await journaled(run, address, current, "update", (vendor) => applyObject(vendor, current));
    if (applied.outcome !== "unknown" || current.prior === null || current.config === null) return applied;
    await run.clock.sleep(run.timing.settleMs);
    const seen = await reread(run, current.type, current.prior);
    if (seen.outcome === "gone") return { outcome: "failed", state: null, diagnostics: [...applied.diagnostics, vanished(address)] };
    if (seen.outcome === "unknown" || seen.state === null) return applied;
    const again = await planObject(await run.vendors.get(), current.type, current.config, seen.state);
    if (again.plan?.action === "no-op") return { outcome: "done", state: seen.state, diagnostics: [] };
    const failed = { outcome: "failed", state: seen.state } as const;
    if (run.draining()) return { ...failed, diagnostics: [...applied.diagnostics, stopped(address)] };
    if (again.plan?.action !== "update" || attempt === maxAttempts)
      return { ...failed, diagnostics: [...applied.diagnostics, ...again.diagnostics] };
    plan = again.plan;
  }
}

const vanished = (address: string): Diagnostic =>
  error("object-vanished", "Object disappeared during update", `${address} no longer exists. The next apply recreates it.`);
