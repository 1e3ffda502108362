// The health check of every cluster in a runner group. It takes no lease, so it goes on during a run.
import { isDeepStrictEqual } from "node:util";
import { sql } from "kysely";
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import type { Access } from "../../clients/kube/access.js";
import { clusterAddress } from "../core/configuration.js";
import { healthAfter } from "../core/health.js";
import { withMachines } from "../core/maintenance.js";
import type { Resource } from "../core/model.js";
import { managementClusterOf } from "../core/offerings.js";
import { stateEntries } from "../core/state.js";
import { findSnapshot } from "../fleet/own-change.js";
import type { Probe } from "../fleet/probe.js";
import type { Database } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import { readState } from "../store/states.js";
import type { Planner } from "./cluster-run.js";

export interface Schedules extends Planner {
  readonly shard: string;
  readonly probe: Probe;
  readonly healthSeconds: number;
  readonly driftSeconds: number;
}

const batchSize = 50;
/** A check that takes longer goes on beside the next batch, so that clusters that do not answer delay no others. */
const batchMs = 500;

/** How soon a plan is repeated for a cluster that is unhealthy or was busy. */
export const retrySeconds = ({ healthSeconds, driftSeconds }: Schedules): number => Math.min(driftSeconds, healthSeconds * 10);

/** Enrolls the clusters whose create has succeeded. A random first drift check spreads a runner group's plans over the interval. */
export async function enroll({ db, shard, driftSeconds }: Schedules): Promise<void> {
  await sql`insert into checks (cluster_id, drift_due)
    select r.id, now() + make_interval(secs => random() * ${driftSeconds}) from resources r join clusters c on c.id = r.id
    where c.shard = ${shard} and c.detached_at is null and r.applied is not null and r.status <> 'DELETING'
      and exists (select from states s where s.cluster_id = r.id) and not exists (select from checks k where k.cluster_id = r.id)
    on conflict do nothing`.execute(db);
}

interface Due {
  readonly cluster_id: string;
  readonly health_at: Date;
}

/** The runners of a group share the work: each claims clusters that are due. */
async function claimDue({ db, shard }: Schedules, before: Date): Promise<readonly Due[]> {
  const { rows } = await sql<Due>`with due as materialized (
      select k.cluster_id from checks k join clusters c on c.id = k.cluster_id
      where c.shard = ${shard} and c.detached_at is null and (k.health_at is null or k.health_at < ${before})
      order by k.health_at nulls first limit ${batchSize} for no key update of k skip locked)
    update checks k set health_at = now() from due where k.cluster_id = due.cluster_id returning k.cluster_id, k.health_at`.execute(db);
  return rows;
}

async function recordOutcome(schedules: Schedules, clusterId: string, at: Date, reachable: boolean, healthy: boolean): Promise<void> {
  const { db } = schedules;
  await sql`insert into availability values (${clusterId}, (now() at time zone 'utc')::date, 1, ${reachable ? 0 : 1})
    on conflict (cluster_id, day) do update set checks = availability.checks + 1, failed = availability.failed + excluded.failed`.execute(
    db,
  );
  await sql`update rollout_clusters set checks = checks + 1, failed_checks = failed_checks + ${healthy ? 0 : 1}
    where cluster_id = ${clusterId} and state = 'updated' and finished_at < ${at} and (checks = 0 or watched_until > ${at})`.execute(db);
  // Only a plan can tell whether a machine is missing.
  if (!healthy)
    await sql`update checks set drift_due = least(drift_due, coalesce(drift_at + make_interval(secs => ${retrySeconds(schedules)}), now()))
      where cluster_id = ${clusterId}`.execute(db);
}

type Known = Map<string, { readonly version: number | undefined; readonly access: Access | undefined }>;

/** A state can have megabytes, so it is read again only when it has changed. */
async function accessTo({ db, vault }: Schedules, known: Known, { id, project_id }: Resource): Promise<Access | undefined> {
  const newest = db.selectFrom("states").select("version").where("cluster_id", "=", id).orderBy("version", "desc").limit(1);
  const version = (await newest.executeTakeFirst())?.version;
  const cached = known.get(id);
  if (cached && cached.version === version) return cached.access;
  const state = await readState(db, { clusterId: id, cipher: await vault.cipher(db, project_id) });
  const access = (stateEntries(state).get(clusterAddress)?.attributes.admin_access ?? undefined) as Access | undefined;
  known.set(id, { version, access });
  return access;
}

async function check(schedules: Schedules, known: Known, clusterId: string, at: Date): Promise<void> {
  const { db, probe, shutdown, log } = schedules;
  // Read first: nodes from before a change must not be judged by the size after it.
  const snapshot = await findSnapshot(db, clusterId);
  if (!snapshot || snapshot.cluster.status === "DELETING") return;
  const { cluster, parts } = snapshot;
  const access = await accessTo(schedules, known, cluster);
  if (!access) return;
  const seen = await probe(access, managementClusterOf(cluster.config.spec) !== undefined, shutdown);
  if (shutdown.aborted) return;
  let healthy = true;
  for (const resource of withMachines([cluster, ...parts])) {
    const health = healthAfter(resource, seen);
    const before = resource.health?.issues ?? [];
    const now = health?.issues ?? [];
    healthy &&= now.length === 0;
    if (isDeepStrictEqual(health, resource.health)) continue;
    const same = db.updateTable("resources").where("id", "=", resource.id).where("settled_generation", "=", resource.settled_generation);
    await same.set({ health: health && JSON.stringify(health) }).execute();
    const about = { project: cluster.project_id, cluster: cluster.name, resource: resource.name, issues: now };
    if (before.length !== now.length) log(now.length > 0 ? "warn" : "info", now.length > 0 ? "unhealthy" : "healthy again", about);
  }
  await recordOutcome(schedules, clusterId, at, seen.reachable, healthy);
}

/** How often to call the function that `healthChecks` returns. */
export const pollSeconds = ({ healthSeconds }: Schedules): number => Math.max(0.25, healthSeconds / 12);

export function healthChecks(schedules: Schedules): () => Promise<void> {
  const { db, log, shutdown, healthSeconds } = schedules;
  const known: Known = new Map();
  let forgetAt = 0;
  const running = new Set<string>();
  const start = ({ cluster_id: id, health_at: at }: Due): Promise<void> => {
    running.add(id);
    return check(schedules, known, id, at)
      .catch((cause) => log("warn", "health check failed", { cluster_id: id, error: messageOf(cause) }))
      .finally(() => running.delete(id));
  };
  return async () => {
    // Drops the keys of clusters that were deleted or moved.
    if (Date.now() > forgetAt) {
      known.clear();
      forgetAt = Date.now() + 3_600_000;
    }
    await enroll(schedules);
    const due = secondsFromNow(pollSeconds(schedules) - healthSeconds).as("before");
    const { before } = await db.selectNoFrom(due).executeTakeFirstOrThrow();
    for (let batch = await claimDue(schedules, before); batch.length > 0 && !shutdown.aborted; batch = await claimDue(schedules, before)) {
      const checks = Promise.all(batch.filter(({ cluster_id: id }) => !running.has(id)).map(start));
      await Promise.race([checks, systemClock.sleep(batchMs, shutdown)]);
    }
  };
}

export async function forgetOldAvailability(db: Database): Promise<void> {
  await sql`delete from availability where day < current_date - 90`.execute(db);
}
