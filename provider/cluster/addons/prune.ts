// Deletes objects of an addon: those that an update dropped, or all of them.

import { isRecord } from "../../base/json.js";
import { servedKey } from "../../clients/kube/discovery.js";
import { describeKey, groupOf, isCrd, type KubeObject, keyOf, type ObjectKey } from "../../clients/kube/object.js";
import { isNotFound, type Outcome, ok, withContext } from "../../clients/kube/outcome.js";
import { done, notYet } from "../../clients/kube/poll.js";
import { lacksWorkers } from "./health.js";
import { addonLabel, belongsTo } from "./names.js";
import { type AddonOperation, attempt, waitFor } from "./operation.js";

export interface Pruned {
  readonly deleted: readonly ObjectKey[];
  /** Left in the cluster, and no longer part of the addon. */
  readonly kept: readonly ObjectKey[];
  /** Still terminating, because no worker is left to run the controller that would finish them. */
  readonly stuck: readonly ObjectKey[];
}

/** Deleting one of these would delete data, or objects of others. */
export const isKept = (object: KubeObject): boolean =>
  isCrd(object) ||
  (object.apiVersion === "v1" && ["Namespace", "PersistentVolumeClaim", "PersistentVolume"].includes(object.kind)) ||
  object.metadata.annotations?.["helm.sh/resource-policy"]?.trim().toLowerCase() === "keep";

/** 0: webhooks, which could block the rest. 1: what a controller has to clean up, perhaps the addon's own. 2: the rest. */
function waveOf(object: KubeObject): number {
  const group = groupOf(object.apiVersion);
  if (group === "admissionregistration.k8s.io") return 0;
  const isCustom = group.includes(".") && !group.endsWith(".k8s.io");
  const isBalanced = object.kind === "Service" && isRecord(object.spec) && object.spec.type === "LoadBalancer";
  return isCustom || isBalanced || (object.metadata.finalizers ?? []).length > 0 ? 1 : 2;
}

/** Undefined if the object does not exist under any version that is served. */
export async function liveObject({ client, signal }: AddonOperation, key: ObjectKey): Promise<Outcome<KubeObject | undefined>> {
  const found = await client.get(key, { signal });
  if (found.ok || !isNotFound(found.failure)) return found;
  const served = await servedKey(client, key, { signal });
  if (!served.ok) return served;
  return served.value ? client.get(served.value, { signal }) : ok(undefined);
}

async function ownObjects(operation: AddonOperation, keys: readonly ObjectKey[]): Promise<readonly KubeObject[]> {
  const found: KubeObject[] = [];
  for (const key of keys) {
    const object = await attempt(operation, () => liveObject(operation, key));
    if (object && belongsTo(object, operation.name)) found.push(object);
  }
  return found;
}

/** Time for a controller on a control plane node to finish. */
const withoutWorkersMs = 60_000;

async function awaitGone(operation: AddonOperation, objects: readonly KubeObject[]): Promise<readonly ObjectKey[]> {
  const { client, clock, signal } = operation;
  const begun = clock.now();
  return waitFor(operation, `waiting for the deletion of objects of addon ${operation.name}`, async () => {
    const left: KubeObject[] = [];
    for (const object of objects) {
      const live = await liveObject(operation, keyOf(object));
      if (!live.ok) return live;
      if (live.value && live.value.metadata.uid === object.metadata.uid) left.push(live.value);
    }
    const alone = left.length > 0 && clock.now() - begun > withoutWorkersMs ? await lacksWorkers(client, { signal }) : ok(false);
    if (!alone.ok) return alone;
    if (left.length === 0 || alone.value) return ok(done(left.map(keyOf)));
    return ok(notYet(left.map((one) => `${describeKey(keyOf(one))} has the finalizers ${one.metadata.finalizers?.join(", ")}`).join("; ")));
  });
}

export interface PruneOptions {
  /** Delete nothing. */
  readonly preserve?: boolean;
  /** The uids of objects that stay, in case a key that leaves is another name for one of them. */
  readonly staying?: ReadonlySet<string | undefined>;
}

/** Skips objects without the addon's label: an inventory also lists objects that the addon never managed to apply. */
export async function pruneObjects(operation: AddonOperation, keys: readonly ObjectKey[], options: PruneOptions = {}): Promise<Pruned> {
  const { client, signal } = operation;
  const objects = (await ownObjects(operation, keys)).filter(({ metadata }) => !options.staying?.has(metadata.uid));
  const kept = objects.filter((object) => options.preserve || isKept(object));
  const leaving = objects.filter((object) => !kept.includes(object));
  const stuck: ObjectKey[] = [];
  for (const wave of [0, 1, 2]) {
    const now = leaving.filter((object) => waveOf(object) === wave);
    for (const key of now.map(keyOf))
      await attempt(operation, async () => {
        const gone = await client.delete(key, { signal });
        return gone.ok ? gone : withContext(gone.failure, `could not delete ${describeKey(key)}`);
      });
    if (wave === 1) stuck.push(...(await awaitGone(operation, now)));
  }
  for (const key of kept.map(keyOf))
    await attempt(operation, async (): Promise<Outcome<unknown>> => {
      const released = await client.patch(key, { metadata: { labels: { [addonLabel]: null } } }, { signal });
      // A dead webhook must not block the removal. The label alone does not make an object the addon's.
      return !released.ok && released.failure.kind === "status" ? ok(undefined) : released;
    });
  return { deleted: leaving.map(keyOf), kept: kept.map(keyOf), stuck };
}
