// Drift: what applying the stored objects again would change. Fields that the addon does not set are not drift.
import { isDeepStrictEqual } from "node:util";
import { isRecord } from "../../base/json.js";
import { applyObject } from "../../clients/kube/apply-object.js";
import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { describeKey, identityOf, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { isNotFound, type Outcome, ok, withContext } from "../../clients/kube/outcome.js";
import { storedName } from "./names.js";
import { type AddonRecord, readRendering } from "./record.js";
import { ownedFields, type Survey } from "./survey.js";

const bookkeeping = ["metadata.managedFields", "metadata.resourceVersion", "metadata.generation", "status"];

function differences(a: unknown, b: unknown, path: string): readonly string[] {
  if (bookkeeping.includes(path) || isDeepStrictEqual(a, b)) return [];
  if (Array.isArray(a) && Array.isArray(b) && a.length === b.length)
    return a.flatMap((item, n) => differences(item, b[n], `${path}[${n}]`));
  if (!isRecord(a) || !isRecord(b)) return [path];
  return Object.keys({ ...a, ...b }).flatMap((key) => differences(a[key], b[key], path ? `${path}.${key}` : key));
}

/** The first fields in which two objects differ, without their values; null if there are none. */
export function changedFields(a: KubeObject, b: KubeObject): string | null {
  const paths = differences(a, b, "");
  return paths.length === 0 ? null : `${paths.slice(0, 5).join(", ")}${paths.length > 5 ? ` and ${paths.length - 5} more` : ""}`;
}

async function driftOf(client: KubeClient, object: KubeObject, check: Check, call: CallOptions): Promise<Outcome<string | null>> {
  const live = await client.get(keyOf(object), call);
  if (!live.ok && !isNotFound(live.failure)) return live;
  const expires = object.kind === "Job" && isRecord(object.spec) && object.spec.ttlSecondsAfterFinished !== undefined;
  if (!live.ok || !live.value) return ok(expires ? null : "deleted");
  const conflicts = check.preserve ? "preserve" : "overwrite";
  const result = await applyObject(client, object, { ...call, fieldManager: storedName(check.record.name), conflicts, dryRun: true });
  if (result.ok) return ok(changedFields(live.value, result.value));
  return result.failure.kind === "status" && result.failure.status === 422 ? ok("differs in a field that cannot be updated") : result;
}

interface Check {
  readonly record: AddonRecord;
  readonly live: Survey["live"];
  /** Fields that another manager has taken over are left to it. */
  readonly preserve: boolean;
}

/** One line for each object that has drifted. Makes no request while the addon owns the same fields as after its last apply. */
export async function findDrift(client: KubeClient, check: Check, call: CallOptions): Promise<Outcome<readonly string[]>> {
  const { record, live } = check;
  const suspects = record.objects.filter((key) => {
    const object = live.get(identityOf(key));
    return !object || ownedFields(object, record.name) !== key.owned;
  });
  if (suspects.length === 0) return ok([]);
  const rendering = await readRendering(client, record, call);
  if (!rendering.ok) return rendering;
  if (!rendering.value) return ok(suspects.map((key) => `${describeKey(key)}: changed or deleted`));
  const identities = new Set(suspects.map(identityOf));
  const lines: string[] = [];
  for (const object of rendering.value.objects.filter((one) => identities.has(identityOf(keyOf(one))))) {
    const drift = await driftOf(client, object, check, call);
    if (!drift.ok) return withContext(drift.failure, describeKey(keyOf(object)));
    if (drift.value !== null) lines.push(`${describeKey(keyOf(object))}: ${drift.value}`);
  }
  return ok(lines);
}
