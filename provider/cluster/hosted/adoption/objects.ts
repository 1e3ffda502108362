// The DaemonSet that stands in for the node agent on an adopted cluster's old nodes (cloud-init/honest_agent/adopted.py).

import { componentImages } from "../../../../constructs/spec/component-images.js";
import { memberHost, memberLetters } from "../../../../constructs/spec/hosted-names.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import { type ObjectKey, prefix, systemNamespace } from "../../../clients/kube/object.js";
import { konnectivityAgent } from "../../components/konnectivity/agent.js";
import { managedLabels, rbac, rbacGroup } from "../../components/parts.js";

/** On the nodes that the cluster had before. */
export const adoptedLabel = `${prefix}adopted`;
/** "ready", or what failed on the node. */
export const adoptionAnnotation = `${prefix}adoption`;

export interface AdoptionInput {
  /** The uid of honest_pki. */
  readonly uid: string;
  readonly endpoint: { readonly name: string; readonly address: string; readonly port: number };
  /** The members' namespace in the management cluster. */
  readonly namespace: string;
  readonly konnectivityPort: number;
}

const name = "honest-paas-adoption";
const labels = { "k8s-app": name };
const kubeletCertificate = "/var/lib/kubelet/pki/kubelet-client-current.pem";

export const adoptionKeys: readonly ObjectKey[] = [
  { apiVersion: "apps/v1", kind: "DaemonSet" },
  { apiVersion: "v1", kind: "ConfigMap" },
  { apiVersion: rbac, kind: "RoleBinding" },
  { apiVersion: rbac, kind: "Role" },
].map((kind) => ({ ...kind, name, namespace: systemNamespace }));

const hostPaths = {
  kubernetes: { path: "/etc/kubernetes", type: "Directory" },
  ca: { path: "/etc/kubernetes/pki/ca.crt", type: "File" },
  "kubelet-pki": { path: "/var/lib/kubelet/pki", type: "Directory" },
  pods: { path: "/var/lib/kubelet/pods", type: "Directory" },
  state: { path: "/var/lib/honest-paas", type: "DirectoryOrCreate" },
  hosts: { path: "/etc/hosts", type: "File" },
} as const;

const mount = (volume: keyof typeof hostPaths, readOnly = false) => ({ name: volume, mountPath: hostPaths[volume].path, readOnly });

function podSpec({ uid, endpoint, namespace, konnectivityPort }: AdoptionInput) {
  const names = [endpoint.name, ...memberLetters.map((letter) => memberHost(namespace, letter))];
  const tunnel = konnectivityAgent({ host: endpoint.name, port: konnectivityPort, ca: hostPaths.ca.path, cert: kubeletCertificate });
  return {
    hostNetwork: true,
    hostAliases: [{ ip: endpoint.address, hostnames: names }],
    // Both containers act as the node, with the kubelet's certificate.
    automountServiceAccountToken: false,
    priorityClassName: "system-node-critical",
    nodeSelector: { [adoptedLabel]: "true" },
    tolerations: [{ operator: "Exists" }],
    terminationGracePeriodSeconds: 1,
    containers: [
      {
        name: "agent",
        image: componentImages.python,
        command: ["python3", "/code/adopted.py", JSON.stringify({ uid, endpoint, names, konnectivity_port: konnectivityPort })],
        env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
        resources: { requests: { cpu: "10m", memory: "32Mi" } },
        securityContext: { ...tunnel.securityContext, seLinuxOptions: { type: "spc_t" } },
        volumeMounts: [
          mount("kubernetes"),
          mount("kubelet-pki", true),
          mount("pods"),
          mount("state"),
          { name: "hosts", mountPath: "/host/etc/hosts" },
          { name: "code", mountPath: "/code", readOnly: true },
        ],
      },
      {
        ...tunnel,
        command: [...tunnel.command, "--health-server-host=127.81.0.1", "--admin-bind-address=127.81.0.1", "--sync-interval=500ms"],
        volumeMounts: [mount("ca", true), mount("kubelet-pki", true)],
      },
    ],
    volumes: [
      ...Object.entries(hostPaths).map(([volume, hostPath]) => ({ name: volume, hostPath })),
      { name: "code", configMap: { name } },
    ],
  };
}

/** `code`: the agent's modules by file name. */
export function adoptionObjects(input: AdoptionInput, code: Readonly<Record<string, string>>): readonly Manifest[] {
  const metadata = { name, namespace: systemNamespace, labels: { ...managedLabels, ...labels } };
  return [
    {
      apiVersion: rbac,
      kind: "Role",
      metadata,
      rules: [{ apiGroups: [""], resources: ["configmaps"], resourceNames: ["honest-paas-policy"], verbs: ["get"] }],
    },
    {
      apiVersion: rbac,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: rbacGroup, kind: "Role", name },
      subjects: [{ apiGroup: rbacGroup, kind: "Group", name: "system:nodes" }],
    },
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: code },
    {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata,
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec(input) } },
    },
  ];
}
