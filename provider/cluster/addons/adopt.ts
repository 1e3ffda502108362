// Ends the ownership of the tool that installed an object before the addon did. Server-side apply removes a field only when its last
// owner drops it, so a field that is shared with Helm would outlive its place in the addon.
import { isRecord } from "../../base/json.js";
import { describeKey, type KubeObject, type ObjectKey } from "../../clients/kube/object.js";
import { type Outcome, ok, withContext } from "../../clients/kube/outcome.js";
import { storedName } from "./names.js";
import { type AddonOperation, attempt } from "./operation.js";
import { liveObject } from "./prune.js";

/** Field managers that install objects, as opposed to controllers. An object has one addon, so the entry of another one is stale. */
const installers = /^(helm|kubectl|terraform|argocd|kustomize-controller|before-first-apply|honest-paas-addon-)/i;

/** Both are in the format FieldsV1: a tree whose leaves are empty objects. */
function overlap(a: unknown, b: unknown): boolean {
  if (!isRecord(a) || !isRecord(b)) return false;
  return Object.keys(a).length + Object.keys(b).length === 0 || Object.keys(a).some((key) => key !== "." && overlap(a[key], b[key]));
}

/** Undefined if nothing has to change. A later edit shares no field with the addon, so its entry stays. */
function withoutInstallers({ metadata }: KubeObject, addon: string): KubeObject["metadata"]["managedFields"] {
  const all = metadata.managedFields ?? [];
  const own = all.find(({ manager, operation }) => manager === storedName(addon) && operation === "Apply");
  const left = all.filter((entry) => entry === own || !installers.test(entry.manager) || !overlap(entry.fieldsV1, own?.fieldsV1));
  return left.length < all.length ? left : undefined;
}

/** Changes no field: those that only the earlier tool set stay, without an owner. */
export async function releaseInstallers(operation: AddonOperation, keys: readonly ObjectKey[]): Promise<void> {
  const { client, signal, name } = operation;
  for (const key of keys)
    await attempt(operation, async (): Promise<Outcome<unknown>> => {
      const live = await liveObject(operation, key);
      if (!live.ok) return live;
      const managedFields = live.value && withoutInstallers(live.value, name);
      if (!live.value || !managedFields) return ok(undefined);
      const { apiVersion, metadata } = live.value;
      const patch = { metadata: { managedFields, resourceVersion: metadata.resourceVersion } };
      const patched = await client.patch({ ...key, apiVersion }, patch, { signal });
      return patched.ok ? patched : withContext(patched.failure, `could not take over ${describeKey(key)}`);
    });
}
