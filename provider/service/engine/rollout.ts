// Advances rollouts. Each step is one transaction that also enqueues the next, so any runner can continue after a crash.
import { type Selectable, sql } from "kysely";
import { supportedVersions } from "../../../constructs/spec/version.js";
import type { RolloutStep } from "../../fleet/waves.js";
import { Refusal } from "../core/errors.js";
import { isOlderPatch } from "../core/maintenance.js";
import { memberName, nextStep, plannerCluster } from "../core/waves.js";
import { ownChange, serviceActor } from "../fleet/own-change.js";
import { continuePatch, startPatch, takesPart } from "../fleet/patch.js";
import { enqueueTick, findRollout, fleetClusters, type RolloutRow, startRollout, windowOf, windowsAt } from "../fleet/rollouts.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import type { Tables } from "../store/schema.js";
import type { Schedules } from "./health-checks.js";

type MemberRow = Selectable<Tables["rollout_clusters"]>;

const memberOf = (tx: Database, { rollout_id, cluster_id }: Pick<MemberRow, "rollout_id" | "cluster_id">) =>
  tx.updateTable("rollout_clusters").where("rollout_id", "=", rollout_id).where("cluster_id", "=", cluster_id);

const startMember = (tx: Database, rollout: RolloutRow, member: MemberRow, now: number) =>
  ownChange(tx, member.cluster_id, "PatchCluster", async (change, snapshot) => {
    const row = memberOf(tx, member);
    // The tenant may have moved the window since the rollout began.
    const window = windowOf(snapshot.cluster);
    if (!windowsAt(now)(window).open) return row.set({ maintenance_window: JSON.stringify(window) }).execute();
    const others = tx.selectFrom("rollout_clusters").select("position").where("cluster_id", "=", member.cluster_id);
    if (await others.where("state", "=", "updating").executeTakeFirst())
      return row.set({ state: "skipped", message: "Another rollout is updating it." }).execute();
    return row.set({ ...(await startPatch(change, snapshot, rollout, member.attempts > 0)), attempts: member.attempts + 1 }).execute();
  });

function describe(step: RolloutStep): string {
  if (step.kind === "halt" || step.kind === "done")
    return `${step.kind === "halt" ? "Halted" : "Finished"}. Failed: ${step.failed.length}. Unhealthy after the update: ${step.degraded.length}.`;
  const wave = `the ${{ canary: "canary", early: "second", rest: "last" }[step.wave.stage]} wave of shard ${step.wave.shard}`;
  if (step.kind === "update" || step.reason === "running") return `Updating ${wave}.`;
  const until = step.until === undefined ? "" : ` until ${new Date(step.until).toISOString().slice(0, 16)}Z`;
  return step.reason === "soak" ? `Watching ${wave}${until}.` : `Waiting for a maintenance window in ${wave}${until}.`;
}

export const advanceRollout = ({ db, shard, log, leaseSeconds }: Schedules, id: string, tick: number): Promise<void> =>
  db.transaction().execute(async (tx) => {
    const rollout = await findRollout(tx, id, true);
    if (rollout.status !== "running" || rollout.tick !== tick) return;
    const members = await tx.selectFrom("rollout_clusters").selectAll().where("rollout_id", "=", id).execute();
    const now = Number((await tx.selectNoFrom(sql<Date>`now()`.as("now")).executeTakeFirstOrThrow()).now);
    const stateOf = windowsAt(now);
    const clusters = members.map((one) => ({
      ...plannerCluster(one, now),
      ...(one.state === "pending" ? { window: stateOf(one.maintenance_window) } : {}),
    }));
    const step = nextStep({ clusters, shards: rollout.shards, policy: rollout.policy, now });
    if (step.kind === "update")
      for (const member of members.filter((one) => step.clusters.includes(memberName(one)))) await startMember(tx, rollout, member, now);
    // The last wave is judged too, so the rollout lasts until each of its clusters has had a health check.
    const unchecked = members.some(({ state, checks }) => state === "updated" && checks === 0);
    const status = step.kind === "halt" ? "halted" : step.kind === "done" && !unchecked ? "finished" : "running";
    const message = step.kind === "done" && unchecked ? "Waiting for the last health checks." : describe(step);
    await tx.updateTable("rollouts").set({ status, message, modified_at: sql<Date>`now()` }).where("id", "=", id).execute();
    if (status === "running") return enqueueTick(tx, id, shard, leaseSeconds / 4);
    log(status === "halted" ? "error" : "info", `rollout ${status}`, { rollout: id, version: rollout.version, detail: message });
    await audit(tx, { projectId: null, actor: serviceActor, operation: status === "halted" ? "HaltRollout" : "FinishRollout", target: id });
  });

/** An update that has started is finished, whatever becomes of its rollout. */
export async function continuePatches({ db, shard }: Schedules): Promise<void> {
  const started = db
    .selectFrom("rollout_clusters as m")
    .innerJoin("rollouts as r", "r.id", "m.rollout_id")
    .innerJoin("clusters as c", "c.id", "m.cluster_id")
    .select(["m.rollout_id", "m.cluster_id", "r.version", "r.policy"])
    .where("m.state", "=", "updating");
  for (const member of await started.where("c.shard", "=", shard).execute())
    await db.transaction().execute((tx) =>
      ownChange(tx, member.cluster_id, "PatchCluster", async (change, snapshot) => {
        // The group's other runner may have been faster.
        const row = memberOf(tx, member).where("state", "=", "updating");
        if (!(await row.set({ message: "" }).returning("state").executeTakeFirst())) return;
        const progress = await continuePatch(change, snapshot, member.version);
        const times = { finished_at: sql<Date>`now()`, watched_until: secondsFromNow(member.policy.soakMs / 1_000) };
        if (progress.state !== "updating") await row.set({ ...progress, ...times }).execute();
      }),
    );
}

/** Takes over a rollout whose next step is queued in a runner group without a free runner. */
export const adoptRollouts = ({ db, shard, leaseSeconds }: Schedules): Promise<void> =>
  db.transaction().execute(async (tx) => {
    const running = tx.selectFrom("rollouts").select("id").where("status", "=", "running").forNoKeyUpdate().skipLocked();
    for (const { id } of await running.where("modified_at", "<", secondsFromNow(-3 * leaseSeconds)).execute())
      await enqueueTick(tx, id, shard);
  });

/**
 * Starts a rollout of each minor version's newest patch: the one of this release, or a later one whose rollout has finished. It is repeated
 * after a day for clusters that it skipped, but never after it was cancelled.
 */
export async function followChannels({ db, shard, log }: Schedules): Promise<void> {
  const history = await db.selectFrom("rollouts").select(["version", "status", "modified_at"]).orderBy("created_at", "desc").execute();
  const proven = history.flatMap(({ version, status }) => (version !== null && status === "finished" ? [version] : []));
  const clusters = await fleetClusters(db, shard);
  for (const pinned of supportedVersions) {
    const version = proven.reduce((newest, one) => (isOlderPatch(newest, one) ? one : newest), pinned);
    const last = history.find((one) => one.version === version);
    if (last && (last.status !== "finished" || Date.now() - Number(last.modified_at) < 86_400_000)) continue;
    if (!clusters.some(({ cluster, groups }) => takesPart(cluster, groups, version))) continue;
    await startRollout(db, serviceActor, { version }).then(
      (rollout) => log("info", "rollout started", { rollout, version }),
      // Another rollout of this minor version is unfinished.
      (cause: unknown) => (cause instanceof Refusal ? undefined : Promise.reject(cause)),
    );
  }
}
