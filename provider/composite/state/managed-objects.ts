// Expands managed resources into their objects, so that CLI commands read the same state for constructs and managed resources.
import type { StateResource } from "../../terraform/runner/state.js";
import { type Instance, nothing } from "../instance.js";
import { clusterType, nodeGroupType } from "../resource-types.js";
import type { StoredInventory } from "./checkpoint.js";

const managedTypes: readonly string[] = [clusterType, nodeGroupType];

/** The resources, with each managed resource followed by the objects in its inventory. */
export const withManagedObjects = (resources: readonly StateResource[]): readonly StateResource[] =>
  resources.flatMap((resource) => [resource, ...(managedTypes.includes(resource.type) ? objectsOf(resource) : [])]);

function objectsOf({ mode, instances }: StateResource): readonly StateResource[] {
  return instances.flatMap(({ attributes }) => {
    const inventory = attributes?.inventory;
    if (typeof inventory !== "string") return [];
    const { objects = nothing } = JSON.parse(inventory) as Partial<StoredInventory>;
    return Object.entries(objects).flatMap(([name, { current, deposed }]) => {
      const now = current ? [{ type: current.type, instance: instanceOf(current) }] : [];
      const before = deposed.map((one, n) => ({ type: one.type, instance: { ...instanceOf(one), deposed: String(n) } }));
      return [...now, ...before].map(({ type, instance }) => ({ mode, type, name, instances: [instance] }));
    });
  });
}

const instanceOf = ({ attributes, tainted }: Instance) => ({ attributes, ...(tainted ? { status: "tainted" } : {}) });
