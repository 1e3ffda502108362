// The fleet as /api/v1 and the operator's commands show it.

import { sql } from "kysely";
import { planWaves } from "../../fleet/waves.js";
import { versionOf } from "../clusters/lifecycle.js";
import { issuesOf, isUnhealthy } from "../core/health.js";
import { isPending, type Resource } from "../core/model.js";
import { memberName, plannerCluster } from "../core/waves.js";
import type { Database } from "../store/database.js";
import { settingsTrack } from "./patch.js";
import { fleetClusters, type RolloutRow } from "./rollouts.js";

const timeOf = (at: Date | null | undefined): string | null => at?.toISOString() ?? null;

export async function runnerGroupViews(db: Database) {
  const [shards, clusters, runners, verified] = await Promise.all([
    db.selectFrom("shards").selectAll().orderBy("name").execute(),
    fleetClusters(db),
    db.selectFrom("runners").select("shard").where("alive_until", ">", sql<Date>`now()`).execute(),
    db.selectFrom("checks").innerJoin("clusters", "id", "cluster_id").select(["shard", "verified_release"]).execute(),
  ]);
  return shards.map(({ name, capacity, release, candidate }) => {
    const own = clusters.filter(({ cluster }) => cluster.shard === name);
    const having = (test: (resource: Resource) => unknown): number =>
      own.filter(({ cluster, groups }) => [cluster, ...groups].some(test)).length;
    const versions: Record<string, number> = {};
    for (const version of own.map(({ cluster }) => versionOf(cluster)).sort()) versions[version] = (versions[version] ?? 0) + 1;
    const passed = verified.filter((one) => one.shard === name && one.verified_release === candidate?.release).length;
    return {
      name,
      capacity,
      release,
      runners: runners.filter(({ shard }) => shard === name).length,
      clusters: own.length,
      versions,
      pending: having(isPending),
      unhealthy: having(isUnhealthy),
      drifted: having(({ drift }) => drift),
      candidate: candidate && { ...candidate, passed },
    };
  });
}

/** "ORGANIZATION/PROJECT" by project id. */
async function projectPaths(db: Database): Promise<ReadonlyMap<string, string>> {
  const joined = db.selectFrom("projects as p").innerJoin("organizations as o", "o.id", "p.organization_id");
  const rows = await joined.select(["p.id", "p.name", "o.name as organization"]).execute();
  return new Map(rows.map(({ id, name, organization }) => [id, `${organization}/${name}`]));
}

/** The clusters with a failed run, a health issue or drift. */
export async function troubledClusters(db: Database, shard?: string) {
  const paths = await projectPaths(db);
  return (await fleetClusters(db, shard)).flatMap(({ cluster, groups }) => {
    const issues = [cluster, ...groups].flatMap(issuesOf);
    const drift = [cluster, ...groups].flatMap((one) => one.drift ?? []);
    const name = `${paths.get(cluster.project_id)}/${cluster.name}`;
    return issues.length + drift.length === 0 ? [] : [{ name, shard: cluster.shard, version: versionOf(cluster), issues, drift }];
  });
}

export async function rolloutView(
  db: Database,
  { id, version, track, status, message, policy, shards, actor, created_at, modified_at }: RolloutRow,
) {
  const joined = db.selectFrom("rollout_clusters as m").innerJoin("resources as r", "r.id", "m.cluster_id");
  const members = await joined.selectAll("m").select(["r.name", "r.project_id"]).where("rollout_id", "=", id).orderBy("position").execute();
  const byName = new Map(members.map((member) => [memberName(member), member]));
  const waves = planWaves({ clusters: members.map((member) => plannerCluster(member, 0)), shards, policy }).map(({ clusters, ...wave }) => {
    const count = (state: string): number => clusters.filter((name) => byName.get(name)?.state === state).length;
    return { ...wave, clusters: clusters.length, updating: count("updating"), updated: count("updated"), failed: count("failed") };
  });
  const paths = await projectPaths(db);
  const problems = members.flatMap(({ project_id, name, shard, state, message: why, checks, failed_checks: failed }) => {
    const named = { cluster: `${paths.get(project_id)}/${name}`, shard };
    if (state === "failed" || state === "skipped") return [{ ...named, state: state as "failed" | "skipped" | "unhealthy", message: why }];
    return failed > 0 ? [{ ...named, state: "unhealthy" as const, message: `${failed} of ${checks} health checks failed.` }] : [];
  });
  // What halted it goes first.
  problems.sort((a, b) => Number(a.state === "skipped") - Number(b.state === "skipped"));
  return {
    id,
    version,
    settings: track === settingsTrack,
    status,
    message,
    started_by: actor,
    created_at: created_at.toISOString(),
    modified_at: modified_at.toISOString(),
    soak_seconds: policy.soakMs / 1_000,
    max_parallel: policy.maxParallel,
    max_failures: policy.maxFailures,
    waves,
    problems: problems.slice(0, 100),
  };
}

/** The twenty newest, after all that are unfinished. */
export async function rolloutViews(db: Database) {
  const ordered = db.selectFrom("rollouts").selectAll().orderBy(sql`status in ('finished', 'cancelled')`).orderBy("created_at", "desc");
  return Promise.all((await ordered.limit(20).execute()).map((row) => rolloutView(db, row)));
}

/** For the cluster's own tenant. */
export async function healthView(db: Database, cluster: Resource, parts: readonly Resource[]) {
  const checks = await db.selectFrom("checks").selectAll().where("cluster_id", "=", cluster.id).executeTakeFirst();
  const days = await db
    .selectFrom("availability")
    .select([sql<string>`to_char(day, 'YYYY-MM-DD')`.as("day"), "checks", "failed"])
    .where("cluster_id", "=", cluster.id)
    .where("availability.day", ">", sql<Date>`(now() at time zone 'utc')::date - 30`)
    .orderBy("availability.day")
    .execute();
  const all = days.reduce((sum, day) => sum + day.checks, 0);
  const failed = days.reduce((sum, day) => sum + day.failed, 0);
  const resources = [cluster, ...parts];
  const named = ({ kind, name }: Resource) => ({ kind, name });
  return {
    checked_at: timeOf(checks?.health_at),
    drift_checked_at: timeOf(checks?.drift_at),
    days,
    // rounded down, so 100 means that no check failed
    availability_percent: all === 0 ? null : Math.floor(((all - failed) * 100_000) / all) / 1_000,
    issues: resources.flatMap((one) => issuesOf(one).map((issue) => ({ ...named(one), ...issue }))),
    drift: resources.flatMap((one) => (one.drift ? [{ ...named(one), changes: one.drift }] : [])),
    nodes: resources.flatMap((one) =>
      (one.health?.nodes ?? []).map((node) => ({ ...node, node_group: one === cluster ? null : one.name })),
    ),
  };
}
