// Detects that all of a cluster's objects are missing. Wrong credentials look the same: clouds answer "not found" for objects that the
// caller may not see, and most do not report the caller's account.

import type { Inventory, InventoryWriter } from "../../composite/instance.js";
import { tracksCluster } from "../../composite/resource-types.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";

/** The number of cloud objects if all of them are missing, otherwise 0. */
export function countIfAllMissing(before: Inventory, after: InventoryWriter): number {
  const blocks = Object.entries(before).flatMap(([name, { current }]) => (current && !tracksCluster(current.type) ? [name] : []));
  return blocks.some((name) => after.current(name) !== null) ? 0 : blocks.length;
}

export const allMissingWarning = (cluster: string, count: number): Diagnostic =>
  warning(
    "all-objects-missing",
    `All objects of the cluster are missing: ${cluster}`,
    `None of its ${count} objects was found, so an apply would recreate all of them. Check that the credentials (token, profile or Docker host) are for the project or account in which the cluster was created. If they are not, the cluster still exists: do not apply. If the cluster was deleted, its data remains only in its snapshots; read docs/guides/backup.md before you apply.`,
  );

/** An older or imported state has no account. An account that contains none of the objects must not be recorded as the cluster's. */
export const unverifiedAccountError = (cluster: string, count: number, account: string): Diagnostic =>
  error(
    "account-unverified",
    "The credentials may belong to another account",
    `None of the ${count} objects of cluster ${cluster} exists in ${account}, and the state does not record their account. Use the credentials that created the cluster. If the cluster was deleted, remove it from the state with terraform state rm.`,
  );
