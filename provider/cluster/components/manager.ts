// The manager's Deployment. The project publishes no image: upstream's Node.js image runs one file from a ConfigMap.

import { componentImages } from "../../../constructs/spec/component-images.js";
import { type ManagerConfig, managerLabel } from "../../clients/kube/manager.js";
import type { Container, EnvVar, Manifest, PodSpec, PolicyRule, Volume, VolumeMount } from "../../clients/kube/manifest-types.js";
import { prefix, systemNamespace } from "../../clients/kube/object.js";
import { digest } from "./kube-proxy.js";
import { type CoreInput, managedLabels, rbac, rbacGroup } from "./parts.js";

/** One job of the manager, with all that it adds to the pod and its permissions. */
export interface ManagerFeature {
  /** Its key in provider/manager/features.ts. */
  readonly name: string;
  readonly settings: Readonly<Record<string, string>>;
  /** Stored in the manager's Secret. */
  readonly credentials?: Readonly<Record<string, string>>;
  readonly clusterRules?: readonly PolicyRule[];
  /** Rules within kube-system. */
  readonly namespaceRules?: readonly PolicyRule[];
  readonly sidecars?: readonly Container[];
  readonly volumes?: readonly Volume[];
  /** Volume mounts of the manager's own container. */
  readonly mounts?: readonly VolumeMount[];
}

export interface ManagerDeployment {
  /** `managerName`, unless another resource deploys a manager of its own. */
  readonly name: string;
  readonly core: Pick<CoreInput, "cluster" | "endpointName" | "endpointPort">;
  /** The text of manager.cjs. */
  readonly program: string;
  /** Number of control plane nodes. */
  readonly controlPlaneNodes: number;
  readonly features: readonly ManagerFeature[];
}

/** A small young generation keeps the process about 20 MB smaller. */
export const nodeCommand = ["node", "--max-semi-space-size=2"] as const;

export const unprivileged = {
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ["ALL"] },
  seccompProfile: { type: "RuntimeDefault" },
} as const;

/** For a sidecar that uses client-go. Like the manager it reaches the API through the endpoint, and so does not depend on kube-proxy. */
export const apiEnvironment = ({ endpointName, endpointPort }: ManagerDeployment["core"]): readonly EnvVar[] => [
  { name: "KUBERNETES_SERVICE_HOST", value: endpointName },
  { name: "KUBERNETES_SERVICE_PORT", value: String(endpointPort) },
];

function permissions({ name, features }: ManagerDeployment): readonly Manifest[] {
  const leases = { apiGroups: ["coordination.k8s.io"], resources: ["leases"] };
  const own: readonly PolicyRule[] = [
    { ...leases, verbs: ["create"] },
    { ...leases, verbs: ["get", "update"], resourceNames: [name] },
  ];
  const bound = (kind: "Role" | "ClusterRole", rules: readonly PolicyRule[]): readonly Manifest[] => {
    const metadata = { name, ...(kind === "Role" ? { namespace: systemNamespace } : {}), labels: managedLabels };
    const subjects = [{ kind: "ServiceAccount", name, namespace: systemNamespace }];
    return [
      { apiVersion: rbac, kind, metadata, rules },
      { apiVersion: rbac, kind: `${kind}Binding`, metadata, roleRef: { apiGroup: rbacGroup, kind, name }, subjects },
    ];
  };
  return [
    ...bound("Role", [...own, ...features.flatMap(({ namespaceRules = [] }) => namespaceRules)]),
    ...bound(
      "ClusterRole",
      features.flatMap(({ clusterRules = [] }) => clusterRules),
    ),
  ];
}

function podSpec({ name, features }: ManagerDeployment): PodSpec {
  return {
    serviceAccountName: name,
    priorityClassName: "system-cluster-critical",
    // Only nodes resolve the endpoint's name, and only root in the host's network may use a machine's cloud role.
    hostNetwork: true,
    dnsPolicy: "Default",
    nodeSelector: { "node-role.kubernetes.io/control-plane": "" },
    tolerations: [
      { key: "node-role.kubernetes.io/control-plane", operator: "Exists" },
      ...["not-ready", "unreachable"].map((state) => ({
        key: `node.kubernetes.io/${state}`,
        operator: "Exists",
        effect: "NoExecute",
        tolerationSeconds: 60,
      })),
    ],
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { [managerLabel]: name } } },
        ],
      },
    },
    containers: [
      {
        name: "manager",
        image: componentImages.node,
        imagePullPolicy: "IfNotPresent",
        command: [...nodeCommand, "/manager/manager.cjs"],
        args: ["/manager/config.json", "/credentials/credentials.json", "/var/run/secrets/kubernetes.io/serviceaccount"],
        env: [{ name: "POD_NAME", valueFrom: { fieldRef: { apiVersion: "v1", fieldPath: "metadata.name" } } }],
        securityContext: unprivileged,
        terminationMessagePolicy: "FallbackToLogsOnError",
        resources: { requests: { cpu: "10m", memory: "64Mi" } },
        volumeMounts: [
          { name: "manager", mountPath: "/manager", readOnly: true },
          { name: "credentials", mountPath: "/credentials", readOnly: true },
          ...features.flatMap(({ mounts = [] }) => mounts),
        ],
      },
      ...features.flatMap(({ sidecars = [] }) => sidecars),
    ],
    volumes: [
      { name: "manager", configMap: { name } },
      { name: "credentials", secret: { secretName: name, defaultMode: 0o400 } },
      ...features.flatMap(({ volumes = [] }) => volumes),
    ],
  };
}

export function managerObjects(manager: ManagerDeployment): readonly Manifest[] {
  const { name, core, features } = manager;
  const config: ManagerConfig = {
    name,
    cluster: core.cluster,
    endpoint: `https://${core.endpointName}:${core.endpointPort}`,
    features: Object.fromEntries(features.map((feature) => [feature.name, feature.settings])),
  };
  const credentials = JSON.stringify(Object.fromEntries(features.map((feature) => [feature.name, feature.credentials ?? {}])));
  const data = { "manager.cjs": manager.program, "config.json": JSON.stringify(config, null, 2) };
  const labels = { [managerLabel]: name };
  const metadata = { name, namespace: systemNamespace, labels: { ...managedLabels, ...labels } };
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    ...permissions(manager),
    { apiVersion: "v1", kind: "ConfigMap", metadata, data },
    { apiVersion: "v1", kind: "Secret", metadata, data: { "credentials.json": Buffer.from(credentials).toString("base64") } },
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata,
      spec: {
        replicas: Math.min(2, manager.controlPlaneNodes),
        selector: { matchLabels: labels },
        // No surge: a single control plane node has no room for a second pod.
        strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
        template: { metadata: { labels, annotations: { [`${prefix}config`]: digest(data) } }, spec: podSpec(manager) },
      },
    },
  ];
}
