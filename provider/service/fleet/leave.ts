// How a tenant leaves: the configuration and the state that the service runs, and the end of its management.

import { sql } from "kysely";
import { endUsage } from "../billing/intervals.js";
import type { Change } from "../clusters/change.js";
import { withoutSecrets } from "../clusters/redact.js";
import { addressOf, hasWorkers, renderConfiguration } from "../core/configuration.js";
import { Refusal } from "../core/errors.js";
import { isDetached } from "../core/maintenance.js";
import { isPending, kindNames, type Resource } from "../core/model.js";
import { managementClusterOf } from "../core/offerings.js";
import type { Snapshot } from "../core/reconcile.js";
import { exportNetwork } from "../network/export.js";
import type { Database } from "../store/database.js";
import { readState } from "../store/states.js";
import type { Vault } from "../store/vault.js";

export type Export = {
  /** By relative path. */
  readonly files: Readonly<Record<string, string>>;
  /** What is missing, and why the first plan might not be empty. */
  readonly notes: readonly string[];
};

const isHosted = (cluster: Resource): boolean => managementClusterOf(cluster.config.spec) !== undefined;
const hostedReason = "its control plane is hosted, so its state gives access to the management cluster";

/** Why the caller cannot have the state; null if it can. */
function stateWithheld({ project, unbounded }: Change, cluster: Resource): string | null {
  // The operator has the database and its keys anyway.
  if (unbounded) return null;
  if (isHosted(cluster)) return hostedReason;
  return project.settings.export_state ? null : "the operator does not allow the export of this project's states";
}

function detachRefused(change: Change, cluster: Resource): string | null {
  if (isHosted(cluster)) return hostedReason;
  const forbidden = change.project.settings.allow_detach === false && !change.unbounded && !isDetached(cluster);
  return stateWithheld(change, cluster) ?? (forbidden ? "the operator does not allow it in this project" : null);
}

/** An addon without workers waits for good, so it counts only while a run has the lease. */
export async function unfinishedPart(db: Database, { cluster, parts }: Snapshot): Promise<Resource | undefined> {
  const leased = db.selectFrom("clusters").select("id").where("id", "=", cluster.id).where("lease_until", ">", sql<Date>`now()`);
  const stalled = !hasWorkers(parts) && !(await leased.executeTakeFirst());
  return [cluster, ...parts].find((one) => isPending(one) && !(stalled && one.kind === "addon" && one.status !== "DELETING"));
}

/** `cluster` must be locked, as `Change.cluster` returns it, so that no run writes meanwhile. */
export async function exportCluster(change: Change, vault: Vault, cluster: Resource): Promise<Export> {
  const { transaction: tx, project } = change;
  const parts = await change.parts(cluster);
  const busy = await unfinishedPart(tx, { cluster, parts });
  if (busy)
    throw new Refusal("conflict", `A change of the ${kindNames[busy.kind]} ${busy.name} is in progress. Try again when it has finished.`);
  const withheld = stateWithheld(change, cluster);
  if (withheld)
    return {
      files: { "main.tf": renderConfiguration(withoutSecrets(cluster), parts.map(withoutSecrets)) },
      notes: [`There is no state, because ${withheld}. Create a new cluster, and move the workloads to it.`],
    };

  const state = await readState(tx, { clusterId: cluster.id, cipher: await vault.cipher(tx, project.id) });
  const network = await exportNetwork(tx, vault, project.id);
  const differing = [cluster, ...parts].filter((one) => addressOf(one) !== null && (one.status !== "ACTIVE" || one.drift));
  return {
    files: {
      "main.tf": renderConfiguration(cluster, parts),
      ...(state === null ? {} : { "terraform.tfstate": state }),
      ...(network ? { "network/main.tf.json": network.configuration, "network/terraform.tfstate": network.state } : {}),
    },
    notes: [
      ...differing.map(
        ({ kind, name, status }) =>
          `The ${kindNames[kind]} ${name} ${status === "ACTIVE" ? "has drifted" : `is ${status}`}, so the first plan may show changes.`,
      ),
      ...(network
        ? ["The service still manages the network, which the project's clusters share. Do not apply its copy while it does."]
        : []),
    ],
  };
}

const detachedIssue = {
  code: "detached",
  message: "The cluster was detached, and the service does not manage it. Deleting it removes only this record",
};

/** The record and the state stay until the tenant deletes them, so that an answer that was lost can be fetched again. */
export async function detachCluster(change: Change, vault: Vault, cluster: Resource): Promise<Export> {
  const tx = change.transaction;
  const refused = detachRefused(change, cluster);
  if (refused) throw new Refusal("conflict", `Cluster ${cluster.name} cannot be detached, because ${refused}.`);
  const exported = await exportCluster(change, vault, cluster);
  if (isDetached(cluster)) return exported;
  await change.record(cluster, { ...cluster.config.recorded, detached: true });
  // The new lease number stops a drift check that is running.
  await tx
    .updateTable("clusters")
    .set((row) => ({ detached_at: sql<Date>`now()`, lease: row("lease", "+", 1), lease_until: null }))
    .where("id", "=", cluster.id)
    .execute();
  // With nothing pending, a run that is still queued does nothing.
  await tx
    .updateTable("resources")
    .set((row) => ({ health: null, settled_generation: row.ref("generation") }))
    .where("cluster_id", "=", cluster.id)
    .execute();
  await tx
    .updateTable("resources")
    .set({ issues: JSON.stringify([detachedIssue]) })
    .where("id", "=", cluster.id)
    .execute();
  await tx.deleteFrom("checks").where("cluster_id", "=", cluster.id).execute();
  await endUsage(tx, cluster.id, new Date());
  return exported;
}
