// Server-side apply of one object, with a choice of what happens to fields that another field manager owns.
import { isRecord } from "../../base/json.js";
import type { ApplyOptions, CallOptions, KubeClient } from "./client.js";
import { withoutField } from "./field-path.js";
import { fieldManager, groupOf, type KubeObject, keyOf } from "./object.js";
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
const recreatable: readonly string[] = [
  "batch/Job",
  "networking.k8s.io/IngressClass",
  "node.k8s.io/RuntimeClass",
  "rbac.authorization.k8s.io/ClusterRoleBinding",
  "rbac.authorization.k8s.io/RoleBinding",
  "scheduling.k8s.io/PriorityClass",
  "storage.k8s.io/CSIDriver",
  "storage.k8s.io/StorageClass",
];

/** A ConfigMap or Secret only if it is marked immutable: others may hold keys that a controller has added. */
const isRecreatable = ({ apiVersion, kind }: KubeObject, causes: readonly Cause[] = []): boolean =>
  recreatable.includes(`${groupOf(apiVersion)}/${kind}`) ||
  (apiVersion === "v1" && causes.some(({ message }) => message.includes("when `immutable` is set")));

/** "strategy" or "updateStrategy", if the object is refused only for the rollingUpdate that the server has defaulted there. */
function staleStrategy(object: KubeObject, causes: readonly Cause[] = []): string | undefined {
  const [, name] = /^spec\.(strategy|updateStrategy)\.rollingUpdate$/.exec(causes[0]?.field ?? "") ?? [];
  const strategy = name && isRecord(object.spec) ? object.spec[name] : undefined;
  return causes.length === 1 && isRecord(strategy) && (strategy.rollingUpdate ?? null) === null ? name : undefined;
}

/** An apply cannot remove a default, which has no owner. The patch's own claim is dropped again, so that a later apply can reset the type. */
async function switchStrategy(client: KubeClient, object: KubeObject, name: string, call: CallOptions): Promise<Outcome<unknown>> {
  const { type } = (object.spec as Readonly<Record<string, { readonly type?: string }>>)[name] ?? {};
  const patched = await client.patch(keyOf(object), { spec: { [name]: { type, rollingUpdate: null } } }, call);
  if (!patched.ok) return patched;
  const all = patched.value.metadata.managedFields ?? [];
  const managedFields = all.filter(({ manager, operation }) => manager !== fieldManager || operation !== "Update");
  return client.patch(keyOf(object), { metadata: { managedFields } }, call);
}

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
  if (call.dryRun) return result;
  const strategy = staleStrategy(sent, result.failure.causes);
  if (strategy) {
    const switched = await switchStrategy(client, sent, strategy, rest);
    return switched.ok ? client.apply(sent, call) : switched;
  }
  if (!isRecreatable(object, result.failure.causes)) return result;
  // Under another name, only a fault of the object itself is refused. The old object is then kept.
  const probe = { ...object, metadata: { ...object.metadata, name: "honest-paas-dry-run" } };
  const isValid = result.failure.causes === undefined || (await client.apply(probe, { ...call, dryRun: true })).ok;
  if (!isValid) return result;
  const gone = await client.delete(keyOf(object), rest);
  return gone.ok ? client.apply(object, call) : gone;
}
