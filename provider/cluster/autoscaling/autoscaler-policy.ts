// Limits what the autoscaling pod does with the Secrets and Nodes for which RBAC has no finer rule. Without it, the right to create a
// bootstrap token would be the right to join as any node.

import { autoscalerName } from "../../clients/kube/autoscaler.js";
import { bootstrapGroup } from "../../clients/kube/bootstrap-tokens.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import { prefix, systemNamespace } from "../../clients/kube/object.js";
import { managedLabels } from "../components/parts.js";
import { elasticNodePattern } from "../lifecycle/facts/elastic-nodes.js";

const apiVersion = "admissionregistration.k8s.io/v1";
const quoted = (text: string): string => JSON.stringify(text);

export function admissionPolicy(): readonly Manifest[] {
  const metadata = { name: autoscalerName, labels: managedLabels };
  const isElastic = (name: string): string => `${name}.matches(${quoted(elasticNodePattern)})`;
  const isToken = [
    'variables.target.type == "bootstrap.kubernetes.io/token"',
    `variables.target.data["auth-extra-groups"] == ${quoted(Buffer.from(bootstrapGroup).toString("base64"))}`,
    '"expiration" in variables.target.data',
    isElastic(`variables.target.metadata.annotations[${quoted(`${prefix}node`)}]`),
  ].join(" && ");
  const resources = (names: readonly string[], operations: readonly string[]) => ({
    apiGroups: [""],
    apiVersions: ["v1"],
    resources: names,
    operations,
  });
  const spec = {
    failurePolicy: "Fail",
    matchConstraints: { resourceRules: [resources(["secrets"], ["CREATE", "DELETE"]), resources(["nodes"], ["DELETE"])] },
    matchConditions: [
      {
        name: "autoscaler",
        expression: `request.userInfo.username == ${quoted(`system:serviceaccount:${systemNamespace}:${autoscalerName}`)}`,
      },
    ],
    variables: [{ name: "target", expression: 'dyn(request.operation == "DELETE" ? oldObject : object)' }],
    validations: [
      {
        expression: `request.resource.resource == "nodes" ? ${isElastic("variables.target.metadata.name")} : ${isToken}`,
        message: "the autoscaler may create and delete only the bootstrap tokens of elastic machines, and delete only their Nodes",
      },
    ],
  };
  return [
    { apiVersion, kind: "ValidatingAdmissionPolicy", metadata, spec },
    { apiVersion, kind: "ValidatingAdmissionPolicyBinding", metadata, spec: { policyName: autoscalerName, validationActions: ["Deny"] } },
  ];
}
