// A runner: takes the workflows of its group's queue from DBOS, and those of runners that stopped reporting. Only this file uses DBOS.

import { randomUUID } from "node:crypto";
import { setMaxListeners } from "node:events";
import { DBOS } from "@dbos-inc/dbos-sdk";
import { sql } from "kysely";
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { UserError } from "../../base/user-error.js";
import { closeInvoices } from "../billing/invoices.js";
import type { Log } from "../core/log.js";
import { type Database, whileUnavailable } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import { FailoverPool } from "../store/pool.js";
import {
  applicationName,
  applicationVersion,
  driftWorkflow,
  enqueueReconcile,
  planWorkflow,
  queueOf,
  reconcileWorkflow,
  rolloutWorkflow,
  workflowPrefix,
} from "../store/queue.js";
import { checkDrift } from "./drift-checks.js";
import type { Schedules } from "./health-checks.js";
import { makePlan } from "./plan.js";
import { type Next, type Reconciler, reconcile } from "./reconcile.js";
import { advanceRollout } from "./rollout.js";
import { dutiesOf } from "./schedules.js";

export interface RunnerOptions extends Omit<Reconciler & Schedules, "shutdown"> {
  readonly databaseUrl: string;
  /** Its version of honest-paas. */
  readonly release: string;
  /** How many clusters it reconciles at once. */
  readonly concurrency: number;
}

export interface Runner {
  /** Interrupts its runs, waits until they have saved their states, and leaves the rest to other runners. */
  stop(): Promise<void>;
}

/** Creates or upgrades DBOS's own tables. */
export async function migrateEngine(databaseUrl: string): Promise<void> {
  // DBOS takes one host here, and would retry a wrong one for minutes.
  const pool = new FailoverPool(databaseUrl, 1, 0);
  await pool.query("select 1").finally(() => pool.end());
  await DBOS.migrate(pool.url);
}

function engineLogger(log: Log) {
  const at = (level: "warn" | "error") => (entry: unknown) => log(level, messageOf(entry), { source: "dbos" });
  return { debug: () => undefined, info: () => undefined, warn: at("warn"), error: at("error") };
}

/** Steps get and return ids and constants only, because DBOS stores both unencrypted. */
function registerReconcile(reconciler: Reconciler, running: Set<Promise<unknown>>, executing: Set<string>): void {
  const { db, log, leaseSeconds, shutdown } = reconciler;
  const attempt = (clusterId: string): Promise<Next> => {
    const work = reconcile(reconciler, clusterId).catch((cause: unknown): Next => {
      log("error", "reconcile failed and will be repeated", { cluster_id: clusterId, error: messageOf(cause) });
      return "later";
    });
    running.add(work);
    return work.finally(() => running.delete(work));
  };
  const schedule = async (clusterId: string, next: Next): Promise<void> => {
    // One delayed run is enough for any number of requests.
    const delayed = await DBOS.listWorkflows({ workflow_id_prefix: workflowPrefix(clusterId), status: "DELAYED", limit: 1 });
    if (next === "later" && delayed.length > 0) return;
    await whileUnavailable(shutdown, () => enqueueReconcile(db, clusterId, next === "soon" ? leaseSeconds / 20 : leaseSeconds));
  };
  DBOS.registerWorkflow(
    async (clusterId: string): Promise<void> => {
      const id = String(DBOS.workflowID);
      executing.add(id);
      try {
        const next = await DBOS.runStep(() => attempt(clusterId), { name: "reconcile" });
        if (next !== "nothing") await DBOS.runStep(() => schedule(clusterId, next), { name: "schedule" });
      } finally {
        executing.delete(id);
      }
    },
    { name: reconcileWorkflow },
  );
}

/** Workflows of one step, which a schedule enqueues again if it fails. */
function registerFleetWork(schedules: Schedules, running: Set<Promise<unknown>>, executing: Set<string>): void {
  const steps = { [driftWorkflow]: checkDrift, [rolloutWorkflow]: advanceRollout, [planWorkflow]: makePlan };
  for (const [name, step] of Object.entries(steps)) {
    const attempt = (id: string, tick: number): Promise<void> => {
      const work = step(schedules, id, tick).catch((cause) => schedules.log("warn", `${name} failed`, { id, error: messageOf(cause) }));
      running.add(work);
      return work.finally(() => running.delete(work));
    };
    DBOS.registerWorkflow(
      async (id: string, tick: number): Promise<void> => {
        const workflowId = String(DBOS.workflowID);
        executing.add(workflowId);
        await DBOS.runStep(() => attempt(id, tick), { name }).finally(() => executing.delete(workflowId));
      },
      { name },
    );
  }
}

/**
 * Without its vendor's management service, DBOS recovers a workflow only when the process that ran it restarts under the same id. That
 * leaves the workflows of runners that stopped reporting, and those of this runner that DBOS dropped because the database went away just
 * as it started or finished them.
 */
