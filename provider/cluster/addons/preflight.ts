// Checks that run before an addon writes anything.
import type { Rendered } from "../../clients/helm/render.js";
import { applyObject, fieldConflicts } from "../../clients/kube/apply-object.js";
import { servedKey } from "../../clients/kube/discovery.js";
import { specAs } from "../../clients/kube/kinds.js";
import { describeKey, groupOf, identityOf, isCrd, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { belongsTo, runAnnotation, storedName } from "./names.js";
import { AddonFailed, type AddonOperation, attempt, conflictAdvice } from "./operation.js";
import type { Owners } from "./owners.js";
import { liveObject } from "./prune.js";

const listed = (lines: readonly string[]): string =>
  `${lines.slice(0, 10).join("; ")}${lines.length > 10 ? `; ${lines.length - 10} more` : ""}`;

/** @throws AddonFailed if another addon, or honest-paas itself, manages one of the objects */
export function checkOwners(owners: Owners, objects: readonly KubeObject[]): void {
  const taken = objects.map(keyOf).filter((key) => owners.has(identityOf(key)));
  if (taken.length === 0) return;
  const lines = taken.map((key) => `${describeKey(key)} belongs to ${owners.get(identityOf(key))}`);
  throw new AddonFailed("owned", `${listed(lines)}. An object can have one owner: remove it from one of the two, or rename it.`);
}

/** The objects whose kind is neither served nor defined by a CRD among `objects`. */
export async function ofUnknownKind(operation: AddonOperation, objects: readonly KubeObject[]): Promise<readonly KubeObject[]> {
  const specs = objects.filter(isCrd).map((crd) => specAs("CustomResourceDefinition", crd));
  const unknown = new Set<string>();
  for (const [type, object] of new Map(objects.map((one) => [`${one.apiVersion}/${one.kind}`, one]))) {
    if (specs.some(({ group, names }) => group === groupOf(object.apiVersion) && names?.kind === object.kind)) continue;
    const served = await attempt(operation, () => servedKey(operation.client, keyOf(object), { signal: operation.signal }));
    if (served?.apiVersion !== object.apiVersion) unknown.add(type);
  }
  return objects.filter(({ apiVersion, kind }) => unknown.has(`${apiVersion}/${kind}`));
}

export function unknownKinds(objects: readonly KubeObject[]): AddonFailed {
  const types = [...new Set(objects.map(({ apiVersion, kind }) => `${kind} of ${apiVersion}`))];
  const fix = "Check apiVersion and kind. If another addon installs the CRD, add that addon to depends_on.";
  return new AddonFailed("invalid", `The cluster does not serve ${listed(types)}. ${fix}`);
}

/**
 * Finds all field conflicts with a dry run, so that none stops the apply halfway. Other refusals may depend on objects that are yet to be
 * applied.
 * @throws AddonFailed
 */
export async function checkConflicts(operation: AddonOperation, { objects, hooks }: Rendered): Promise<void> {
  const { client, signal, name } = operation;
  const lines: string[] = [];
  for (const object of objects) {
    const result = await applyObject(client, object, { signal, fieldManager: storedName(name), conflicts: "fail", dryRun: true });
    for (const { field, message } of result.ok ? [] : fieldConflicts(result.failure))
      lines.push(`${describeKey(keyOf(object))} ${field}: ${message}`);
  }
  for (const key of hooks.map(({ object }) => keyOf(object))) {
    const live = await attempt(operation, () => liveObject(operation, key));
    if (live && !belongsTo(live, name) && !live.metadata.annotations?.[runAnnotation])
      lines.push(`${describeKey(key)} exists, and a hook would replace it`);
  }
  if (lines.length > 0) throw new AddonFailed("conflict", `${listed(lines)}. ${conflictAdvice}`);
}
