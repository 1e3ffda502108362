// Binds groups to ClusterRoles, in the whole cluster or in namespaces.
import type { KubeClient } from "../../clients/kube/client.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { isConflict, type Outcome, ok } from "../../clients/kube/outcome.js";
import type { OperationOptions } from "../lifecycle/membership/operation.js";
import { clusterRoleBinding } from "./rbac.js";

export interface RoleBinding {
  readonly group: string;
  readonly cluster_role: string;
  /** Absent or null for the whole cluster. An empty list grants nothing. */
  readonly namespaces?: readonly string[] | null;
}

/** One object for each role and namespace. A binding's role cannot change, so it is part of the name. */
export function roleBindingObjects(bindings: readonly RoleBinding[]): readonly KubeObject[] {
  const groups = new Map<string, ReadonlySet<string>>();
  for (const { group, cluster_role, namespaces } of bindings)
    for (const key of (namespaces ?? [""]).map((namespace) => `${namespace}/${cluster_role}`))
      groups.set(key, new Set([...(groups.get(key) ?? []), group]));
  return [...groups.keys()].sort().map((key) => {
    const [namespace = "", role = ""] = key.split("/");
    const subjects = [...(groups.get(key) ?? [])].sort().map((name) => ({ kind: "Group" as const, name }));
    const binding = clusterRoleBinding(`honest-paas:access:${role}`, role, ...subjects);
    return namespace === "" ? binding : { ...binding, kind: "RoleBinding", metadata: { ...binding.metadata, namespace } };
  });
}

/** They are not in the inventory, so that removing a binding never deletes a namespace. */
export async function createNamespaces(
  client: KubeClient,
  objects: readonly KubeObject[],
  { signal }: OperationOptions,
): Promise<Outcome<void>> {
  for (const name of new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))) {
    const created = await client.create({ apiVersion: "v1", kind: "Namespace", metadata: { name } }, { signal });
    if (!created.ok && !isConflict(created.failure)) return created;
  }
  return ok(undefined);
}
