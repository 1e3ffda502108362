// Starts and steers rollouts. The API, the operator's commands and the release channels share these.
import { randomUUID } from "node:crypto";
import { type Selectable, sql } from "kysely";
import { isSupported, supportedVersionsText } from "../../../constructs/spec/version.js";
import { type Window, windowState } from "../../cluster/lifecycle/rollout/window.js";
import { defaultRolloutPolicy } from "../../fleet/waves.js";
import { minorOf } from "../clusters/lifecycle.js";
import { invalid, Refusal } from "../core/errors.js";
import { objectAt, type Resource } from "../core/model.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import { enqueueWork, rolloutWorkflow } from "../store/queue.js";
import type { Tables } from "../store/schema.js";
import { settingsRevisions } from "./operations.js";
import { settingsTrack, takesPart } from "./patch.js";

export type RolloutRow = Selectable<Tables["rollouts"]>;

export interface RolloutRequest {
  /** A Kubernetes patch. null applies each runner group's release of honest-paas to its clusters. */
  readonly version: string | null;
  /** Without a version: applies the projects' current settings instead. @default false */
  readonly settings?: boolean | undefined;
  /** These go first, the canary runner group at their head. The others follow by name. */
  readonly shards?: readonly string[] | undefined;
  /** In seconds. */
  readonly soak?: number | undefined;
  readonly parallel?: number | undefined;
  readonly failures?: number | undefined;
}

export const policyBounds = {
  soak: { min: 0, max: 604_800, otherwise: defaultRolloutPolicy.soakMs / 1_000 },
  parallel: { min: 1, max: 500, otherwise: defaultRolloutPolicy.maxParallel },
  failures: { min: 0, max: 10_000, otherwise: defaultRolloutPolicy.maxFailures },
} as const;

export function windowOf({ config }: Resource): Window | null {
  const { days = [], hour, duration_hours, timezone = "UTC" } = objectAt(objectAt(config.spec, "upgrade_policy"), "maintenance_window");
  if (hour === undefined) return null;
  const named = (days as readonly string[]).map((day) => day.toLowerCase());
  return { days: named, hour: Number(hour), durationHours: Number(duration_hours), timezone: String(timezone) };
}

/** Evaluates each distinct window once, because a closed one takes milliseconds. */
export function windowsAt(now: number): (window: Window | null) => { readonly open: boolean; readonly opens?: number } {
  const known = new Map<string, ReturnType<typeof windowState>>();
  return (window) => {
    const state = known.get(JSON.stringify(window)) ?? windowState(window, now);
    known.set(JSON.stringify(window), state);
    return { open: state.open, ...(state.opens ? { opens: Date.parse(state.opens) } : {}) };
  };
}

export interface FleetCluster {
  readonly cluster: Resource & { readonly shard: string };
  readonly groups: readonly Resource[];
}

/** Without those that are detached. `shard` defaults to all. */
export async function fleetClusters(db: Database, shard?: string): Promise<readonly FleetCluster[]> {
  const joined = db.selectFrom("resources as r").innerJoin("clusters as c", "c.id", "r.cluster_id").selectAll("r").select("c.shard");
  const all = joined.where("r.kind", "in", ["cluster", "node-group"]).where("c.detached_at", "is", null);
  const rows = await (shard === undefined ? all : all.where("c.shard", "=", shard)).orderBy("r.created_at").orderBy("r.id").execute();
  const found = new Map(rows.flatMap((row) => (row.kind === "cluster" ? [[row.id, { cluster: row, groups: [] as Resource[] }]] : [])));
  for (const row of rows) if (row.kind !== "cluster") found.get(row.cluster_id)?.groups.push(row);
  return [...found.values()];
}

/** Enqueues the rollout's next workflow, and makes any earlier one obsolete. */
export async function enqueueTick(tx: Database, id: string, shard: string, delaySeconds = 0): Promise<void> {
  const { tick } = await tx
    .updateTable("rollouts")
    .set((row) => ({ tick: row("tick", "+", 1), modified_at: sql<Date>`now()` }))
    .where("id", "=", id)
    .returning("tick")
    .executeTakeFirstOrThrow();
  await enqueueWork(tx, { workflow: rolloutWorkflow, shard, id, tick, delaySeconds });
}

async function groupOrder(tx: Database, first: readonly string[]): Promise<string[]> {
  const names = (await tx.selectFrom("shards").select("name").orderBy("name").execute()).map(({ name }) => name);
  const unknown = first.find((name) => !names.includes(name));
  if (unknown !== undefined) throw invalid("shards", `got ${JSON.stringify(unknown.slice(0, 70))}. Allowed: ${names.join(", ")}.`);
  return [...new Set([...first, ...names])];
}

async function withOtherSettings(tx: Database, all: readonly FleetCluster[]): Promise<readonly FleetCluster[]> {
  const projects = new Map(
    (await tx.selectFrom("projects").select(["id", "settings"]).execute()).map(({ id, settings }) => [id, settings]),
  );
  return all.filter(({ cluster, groups: parts }) => {
    const settings = projects.get(cluster.project_id);
    return settings !== undefined && settingsRevisions(settings, { cluster, parts }).length > 0;
  });
}

