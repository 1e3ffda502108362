// Copies the meters of hosted control planes from their shards, and assigns them to projects.
import type { HostedUsage } from "../../fleet/billing/hosted.js";
import type { Database } from "../store/database.js";

/** A shard's figures for an hour only grow, so the newest replace the stored ones, and repeating the call counts nothing twice. */
export async function recordHostedUsage(db: Database, all: readonly HostedUsage[]): Promise<void> {
  for (const { shard, uid, cluster: slug, hours } of all) {
    // The cluster may be deleted by now. Other clusters of the shard are not the service's.
    const owner = await db.selectFrom("billed_clusters").select("id").where("slug", "=", slug).executeTakeFirst();
    const rows = Object.entries(hours).map(([hour, used]) => ({ shard, uid, hour: new Date(hour), used: JSON.stringify(used) }));
    if (!owner || rows.length === 0) continue;
    await db
      .insertInto("hosted_usage")
      .values(rows.map((row) => ({ ...row, cluster_id: owner.id })))
      .onConflict((conflict) =>
        conflict
          .columns(["uid", "shard", "hour"])
          .doUpdateSet((row) => ({ used: row.ref("excluded.used") as never }))
          .whereRef("hosted_usage.used", "!=", "excluded.used"),
      )
      .execute();
  }
}
