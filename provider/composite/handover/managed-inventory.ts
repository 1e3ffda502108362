// Selects one managed resource's objects from a bundle, in the form of its inventory.
import { barrierName } from "../../../constructs/iaas/honest-resources.js";
import type { VendorResource } from "../../../constructs/iaas/resource.js";
import { dependenciesOf } from "../graph.js";
import type { Inventory, InventoryEntry } from "../instance.js";

export function inventoryFor(resources: readonly VendorResource[], objects: Inventory): Inventory {
  const own = resources.filter(({ data }) => !data).sort((a, b) => (a.name < b.name ? -1 : 1));
  return Object.fromEntries(
    own.flatMap((resource): readonly (readonly [string, InventoryEntry])[] => {
      const current = objects[resource.name]?.current;
      if (!current) return [];
      // The managed barrier lists no workers: they join after the cluster is ready, each through its own honest_node.
      const attributes = resource.name === barrierName ? { ...current.attributes, workers: {}, worker_zones: null } : current.attributes;
      return [[resource.name, { current: { ...current, attributes, dependencies: dependenciesOf(resource) }, deposed: [] }]];
    }),
  );
}
