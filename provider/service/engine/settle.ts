// Records the verdict of a run in a resource and its updates. A request may have arrived during the run, so only the generation that
// the run saw is settled.

import { sql } from "kysely";
import type { Config, Resource, Status } from "../core/model.js";
import type { Verdict } from "../core/reconcile.js";
import { afterPartialRun } from "../core/settings.js";
import type { Database } from "../store/database.js";

type Final = Exclude<Verdict, { kind: "waiting" }>;

/** A failed change is withdrawn. A version that some machines may already run stays, because Kubernetes cannot be downgraded. */
function afterFailure({ config, applied }: Resource, partly: boolean): Config {
  if (applied === null) return config;
  return partly && config.spec.version !== undefined ? { ...applied, spec: { ...applied.spec, version: config.spec.version } } : applied;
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
  const kept = !done && verdict.partly && now.applied ? afterPartialRun(now.applied, seen.config) : now.applied;
  await row
    .set({
      // A cluster that failed to create gets no further run until it is deleted.
      settled_generation: status === "CREATE_FAILED" && !superseded ? now.generation : seen.generation,
      issues,
      modified_at: sql<Date>`now()`,
      ...(done
        ? { applied: JSON.stringify(applied), outputs: JSON.stringify(verdict.outputs) }
        : { applied: kept && JSON.stringify(kept) }),
      ...(superseded ? {} : { status, excluded: !done && ownResource }),
      ...(superseded || done ? {} : { config: JSON.stringify(afterFailure({ ...now, applied: kept }, verdict.partly)) }),
    })
    .execute();
}
