// Records the verdict of a run in a resource and its updates. A request may have arrived during the run, so only the generation that
// the run saw is settled.

import { sql } from "kysely";
import type { Config, Resource, Status } from "../core/model.js";
import { valueAt, withValue } from "../core/paths.js";
import type { Verdict } from "../core/reconcile.js";
import type { Database } from "../store/database.js";

type Final = Exclude<Verdict, { kind: "waiting" }>;

/** The provider refuses to take these back once some machines may have them. */
const forwardOnly = [
  "version",
  "restore",
  "certificates.rotation",
  "certificates.service_account_rotation",
  "encryption_config",
  "control_plane.etcd_volume.size_gib",
].map((field) => field.split("."));

/** A failed change is withdrawn, as far as it can be. */
function afterFailure({ config, applied }: Resource, partly: boolean): Config {
  if (applied === null) return config;
  const kept = partly ? forwardOnly.filter((path) => valueAt(config.spec, path) !== undefined) : [];
  return { ...applied, spec: kept.reduce((spec, path) => withValue(spec, path, valueAt(config.spec, path)), applied.spec) };
}

function statusAfter({ status, applied }: Resource, verdict: Final): Status {
  if (verdict.kind === "done") return "ACTIVE";
  if (status === "DELETING") return "DELETE_FAILED";
  return applied === null ? "CREATE_FAILED" : "UPDATE_FAILED";
}

/** `seen`: the resource as the run read it. Call it under the lease. */
export async function settle(tx: Database, seen: Resource, verdict: Final): Promise<void> {
  const now = await tx.selectFrom("resources").selectAll().where("id", "=", seen.id).executeTakeFirst();
  if (!now) return;
  const done = verdict.kind === "done";
  const issues = JSON.stringify(done ? [] : verdict.issues);
  const row = tx.updateTable("resources").where("id", "=", seen.id);
  const remove = () => tx.deleteFrom("resources").where("id", "=", seen.id).execute();

  if (seen.status === "DELETING" && seen.kind === "cluster") {
    // A cluster's deletion stays pending, and is tried again.
    await (done ? tx.deleteFrom("clusters").where("id", "=", seen.id) : row.set({ issues })).execute();
    return;
  }
  // EKS has no status for an identity provider that failed: the cluster's update reports it.
  if ((done && seen.status === "DELETING") || (!done && seen.kind === "identity-provider" && seen.applied === null))
    return void (await remove());

  await tx
    .updateTable("updates")
    .set({ status: done ? "Successful" : "Failed", issues })
    .where("resource_id", "=", seen.id)
    .where("status", "=", "InProgress")
    .where("generation", "<=", seen.generation)
    .execute();
  const later = await tx.selectFrom("updates").select("id").where("resource_id", "=", seen.id).where("status", "=", "InProgress").execute();
  const superseded = later.length > 0 || (now.status === "DELETING" && now.generation > seen.generation);
  const status = statusAfter(seen, verdict);
  const ownResource = seen.kind === "node-group" || seen.kind === "addon";
  // Values that only the API reads may have changed meanwhile, without a new generation.
  const applied = now.generation === seen.generation ? now.config : seen.config;
  await row
    .set({
      // A cluster that failed to create gets no further run until it is deleted.
      settled_generation: status === "CREATE_FAILED" && !superseded ? now.generation : seen.generation,
      issues,
      modified_at: sql<Date>`now()`,
      ...(done ? { applied: JSON.stringify(applied), outputs: JSON.stringify(verdict.outputs) } : {}),
      ...(superseded ? {} : { status, excluded: !done && ownResource }),
      ...(superseded || done ? {} : { config: JSON.stringify(afterFailure(now, verdict.partly)) }),
    })
    .execute();
}
