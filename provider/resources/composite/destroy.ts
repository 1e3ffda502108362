// Destroys a cluster or node group: first untracked objects from interrupted runs, then the objects in the state.
import type { VendorResource } from "../../../constructs/iaas/resource.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import { Account } from "../../composite/account.js";
import { applyAll } from "../../composite/apply.js";
import { type Inventory, InventoryWriter } from "../../composite/instance.js";
import { planAll } from "../../composite/plan.js";
import { deduplicate } from "../../composite/refresh.js";
import {
  currentInventory,
  deleteCheckpoint,
  interruptedGroups,
  inventoryText,
  type StoredInventory,
  storedInventoryOf,
} from "../../composite/state/checkpoint.js";
import { checkpointWriter } from "../../composite/state/checkpoint-writer.js";
import { checkpointFolder, type Owner } from "../../composite/state/paths.js";
import type { Vendor, VendorOf } from "../../composite/vendor.js";
import { catchVendorErrors } from "../../composite/vendor-errors.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import type { VendorFactory } from "./session.js";
import type { StoredResource } from "./target.js";

export interface DestroyResult {
  /** null if everything was destroyed. */
  readonly inventory: string | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** `resources`: from the last applied configuration. */
export interface DestroyTarget extends StoredResource {
  readonly resources: readonly VendorResource[];
}

const failed = (diagnostics: readonly Diagnostic[]): boolean => diagnostics.some((d) => d.severity === "error");

/** Destroys all objects, dependents first. */
export async function destroyAll(
  prior: ObjectValue,
  { owner, spec, resources }: DestroyTarget,
  context: Context,
  timeoutMs: number,
  vendorFactory: VendorFactory,
): Promise<DestroyResult> {
  const folder = checkpointFolder(owner);
  const { stored } = currentInventory(prior, folder);
  const account = new Account(stored.account);
  const now = (objects: Inventory): StoredInventory => ({
    ...stored,
    serial: storedInventoryOf(prior).serial + 1,
    account: account.name,
    objects,
  });
  const checkpoint = checkpointWriter(folder, context.signal, now);
  const groups = owner.group === null ? interruptedGroups(folder) : [];
  const inventory: Inventory = Object.assign({}, ...groups.map(([, objects]) => objects), stored.objects);
  const writer = new InventoryWriter(inventory, checkpoint.keep);
  if (groups.length > 0) checkpoint.keep(inventory, () => inventory);
  if (!checkpoint.signal.aborted) for (const [one] of groups) deleteCheckpoint(one);
  let refused = false;
  const diagnostics = await withTimeLimit(timeoutMs, checkpoint.signal, async (signal) => {
    const input = { vendorOf: vendorFactory({ ...context, signal }, spec, account), outside: (): undefined => undefined };
    const types = [...typesOf(inventory).map(([, type]) => type), ...resources.filter(({ data }) => !data).map(({ type }) => type)];
    const cleared =
      spec === null ? [] : await catchVendorErrors(() => clearInterruptedCreates(owner, resources, writer, types, input.vendorOf));
    refused = failed(cleared);
    if (refused) return deduplicate(cleared);
    const plan = await planAll({ ...input, resources: [], inventory });
    const log = (message: string): void => context.log("info", message);
    // If an object could not be planned, destroy nothing: it would lose its dependencies.
    const applied = failed(plan.diagnostics) ? { diagnostics: [] } : await applyAll({ ...input, plan, writer, signal, log });
    // Objects that an interrupted run already destroyed are not in this plan, but may still be in the journal.
    if (writer.names().length === 0 && spec !== null)
      for (const [name, type] of typesOf(storedInventoryOf(prior).objects)) await input.vendorOf(type).settled?.(name);
    return deduplicate([...plan.diagnostics, ...applied.diagnostics]);
  });
  const left = writer.names().length > 0 || refused;
  if (!left) deleteCheckpoint(folder);
  return { inventory: left ? inventoryText(now(writer.inventory())) : null, diagnostics: [...diagnostics, ...checkpoint.diagnostics()] };
}

/** A cluster and its node groups share a journal. Entries of groups that are in no state are cleared with the cluster. */
async function clearInterruptedCreates(
  { group }: Owner,
  resources: readonly VendorResource[],
  writer: InventoryWriter,
  types: readonly string[],
  vendorOf: VendorOf,
): Promise<readonly Diagnostic[]> {
  const own = new Set(resources.map(({ name }) => name));
  const mine = (name: string): boolean => group === null || own.has(name) || name.startsWith(`group/${group}/`);
  const diagnostics: Diagnostic[] = [];
  for (const vendor of new Set<Vendor>(types.map(vendorOf)))
    diagnostics.push(...((await vendor.clear?.(mine, (type) => writer.ids(type))) ?? []));
  return diagnostics;
}

const typesOf = (objects: Inventory): readonly (readonly [string, string])[] =>
  Object.entries(objects).flatMap(([name, { current, deposed }]) => {
    const one = current ?? deposed[0];
    return one ? [[name, one.type] as const] : [];
  });
