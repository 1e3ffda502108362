// What every job of a cluster needs under its lease, and plans that apply nothing.

import { handleEnvironment } from "../clusters/management-clusters.js";
import type { Log } from "../core/log.js";
import { isDetached, isIdle } from "../core/maintenance.js";
import { type JobResult, jobOf, type Snapshot } from "../core/reconcile.js";
import { findSnapshot } from "../fleet/own-change.js";
import type { Run, RunContext, RunStorage } from "../run/port.js";
import type { Database } from "../store/database.js";
import { acquireLease } from "../store/lease.js";
import { readCheckpoints, readState, writeCheckpoints, writeState } from "../store/states.js";
import type { Vault } from "../store/vault.js";
import { cloudCredentials } from "../tenancy/credentials.js";
import { type Holding, hold } from "./holding.js";

export interface Planner {
  readonly db: Database;
  readonly vault: Vault;
  readonly run: Run;
  readonly log: Log;
  /** Also the interval at which unfinished work is tried again. */
  readonly leaseSeconds: number;
  readonly shutdown: AbortSignal;
}

export async function runInputs(
  vault: Vault,
  { fenced }: Pick<Holding, "fenced">,
  { cluster }: Snapshot,
): Promise<Pick<RunContext, "storage" | "credentials">> {
  const owner = { clusterId: cluster.id, cipher: await fenced((tx) => vault.cipher(tx, cluster.project_id)) };
  const storage: RunStorage = {
    readState: () => fenced((tx) => readState(tx, owner)),
    writeState: (text) => fenced((tx) => writeState(tx, owner, text)),
    readCheckpoints: () => fenced((tx) => readCheckpoints(tx, owner)),
    writeCheckpoints: (changes) => fenced((tx) => writeCheckpoints(tx, owner, changes)),
  };
  const credentials = await fenced(async (tx) => ({
    ...(await cloudCredentials(tx, owner.cipher, cluster.project_id)),
    ...(await handleEnvironment(tx, vault, cluster.config.spec)),
  }));
  return { storage, credentials };
}

/**
 * Plans a cluster as it is, and passes the result to `record` under the lease. "held": another job has the lease, or this one was
 * interrupted. "busy": a request is unfinished, so the plan would not be empty anyway.
 */
export async function planCluster<T>(
  { db, vault, run, leaseSeconds, shutdown }: Planner,
  clusterId: string,
  record: (tx: Database, snapshot: Snapshot, result: JobResult) => Promise<T>,
): Promise<T | "held" | "busy" | "gone"> {
  if (shutdown.aborted) return "held";
  const lease = await acquireLease(db, clusterId, leaseSeconds);
  if (typeof lease === "string") return lease;
  const holding = hold(db, lease, leaseSeconds, shutdown);
  try {
    const snapshot = await holding.fenced((tx) => findSnapshot(tx, clusterId));
    if (!snapshot || isDetached(snapshot.cluster)) return "gone";
    if (!isIdle([snapshot.cluster, ...snapshot.parts])) return "busy";
    const context = { ...(await runInputs(vault, holding, snapshot)), signal: holding.signal, progress: () => undefined };
    const result = await run({ ...jobOf(snapshot), planOnly: true }, context);
    return holding.signal.aborted ? "held" : await holding.fenced((tx) => record(tx, snapshot, result));
  } catch (cause) {
    if (holding.signal.aborted) return "held";
    throw cause;
  } finally {
    await holding.release();
  }
}
