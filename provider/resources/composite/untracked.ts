// Reports untracked objects during the plan and refresh of a managed resource. See provider/composite/untracked.ts.

import { stateTag } from "../../../constructs/iaas/ownership.js";
import { sameNameAdvice, supersededAdvice } from "../../base/same-name.js";
import { type Instance, type Inventory, nothing } from "../../composite/instance.js";
import type { Plan } from "../../composite/plan.js";
import type { Refreshed } from "../../composite/refresh.js";
import { attributeAt } from "../../composite/resolve.js";
import { findNameConflicts, findUnownedCreates, findUntracked, type SearchInput, type SweepInput } from "../../composite/untracked.js";
import { namesInUse } from "../../composite/untracked-warnings.js";
import { catchVendorErrors } from "../../composite/vendor-errors.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { isObject, type Value } from "../../terraform/framework/value.js";
import { ownStateId } from "../shared/state-name.js";
import type { Desired } from "./target.js";

const failed = (diagnostics: readonly Diagnostic[]): boolean => diagnostics.some((d) => d.severity === "error");

/** Inventories that this process has refreshed. Terraform plans a tainted or replaced resource without its prior state. */
const readBefore = (context: Context): Map<string, Inventory> => context.once("managed/read", () => new Map<string, Inventory>());

/** Queries the cloud only for planned creates. Journal entries without an owner are reported once, by the cluster. */
export async function untrackedAtPlan(
  { key, spec, resources }: Desired,
  input: Pick<SearchInput, "inventory" | "vendorOf">,
  { changes, diagnostics }: Plan,
  context: Context,
): Promise<readonly Diagnostic[]> {
  if (failed(diagnostics)) return [];
  const search = { ...input, cluster: key };
  const made = resources.filter(({ data }) => !data);
  const names = new Set(made.map(({ name }) => name));
  const open = key === spec.name ? findUnownedCreates(search, names, [...new Set(made.map(({ type }) => type))]) : [];
  const conflicts = await findNameConflicts({ ...search, changes, going: readBefore(context).get(key) ?? nothing });
  conflictsSeen(context).set(
    key,
    conflicts.find(({ code }) => code === namesInUse),
  );
  return [...conflicts, ...open];
}

const conflictsSeen = (context: Context): Map<string, Diagnostic | undefined> => context.once("managed/conflicts", () => new Map());

/**
 * Refuses a create before it changes anything. Terraform plans a resource again right before it applies it, and by then has destroyed
 * the one that it replaces. The first plan can only warn: as an error it would also block the destroy of a tainted resource.
 */
export function nameConflictAtCreate(key: string, context: Context): Diagnostic | null {
  const seen = conflictsSeen(context).get(key);
  return seen ? error("name-conflict", seen.summary, `Nothing was changed. ${seen.detail}`) : null;
}

/** The tag of the types whose ID is their name: on AWS, and in Kubernetes. */
function stateOf({ attributes }: Instance): Value | undefined {
  const tags = [attributes.tags ?? null, attributeAt(attributes, "metadata[0].labels")].find(isObject);
  return tags?.[stateTag];
}

/** Refuses a refresh that has found another state's objects under the IDs of deleted ones. A destroy would delete them. */
export function supersededError(key: string, before: Inventory, after: Inventory): Diagnostic | null {
  const others = Object.entries(after).flatMap(([name, { current }]) => {
    const prior = before[name]?.current;
    const state = current && stateOf(current);
    return prior && typeof state === "string" && state !== stateOf(prior) && state !== ownStateId() ? [`${name} (state ${state})`] : [];
  });
  if (others.length === 0) return null;
  return error(
    "name-conflict",
    `Another Terraform state has a cluster with this name: ${key}`,
    `These objects were deleted, and another state has created its own with their names: ${others.join(", ")}. Nothing was changed. ${supersededAdvice} ${sameNameAdvice}`,
  );
}

/** Runs alongside the refresh, and reports nothing if that fails. */
export async function untrackedAtRefresh(
  input: SweepInput & { readonly refreshed: Promise<Refreshed> },
  context: Context,
): Promise<readonly Diagnostic[]> {
  readBefore(context).set(input.cluster, input.inventory);
  const [found, { diagnostics }] = await Promise.all([catchVendorErrors(() => findUntracked(input)), input.refreshed]);
  return failed(diagnostics) ? [] : found;
}
