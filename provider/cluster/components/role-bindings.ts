// Binds groups and users to ClusterRoles, in the whole cluster or in namespaces.

import type { RoleBinding } from "../../../constructs/spec/rules/role-bindings.js";
import type { KubeClient } from "../../clients/kube/client.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { isConflict, type Outcome, ok } from "../../clients/kube/outcome.js";
import type { OperationOptions } from "../lifecycle/membership/operation.js";
import { clusterRoleBinding } from "./rbac.js";

/** One object for each role and namespace. A binding's role cannot change, so it is part of the name. */
export function roleBindingObjects(bindings: readonly RoleBinding[]): readonly Manifest[] {
  const byKey = new Map<string, readonly RoleBinding[]>();
  for (const binding of bindings)
    for (const key of (binding.namespaces ?? [""]).map((namespace) => `${namespace}/${binding.cluster_role}`))
      byKey.set(key, [...(byKey.get(key) ?? []), binding]);
  return [...byKey.keys()].sort().map((key) => {
    const [namespace = "", role = ""] = key.split("/");
    const subjectsOf = (field: "group" | "user", kind: "Group" | "User") =>
      [...new Set((byKey.get(key) ?? []).flatMap((binding) => binding[field] ?? []))].sort().map((name) => ({ kind, name }));
    const subjects = [...subjectsOf("group", "Group"), ...subjectsOf("user", "User")];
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
