// Reports untracked objects during the plan and refresh of a managed resource. See provider/composite/untracked.ts.

import { type Inventory, nothing } from "../../composite/instance.js";
import type { Plan } from "../../composite/plan.js";
import type { Refreshed } from "../../composite/refresh.js";
import { findNameConflicts, findUnownedCreates, findUntracked, type SearchInput, type SweepInput } from "../../composite/untracked.js";
import { catchVendorErrors } from "../../composite/vendor-errors.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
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
  return [...(await findNameConflicts({ ...search, changes, going: readBefore(context).get(key) ?? nothing })), ...open];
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
