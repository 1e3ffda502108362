// Plans each idle cluster now and then. It records what differs, and starts a run only to bring back a machine.
import { sql } from "kysely";
import { addressOf } from "../core/configuration.js";
import { changeLines, needsRepair } from "../core/health.js";
import { isPending, type PlannedChange, type Resource } from "../core/model.js";
import type { JobResult, Snapshot } from "../core/reconcile.js";
import { ownChange } from "../fleet/own-change.js";
import type { Database } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import { driftWorkflow, enqueueWork } from "../store/queue.js";
import { planCluster } from "./cluster-run.js";
import { retrySeconds, type Schedules } from "./health-checks.js";

/** So that a tenant's request never waits behind more plans than this. */
const mostQueued = 2;

export const enqueueDriftChecks = ({ db, shard }: Schedules): Promise<void> =>
  db.transaction().execute(async (tx) => {
    await sql`select pg_advisory_xact_lock(hashtext(${`honest-paas/drift/${shard}`}))`.execute(tx);
    const inGroup = tx.selectFrom("checks").innerJoin("clusters", "id", "cluster_id").select("id").where("shard", "=", shard);
    // A check that DBOS gave up must not block the others for good.
    const queued = (await inGroup.where("drift_queued_at", ">", secondsFromNow(-3_600)).execute()).map(({ id }) => id);
    const due = inGroup.where("drift_due", "<=", sql<Date>`now()`).orderBy("drift_due");
    const candidates = (await due.limit(mostQueued).execute()).filter(({ id }) => !queued.includes(id));
    for (const { id } of candidates.slice(0, Math.max(0, mostQueued - queued.length))) {
      await tx.updateTable("checks").set({ drift_queued_at: sql<Date>`now()` }).where("cluster_id", "=", id).execute();
      await enqueueWork(tx, { workflow: driftWorkflow, shard, id });
    }
  });

/** Identity providers are part of the cluster's Terraform resource, and an unfinished request is no drift. */
export const changeOf = (resource: Resource, { changes = [] }: JobResult): PlannedChange | undefined =>
  resource.kind === "identity-provider" || isPending(resource) ? undefined : changes.find(({ address }) => address === addressOf(resource));

export const errorLines = ({ errors }: JobResult): readonly string[] =>
  errors.slice(0, 5).map(({ code, message }) => `${message.slice(0, 500)} (${code})`);

async function recordDrift(tx: Database, seen: Snapshot, result: JobResult): Promise<"checked"> {
  await ownChange(tx, seen.cluster.id, "RepairCluster", async (change, { cluster, parts }) => {
    // An apply would also repeat a failed update of the control plane.
    const mayRepair = change.project.settings.auto_repair !== false && result.errors.length === 0 && cluster.status === "ACTIVE";
    for (const resource of [cluster, ...parts]) {
      const planned = changeOf(resource, result);
      const lines = [...(resource === cluster ? errorLines(result) : []), ...(planned ? changeLines(planned) : [])].slice(0, 100);
      const drift = lines.length > 0 ? JSON.stringify(lines) : null;
      if (drift !== null || resource.drift) await tx.updateTable("resources").set({ drift }).where("id", "=", resource.id).execute();
      if (mayRepair && planned && needsRepair(resource, planned)) await change.rerun(resource);
    }
  });
  return "checked";
}

export async function checkDrift(schedules: Schedules, clusterId: string): Promise<void> {
  const { db, driftSeconds } = schedules;
  let seconds = retrySeconds(schedules);
  try {
    if ((await planCluster(schedules, clusterId, recordDrift)) === "checked") seconds = driftSeconds;
  } finally {
    const values = { drift_queued_at: null, drift_at: sql<Date>`now()`, drift_due: secondsFromNow(seconds) };
    await db.updateTable("checks").set(values).where("cluster_id", "=", clusterId).execute();
  }
}
