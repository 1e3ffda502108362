// The planned change of one object, and the order in which changes are applied.
import type { VendorResource } from "../../constructs/iaas/resource.js";
import type { ObjectValue } from "../terraform/framework/value.js";
import type { Instance } from "./instance.js";
import { addSoftDependencies } from "./soft-dependencies.js";

export type Action = "create" | "update" | "replace" | "delete" | "no-op";

export interface Change {
  readonly name: string;
  readonly type: string;
  readonly action: Action;
  /** null: the object is no longer in the configuration and will be deleted. */
  readonly resource: VendorResource | null;
  /** The existing object. For a deposed change, the deposed object. */
  readonly prior: Instance | null;
  /** Left over from an earlier replacement. */
  readonly deposed: boolean;
  /** The replacement is created before the old object is destroyed. */
  readonly createFirst: boolean;
  /** Planned attributes, possibly with unknown values; null for a delete. */
  readonly planned: ObjectValue | null;
  /** Private data to pass to the provider when the old object is destroyed. */
  readonly destroyPrivate: unknown;
  readonly dependencies: readonly string[];
}

/** One step of an apply. A replacement has two: "destroy" deletes the old object and "apply" creates the new one. */
export interface Operation {
  readonly id: string;
  readonly kind: "apply" | "destroy";
  readonly change: Change;
  /** IDs of the operations that must finish first. */
  readonly after: readonly string[];
}

const applies = ({ action }: Change): boolean => action === "create" || action === "update" || action === "replace";
const destroys = ({ action }: Change): boolean => action === "delete" || action === "replace";

const applyId = ({ name }: Change): string => `apply ${name}`;
const destroyId = (change: Change, n: number): string =>
  change.deposed ? `destroy ${change.name} (deposed ${n})` : `destroy ${change.name}`;

/** The items by the name of each object that their existing object depends on. */
function byPriorDependency<T>(items: readonly T[], changeOf: (item: T) => Change): ReadonlyMap<string, readonly T[]> {
  const found = new Map<string, T[]>();
  for (const item of items)
    for (const name of new Set(changeOf(item).prior?.dependencies)) {
      if (!found.has(name)) found.set(name, []);
      found.get(name)?.push(item);
    }
  return found;
}

/**
 * Orders operations as Terraform does: an object is created after its dependencies and destroyed before them. A replacement destroys
 * first. With create-before-destroy it creates first, and destroys the old object once all dependents use the new one. A plain delete also
 * waits for in-place updates that drop a reference to it, because most clouds refuse to delete an object in use, unless waiting would
 * cause a cycle.
 */
export function operations(changes: readonly Change[]): readonly Operation[] {
  const applied = new Map(changes.filter(applies).map((change) => [change.name, change]));
  const destroyed = changes.filter(destroys).map((change, n) => ({ change, id: destroyId(change, n) }));
  const destroyedDependents = byPriorDependency(destroyed, ({ change }) => change);
  const appliedDependents = byPriorDependency([...applied.values()], (change) => change);
  const othersUsing = (name: string): readonly Change[] => (appliedDependents.get(name) ?? []).filter((other) => other.name !== name);
  const destroyIds = new Map(destroyed.map(({ change, id }) => [change, id]));

  const applying = [...applied.values()].map((change): Operation => {
    const before = change.dependencies.flatMap((name) => {
      const needed = applied.get(name);
      return needed ? [applyId(needed)] : [];
    });
    const old = change.action === "replace" && !change.createFirst ? destroyIds.get(change) : undefined;
    return { id: applyId(change), kind: "apply", change, after: [...before, ...(old ? [old] : [])] };
  });
  const destroying = destroyed.map(({ change, id }): Operation => {
    const dependents = (destroyedDependents.get(change.name) ?? []).flatMap((other) => (other.id === id ? [] : [other.id]));
    const replacement = change.action === "replace" && change.createFirst ? applied.get(change.name) : undefined;
    const updatedDependents = replacement ? othersUsing(change.name).map(applyId) : [];
    return { id, kind: "destroy", change, after: [...dependents, ...(replacement ? [applyId(replacement)] : []), ...updatedDependents] };
  });
  const referenceRemovals = destroyed
    .filter(({ change: { action } }) => action === "delete")
    .flatMap(({ change, id }) =>
      othersUsing(change.name)
        .filter((other) => other.action === "update")
        .map((other) => ({ id, after: applyId(other) })),
    );
  return addSoftDependencies([...applying, ...destroying], referenceRemovals);
}
