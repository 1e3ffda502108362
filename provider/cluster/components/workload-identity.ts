// Gives the pods of a service account with a role annotation a token for AWS STS and the variables that AWS's SDKs read. It is an
// admission policy, so no webhook has to be running before a pod can start.
import type { KubeObject } from "../../clients/kube/object.js";
import { managedLabels } from "./parts.js";

/** EKS's annotation, which charts already set. */
export const roleAnnotation = "eks.amazonaws.com/role-arn";
const name = "honest-paas-workload-identity";
const volume = "aws-iam-token";
const folder = "/var/run/secrets/eks.amazonaws.com/serviceaccount";

const cel = (text: string): string => JSON.stringify(text);
const named = (list: string, value: string): string => `${list}.orValue([]).exists(item, item.name == ${value})`;

/** A container's own variables and mounts win. Apply configurations merge lists by name or path, so the others stay. */
const patched = (list: "containers" | "initContainers"): string => `${list}: object.spec.?${list}.orValue([]).map(c, Object.spec.${list}{
  name: c.name,
  env: variables.env.filter(pair, !${named("c.?env", "pair[0]")}).map(pair, Object.spec.${list}.env{name: pair[0], value: pair[1]}),
  volumeMounts: c.?volumeMounts.orValue([]).exists(item, item.mountPath == ${cel(folder)})
    ? []
    : [Object.spec.${list}.volumeMounts{name: ${cel(volume)}, mountPath: ${cel(folder)}, readOnly: true}]
})`;

/** A projected volume's sources are an atomic list, which an apply configuration may not set. */
const tokenVolume = (audience: string): string => `Object.spec.volumes{
  name: ${cel(volume)},
  projected: Object.spec.volumes.projected{
    sources: [Object.spec.volumes.projected.sources{
      serviceAccountToken: Object.spec.volumes.projected.sources.serviceAccountToken{audience: ${cel(audience)}, expirationSeconds: 3600, path: "token"}
    }]
  }
}`;

export interface Injection {
  readonly audience: string;
  /** The AWS region of the cluster; null on other clouds. */
  readonly region: string | null;
}

export function injectionObjects({ audience, region }: Injection): readonly KubeObject[] {
  const env = [
    ["AWS_ROLE_ARN", `string(params.metadata.annotations[${cel(roleAnnotation)}])`],
    ["AWS_WEB_IDENTITY_TOKEN_FILE", cel(`${folder}/token`)],
    ["AWS_STS_REGIONAL_ENDPOINTS", cel("regional")],
    // Pods cannot ask the metadata service for it.
    ...(region === null ? [] : ["AWS_REGION", "AWS_DEFAULT_REGION"].map((variable) => [variable, cel(region)])),
  ];
  // Two operations, because the API server of 1.36 drops the request if a patch's value is a list of objects.
  const addVolume = `${named("object.spec.?volumes", cel(volume))} ? [] :
  (has(object.spec.volumes) ? [] : [JSONPatch{op: "add", path: "/spec/volumes", value: []}]) +
  [JSONPatch{op: "add", path: "/spec/volumes/-", value: ${tokenVolume(audience)}}]`;
  const common = { apiVersion: "admissionregistration.k8s.io/v1", metadata: { name, labels: managedLabels } };
  return [
    {
      ...common,
      kind: "MutatingAdmissionPolicy",
      spec: {
        paramKind: { apiVersion: "v1", kind: "ServiceAccount" },
        matchConstraints: { resourceRules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] }] },
        matchConditions: [
          { name: "own-service-account", expression: 'params.metadata.name == object.spec.?serviceAccountName.orValue("")' },
          { name: "has-role", expression: `params.metadata.?annotations[?${cel(roleAnnotation)}].orValue("") != ""` },
        ],
        // A pod without its role fails by itself. An error here must not keep the cluster's own pods from starting.
        failurePolicy: "Ignore",
        // For containers that a webhook adds.
        reinvocationPolicy: "IfNeeded",
        variables: [{ name: "env", expression: `[${env.map(([variable = "", value]) => `[${cel(variable)}, ${value}]`).join(", ")}]` }],
        mutations: [
          { patchType: "JSONPatch", jsonPatch: { expression: addVolume } },
          {
            patchType: "ApplyConfiguration",
            applyConfiguration: { expression: `Object{spec: Object.spec{${patched("containers")}, ${patched("initContainers")}}}` },
          },
        ],
      },
    },
    {
      ...common,
      kind: "MutatingAdmissionPolicyBinding",
      // A policy cannot look up an object. An empty selector runs it once for each service account of the pod's namespace.
      spec: { policyName: name, paramRef: { selector: {}, parameterNotFoundAction: "Allow" } },
    },
  ];
}
