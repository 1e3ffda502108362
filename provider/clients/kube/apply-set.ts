// Applies a named set of objects with server-side apply and prunes those that have left the set. The inventory is extended before the
// first write and reduced after the last delete, so an interrupted run never loses track of an object.
import { type Clock, systemClock } from "../../base/clock.js";
import { applyObject, type Conflicts } from "./apply-object.js";
import { awaitEstablished, inApplyOrder } from "./apply-order.js";
import type { CallOptions, KubeClient } from "./client.js";
import { servedKey } from "./discovery.js";
import { readInventory, writeInventory } from "./inventory.js";
import { describeKey, identityOf, isCrd, type KubeObject, keyOf, type ObjectKey } from "./object.js";
import { isNotFound, type Outcome, ok, withContext } from "./outcome.js";

export interface ApplySet {
  /** Name of the inventory ConfigMap. */
  readonly inventory: string;
  /** Namespaced objects must have their namespace: see `placeObjects`. */
  readonly objects: readonly KubeObject[];
  /** Called before each object is applied. It may wait for something that depends on the earlier objects. */
  readonly before?: (object: KubeObject) => Promise<Outcome<unknown>>;
  /** @default "honest-paas" */
  readonly fieldManager?: string;
  /** @default "overwrite" */
  readonly conflicts?: Conflicts;
  /** Reject unknown fields even where the server would drop them. @default false */
  readonly strict?: boolean;
  /** Removes the objects that have left the set, given in reverse order, and returns those that it deleted. @default - deletes all */
  readonly prune?: (keys: readonly ObjectKey[]) => Promise<Outcome<readonly ObjectKey[]>>;
  /** Times the wait for CRDs. @default systemClock */
  readonly clock?: Clock;
}
export interface Applied {
  readonly applied: number;
  readonly pruned: readonly ObjectKey[];
}

const establishedWithinMs = 60_000;

export async function applySet(client: KubeClient, set: ApplySet, options: CallOptions = {}): Promise<Outcome<Applied>> {
  const { fieldManager, conflicts, strict, clock = systemClock } = set;
  const objects = inApplyOrder(set.objects);
  const wanted = objects.map(keyOf);
  const before = await readInventory(client, set.inventory, options);
  if (!before.ok) return before;
  const widened = await writeInventory(client, set.inventory, [...before.value, ...wanted], options);
  if (!widened.ok) return widened;

  const crds = objects.filter(isCrd);
  for (const object of objects) {
    const may = (await set.before?.(object)) ?? ok(undefined);
    if (!may.ok) return may;
    const done = await applyObject(client, object, { ...options, fieldManager, conflicts, strict });
    if (!done.ok) return withContext(done.failure, `could not apply ${describeKey(keyOf(object))}`);
    if (object !== crds.at(-1)) continue;
    const signal = options.signal ?? new AbortController().signal;
    const served = await awaitEstablished(client, crds, { clock, signal, deadline: clock.now() + establishedWithinMs });
    if (!served.ok) return served;
  }
  const staying = new Set(wanted.map(identityOf));
  const leaving = before.value.filter((key) => !staying.has(identityOf(key))).toReversed();
  const pruned = await (set.prune?.(leaving) ?? deleteAll(client, leaving, options));
  if (!pruned.ok) return pruned;
  const narrowed = await writeInventory(client, set.inventory, wanted, options);
  return narrowed.ok ? ok({ applied: wanted.length, pruned: pruned.value.toReversed() }) : narrowed;
}

/** An object whose version is not served any more is deleted through another version of its group. */
async function deleteAll(client: KubeClient, keys: readonly ObjectKey[], options: CallOptions): Promise<Outcome<readonly ObjectKey[]>> {
  for (const key of keys) {
    const served = await servedKey(client, key, options);
    const gone = served.ok && served.value ? await client.delete(served.value, options) : served;
    if (!gone.ok && !isNotFound(gone.failure)) return withContext(gone.failure, `could not delete ${describeKey(key)}`);
  }
  return ok(keys);
}
