// Admission policies that keep controllers from creating again what a teardown deletes. One holds only while the marker says torn down, so
// an apply lifts it.

import type { KubeClient } from "../../clients/kube/client.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import { markerKey } from "../../clients/kube/marker.js";
import { type KubeObject, systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";

const apiVersion = "admissionregistration.k8s.io/v1";

export interface TeardownRule {
  readonly name: string;
  /** Of the core API group. */
  readonly resources: readonly string[];
  /** A CEL expression for the objects that may still be created. */
  readonly allowed: string;
  readonly message: string;
}

export const teardownPolicy = ({ name, resources, allowed, message }: TeardownRule): readonly Manifest[] => [
  {
    apiVersion,
    kind: "ValidatingAdmissionPolicy",
    metadata: { name },
    spec: {
      failurePolicy: "Ignore",
      paramKind: { apiVersion: markerKey.apiVersion, kind: markerKey.kind },
      matchConstraints: { resourceRules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources }] },
      validations: [{ expression: `!has(params.data.torn_down) || (${allowed})`, reason: "Forbidden", message }],
    },
  },
  {
    apiVersion,
    kind: "ValidatingAdmissionPolicyBinding",
    metadata: { name },
    spec: {
      policyName: name,
      validationActions: ["Deny"],
      paramRef: { name: markerKey.name, namespace: systemNamespace, parameterNotFoundAction: "Allow" },
    },
  },
];

export async function applyPolicy(client: KubeClient, policy: readonly KubeObject[], signal: AbortSignal): Promise<Outcome<void>> {
  for (const object of policy) {
    const applied = await client.apply(object, { signal });
    if (!applied.ok) return applied;
  }
  return ok(undefined);
}
