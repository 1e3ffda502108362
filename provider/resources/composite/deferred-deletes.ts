// Defers the deletion of cluster objects that node groups still reference.
import type { VendorResource } from "../../../constructs/iaas/resource.js";
import type { Inventory } from "../../composite/instance.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";

/**
 * Objects to delete in the next apply. The cluster no longer needs them, but its node groups are applied after it and still use their IDs.
 * Clouds refuse to delete objects in use.
 */
export const deferredDeletes = (
  resources: readonly VendorResource[],
  inventory: Inventory,
  given: ReadonlySet<string>,
): ReadonlySet<string> => {
  const wanted = new Set(resources.map(({ name }) => name));
  return new Set([...given].filter((name) => inventory[name]?.current && !wanted.has(name)));
};

export const deferredDeletesWarning = (cluster: string, names: ReadonlySet<string>): readonly Diagnostic[] =>
  names.size === 0
    ? []
    : [
        warning(
          "deletion-deferred",
          `Some objects will be deleted by the next apply: ${cluster}`,
          `${[...names].sort().join(", ")}. Workers may use them until the node groups are applied, which happens after the cluster. Apply once more to delete them.`,
        ),
      ];
