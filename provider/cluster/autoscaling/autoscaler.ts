// The autoscaling pod: the manager with its feature "autoscaling", and the upstream Cluster Autoscaler as a second container. It is a
// Deployment of its own, so that load balancers and volumes do not depend on the autoscaler's image and do not get its permissions.

import { autoscalerImage } from "../../../constructs/spec/autoscaler-versions.js";
import {
  autoscalerContainer,
  autoscalerName,
  autoscalerPort,
  autoscalerTlsFiles,
  autoscalerTlsFolder,
} from "../../clients/kube/autoscaler.js";
import { addressesKey } from "../../clients/kube/bootstrap-tokens.js";
import type { Manifest, PolicyRule } from "../../clients/kube/manifest-types.js";
import { markerKey } from "../../clients/kube/marker.js";
import { systemNamespace } from "../../clients/kube/object.js";
import { apiEnvironment, type ManagerDeployment, type ManagerFeature, managerObjects, unprivileged } from "../components/manager.js";
import { managedLabels, rbac, rbacGroup } from "../components/parts.js";
import { poolLabel } from "../lifecycle/facts/node-status.js";
import { admissionPolicy } from "./autoscaler-policy.js";
import { poolNamespace, poolNamespaceObject } from "./store.js";

export interface AutoscalerSettings {
  /** Without a leading v. */
  readonly version: string;
  readonly expander: string;
  readonly unneededSeconds: number;
  readonly utilizationThreshold: number;
}

const read = ["get", "list", "watch"];
const rule = (group: string, resources: readonly string[], verbs: readonly string[], resourceNames?: readonly string[]): PolicyRule => ({
  apiGroups: [group],
  resources,
  verbs,
  ...(resourceNames ? { resourceNames } : {}),
});

/** The autoscaler reads all that the scheduler reads, and the owners of pods. It taints Nodes with an update. */
const clusterRules: readonly PolicyRule[] = [
  rule("", ["nodes"], [...read, "update", "patch", "delete"]),
  rule(
    "",
    ["namespaces", "pods", "podtemplates", "services", "replicationcontrollers", "persistentvolumeclaims", "persistentvolumes"],
    read,
  ),
  rule("", ["pods/eviction"], ["create"]),
  rule("", ["events"], ["create", "patch"]),
  rule("apps", ["daemonsets", "replicasets", "statefulsets"], read),
  rule("batch", ["jobs", "cronjobs"], read),
  rule("policy", ["poddisruptionbudgets"], read),
  rule("resource.k8s.io", ["deviceclasses", "resourceclaims", "resourceslices"], read),
  rule("storage.k8s.io", ["storageclasses", "csinodes", "csidrivers", "csistoragecapacities", "volumeattachments"], read),
];

const namespaceRules: readonly PolicyRule[] = [
  // The admission policy limits these to the bootstrap tokens of elastic machines. The pod can read no Secret of kube-system.
  rule("", ["secrets"], ["create", "delete"]),
  rule("", ["configmaps"], ["get"], [markerKey.name]),
  rule("", ["configmaps"], ["patch"], [addressesKey.name]),
  // The autoscaler's own status, and the list that its priority expander watches.
  rule("", ["configmaps"], ["create", "list", "watch"]),
  rule("", ["configmaps"], ["get", "update", "delete"], ["cluster-autoscaler-status"]),
];

const configName = `${autoscalerName}-grpc`;
const configFolder = "/autoscaler-config";
const tlsFile = (name: keyof typeof autoscalerTlsFiles): string => `${autoscalerTlsFolder}/${autoscalerTlsFiles[name]}`;

function feature(
  { version, expander, unneededSeconds, utilizationThreshold }: AutoscalerSettings,
  core: ManagerDeployment["core"],
): ManagerFeature {
  const tls = { name: "autoscaler-tls", mountPath: autoscalerTlsFolder };
  const container = {
    name: autoscalerContainer,
    image: autoscalerImage(version),
    imagePullPolicy: "IfNotPresent",
    command: ["/cluster-autoscaler"],
    args: [
      "--cloud-provider=externalgrpc",
      `--cloud-config=${configFolder}/config.json`,
      `--namespace=${systemNamespace}`,
      `--address=127.0.0.1:${autoscalerPort + 1}`,
      // The manager answers only while it holds its Lease, so a second autoscaler could do nothing.
      "--leader-elect=false",
      `--expander=${expander}`,
      "--balance-similar-node-groups",
      // The default comparison needs equal labels and capacities, which a real Node shares with neither a template nor another zone.
      `--balancing-label=${poolLabel}`,
      // By default it plans an empty group with that group's last Node for ten years, whatever has changed in the group since.
      "--node-info-cache-expire-time=1m",
      `--scale-down-unneeded-time=${unneededSeconds}s`,
      `--scale-down-delay-after-add=${Math.min(unneededSeconds, 600)}s`,
      `--scale-down-utilization-threshold=${utilizationThreshold}`,
      // Otherwise one replica of CoreDNS or metrics-server would keep its node for an hour. PodDisruptionBudgets still apply.
      "--skip-nodes-with-system-pods=false",
      "--v=1",
    ],
    env: apiEnvironment(core),
    // Not root, which in the host's network could use the machine's cloud role.
    securityContext: { ...unprivileged, runAsNonRoot: true, runAsUser: 65_532 },
    terminationMessagePolicy: "FallbackToLogsOnError",
    resources: { requests: { cpu: "20m", memory: "128Mi" } },
    volumeMounts: [
      { ...tls, readOnly: true },
      { name: "autoscaler-config", mountPath: configFolder, readOnly: true },
    ],
  };
  const volumes = [
    { name: tls.name, emptyDir: { medium: "Memory", sizeLimit: "1Mi" } },
    { name: "autoscaler-config", configMap: { name: configName } },
  ];
  return { name: "autoscaling", settings: {}, clusterRules, namespaceRules, sidecars: [container], volumes, mounts: [tls] };
}

export function autoscalerObjects(settings: AutoscalerSettings, core: ManagerDeployment["core"], program: string): readonly Manifest[] {
  const config = {
    address: `localhost:${autoscalerPort}`,
    cert: tlsFile("clientCert"),
    key: tlsFile("clientKey"),
    cacert: tlsFile("serverCert"),
  };
  const metadata = { name: autoscalerName, namespace: poolNamespace, labels: managedLabels };
  const subjects = [{ kind: "ServiceAccount", name: autoscalerName, namespace: systemNamespace }];
  return [
    poolNamespaceObject,
    // Before the permissions that it limits.
    ...admissionPolicy(),
    { apiVersion: rbac, kind: "Role", metadata, rules: [rule("", ["secrets"], [...read, "patch"])] },
    { apiVersion: rbac, kind: "RoleBinding", metadata, roleRef: { apiGroup: rbacGroup, kind: "Role", name: autoscalerName }, subjects },
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: configName, namespace: systemNamespace, labels: managedLabels },
      data: { "config.json": JSON.stringify(config) },
    },
    // One replica, because each autoscaler can reach only the manager of its own pod.
    ...managerObjects({ name: autoscalerName, core, program, controlPlaneNodes: 1, features: [feature(settings, core)] }),
  ];
}
