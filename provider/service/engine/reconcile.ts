// Brings one cluster to what its requests ask for. All its input is in the database, so any runner can repeat it at any point.
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { recordUsage } from "../billing/intervals.js";
import { clusterItems } from "../billing/metered.js";
import { isPending, kindNames } from "../core/model.js";
import { type JobResult, jobOf, judge, preparationOf, type Snapshot, type Verdict } from "../core/reconcile.js";
import { stateEntries } from "../core/state.js";
import { findSnapshot } from "../fleet/own-change.js";
import type { Run, RunContext } from "../run/port.js";
import { eventWriter } from "../store/events.js";
import { acquireLease, type Lease } from "../store/lease.js";
import { takeApproval } from "../store/plans.js";
import { type Planner, runInputs } from "./cluster-run.js";
import { type Holding, hold } from "./holding.js";
import { networkPass, pendingNetwork } from "./network.js";
import { settle } from "./settle.js";

export interface Reconciler extends Planner {
  readonly onRun: (outcome: "succeeded" | "failed" | "interrupted", seconds: number) => void;
}

/** "soon": another runner has the lease, or this one was interrupted. "later": something waits. */
export type Next = "nothing" | "soon" | "later";

export async function reconcile(reconciler: Reconciler, clusterId: string): Promise<Next> {
  const { db, leaseSeconds, shutdown } = reconciler;
  if (shutdown.aborted) return "soon";
  const pending = db
    .selectFrom("resources")
    .select("id")
    .where("cluster_id", "=", clusterId)
    .whereRef("generation", ">", "settled_generation");
  const step = (await pending.executeTakeFirst()) ? pass : (await pendingNetwork(db, clusterId)) && networkPass;
  if (!step) return "nothing";
  const lease = await acquireLease(db, clusterId, leaseSeconds);
  if (typeof lease === "string") return lease === "held" ? "soon" : "nothing";
  const holding = hold(db, lease, leaseSeconds, shutdown);
  try {
    for (;;) {
      const next = await step(reconciler, lease, holding);
      if (next !== "again") return next;
    }
  } finally {
    await holding.release();
  }
}

/** Interrupts a create or an update, which may wait for an hour, when the cluster's deletion is requested. */
async function stopOnDeletion({ db, leaseSeconds }: Reconciler, clusterId: string, stop: AbortController): Promise<void> {
  const deleting = db.selectFrom("resources").select("id").where("id", "=", clusterId).where("status", "=", "DELETING");
  while (!stop.signal.aborted) {
    await systemClock.sleep(Math.min(5_000, leaseSeconds * 100), stop.signal);
    // The lease's renewal deals with a database that is away.
    if (!stop.signal.aborted && (await deleting.executeTakeFirst().catch(() => undefined))) stop.abort();
  }
}

async function pass(reconciler: Reconciler, { clusterId, projectId }: Lease, { fenced, signal }: Holding): Promise<Next | "again"> {
  const { vault, log, onRun } = reconciler;
  const snapshot = await fenced((tx) => findSnapshot(tx, clusterId));
  if (!snapshot) return "nothing";
  const resources = [snapshot.cluster, ...snapshot.parts];
  if (!resources.some(isPending)) return "nothing";
  const { storage, credentials } = await runInputs(vault, { fenced }, snapshot);
  const about = { project: projectId, cluster: snapshot.cluster.name };
  const stop = new AbortController();
  if (signal.aborted) return "soon";
  signal.addEventListener("abort", () => stop.abort(signal.reason), { signal: stop.signal });
  const deleting = snapshot.cluster.status === "DELETING";
  if (!deleting) void stopOnDeletion(reconciler, clusterId, stop);

  const begun = performance.now();
  const seconds = (): number => Math.round(performance.now() - begun) / 1_000;
  const events = eventWriter(reconciler.db, clusterId, (cause) => log("warn", "progress was not stored", { error: messageOf(cause) }));
  const progress = (line: string): void => {
    log("info", line, about);
    events.add("line", line);
  };
  log("info", "run started", about);
  const requested = resources.filter(isPending).map(({ kind, name }) => `${kindNames[kind]} ${name}`);
  events.add("started", `Run started for ${requested.join(", ")}`);
  const reviewed: Run = async (job, context) =>
    reconciler.run(
      { ...job, approved: await fenced(async (tx) => takeApproval(tx, await vault.cipher(tx, projectId), clusterId, job)) },
      context,
    );
  const result = await runJobs(reviewed, snapshot, { storage, credentials, signal: stop.signal, progress })
    .then(
      // The errors of an interrupted job say nothing about the request.
      (ended) => (stop.signal.aborted && ended.errors.length > 0 ? null : ended),
      (cause: unknown) => (stop.signal.aborted ? null : Promise.reject(cause)),
    )
    .finally(() => stop.abort());
  const outcome = result === null ? "interrupted" : result.errors.length > 0 ? "failed" : "succeeded";
  onRun(outcome, seconds());
  log(outcome === "succeeded" ? "info" : "warn", `run ${outcome}`, { ...about, seconds: seconds(), errors: result?.errors ?? [] });
  for (const { message } of result?.errors.slice(0, 5) ?? []) events.add("line", message);
  events.add(outcome, `Run ${outcome} after ${Math.round(seconds())} s`);
  await events.flush();
  if (result === null) return signal.aborted ? "soon" : "again";

  const state = stateEntries(await storage.readState());
  const verdicts = judge(snapshot, result, state);
  await fenced(async (tx) => {
    await recordUsage(tx, { projectId, clusterId, clusterName: snapshot.cluster.name }, clusterItems(state, resources), new Date());
    const drifted = tx.updateTable("resources").where("cluster_id", "=", clusterId).where("drift", "is not", null);
    if (outcome === "succeeded") await drifted.set({ drift: null }).execute();
    for (const resource of resources) {
      const verdict = verdicts.get(resource.id);
      if (verdict && verdict.kind !== "waiting") await settle(tx, resource, verdict);
    }
  });
  if (deleting) return outcome === "succeeded" ? "nothing" : "later";
  if (resources.some((one) => isPending(one) && !verdicts.has(one.id)) && outcome === "failed") return "again";
  return [...verdicts.values()].some((verdict: Verdict) => verdict.kind === "waiting" && verdict.poll) ? "later" : "nothing";
}

async function runJobs(run: Run, snapshot: Snapshot, context: RunContext): Promise<JobResult> {
  const needed = async () =>
    preparationOf(snapshot, stateEntries(await context.storage.readState()), [...(await context.storage.readCheckpoints()).keys()]);
  const preparation = [snapshot.cluster, ...snapshot.parts].some(({ status }) => status === "DELETING") ? await needed() : null;
  if (preparation) {
    const { applied, errors } = await run(preparation, context);
    // A create that times out fails, but has done its job. One that found no objects leaves only its checkpoint.
    const onlyTimedOut = applied && snapshot.parts.every(({ kind, status }) => kind !== "addon" || status !== "DELETING");
    if (errors.length > 0 && !onlyTimedOut && (await needed())) return { applied: false, errors, completed: [] };
  }
  return run(jobOf(snapshot), context);
}