function takeOver({ db, shard, log }: RunnerOptions, self: string, executing: ReadonlySet<string>): () => Promise<void> {
  const queueName = queueOf(shard);
  let suspected: readonly string[] = [];
  return async () => {
    const pending = await DBOS.listWorkflows({ queueName, status: "PENDING", loadInput: false, loadOutput: false });
    const alive = await db.selectFrom("runners").select("id").where("alive_until", ">", sql<Date>`now()`).execute();
    const ids = (test: (executor: string | undefined) => boolean) =>
      pending.filter((one) => test(one.executorId)).map((one) => one.workflowID);
    const idle = ids((executor) => executor === self).filter((id) => !executing.has(id));
    // Seen idle twice, because a workflow is also pending for a moment before and after its function runs.
    const dropped = idle.filter((id) => suspected.includes(id));
    suspected = idle.filter((id) => !dropped.includes(id));
    const orphans = [...dropped, ...ids((executor) => executor !== self && !alive.some(({ id }) => id === executor))];
    if (orphans.length === 0) return;
    // Two runners may resume the same workflow. The lease lets only one of them work.
    await DBOS.resumeWorkflows(orphans, { queueName });
    log("warn", "resumed workflows that no runner was working on", { workflows: orphans });
  };
}

const dayMs = 86_400_000;

async function tidy(db: Database, shard: string): Promise<void> {
  const queueName = queueOf(shard);
  // A workflow that DBOS itself gave up, for example while the database was away, must not strand its request.
  const stranded = await DBOS.listWorkflows({ queueName, status: ["ERROR", "MAX_RECOVERY_ATTEMPTS_EXCEEDED"], limit: 100 });
  for (const { queuePartitionKey } of stranded) if (queuePartitionKey) await enqueueReconcile(db, queuePartitionKey);
  const endTime = new Date(Date.now() - dayMs).toISOString();
  const finished = await DBOS.listWorkflows({ queueName, status: "SUCCESS", endTime, limit: 1_000, loadInput: false, loadOutput: false });
  if (stranded.length + finished.length > 0) await DBOS.deleteWorkflows([...stranded, ...finished].map(({ workflowID }) => workflowID));
  await db.deleteFrom("idempotency").where("created_at", "<", secondsFromNow(-86_400)).execute();
  for (const table of ["access_keys", "sessions"] as const)
    await db.deleteFrom(table).where("expires_at", "<", secondsFromNow(-86_400)).execute();
  await db.deleteFrom("runners").where("alive_until", "<", secondsFromNow(-86_400)).execute();
}

export async function startRunner(options: RunnerOptions): Promise<Runner> {
  const { db, shard, log, leaseSeconds } = options;
  const shards = (await db.selectFrom("shards").select("name").orderBy("name").execute()).map(({ name }) => name);
  if (!shards.includes(shard))
    throw new UserError(`--shard is "${shard}". Allowed: ${shards.join(", ")}. Declare other shards with honest-paas serve apply.`);
  const id = randomUUID();
  const shutdown = new AbortController();
  const stopped = new AbortController();
  // Each loop, run and health check listens.
  setMaxListeners(Number.POSITIVE_INFINITY, shutdown.signal, stopped.signal);
  const running = new Set<Promise<unknown>>();
  const executing = new Set<string>();
  const heartbeat = async (): Promise<void> => {
    const alive = { alive_until: secondsFromNow(leaseSeconds) };
    await db
      .insertInto("runners")
      .values({ id, shard, release: options.release, ...alive })
      .onConflict((conflict) => conflict.column("id").doUpdateSet(alive))
      .execute();
  };
  await heartbeat();

  const pool = new FailoverPool(options.databaseUrl, 5, leaseSeconds * 500);
  DBOS.setConfig({
    name: applicationName,
    // DBOS validates and logs it, but connects only through the pool.
    systemDatabaseUrl: "postgresql://unused@localhost/unused",
    systemDatabasePool: pool,
    applicationVersion,
    executorID: id,
    listenQueues: [queueOf(shard)],
    runAdminServer: false,
    runMigrations: false,
    enableOTLP: false,
    logger: engineLogger(log),
  });
  const engine = { ...options, shutdown: shutdown.signal };
  registerReconcile(engine, running, executing);
  registerFleetWork(engine, running, executing);
  await DBOS.launch();
  await DBOS.registerQueue(queueOf(shard), {
    partitionConcurrency: 1,
    workerConcurrency: options.concurrency,
    minPollingIntervalMs: 250,
    onConflict: "always_update",
  });

  const every = async (ms: number, what: string, work: () => Promise<void>): Promise<void> => {
    while (!stopped.signal.aborted) {
      await work().catch((cause: unknown) => log("warn", `${what} failed`, { error: messageOf(cause) }));
      await systemClock.sleep(ms, stopped.signal);
    }
  };
  const loops = [
    every(leaseSeconds * 250, "heartbeat", heartbeat),
    every(leaseSeconds * 250, "takeover", takeOver(options, id, executing)),
    every(leaseSeconds * 1_000, "housekeeping", () => tidy(db, shard)),
    every(3_600_000, "closing invoices", () => closeInvoices(db, log, new Date())),
    ...dutiesOf(engine).map(([seconds, what, work]) => every(seconds * 1_000, what, work)),
  ];
  return {
    async stop() {
      shutdown.abort(new Error("the runner is shutting down"));
      await Promise.all(running);
      stopped.abort();
      await Promise.all(loops);
      await DBOS.shutdown({ workflowCompletionTimeoutMS: 5_000 });
      await pool.end();
      // Whatever is still pending can be taken over at once.
      await db.deleteFrom("runners").where("id", "=", id).execute();
    },
  };
}