/** Returns its id. */
export const startRollout = (db: Database, actor: string, request: RolloutRequest): Promise<string> =>
  db.transaction().execute(async (tx) => {
    const { version, shards: first = [] } = request;
    if (version !== null && !isSupported(version))
      throw invalid("version", `got ${JSON.stringify(version.slice(0, 40))}. Allowed: ${supportedVersionsText}.`);
    const id = randomUUID();
    if (version !== null && request.settings) throw invalid("settings", "cannot be combined with a version. Start two rollouts.");
    const track = version === null ? (request.settings ? settingsTrack : "release") : minorOf(version);
    const order = await groupOrder(tx, first);
    const eligible = (await fleetClusters(tx)).filter(({ cluster, groups }) => takesPart(cluster, groups, version));
    const members = request.settings ? await withOtherSettings(tx, eligible) : eligible;
    const shards = order.filter((name) => members.some(({ cluster }) => cluster.shard === name));
    if (shards[0] === undefined) {
      const which = request.settings
        ? "differs from its project's settings"
        : version === null
          ? "has been created"
          : `follows a release channel and runs an older patch than ${version}`;
      throw new Refusal("conflict", `There is nothing to roll out: no cluster ${which}.`);
    }
    const given = (name: keyof typeof policyBounds): number => request[name] ?? policyBounds[name].otherwise;
    const policy = {
      ...defaultRolloutPolicy,
      soakMs: given("soak") * 1_000,
      maxParallel: given("parallel"),
      maxFailures: given("failures"),
    };
    const settings = { policy: JSON.stringify(policy), shards, actor };
    const inserted = await tx
      .insertInto("rollouts")
      .values({ id, version, track, status: "running", message: "Starting.", ...settings })
      .onConflict((conflict) => conflict.doNothing())
      .returning("id")
      .executeTakeFirst();
    if (!inserted)
      throw new Refusal("conflict", `Another rollout of ${version ? track : `the ${track}`} is unfinished. Resume or cancel it.`);

    // The clusters whose windows open first become the canaries, so that the first waves do not wait for a week.
    const stateOf = windowsAt(Date.now());
    const rows = members
      .map(({ cluster }) => ({ cluster, window: windowOf(cluster) }))
      .map((member) => ({ ...member, opens: stateOf(member.window).opens ?? 0 }))
      .sort((a, b) => a.opens - b.opens)
      .map(({ cluster, window }, position) => ({
        rollout_id: id,
        cluster_id: cluster.id,
        shard: cluster.shard,
        position,
        state: "pending" as const,
        maintenance_window: window && JSON.stringify(window),
      }));
    for (let at = 0; at < rows.length; at += 1_000)
      await tx
        .insertInto("rollout_clusters")
        .values(rows.slice(at, at + 1_000))
        .execute();
    await enqueueTick(tx, id, shards[0]);
    await audit(tx, { projectId: null, actor, operation: "StartRollout", target: `${version ?? track}/${id}` });
    return id;
  });

export async function findRollout(db: Database, id: string, lock = false): Promise<RolloutRow> {
  const named = db.selectFrom("rollouts").selectAll().where("id", "=", id);
  const isId = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(id);
  const found = isId ? await (lock ? named.forNoKeyUpdate() : named).executeTakeFirst() : undefined;
  if (!found) throw new Refusal("not-found", `There is no rollout ${JSON.stringify(id.slice(0, 40))}.`);
  return found;
}

const transitions = {
  pause: { from: ["running"], to: "paused", operation: "PauseRollout", message: "Paused. Updates that have started will finish." },
  resume: { from: ["paused", "halted"], to: "running", operation: "ResumeRollout", message: "Resuming." },
  cancel: { from: ["running", "paused", "halted"], to: "cancelled", operation: "CancelRollout", message: "Cancelled." },
} as const;

export type Steering = keyof typeof transitions;

/** Resuming a halted rollout updates its failed and degraded clusters again, unless `skipFailed` leaves them out. */
export const steerRollout = (db: Database, actor: string, id: string, verb: Steering, skipFailed = false): Promise<void> =>
  db.transaction().execute(async (tx) => {
    const { status, shards } = await findRollout(tx, id, true);
    const { from, to, operation, message } = transitions[verb];
    if (status === to) return;
    if (!from.some((one) => one === status))
      throw new Refusal("conflict", `Cannot ${verb} a rollout that is ${status}. It must be ${from.join(" or ")}.`);
    if (verb === "resume" && status === "halted")
      await tx
        .updateTable("rollout_clusters")
        .set({ state: skipFailed ? "skipped" : "pending", finished_at: null, checks: 0, failed_checks: 0 })
        .where("rollout_id", "=", id)
        .where((row) => row.or([row("state", "=", "failed"), row("failed_checks", ">", 0)]))
        .execute();
    await tx.updateTable("rollouts").set({ status: to, message, modified_at: sql<Date>`now()` }).where("id", "=", id).execute();
    if (verb === "resume") await enqueueTick(tx, id, String(shards[0]));
    await audit(tx, { projectId: null, actor, operation, target: id });
  });
