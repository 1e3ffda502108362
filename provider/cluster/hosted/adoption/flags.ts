// Sorts the flags of a kubeadm control plane: those that honest-paas sets itself, those that the spec can carry, and the rest.
import { hostedFlagProblems } from "../../../../constructs/spec/rules/hosted-flags.js";
import type { Component, Survey } from "./survey.js";

const kubeconfigs = ["kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig", "bind-address", "leader-elect"];

/** What kubeadm sets by default, and flags that findings.ts judges. */
const ownFlags: Readonly<Record<Component, readonly string[]>> = {
  "kube-apiserver": [
    "advertise-address",
    "allow-privileged",
    "bind-address",
    "client-ca-file",
    "enable-bootstrap-token-auth",
    "secure-port",
    "etcd-cafile",
    "etcd-certfile",
    "etcd-keyfile",
    "etcd-servers",
    "etcd-prefix",
    "etcd-servers-overrides",
    "kubelet-client-certificate",
    "kubelet-client-key",
    "kubelet-certificate-authority",
    "kubelet-preferred-address-types",
    "proxy-client-cert-file",
    "proxy-client-key-file",
    "requestheader-allowed-names",
    "requestheader-client-ca-file",
    "requestheader-extra-headers-prefix",
    "requestheader-group-headers",
    "requestheader-username-headers",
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
    "allocate-node-cidrs",
    "client-ca-file",
    "cluster-cidr",
    "cluster-name",
    "cluster-signing-cert-file",
    "cluster-signing-key-file",
    "requestheader-client-ca-file",
    "root-ca-file",
    "service-account-private-key-file",
    "service-cluster-ip-range",
    "use-service-account-credentials",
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

const defaults: Readonly<Record<string, string>> = {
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
}

export function sortFlags({ staticPods }: Survey): SortedFlags {
  const given = staticPods.flatMap(({ component, flags }) =>
    Object.entries(flags).flatMap(([name, value]) =>
      ownFlags[component].includes(name) ? [] : [[`${component}.${name}`, value] as const],
    ),
  );
  const added = [...new Map(given.filter(([key, value]) => defaults[key] !== value))];
  const isAllowed = ([key, value]: readonly [string, string]): boolean => hostedFlagProblems({ [key]: value }, []).length === 0;
  return { carried: Object.fromEntries(added.filter(isAllowed)), lost: added.filter((flag) => !isAllowed(flag)).map(([key]) => key) };
}
