// The pieces that the cloud controller and the CSI driver share: containers, their DaemonSets and their permissions.

import { createHash } from "node:crypto";
import type { Container, EnvVar, Manifest, PodSpec, PolicyRule, Volume, VolumeMount } from "../../../clients/kube/manifest-types.js";
import { type ObjectMeta, prefix, systemNamespace } from "../../../clients/kube/object.js";
import { type CloudControllers, configFolder, type Program } from "../../../clouds/shared/controllers.js";
import { managedLabels, rbac, rbacGroup } from "../parts.js";

export const configName = "honest-paas-cloud-config";
export const secretName = "honest-paas-cloud-credentials";
export const daemonSetNames = { loadBalancers: "cloud-controller-manager", volumes: "csi-controller", mounts: "csi-node" } as const;
export const controlPlaneLabel = "node-role.kubernetes.io/control-plane";

export const clusterScoped = (name: string): ObjectMeta => ({ name, labels: managedLabels });
export const namespaced = (name: string): ObjectMeta => ({ ...clusterScoped(name), namespace: systemNamespace });

/** The kubelet expands "$(NAME)" in arguments and variables, and reads "$$" as "$". */
const verbatim = (text: string): string => text.replaceAll("$", "$$$$");

export const unprivileged = { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ["ALL"] } };

export function container(
  name: string,
  image: string,
  program: Partial<Program>,
  volumeMounts: readonly VolumeMount[],
  moreEnv: readonly EnvVar[] = [],
): Container {
  const fromSecret = (key: string) => ({ secretKeyRef: { name: secretName, key } });
  const env = [
    ...Object.entries(program.env ?? {}).flatMap(([name, value]) => (value === null ? [] : [{ name, value: verbatim(value) }])),
    ...Object.entries(program.secretEnv ?? {}).map(([name, key]) => ({ name, valueFrom: fromSecret(key) })),
    ...moreEnv,
  ];
  return {
    name,
    image,
    ...(program.command ? { command: [program.command] } : {}),
    args: (program.args ?? []).map(verbatim),
    ...(env.length > 0 ? { env } : {}),
    volumeMounts,
    resources: { requests: { cpu: "10m", memory: "32Mi" } },
    securityContext: unprivileged,
    terminationMessagePolicy: "FallbackToLogsOnError",
  };
}

export function daemonSet(name: string, pod: PodSpec, annotations: Readonly<Record<string, string>> = {}): Manifest {
  const selector = { "app.kubernetes.io/name": name };
  return {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: namespaced(name),
    spec: {
      selector: { matchLabels: selector },
      // The containers have no probes, and one with a wrong credential or flag exits within seconds.
      minReadySeconds: 10,
      updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "10%" } },
      template: {
        metadata: { labels: { ...managedLabels, ...selector }, annotations },
        // The node's resolver: CoreDNS may have no node to run on while the cluster is created or destroyed.
        spec: { dnsPolicy: "Default", enableServiceLinks: false, tolerations: [{ operator: "Exists" }], ...pod },
      },
    },
  };
}

export const configMount = { name: "config", mountPath: configFolder, readOnly: true };

interface ControllerPod {
  readonly needsMetadata: boolean;
  readonly containers: readonly Container[];
  readonly volumes?: readonly Volume[];
}

/** One pod on each control plane node, of which one holds the Lease. Workers therefore never receive the credentials. */
export function controllerSet(name: string, { files, secrets }: CloudControllers, pod: ControllerPod): Manifest {
  const sources = [{ configMap: { name: configName } }, ...(Object.keys(secrets).length > 0 ? [{ secret: { name: secretName } }] : [])];
  const user = pod.needsMetadata ? { runAsUser: 0 } : { runAsUser: 65_532, runAsGroup: 65_532, runAsNonRoot: true };
  const spec: PodSpec = {
    serviceAccountName: name,
    priorityClassName: "system-cluster-critical",
    nodeSelector: { [controlPlaneLabel]: "" },
    hostNetwork: pod.needsMetadata,
    securityContext: { ...user, seccompProfile: { type: "RuntimeDefault" } },
    containers: pod.containers,
    volumes: [{ name: configMount.name, projected: { sources } }, ...(pod.volumes ?? [])],
  };
  // The programs read their files once.
  return daemonSet(name, spec, { [`${prefix}config`]: createHash("sha256").update(JSON.stringify(files)).digest("hex").slice(0, 16) });
}

export const read = ["get", "list", "watch"];
export const allow = (group: string, resources: readonly string[], verbs: readonly string[]): PolicyRule => ({
  apiGroups: [group],
  resources,
  verbs,
});

/** A service account with `rules` in the whole cluster, which can hold only the named Leases. */
export function account(name: string, rules: readonly PolicyRule[], leases: readonly string[] = []): readonly Manifest[] {
  const bound = (kind: "Role" | "ClusterRole", metadata: ObjectMeta, granted: readonly PolicyRule[]): readonly Manifest[] => [
    { apiVersion: rbac, kind, metadata, rules: granted },
    {
      apiVersion: rbac,
      kind: `${kind}Binding`,
      metadata,
      roleRef: { apiGroup: rbacGroup, kind, name: metadata.name },
      subjects: [{ kind: "ServiceAccount", name, namespace: systemNamespace }],
    },
  ];
  const onLeases = (...verbs: readonly string[]) => allow("coordination.k8s.io", ["leases"], verbs);
  // RBAC cannot limit a create to names.
  const leaseRules = [onLeases("create"), { ...onLeases("get", "update"), resourceNames: leases }];
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: namespaced(name) },
    ...(rules.length > 0 ? bound("ClusterRole", clusterScoped(`honest-paas:${name}`), rules) : []),
    ...(leases.length > 0 ? bound("Role", namespaced(`honest-paas:${name}`), leaseRules) : []),
  ];
}
