// Plans that a person reviews before an apply. They hold a configuration, so they are encrypted like states.
import { createHash } from "node:crypto";
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import type { Json } from "../../base/json.js";
import type { Issue, PlannedChange } from "../core/model.js";
import type { Job, Snapshot } from "../core/reconcile.js";
import type { Database } from "./database.js";
import { secondsFromNow } from "./lease.js";
import type { Cipher } from "./vault.js";

/** How long a plan can be applied. It is deleted after a day. */
export const planSeconds = 3_600;

export interface PlanRequest {
  /** The cluster and its parts as the draft would leave them. */
  readonly snapshot: Snapshot;
  readonly job: Job;
  /** What the API needs to show the plan and to apply it. */
  readonly kept: Json;
}

export interface PlanResult {
  /** The version of the state that Terraform planned against; 0 if there was none. */
  readonly stateVersion: number;
  readonly changes: readonly PlannedChange[];
  /** Empty if the plan can be applied. */
  readonly errors: readonly Issue[];
}

export interface Plan {
  readonly id: string;
  readonly project_id: string;
  readonly cluster_id: string;
  readonly created_at: Date;
  readonly applied_at: Date | null;
  readonly expired: boolean;
  readonly request: PlanRequest;
  readonly result: PlanResult | null;
}

/** Stands for the configuration, the state and the changes that a person saw. */
export const planDigest = ({ job }: PlanRequest, { stateVersion, changes }: PlanResult): string =>
  createHash("sha256").update(canonicalJson({ job, stateVersion, changes })).digest("hex");

export async function stateVersion(db: Database, clusterId: string): Promise<number> {
  const newest = db.selectFrom("states").select("version").where("cluster_id", "=", clusterId).orderBy("version", "desc").limit(1);
  return (await newest.executeTakeFirst())?.version ?? 0;
}

export async function insertPlan(db: Database, cipher: Cipher, id: string, request: PlanRequest): Promise<void> {
  const { project_id, cluster_id } = request.snapshot.cluster;
  await db.deleteFrom("plans").where("created_at", "<", secondsFromNow(-86_400)).execute();
  await db
    .insertInto("plans")
    .values({ id, project_id, cluster_id, request: cipher.encrypt(`plans/${id}/request`, JSON.stringify(request)) })
    .execute();
}

/** The first result stays, because a person may already be reading it. */
export async function finishPlan(db: Database, cipher: Cipher, id: string, result: PlanResult): Promise<void> {
  const encrypted = cipher.encrypt(`plans/${id}/result`, JSON.stringify(result));
  await db.updateTable("plans").set({ result: encrypted }).where("id", "=", id).where("result", "is", null).execute();
}

export async function readPlan(db: Database, cipher: Cipher, projectId: string, id: string): Promise<Plan | undefined> {
  const row = await db
    .selectFrom("plans")
    .selectAll()
    .select((plan) => plan("created_at", "<", secondsFromNow(-planSeconds)).as("expired"))
    .where("id", "=", id)
    .where("project_id", "=", projectId)
    .executeTakeFirst();
  if (!row) return undefined;
  const opened = (part: string, stored: Buffer): unknown => JSON.parse(cipher.decrypt(`plans/${row.id}/${part}`, stored).toString());
  return {
    ...row,
    expired: Boolean(row.expired),
    request: opened("request", row.request) as PlanRequest,
    result: row.result && (opened("result", row.result) as PlanResult),
  };
}

/**
 * The changes that a person approved for exactly this job. Only the first run gets them: one that continues an interrupted run may have
 * to replace what that left half made.
 */
export async function takeApproval(
  tx: Database,
  cipher: Cipher,
  clusterId: string,
  job: Job,
): Promise<readonly PlannedChange[] | undefined> {
  const awaited = tx.updateTable("plans").set({ awaited: false }).where("cluster_id", "=", clusterId).where("awaited", "=", true);
  for (const { id, project_id: projectId } of await awaited.returning(["id", "project_id"]).execute()) {
    const plan = await readPlan(tx, cipher, projectId, id);
    if (plan?.request.job.configuration === job.configuration) return plan.result?.changes;
  }
  return undefined;
}
