// A runner group belongs to one release of honest-paas. Runners of a newer one take it only after they have planned all its clusters.
import { setMaxListeners } from "node:events";
import { sql } from "kysely";
import semver from "semver";
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { barrierType } from "../../composite/resource-types.js";
import { changeLines } from "../core/health.js";
import type { JobResult, Snapshot } from "../core/reconcile.js";
import { serviceActor } from "../fleet/own-change.js";
import { acceptRelease } from "../fleet/runner-groups.js";
import type { Database } from "../store/database.js";
import type { Candidate } from "../store/fleet-tables.js";
import { planCluster } from "./cluster-run.js";
import { changeOf, errorLines } from "./drift-checks.js";
import { enroll, retrySeconds, type Schedules } from "./health-checks.js";
import { type Runner, type RunnerOptions, startRunner } from "./runner.js";

type Blocker = Candidate["blockers"][number];

/** Without the update of the node agent, which every release brings, and without drift that the current release sees as well. */
function newChanges({ cluster, parts }: Snapshot, result: JobResult): readonly string[] {
  return [cluster, ...parts].flatMap((resource) => {
    const planned = changeOf(resource, result);
    const blocks = (planned?.blocks ?? []).filter(({ type, action }) => type !== barrierType || action !== "update");
    const onlyAgent = blocks.length === 0 && planned?.blocks.length !== 0;
    const lines = [
      ...(resource === cluster ? errorLines(result) : []),
      ...(planned && !onlyAgent ? changeLines({ ...planned, blocks }) : []),
    ];
    return lines.filter((line) => !resource.drift?.includes(line));
  });
}

/** One round over the clusters that have not passed yet. "again": some could not be planned, or new ones may have appeared. */
async function verify(schedules: Schedules, { release, concurrency }: RunnerOptions): Promise<"passed" | "again" | "blocked"> {
  const { db, shard, log, shutdown } = schedules;
  const report = (blockers: readonly Blocker[]) =>
    db
      .updateTable("shards")
      .set({ candidate: JSON.stringify({ release, blockers }) })
      .where("name", "=", shard)
      .where("release", "!=", release);
  await enroll(schedules);
  const inGroup = db.selectFrom("checks").innerJoin("clusters", "id", "cluster_id").select("id").where("shard", "=", shard);
  const open = await inGroup.where("verified_release", "is distinct from", release).execute();
  if (open.length === 0) return "passed";
  await report([]).where(sql`candidate->>'release'`, "is distinct from", release).execute();
  const blockers: Blocker[] = [];
  const judge = async (_tx: Database, snapshot: Snapshot, result: JobResult): Promise<Blocker> => ({
    cluster: `${snapshot.cluster.project_id}/${snapshot.cluster.name}`,
    changes: newChanges(snapshot, result).slice(0, 10),
  });
  const work = async (): Promise<void> => {
    for (let next = open.pop(); next && !shutdown.aborted && blockers.length < 10; next = open.pop()) {
      const found = await planCluster(schedules, next.id, judge);
      if (typeof found !== "string" && found.changes.length > 0) blockers.push(found);
      // A busy cluster passes, because its request may be waiting for this very runner.
      else if (found !== "held")
        await db.updateTable("checks").set({ verified_release: release }).where("cluster_id", "=", next.id).execute();
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  await report(blockers).execute();
  if (blockers.length === 0) return "again";
  log("error", "this release would change clusters, so it does not take the shard", { shard, release, blockers });
  return "blocked";
}

/** Starts the runner as soon as its release holds its group, and stops it when another release takes the group. */
export async function startRunnerForRelease(options: RunnerOptions): Promise<Runner> {
  const { db, shard, release, log, leaseSeconds } = options;
  await db.updateTable("shards").set({ release }).where("name", "=", shard).where("release", "is", null).execute();
  // For an unknown runner group, startRunner has the error.
  const holder = async (): Promise<string> =>
    (await db.selectFrom("shards").select("release").where("name", "=", shard).executeTakeFirst())?.release ?? release;
  const others = db.selectFrom("runners").select("id").where("shard", "=", shard).where("release", "!=", release);
  const mayStart = async (): Promise<boolean> =>
    (await holder()) === release && !(await others.where("alive_until", ">", sql<Date>`now()`).executeTakeFirst());
  let runner = (await mayStart()) ? await startRunner(options) : undefined;
  if (!runner) {
    const fix = `honest-paas serve shard accept --name ${shard} --release ${release}`;
    log("warn", "requests wait until this release has the shard", { shard, release, holder: await holder(), without_checks: fix });
  }

  const stop = new AbortController();
  setMaxListeners(Number.POSITIVE_INFINITY, stop.signal);
  const schedules = { ...options, shutdown: stop.signal };
  /** Resolves to the seconds until the next step. */
  const step = async (): Promise<number> => {
    const current = await holder();
    if (runner && current !== release) {
      log("warn", "another release has taken the shard, so this runner stops working", { shard, holder: current });
      // DBOS cannot be launched twice in a process.
      stop.abort();
      await runner.stop();
      runner = undefined;
    } else if (!runner && (await mayStart())) {
      runner = await startRunner(options);
      log("info", "this release has the shard", { shard, release });
    } else if (!runner && semver.gt(release, current) && performance.now() >= verifyAt) {
      const outcome = await verify(schedules, options);
      if (outcome === "passed") await acceptRelease(db, serviceActor, shard, release);
      if (outcome === "blocked") verifyAt = performance.now() + retrySeconds(schedules) * 1_000;
      else return 0.5;
    }
    return leaseSeconds / 4;
  };
  let verifyAt = 0;
  const loop = (async () => {
    while (!stop.signal.aborted) {
      const seconds = await step().catch((cause: unknown) => log("warn", "release check failed", { error: messageOf(cause) }));
      await systemClock.sleep((seconds ?? leaseSeconds / 4) * 1_000, stop.signal);
    }
  })();
  return {
    async stop() {
      stop.abort();
      await loop;
      await runner?.stop();
    },
  };
}
