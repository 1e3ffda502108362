// How a member's components are configured. The flags are those that kubeadm writes on a control plane machine, apart from
// `hostedFlags`; test/acceptance/hosted/flags.test.ts compares the two.
import { defaultIssuer } from "../../../../constructs/blueprint/issuer-flags.js";
import { flagValues } from "../../../../constructs/spec/flag-values.js";
import { numericEtcdFlags } from "../../../../constructs/spec/rules/hosted-flags.js";
import type { PodInput } from "./input.js";
import { memberPaths, memberPorts } from "./layout.js";

export type Component = "kube-apiserver" | "kube-controller-manager" | "kube-scheduler";
type Flags = Readonly<Record<string, string | readonly string[]>>;

const { pki, config } = memberPaths;

export const kubeconfigName = (component: Exclude<Component, "kube-apiserver">): string => `${component.replace("kube-", "")}.conf`;

const elected = (component: Exclude<Component, "kube-apiserver">): Flags => ({
  ...Object.fromEntries(
    ["", "authentication-", "authorization-"].map((use) => [`${use}kubeconfig`, `${config}/${kubeconfigName(component)}`]),
  ),
  "leader-elect": "true",
  profiling: "false",
});

const sharedFlags = (input: PodInput): Readonly<Record<Component, Flags>> => ({
  "kube-apiserver": {
    "allow-privileged": "true",
    "authorization-mode": "Node,RBAC",
    "client-ca-file": `${pki}/client-bundle.crt`,
    "enable-admission-plugins": "NodeRestriction",
    "enable-bootstrap-token-auth": "true",
    "etcd-cafile": `${pki}/etcd/ca.crt`,
    "etcd-certfile": `${pki}/apiserver-etcd-client.crt`,
    "etcd-keyfile": `${pki}/apiserver-etcd-client.key`,
    "etcd-servers": `https://127.0.0.1:${memberPorts.etcdClient}`,
    "kubelet-certificate-authority": `${pki}/ca.crt`,
    "kubelet-client-certificate": `${pki}/apiserver-kubelet-client.crt`,
    "kubelet-client-key": `${pki}/apiserver-kubelet-client.key`,
    "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
    profiling: "false",
    "proxy-client-cert-file": `${pki}/front-proxy-client.crt`,
    "proxy-client-key-file": `${pki}/front-proxy-client.key`,
    "requestheader-allowed-names": "front-proxy-client",
    "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
    "requestheader-extra-headers-prefix": "X-Remote-Extra-",
    "requestheader-group-headers": "X-Remote-Group",
    "requestheader-username-headers": "X-Remote-User",
    "secure-port": String(memberPorts.api),
    "service-account-extend-token-expiration": "false",
    "service-account-issuer": defaultIssuer,
    "service-account-key-file": `${pki}/sa.pub`,
    "service-account-signing-key-file": `${pki}/sa.key`,
    "service-cluster-ip-range": input.serviceCidr,
    "shutdown-delay-duration": `${input.shutdownDelaySeconds}s`,
    "shutdown-watch-termination-grace-period": "5s",
    "tls-cert-file": `${pki}/apiserver.crt`,
    "tls-private-key-file": `${pki}/apiserver.key`,
  },
  "kube-controller-manager": {
    ...elected("kube-controller-manager"),
    "allocate-node-cidrs": "true",
    "client-ca-file": `${pki}/ca.crt`,
    "cluster-cidr": input.podCidr,
    "cluster-name": input.cluster,
    "cluster-signing-duration": `${input.lifetimeSeconds}s`,
    "cluster-signing-key-file": `${pki}/ca.key`,
    controllers: "*,bootstrapsigner,tokencleaner",
    "kube-api-burst": "300",
    "leader-elect-retry-period": "1s",
    "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
    "root-ca-file": `${pki}/ca.crt`,
    "service-account-private-key-file": `${pki}/sa.key`,
    "service-cluster-ip-range": input.serviceCidr,
    "use-service-account-credentials": "true",
  },
  "kube-scheduler": elected("kube-scheduler"),
});

const probed = {
  // The kubelet probes a pod at its address, not on loopback. The namespace's network policy keeps all others out.
  "bind-address": "0.0.0.0",
  // It verifies no certificate. Without one, each component would generate RSA keys while the API server needs the CPU to start.
  "tls-cert-file": `${pki}/apiserver.crt`,
  "tls-private-key-file": `${pki}/apiserver.key`,
};

const hostedFlags = (input: PodInput): Readonly<Record<Component, Flags>> => ({
  "kube-apiserver": {
    "advertise-address": input.endpointAddresses[0] ?? "",
    "egress-selector-config-file": `${config}/egress-selector.json`,
    // The agent writes the endpoints instead.
    "endpoint-reconciler-type": "none",
  },
  // During a rotation ca.crt is a bundle, and a signer must be one certificate.
  "kube-controller-manager": { ...probed, "cluster-signing-cert-file": `${pki}/signing.crt` },
  "kube-scheduler": probed,
});

const userFlags = ({ componentFlags }: PodInput, component: Component | "etcd"): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(flagValues(componentFlags)).flatMap(([key, value]) =>
      key.startsWith(`${component}.`) ? [[key.slice(component.length + 1), value]] : [],
    ),
  );

/** `features`: the flags of OIDC, encryption and the like. `hostedFlags` come last, because isolation rests on them. */
export function commandOf(component: Component, input: PodInput, features: Flags = {}): readonly string[] {
  const flags = { ...sharedFlags(input)[component], ...userFlags(input, component), ...features, ...hostedFlags(input)[component] };
  const names = Object.keys(flags).sort();
  // The kubelet expands $(NAME) in arguments, and "$$" to "$".
  return [component, ...names.flatMap((name) => [flags[name] ?? []].flat().map((value) => `--${name}=${value.replaceAll("$", "$$$$")}`))];
}

const tls = (name: string) => ({
  "cert-file": `${pki}/etcd/${name}.crt`,
  "key-file": `${pki}/etcd/${name}.key`,
  "client-cert-auth": true,
  "trusted-ca-file": `${pki}/etcd/ca.crt`,
});

/** etcd's configuration file, less the member's name and initial cluster, which the agent adds. */
export const etcdConfig = (input: PodInput): object => ({
  ...Object.fromEntries(
    Object.entries(userFlags(input, "etcd")).map(([flag, value]) => [flag, numericEtcdFlags.includes(flag) ? Number(value) : value]),
  ),
  "data-dir": `${memberPaths.volume}/etcd`,
  "listen-client-urls": `https://0.0.0.0:${memberPorts.etcdClient}`,
  "listen-peer-urls": `https://0.0.0.0:${memberPorts.etcdPeer}`,
  "listen-metrics-urls": `http://0.0.0.0:${memberPorts.etcdMetrics}`,
  "client-transport-security": tls("server"),
  // etcd compares the names in a peer's certificate with its source address, which Services and tunnels change. It accepts a certificate
  // without names from any address, so a machine's etcd needs no new flag for a move.
  "peer-transport-security": {
    ...tls("peer"),
    "client-cert-file": `${pki}/etcd/peer-client.crt`,
    "client-key-file": `${pki}/etcd/peer-client.key`,
    "skip-client-san-verification": true,
  },
});
