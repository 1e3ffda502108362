// What a management cluster needs for the provider: its CRDs, its account with the least rights, and optionally its Deployment.
import type { KubeObject } from "../../clients/kube/object.js";
import { controlPlaneGroup, infrastructureGroup, type Kind, kinds, pluralOf, servedVersion, taintEffects } from "./objects.js";

const name = "honest-paas-capi";
const labels = { "cluster.x-k8s.io/provider": "infrastructure-honest-paas" };

const object = (properties: object, required?: readonly string[]) => ({ type: "object", properties, ...(required ? { required } : {}) });
const text = (description?: string, more: object = {}) => ({ type: "string", ...(description ? { description } : {}), ...more });
const list = (items: object, more: object = {}) => ({ type: "array", items, ...more });
const flag = { type: "boolean" };
const integer = { type: "integer" };
const eksName = (maxLength: number) => ({ pattern: "^[0-9A-Za-z][A-Za-z0-9_-]*$", maxLength });
const subnets = (description: string) => list(text(undefined, { maxLength: 100 }), { description, minItems: 1, maxItems: 32 });
const controlPlaneEndpoint = { ...object({ host: text(), port: integer }), description: "Set by the provider." };

/** The service cannot change these in place. */
const immutable = (...fields: readonly string[]) => ({
  "x-kubernetes-validations": fields.map((field) => ({
    rule: `has(self.${field}) ? has(oldSelf.${field}) && self.${field} == oldSelf.${field} : !has(oldSelf.${field})`,
    message: `${field} cannot be changed after the object is created`,
  })),
});

const conditions = list(
  object(
    {
      type: text(),
      status: text(),
      reason: text(),
      message: text(),
      observedGeneration: integer,
      lastTransitionTime: text(undefined, { format: "date-time" }),
    },
    ["type", "status"],
  ),
  { "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"] },
);

function definition(kind: Kind, description: string, spec: object, status: object): KubeObject {
  const column = (title: string, jsonPath: string, type = "string") => ({ name: title, type, jsonPath });
  const synced = '.status.conditions[?(@.type=="Synced")]';
  const required = "required" in spec ? ["spec"] : undefined;
  const schema = {
    ...object({ spec: { ...spec, ...(required ? {} : { default: {} }) }, status: object({ ...status, conditions }) }, required),
    description,
  };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    // Cluster API finds the version that follows its contract by this label.
    metadata: { name: `${pluralOf(kind)}.${kind.apiGroup}`, labels: { ...labels, "cluster.x-k8s.io/v1beta2": servedVersion } },
    spec: {
      group: kind.apiGroup,
      scope: "Namespaced",
      names: { kind: kind.kind, plural: pluralOf(kind), categories: ["cluster-api"] },
      versions: [
        {
          name: servedVersion,
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: { openAPIV3Schema: schema },
          additionalPrinterColumns: [
            column("Synced", `${synced}.status`),
            column("Reason", `${synced}.reason`),
            column("Age", ".metadata.creationTimestamp", "date"),
          ],
        },
      ],
    },
  };
}

const controlPlane = object(
  {
    version: text("Such as v1.36.3. A higher minor version upgrades the cluster. The service chooses the patch.", {
      pattern: "^v1\\.[0-9]+\\.[0-9]+$",
    }),
    credentialsSecretName: text("A Secret in this namespace with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY of the service.", {
      pattern: "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$",
    }),
    subnets: subnets("Subnets of the project, such as subnet-a. They are the default of the machine pools."),
    clusterName: text("The cluster's name in the service. Default: this object's name.", eksName(100)),
    offering: text("One of the project's offerings. Default: the project's own.", { maxLength: 63 }),
    controlPlaneEndpoint,
  },
  ["version", "credentialsSecretName", "subnets"],
);

const pool = object({
  nodeGroupName: text("The node group's name in the service. Default: this object's name.", eksName(63)),
  instanceType: text("One of the project's instance types. Default: the project's own.", { maxLength: 100 }),
  subnets: subnets("Subnets of the project, which give the zones. Default: those of the control plane."),
  labels: { type: "object", additionalProperties: text(), description: "Labels of the Nodes. They change in place." },
  taints: list(object({ key: text(), value: text(), effect: text(undefined, { enum: Object.keys(taintEffects) }) }, ["key", "effect"]), {
    description: "Taints of the Nodes. They change in place.",
  }),
  providerIDList: list(text(), { description: "Set by the provider." }),
});

const provisioned = { initialization: object({ provisioned: flag }) };

const definitions = (): readonly KubeObject[] => [
  definition(
    kinds.cluster,
    "The infrastructure of a cluster of honest-paas serve. It has no settings.",
    object({ controlPlaneEndpoint }),
    provisioned,
  ),
  definition(
    kinds.controlPlane,
    "A cluster of honest-paas serve. Deleting this object deletes the cluster.",
    { ...controlPlane, ...immutable("clusterName", "offering", "subnets") },
    {
      initialization: object({ controlPlaneInitialized: flag }),
      externalManagedControlPlane: flag,
      version: text(),
      versions: list(object({ version: text() })),
    },
  ),
  definition(
    kinds.pool,
    "A node group of honest-paas serve. Its MachinePool gives the size and the version.",
    { ...pool, ...immutable("nodeGroupName", "instanceType", "subnets") },
    { ...provisioned, ready: flag, replicas: integer },
  ),
];

function deployment(image: string, args: readonly string[]): KubeObject {
  const securityContext = {
    runAsNonRoot: true,
    runAsUser: 65_532,
    readOnlyRootFilesystem: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ["ALL"] },
    seccompProfile: { type: "RuntimeDefault" },
  };
  const resources = { requests: { cpu: "10m", memory: "128Mi" } };
  const containers = [{ name: "controller", image, command: ["honest-paas", "capi", ...args], securityContext, resources }];
  const template = { metadata: { labels }, spec: { serviceAccountName: name, containers } };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, namespace: name, labels },
    // It elects no leader.
    spec: { replicas: 1, strategy: { type: "Recreate" }, selector: { matchLabels: labels }, template },
  };
}

/** `controller`: an image that has honest-paas on its PATH, and the flags of `honest-paas capi`. */
export function providerManifests(controller?: { readonly image: string; readonly args: readonly string[] }): readonly KubeObject[] {
  const rbac = "rbac.authorization.k8s.io";
  const metadata = { name, labels };
  const own = Object.values(kinds).map(pluralOf);
  const apiGroups = [infrastructureGroup, controlPlaneGroup];
  const rules = [
    { apiGroups, resources: own, verbs: ["list", "watch", "patch"] },
    { apiGroups, resources: own.map((plural) => `${plural}/status`), verbs: ["patch"] },
    { apiGroups: ["cluster.x-k8s.io"], resources: ["clusters", "machinepools"], verbs: ["list", "watch"] },
    { apiGroups: [""], resources: ["secrets"], verbs: ["get", "create", "patch"] },
  ];
  const binding = { roleRef: { apiGroup: rbac, kind: "ClusterRole", name }, subjects: [{ kind: "ServiceAccount", name, namespace: name }] };
  return [
    ...definitions(),
    { apiVersion: "v1", kind: "Namespace", metadata },
    { apiVersion: "v1", kind: "ServiceAccount", metadata: { ...metadata, namespace: name } },
    { apiVersion: `${rbac}/v1`, kind: "ClusterRole", metadata, rules },
    { apiVersion: `${rbac}/v1`, kind: "ClusterRoleBinding", metadata, ...binding },
    ...(controller ? [deployment(controller.image, controller.args)] : []),
  ];
}
