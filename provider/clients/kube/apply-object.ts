// Server-side apply of one object, with a choice of what happens to fields that another field manager owns.
import type { ApplyOptions, KubeClient } from "./client.js";
import { withoutField } from "./field-path.js";
import { groupOf, type KubeObject, keyOf } from "./object.js";
import type { Cause, Failure, Outcome } from "./outcome.js";

/** "overwrite" takes the fields over, "fail" applies nothing, and "preserve" applies the object without them. */
export type Conflicts = "overwrite" | "fail" | "preserve";

export interface ApplyObjectOptions extends Omit<ApplyOptions, "force"> {
  /** @default "overwrite" */
  readonly conflicts?: Conflicts | undefined;
}

/** The fields for which an apply was refused because another manager owns them. */
export const fieldConflicts = (failure: Failure): readonly Cause[] =>
  failure.kind === "status" ? (failure.causes ?? []).filter((cause) => cause.reason === "FieldManagerConflict") : [];

/** Kinds with immutable fields whose deletion loses nothing. */
const recreatable = /^(rbac\.authorization\.k8s\.io\/(Cluster)?RoleBinding|storage\.k8s\.io\/(StorageClass|CSIDriver))$/;

export async function applyObject(client: KubeClient, object: KubeObject, options: ApplyObjectOptions = {}): Promise<Outcome<KubeObject>> {
  const { conflicts = "overwrite", ...rest } = options;
  const call = { ...rest, force: conflicts === "overwrite" };
  let sent = object;
  let result = await client.apply(sent, call);
  const contested = result.ok || conflicts !== "preserve" ? [] : fieldConflicts(result.failure);
  if (contested.length > 0) {
    sent = contested.reduce((left, { field }) => withoutField(left, field) as KubeObject, object);
    result = await client.apply(sent, call);
  }
  if (result.ok || result.failure.kind !== "status" || result.failure.status !== 422) return result;
  if (call.dryRun || !recreatable.test(`${groupOf(object.apiVersion)}/${object.kind}`)) return result;
  // Under another name, only a fault of the object itself is refused. The old object is then kept.
  const probe = { ...object, metadata: { ...object.metadata, name: "honest-paas-dry-run" } };
  const isValid = result.failure.causes === undefined || (await client.apply(probe, { ...call, dryRun: true })).ok;
  if (!isValid) return result;
  const gone = await client.delete(keyOf(object), rest);
  return gone.ok ? client.apply(object, call) : gone;
}
