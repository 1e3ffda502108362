// Removes an addon. Its record goes last, so that an interrupted removal can be repeated.
import { readInventory } from "../../clients/kube/inventory.js";
import { configMap, secret } from "../../clients/kube/object.js";
import { type HookEvent, runHooks } from "./hooks.js";
import { storedName } from "./names.js";
import { type AddonOperation, attempt } from "./operation.js";
import { type Pruned, pruneObjects } from "./prune.js";
import { deleteRenderings, readRecord, readRendering } from "./record.js";

export interface Uninstalled extends Pruned {
  /** Delete hooks that did not run, because the cluster has no worker. */
  readonly skippedHooks: readonly string[];
}

/**
 * With `preserve`, the objects stay and belong to no addon.
 * @throws AddonFailed
 */
export async function uninstallAddon(operation: AddonOperation, preserve: boolean): Promise<Uninstalled> {
  const { client, signal, name } = operation;
  const call = { signal };
  const record = await attempt(operation, () => readRecord(client, name, { signal, timeoutMs: 5_000 }));
  const keys = await attempt(operation, () => readInventory(client, storedName(name), call));
  // Delete hooks expect a working installation.
  const rendered = record?.installed && !preserve ? await attempt(operation, () => readRendering(client, record, call)) : undefined;
  const run = (event: HookEvent): Promise<readonly string[]> =>
    runHooks(operation, rendered?.hooks ?? [], { event, rendering: record?.rendering.id ?? "", expectsWorkers: false });

  // An empty inventory means that an earlier run got past these hooks, whose ServiceAccount may be gone.
  const skipped = keys.length > 0 ? await run("pre-delete") : [];
  operation.log(`addon ${name}: ${preserve ? "releasing" : "deleting"} ${keys.length} objects`);
  const pruned = await pruneObjects(operation, keys.toReversed(), { preserve });
  await attempt(operation, () => client.delete(configMap(storedName(name)), call));
  const skippedHooks = [...skipped, ...(await run("post-delete"))];
  const hooks = await pruneObjects(operation, record?.hooks ?? [], { preserve });
  await attempt(operation, () => deleteRenderings(client, name, null, call));
  await attempt(operation, () => client.delete(secret(storedName(name)), call));
  return { ...pruned, kept: [...pruned.kept, ...hooks.kept], skippedHooks };
}
