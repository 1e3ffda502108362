// The local cloud's load balancer controller and CSI driver, both clients of honest_local_api.

import { componentImages } from "../../../constructs/spec/component-images.js";
import type { Manifest, PolicyRule } from "../../clients/kube/manifest-types.js";
import { prefix, systemNamespace } from "../../clients/kube/object.js";
import { localDriver } from "../../clouds/local/api/protocol.js";
import type { CloudIntegration } from "../../clouds/shared/integration.js";
import { digest } from "./kube-proxy.js";
import { apiEnvironment, type ManagerDeployment, type ManagerFeature, nodeCommand, unprivileged } from "./manager.js";
import { managedLabels } from "./parts.js";

const read = ["get", "list", "watch"];
const rule = (group: string, resources: readonly string[], verbs: readonly string[]): PolicyRule => ({
  apiGroups: [group],
  resources,
  verbs,
});
const storage = "storage.k8s.io";

const apiAccess = ({ settings, credentials }: CloudIntegration) => ({
  settings: { api_url: settings.api_url ?? "" },
  credentials: { token: credentials.token ?? "" },
});

const loadBalancers = (integration: CloudIntegration): ManagerFeature => ({
  name: "local-load-balancers",
  ...apiAccess(integration),
  clusterRules: [
    rule("", ["nodes"], read),
    rule("", ["services"], [...read, "patch"]),
    rule("", ["services/status"], ["patch"]),
    rule("", ["events"], ["create"]),
  ],
});

function volumes(integration: CloudIntegration, core: ManagerDeployment["core"]): ManagerFeature {
  const { settings, credentials } = apiAccess(integration);
  const socket = "/csi/controller.sock";
  const mount = { name: "csi", mountPath: "/csi" };
  return {
    name: "local-volumes",
    settings: { ...settings, socket },
    credentials,
    clusterRules: [
      rule("", ["nodes"], read),
      rule("", ["persistentvolumes"], [...read, "create", "patch", "delete"]),
      rule("", ["persistentvolumeclaims"], [...read, "update"]),
      rule("", ["events"], ["create", "update", "patch"]),
      rule(storage, ["storageclasses", "csinodes"], read),
      rule(storage, ["volumeattachments"], [...read, "patch"]),
      rule(storage, ["volumeattachments/status"], ["patch"]),
    ],
    // external-provisioner names its Lease after the driver.
    namespaceRules: [{ ...rule("coordination.k8s.io", ["leases"], ["get", "update"]), resourceNames: [localDriver.replaceAll(".", "-")] }],
    sidecars: [
      {
        name: "csi-provisioner",
        image: componentImages["csi-provisioner"],
        imagePullPolicy: "IfNotPresent",
        args: [
          `--csi-address=${socket}`,
          "--default-fstype=ext4",
          "--timeout=60s",
          "--retry-interval-max=30s",
          "--worker-threads=4",
          "--leader-election",
          `--leader-election-namespace=${systemNamespace}`,
          "--leader-election-lease-duration=30s",
          "--leader-election-renew-deadline=20s",
        ],
        env: apiEnvironment(core),
        // The manager creates the socket as root.
        securityContext: { ...unprivileged, runAsUser: 0 },
        terminationMessagePolicy: "FallbackToLogsOnError",
        resources: { requests: { cpu: "10m", memory: "32Mi" } },
        volumeMounts: [mount],
      },
    ],
    volumes: [{ name: "csi", emptyDir: {} }],
    mounts: [mount],
  };
}

/** Empty on any other cloud. */
export function localFeatures(integration: CloudIntegration | null, core: ManagerDeployment["core"]): readonly ManagerFeature[] {
  if (integration?.cloud !== "local") return [];
  return [...(integration.loadBalancers ? [loadBalancers(integration)] : []), ...(integration.volumes ? [volumes(integration, core)] : [])];
}

function nodePlugin(program: string): readonly Manifest[] {
  const name = "honest-paas-csi-node";
  const labels = { "app.kubernetes.io/name": name };
  const metadata = { name, namespace: systemNamespace, labels: { ...managedLabels, ...labels } };
  // The kubelet is given the socket's path, so it is the same inside and outside the pod.
  const folders = { plugin: `/var/lib/kubelet/plugins/${localDriver}`, registry: "/var/lib/kubelet/plugins_registry" };
  const pod = {
    priorityClassName: "system-node-critical",
    automountServiceAccountToken: false,
    // It runs the machine's own mount and mkfs in the mount namespace of process 1. It opens no port and needs no pod network.
    hostPID: true,
    hostNetwork: true,
    nodeSelector: { "kubernetes.io/os": "linux" },
    tolerations: [{ operator: "Exists" }],
    containers: [
      {
        name: "csi-node",
        image: componentImages.node,
        imagePullPolicy: "IfNotPresent",
        command: [...nodeCommand, "/program/csi-node.cjs"],
        args: [`${folders.plugin}/csi.sock`, `${folders.registry}/${localDriver}-reg.sock`],
        securityContext: { privileged: true },
        terminationMessagePolicy: "FallbackToLogsOnError",
        resources: { requests: { cpu: "5m", memory: "32Mi" } },
        volumeMounts: [
          { name: "program", mountPath: "/program", readOnly: true },
          ...Object.entries(folders).map(([name, mountPath]) => ({ name, mountPath })),
        ],
      },
    ],
    volumes: [
      { name: "program", configMap: { name } },
      ...Object.entries(folders).map(([name, path]) => ({ name, hostPath: { path, type: "DirectoryOrCreate" } })),
    ],
  };
  return [
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { "csi-node.cjs": program } },
    {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata,
      spec: {
        selector: { matchLabels: labels },
        updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "34%" } },
        template: { metadata: { labels, annotations: { [`${prefix}config`]: digest(program) } }, spec: pod },
      },
    },
  ];
}

/** The driver's objects outside the manager. `program` is the text of csi-node.cjs. */
export const localDriverObjects = (defaultClass: boolean, program: string): readonly Manifest[] => [
  {
    apiVersion: `${storage}/v1`,
    kind: "CSIDriver",
    metadata: { name: localDriver, labels: managedLabels },
    spec: { attachRequired: true, fsGroupPolicy: "File", volumeLifecycleModes: ["Persistent"] },
  },
  ...nodePlugin(program),
  {
    apiVersion: `${storage}/v1`,
    kind: "StorageClass",
    metadata: {
      name: "standard",
      labels: managedLabels,
      annotations: { "storageclass.kubernetes.io/is-default-class": `${defaultClass}` },
    },
    provisioner: localDriver,
    reclaimPolicy: "Delete",
    volumeBindingMode: "WaitForFirstConsumer",
  },
];
