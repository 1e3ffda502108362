// Applies plans without orphaning objects. The journal records every call before and after it is made, and after a lost response the object
// is looked up before it is created again.
import { setTimeout as sleep } from "node:timers/promises";
import { type Clock, systemClock } from "../../base/clock.js";
import { stillRunning } from "../../base/process-identity.js";
import type { Log } from "../framework/resource.js";
import { destroySafely, updateSafely } from "./change-safely.js";
import { clearInterrupted } from "./clear-interrupted.js";
import { createSafely } from "./create-safely.js";
import type { Applied, Executor, Lookups, ObjectPlan } from "./instance-types.js";
import type { Journal } from "./journal.js";
import { createAlone, lostDiagnostic, planDestroy } from "./object.js";
import { type ExecutorTiming, type Run, stopped } from "./run.js";
import type { Vendor } from "./vendor.js";
import type { VendorPool } from "./vendor-pool.js";

const defaults: ExecutorTiming = { settleMs: 10_000, readyMs: 600_000, pollMs: 2000, graceMs: 600_000, stopMs: 60_000, atOnce: 10 };

export interface ExecutorOptions {
  readonly vendors: VendorPool;
  readonly journal: Journal;
  readonly lookups: Lookups;
  readonly log: Log;
  readonly timing?: Partial<ExecutorTiming>;
  readonly clock?: Clock;
}

export function createExecutor(options: ExecutorOptions): Executor {
  const timing = { ...defaults, ...options.timing };
  const clock = options.clock ?? systemClock;
  let draining = false;
  let since = clock.now();
  const inFlight = new Set<Promise<unknown>>();
  const waiting: (() => void)[] = [];
  const run = (): Run => ({ ...options, timing, clock, since, draining: () => draining });

  const limited = async (work: () => Promise<Applied>): Promise<Applied> => {
    while (inFlight.size >= timing.atOnce) await new Promise<void>((free) => waiting.push(free));
    const job = work();
    inFlight.add(job);
    try {
      return await job;
    } finally {
      inFlight.delete(job);
      waiting.shift()?.();
    }
  };

  const execute = async (address: string, plan: ObjectPlan): Promise<Applied> => {
    if (plan.action === "no-op") return { outcome: "done", state: plan.prior, diagnostics: [] };
    if (draining) return { outcome: "failed", state: plan.prior, diagnostics: [stopped(address)] };
    if (plan.action === "create") return createSafely(run(), address, plan);
    if (plan.action === "update") return updateSafely(run(), address, plan);
    if (plan.prior === null) return { outcome: "done", state: null, diagnostics: [] };
    const destroyed = await destroySafely(run(), address, planDestroy(plan.type, plan.prior));
    if (plan.action === "delete" || destroyed.outcome !== "done") return destroyed;
    if (draining) return { outcome: "failed", state: null, diagnostics: [...destroyed.diagnostics, stopped(address)] };
    const created = await createSafely(run(), address, createAlone(plan));
    return { ...created, diagnostics: [...destroyed.diagnostics, ...created.diagnostics] };
  };

  return {
    async ready() {
      const open = [...options.journal.open.values()];
      if (open.length === 0) return;
      since = clock.now();
      for (const { intent } of open) {
        if (intent.vendor === null || stillRunning(intent.vendor) !== true) continue;
        options.log("warn", `killing process ${intent.vendor.pid}: a killed run left this provider plugin running`);
        process.kill(intent.vendor.pid, "SIGKILL");
      }
      options.log(
        "info",
        `an earlier run was interrupted: waiting ${Math.round(timing.settleMs / 1000)} s for its cloud requests to finish`,
      );
      await clock.sleep(timing.settleMs);
    },
    apply: (address, plan) => limited(() => execute(address, plan).catch((cause) => givenUp(plan, cause))),
    clear: (address) => clearInterrupted(run(), address).catch((cause: unknown) => [lostDiagnostic(cause)]),
    settled: (addresses) => options.journal.forget(addresses),
    async drain() {
      draining = true;
      const ended = async (): Promise<true> => {
        while (inFlight.size > 0) await Promise.allSettled(inFlight);
        return true;
      };
      if (await within(timing.graceMs, ended())) return;
      options.log("warn", "the cloud's provider did not finish in time; cancelling its operations and looking up their objects");
      const vendor = await cancelWork(options);
      if (await within(timing.stopMs, ended())) return;
      options.log("warn", "the cloud's provider is not responding; terminating it and looking up its objects");
      await vendor?.close();
      await ended();
    },
  };
}

/** Returns false on timeout. Uses a real timer, because it races against work that takes real time. */
async function within(ms: number, work: Promise<true>): Promise<boolean> {
  const cancel = new AbortController();
  const timeout = sleep(ms, false, { signal: cancel.signal }).catch(() => false);
  const over = await Promise.race([work, timeout]);
  cancel.abort();
  return over;
}

/**
 * Sends Stop and returns the plugin, or null if it cannot be started. Never throws for a dead plugin: no caller awaits a drain, so a
 * rejection would crash our process.
 */
async function cancelWork({ vendors, log }: ExecutorOptions): Promise<Vendor | null> {
  let vendor: Vendor | null = null;
  try {
    vendor = await vendors.get();
    await vendor.stop();
  } catch (cause) {
    log("warn", `could not cancel the operations of the cloud's provider: ${lostDiagnostic(cause).detail}`);
  }
  return vendor;
}

/** The plugin crashed repeatedly. The next run looks up whatever exists in the cloud. */
const givenUp = (plan: ObjectPlan, cause: unknown): Applied => ({
  outcome: "unknown",
  state: plan.prior,
  diagnostics: [lostDiagnostic(cause)],
});
