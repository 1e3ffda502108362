// What the manifests of the built-in addons share.

import type { IsText } from "../../../base/yaml/text-fields.js";
import type { EnvVar, Manifest, PodSpec } from "../../../clients/kube/manifest-types.js";
import type { ObjectMeta } from "../../../clients/kube/object.js";
import { managedLabels, rbac, rbacGroup } from "../../components/parts.js";
import type { ValuesOf } from "./values.js";

export interface AddonInput {
  /** The name under which the addon is installed. */
  readonly addonName: string;
  readonly namespace: string;
  readonly values: Readonly<Record<string, unknown>>;
  /** Image references by role, from the catalogue. */
  readonly images: Readonly<Record<string, string>>;
}

/** The values that every built-in addon has. They apply to its main workload. */
export const podShape = { image: "string", resources: "object", nodeSelector: "map", tolerations: "objects", affinity: "object" } as const;

/** A built-in addon converts its own values from text. Only the parts of Kubernetes objects are read as kubectl reads them. */
export const isBuiltInText: IsText = ([key]) => !Object.entries(podShape).some(([name, kind]) => name === key && kind.startsWith("object"));

export const placement = ({ nodeSelector, tolerations, affinity }: ValuesOf<typeof podShape>): Partial<PodSpec> => ({
  nodeSelector: { "kubernetes.io/os": "linux", ...nodeSelector },
  ...(tolerations ? { tolerations } : {}),
  ...(affinity ? { affinity } : {}),
});

export const meta = (name: string, namespace?: string, labels: Readonly<Record<string, string>> = {}): ObjectMeta => ({
  name,
  ...(namespace === undefined ? {} : { namespace }),
  labels: { ...managedLabels, ...labels },
});

export const appLabel = (name: string): Readonly<Record<string, string>> => ({ "app.kubernetes.io/name": name });

/** For pods that mount host paths, which a cluster-wide Pod Security default could forbid. kube-system is not the addon's to own. */
export const privilegedNamespace = (name: string): readonly Manifest[] =>
  ["kube-system", "default"].includes(name)
    ? []
    : [{ apiVersion: "v1", kind: "Namespace", metadata: meta(name, undefined, { "pod-security.kubernetes.io/enforce": "privileged" }) }];

export interface Account {
  readonly name: string;
  readonly namespace: string;
}

export const serviceAccount = ({ name, namespace }: Account): Manifest => ({
  apiVersion: "v1",
  kind: "ServiceAccount",
  metadata: meta(name, namespace),
});

/** Binds a ClusterRole, or with `namespace` a Role of that namespace. */
export const binding = (name: string, role: string, account: Account, namespace?: string): Manifest => ({
  apiVersion: rbac,
  kind: namespace === undefined ? "ClusterRoleBinding" : "RoleBinding",
  metadata: meta(name, namespace),
  roleRef: { apiGroup: rbacGroup, kind: namespace === undefined ? "ClusterRole" : "Role", name: role },
  subjects: [{ kind: "ServiceAccount", ...account }],
});

/** Meets the "restricted" Pod Security Standard. */
export const unprivileged = {
  runAsNonRoot: true,
  runAsUser: 65532,
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ["ALL"] },
  seccompProfile: { type: "RuntimeDefault" },
} as const;

export const fieldVariable = (name: string, fieldPath: string): EnvVar => ({ name, valueFrom: { fieldRef: { fieldPath } } });

/** The kubelet expands $(NAME) in a container's arguments and variables, and reduces $$ to $. */
export const containerText = (text: string): string => text.replaceAll("$", () => "$$");
