// RBAC for admins, nodes and agents. kubeadm's cluster-wide phases never run, so their bindings are here, except for its group-wide CSR
// approval: an agent approves each client certificate, and only for the node name of its bootstrap token.

import { addressesKey, bootstrapGroup } from "../../clients/kube/bootstrap-tokens.js";
import type { Manifest, ManifestOf, PolicyRule } from "../../clients/kube/manifest-types.js";
import { systemNamespace } from "../../clients/kube/object.js";
import { managedLabels, rbac, rbacGroup } from "./parts.js";
import { policyConfigMap } from "./policy.js";
import { trustConfigMap } from "./rotation.js";

export const agentGroup = "honest-paas:agents";

export type Subject =
  | { readonly kind: "Group" | "User"; readonly name: string }
  | { readonly kind: "ServiceAccount"; readonly name: string };

const meta = (name: string, namespace?: string) => ({ name, labels: managedLabels, ...(namespace === undefined ? {} : { namespace }) });
const subjectOf = (s: Subject) =>
  s.kind !== "ServiceAccount"
    ? { kind: s.kind, name: s.name, apiGroup: rbacGroup }
    : { kind: s.kind, name: s.name, namespace: systemNamespace };

export const clusterRole = (name: string, rules: readonly PolicyRule[]): Manifest => ({
  apiVersion: rbac,
  kind: "ClusterRole",
  metadata: meta(name),
  rules,
});
export const clusterRoleBinding = (name: string, role: string, ...subjects: readonly Subject[]): ManifestOf<"ClusterRoleBinding"> => ({
  apiVersion: rbac,
  kind: "ClusterRoleBinding",
  metadata: meta(name),
  roleRef: { apiGroup: rbacGroup, kind: "ClusterRole", name: role },
  subjects: subjects.map(subjectOf),
});
const role = (name: string, rules: readonly PolicyRule[]): Manifest => ({
  apiVersion: rbac,
  kind: "Role",
  metadata: meta(name, systemNamespace),
  rules,
});
const roleBinding = (name: string, roleName: string, subject: Subject): Manifest => ({
  apiVersion: rbac,
  kind: "RoleBinding",
  metadata: meta(name, systemNamespace),
  roleRef: { apiGroup: rbacGroup, kind: "Role", name: roleName },
  subjects: [subjectOf(subject)],
});

/** Signers that agents may approve for. The agent checks each request against the bootstrap tokens. */
const signers = ["kubernetes.io/kube-apiserver-client-kubelet", "kubernetes.io/kubelet-serving"];

export function rbacObjects(): readonly Manifest[] {
  const agents: Subject = { kind: "Group", name: agentGroup };
  const nodes: Subject = { kind: "Group", name: "system:nodes" };
  return [
    // The identity in admin.conf. Without this binding, that file has no permissions.
    clusterRoleBinding("kubeadm:cluster-admins", "cluster-admin", { kind: "Group", name: "kubeadm:cluster-admins" }),
    // The API server towards kubelets: logs, exec, port-forward.
    clusterRoleBinding("kubeadm:apiserver-kubelet-client", "system:kubelet-api-admin", {
      kind: "User",
      name: "kube-apiserver-kubelet-client",
    }),
    // A machine with a bootstrap token may request a certificate. Nothing approves the whole group.
    clusterRoleBinding("honest-paas:node-bootstrapper", "system:node-bootstrapper", { kind: "Group", name: bootstrapGroup }),

    clusterRole("honest-paas:agent", [
      { apiGroups: [""], resources: ["nodes"], verbs: ["get", "list", "watch", "patch"] },
      { apiGroups: [""], resources: ["events"], verbs: ["create", "patch"] },
      { apiGroups: ["certificates.k8s.io"], resources: ["certificatesigningrequests"], verbs: ["get", "list", "watch"] },
      { apiGroups: ["certificates.k8s.io"], resources: ["certificatesigningrequests/approval"], verbs: ["update", "patch"] },
      { apiGroups: ["certificates.k8s.io"], resources: ["signers"], resourceNames: signers, verbs: ["approve"] },
    ]),
    clusterRoleBinding("honest-paas:agent", "honest-paas:agent", agents),
    role("honest-paas:agent", [
      // The names of bootstrap token Secrets are not known in advance, so control plane agents may read all in this namespace.
      { apiGroups: [""], resources: ["secrets"], verbs: ["get", "list", "watch", "delete"] },
      { apiGroups: [""], resources: ["configmaps"], verbs: ["get", "list", "watch"] },
      { apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["get", "list", "watch", "create", "update", "patch"] },
    ]),
    roleBinding("honest-paas:agent", "honest-paas:agent", agents),

    // With its own credentials, each node fetches the agent and its settings, and checks whether it is still a member if its Node is
    // gone. (The node authorizer lets it patch its own Node.)
    role("honest-paas:agent-archive", [
      {
        apiGroups: [""],
        resources: ["configmaps"],
        resourceNames: ["honest-paas-agent", addressesKey.name, policyConfigMap, trustConfigMap],
        verbs: ["get"],
      },
    ]),
    roleBinding("honest-paas:agent-archive", "honest-paas:agent-archive", nodes),
    roleBinding("honest-paas:agent-archive-control-planes", "honest-paas:agent-archive", agents),
  ];
}

/** One cluster-admin binding for all groups. Without groups it is omitted, so that the apply set prunes it. */
export const adminObjects = (groups: readonly string[]): readonly Manifest[] =>
  groups.length === 0
    ? []
    : [clusterRoleBinding("honest-paas:admins", "cluster-admin", ...[...groups].sort().map((name) => ({ kind: "Group" as const, name })))];
