// A change that the service or its operator makes to a tenant's cluster.
import { Change } from "../clusters/change.js";
import type { Resource } from "../core/model.js";
import type { Snapshot } from "../core/reconcile.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import { enqueueReconcile } from "../store/queue.js";

/** The actor in the audit log. */
export const serviceActor = "service";

/** undefined if the cluster was deleted. */
export async function findSnapshot(db: Database, clusterId: string): Promise<Snapshot | undefined> {
  const all: readonly Resource[] = await db.selectFrom("resources").selectAll().where("cluster_id", "=", clusterId).execute();
  const cluster = all.find(({ kind }) => kind === "cluster");
  return cluster && { cluster, parts: all.filter((one) => one !== cluster) };
}

/** Runs `work` under the cluster's row lock, and enqueues and audits what it changed. Returns undefined if the cluster was deleted. */
export async function ownChange<T>(
  tx: Database,
  clusterId: string,
  operation: string,
  work: (change: Change, snapshot: Snapshot) => Promise<T>,
  actor = serviceActor,
): Promise<T | undefined> {
  await tx.selectFrom("clusters").select("id").where("id", "=", clusterId).forNoKeyUpdate().execute();
  const snapshot = await findSnapshot(tx, clusterId);
  if (!snapshot) return undefined;
  const { project_id: projectId, name } = snapshot.cluster;
  const named = tx.selectFrom("projects").select(["id", "organization_id", "name", "settings", "quota"]).where("id", "=", projectId);
  const principal = { id: serviceActor, projectId, kind: "service-account", name: serviceActor, role: "admin" } as const;
  const change = new Change(tx, { principal, project: await named.executeTakeFirstOrThrow() });
  change.unbounded = true;
  const result = await work(change, snapshot);
  if (change.touched.size > 0) {
    await enqueueReconcile(tx, clusterId);
    await audit(tx, { projectId, actor, operation, target: name });
  }
  return result;
}
