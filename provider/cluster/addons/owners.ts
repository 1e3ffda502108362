// Which addon manages an object. Each object has one, but a chart may use a CRD that another addon has installed, as with Helm.
import type { Rendered } from "../../clients/helm/render.js";
import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { inventoryLabel, keysIn } from "../../clients/kube/inventory.js";
import { configMap, identityOf, isCrd, type KubeObject, keyOf, systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { coreInventory } from "../components/build.js";
import { storedName } from "./names.js";

/** By identity, with the owner in words. */
export type Owners = ReadonlyMap<string, string>;

/** The objects that other addons and the system components manage. */
export async function otherOwners(client: KubeClient, addon: string, call: CallOptions): Promise<Outcome<Owners>> {
  const labelled = await client.list("v1", "ConfigMap", { ...call, namespace: systemNamespace, labelSelector: inventoryLabel });
  if (!labelled.ok) return labelled;
  const core = await client.get(configMap(coreInventory), call);
  if (!core.ok) return core;
  const owners = new Map<string, string>();
  for (const inventory of [...labelled.value, ...(core.value ? [core.value] : [])]) {
    const { name: stored } = inventory.metadata;
    if (stored === storedName(addon)) continue;
    const owner = stored.startsWith(storedName("")) ? `addon ${stored.slice(storedName("").length)}` : "the cluster's system components";
    for (const key of keysIn(inventory)) owners.set(identityOf(key), owner);
  }
  return ok(owners);
}

/** The CRDs of a chart's crds folders that are left to their owner. */
export const borrowedCrds = ({ objects, crdFolder = [] }: Rendered, owners: Owners): readonly KubeObject[] =>
  objects.filter((object) => isCrd(object) && crdFolder.includes(object.metadata.name) && owners.has(identityOf(keyOf(object))));
