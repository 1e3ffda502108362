// Sorts the flags of a kubeadm control plane: those that honest-paas sets itself, those that the spec can carry, and the rest.
import { hostedFlagProblems } from "../../../../constructs/spec/rules/hosted-flags.js";
import type { Component, Survey } from "./survey.js";

const kubeconfigs = ["kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig"];

/** Paths and addresses of the old machines, and flags that findings.ts judges. */
const ownFlags: Readonly<Record<Component, readonly string[]>> = {
  "kube-apiserver": [
    "advertise-address",
    "bind-address",
    "client-ca-file",
    "etcd-cafile",
    "etcd-certfile",
    "etcd-keyfile",
    "etcd-servers",
    "etcd-prefix",
    "etcd-servers-overrides",
    "kubelet-client-certificate",
    "kubelet-client-key",
    "kubelet-certificate-authority",
    "proxy-client-cert-file",
    "proxy-client-key-file",
    "requestheader-client-ca-file",
    "service-account-issuer",
    "service-account-key-file",
    "service-account-signing-key-file",
    "service-cluster-ip-range",
    "tls-cert-file",
    "tls-private-key-file",
    "encryption-provider-config",
  ],
  "kube-controller-manager": [
    ...kubeconfigs,
    "client-ca-file",
    "cluster-cidr",
    "cluster-signing-cert-file",
    "cluster-signing-key-file",
    "requestheader-client-ca-file",
    "root-ca-file",
    "service-account-private-key-file",
    "service-cluster-ip-range",
    "node-cidr-mask-size",
    "node-cidr-mask-size-ipv4",
  ],
  "kube-scheduler": kubeconfigs,
  etcd: [
    "advertise-client-urls",
    "cert-file",
    "client-cert-auth",
    "data-dir",
    "initial-advertise-peer-urls",
    "initial-cluster",
    "initial-cluster-state",
    "key-file",
    "listen-client-urls",
    "listen-peer-urls",
    "name",
    "peer-cert-file",
    "peer-client-cert-auth",
    "peer-key-file",
    "peer-trusted-ca-file",
    "trusted-ca-file",
  ],
};

/** What kubeadm sets, and defaults of the components that Kubespray spells out. */
const defaults: Readonly<Record<string, string>> = {
  "kube-apiserver.allow-privileged": "true",
  "kube-apiserver.enable-bootstrap-token-auth": "true",
  "kube-apiserver.endpoint-reconciler-type": "lease",
  "kube-apiserver.kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
  "kube-apiserver.requestheader-allowed-names": "front-proxy-client",
  "kube-apiserver.requestheader-extra-headers-prefix": "X-Remote-Extra-",
  "kube-apiserver.requestheader-group-headers": "X-Remote-Group",
  "kube-apiserver.requestheader-username-headers": "X-Remote-User",
  "kube-apiserver.secure-port": "6443",
  "kube-apiserver.service-account-lookup": "true",
  "kube-apiserver.storage-backend": "etcd3",
  "kube-controller-manager.allocate-node-cidrs": "true",
  "kube-controller-manager.bind-address": "127.0.0.1",
  "kube-controller-manager.cluster-name": "kubernetes",
  "kube-controller-manager.leader-elect": "true",
  "kube-controller-manager.use-service-account-credentials": "true",
  "kube-scheduler.bind-address": "127.0.0.1",
  "kube-scheduler.leader-elect": "true",
  "etcd.metrics": "basic",
  "kube-apiserver.authorization-mode": "Node,RBAC",
  "kube-apiserver.enable-admission-plugins": "NodeRestriction",
  "kube-controller-manager.controllers": "*,bootstrapsigner,tokencleaner",
  "etcd.feature-gates": "InitialCorruptCheck=true",
  "etcd.listen-metrics-urls": "http://127.0.0.1:2381",
  "etcd.snapshot-count": "10000",
  "etcd.watch-progress-notify-interval": "5s",
};

export interface SortedFlags {
  /** For control_plane.component_flags. */
  readonly carried: Readonly<Record<string, string>>;
  /** Names only: a value may be a secret. */
  readonly lost: readonly string[];
  /** Carried flags that are not the same on every node. */
  readonly differing: readonly string[];
}

/** Ansible writes booleans as True and False. An empty flag, such as kind's runtime-config, sets nothing. */
const isDefault = (key: string, value: string): boolean =>
  value === "" || defaults[key] === value.replace(/^(True|False)$/, (word) => word.toLowerCase());

export function sortFlags({ staticPods }: Survey): SortedFlags {
  const given = staticPods.flatMap(({ component, flags }) =>
    Object.entries(flags).flatMap(([name, value]) =>
      ownFlags[component].includes(name) ? [] : [[`${component}.${name}`, value] as const],
    ),
  );
  const added = [...new Map(given.filter(([key, value]) => !isDefault(key, value)))];
  const isAllowed = ([key, value]: readonly [string, string]): boolean => hostedFlagProblems({ [key]: value }, []).length === 0;
  const differs = ([key, value]: readonly [string, string]): boolean =>
    staticPods.some(({ component, flags }) => key.startsWith(`${component}.`) && flags[key.slice(component.length + 1)] !== value);
  const carried = added.filter(isAllowed);
  return {
    carried: Object.fromEntries(carried),
    lost: added.filter((flag) => !isAllowed(flag)).map(([key]) => key),
    differing: carried.filter(differs).map(([key]) => key),
  };
}
