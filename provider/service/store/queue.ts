// Enqueues work with DBOS's SQL function, so that it commits or rolls back with the request. API processes need no more of DBOS.
import { randomUUID } from "node:crypto";
import { sql } from "kysely";
import type { Database } from "./database.js";

export const applicationName = "honest-paas";
/** Constant, because DBOS runs a workflow only in the version that enqueued it. A workflow whose steps change gets a new name instead. */
export const applicationVersion = "1";
export const reconcileWorkflow = "reconcile-1";

export const driftWorkflow = "drift-1";
export const rolloutWorkflow = "rollout-1";
export const planWorkflow = "plan-1";

export const queueOf = (shard: string): string => `shard-${shard}`;

/** Every workflow id of a cluster starts with this. */
export const workflowPrefix = (clusterId: string): string => `${clusterId}/`;

export interface Work {
  readonly workflow: string;
  readonly shard: string;
  /** Of a cluster or a rollout: the workflow's first argument, and its partition. */
  readonly id: string;
  /** The second argument. */
  readonly tick?: number;
  readonly delaySeconds?: number;
  /** @default id */
  readonly partition?: string;
}

export async function enqueueWork(db: Database, { workflow, shard, id, tick, delaySeconds = 0, partition = id }: Work): Promise<void> {
  await sql`select dbos.enqueue_workflow(
    workflow_name => ${workflow},
    queue_name => ${queueOf(shard)},
    positional_args => array[to_json(${id}::text)${tick === undefined ? sql`` : sql`, to_json(${tick}::int)`}],
    workflow_id => ${workflowPrefix(id) + randomUUID()},
    app_version => ${applicationVersion},
    application_name => ${applicationName},
    queue_partition_key => ${partition},
    delay_until_epoch_ms => ${delaySeconds > 0 ? Math.round(Date.now() + delaySeconds * 1_000) : null}
  )`.execute(db);
}

/** Does nothing if the cluster no longer exists. */
export async function enqueueReconcile(db: Database, clusterId: string, delaySeconds = 0): Promise<void> {
  const cluster = await db.selectFrom("clusters").select("shard").where("id", "=", clusterId).executeTakeFirst();
  if (cluster) await enqueueWork(db, { workflow: reconcileWorkflow, shard: cluster.shard, id: clusterId, delaySeconds });
}
