// Stores from when to when each billed object existed. The rows outlive their clusters.
import type { Database } from "../store/database.js";
import type { Item } from "./metered.js";

export interface UsageOwner {
  readonly projectId: string;
  /** Of a cluster, or of the project's network. */
  readonly clusterId: string;
  /** null for the network. */
  readonly clusterName: string | null;
}

const keyOf = ({ object, meter, quantity }: Pick<Item, "object" | "meter" | "quantity">): string =>
  JSON.stringify([object, meter, quantity]);

/** `items`: all that exists at `now`. Call it under the lease. Repeating it changes nothing. */
export async function recordUsage(tx: Database, owner: UsageOwner, items: readonly Item[], now: Date): Promise<void> {
  const { projectId: project_id, clusterId: cluster_id, clusterName: cluster_name } = owner;
  const open = await tx
    .selectFrom("usage_intervals")
    .selectAll()
    .where("cluster_id", "=", cluster_id)
    .where("ended_at", "is", null)
    .execute();
  const known = new Set(open.map(keyOf));
  const wanted = new Map(items.map((item) => [keyOf(item), item]));
  const ended = open.filter((row) => !wanted.has(keyOf(row))).map(({ id }) => id);
  if (ended.length > 0) await tx.updateTable("usage_intervals").set({ ended_at: now }).where("id", "in", ended).execute();
  for (const [key, { resourceId: resource_id, tags, ...item }] of wanted)
    if (!known.has(key))
      await tx
        .insertInto("usage_intervals")
        .values({ ...item, project_id, cluster_id, cluster_name, resource_id, tags: JSON.stringify(tags), started_at: now })
        .execute();
}

/** For a cluster that goes on running without the service. */
export async function endUsage(tx: Database, clusterId: string, now: Date): Promise<void> {
  await tx
    .updateTable("usage_intervals")
    .set({ ended_at: now })
    .where("cluster_id", "=", clusterId)
    .where("ended_at", "is", null)
    .execute();
}

/** A change of tags needs no run, and applies to all usage of the objects that exist. Invoices that are closed keep the old tags. */
export async function retagUsage(tx: Database, clusterId: string): Promise<void> {
  const resources = await tx.selectFrom("resources").select(["id", "kind", "tags"]).where("cluster_id", "=", clusterId).execute();
  const ofCluster = resources.find(({ kind }) => kind === "cluster")?.tags;
  for (const { id, tags } of resources.filter(({ kind }) => kind === "cluster" || kind === "node-group"))
    await tx
      .updateTable("usage_intervals")
      .set({ tags: JSON.stringify({ ...ofCluster, ...tags }) })
      .where("cluster_id", "=", clusterId)
      .where("ended_at", "is", null)
      .where("resource_id", "=", id)
      .execute();
}
