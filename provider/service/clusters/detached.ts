// What is left of a cluster after its tenant has detached it.
import { Refusal } from "../core/errors.js";
import type { Database } from "../store/database.js";

export async function refuseIfDetached(tx: Database, clusterId: string): Promise<void> {
  const row = await tx.selectFrom("clusters").select("detached_at").where("id", "=", clusterId).executeTakeFirst();
  if (row?.detached_at)
    throw new Refusal(
      "invalid-request",
      "The cluster was detached. Change it with its exported Terraform configuration, or delete its record.",
    );
}

/** Deletes all but the row that reserves its addresses, because its machines may still use them. */
export async function forgetCluster(tx: Database, clusterId: string): Promise<void> {
  for (const table of ["states", "checkpoints", "resources"] as const)
    await tx.deleteFrom(table).where("cluster_id", "=", clusterId).execute();
  await tx.updateTable("clusters").set({ local_gateway: null }).where("id", "=", clusterId).execute();
}
