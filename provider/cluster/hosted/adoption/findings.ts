// What stands against the adoption of a kubeadm cluster, and what adoption would change in it. Pure.

import { addressAt, formatCidr, network, parseCidr } from "../../../../constructs/spec/cidr.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { wordProblem } from "../../../../constructs/spec/problem.js";
import { defaultVersion, isSupported, parseVersion, pinsOf, supportedVersionsText } from "../../../../constructs/spec/version.js";
import { sortFlags } from "./flags.js";
import { changedKubeletFlags, changedKubeletSettings } from "./kubelet-settings.js";
import { kubeletNames, sortNames } from "./names.js";
import { type Component, etcdAddresses, flagsOf, type Survey } from "./survey.js";

export interface Finding {
  readonly code: string;
  readonly message: string;
  readonly fix: string;
}

const when = (applies: boolean, code: string, message: string, fix: string): readonly Finding[] =>
  applies ? [{ code, message, fix }] : [];
export const firstFew = (names: readonly string[]): string =>
  names.slice(0, 5).join(", ") + (names.length > 5 ? ` and ${names.length - 5} more` : "");
const minorOf = (version: string): string => version.split(".").slice(0, 2).join(".");

const podsOf = ({ staticPods }: Survey, component: Component) => staticPods.filter((pod) => pod.component === component);
const versionsOf = (found: Survey, component: Component): readonly string[] => [
  ...new Set(podsOf(found, component).map(({ version }) => version)),
];
/** The values of an API server flag, on any node. */
const apiFlag = (found: Survey, name: string): readonly string[] => [
  ...new Set(podsOf(found, "kube-apiserver").flatMap(({ flags }) => flags[name] ?? [])),
];

/** Kubernetes ignores host bits, which the spec refuses. */
function rangeOf(text: string | undefined): string | null {
  const range = parseCidr(text ?? "");
  return range ? formatCidr(network(range)) : text || null;
}

export function nodeMaskOf(found: Survey): number | null {
  const manager = flagsOf(found, "kube-controller-manager");
  const mask = manager["node-cidr-mask-size"] ?? manager["node-cidr-mask-size-ipv4"];
  return mask === undefined ? null : Number(mask);
}

/** The settings that the spec must repeat. */
export const settingsOf = (found: Survey) => ({
  version: versionsOf(found, "kube-apiserver")[0] ?? null,
  service_ipv4_cidr: rangeOf(apiFlag(found, "service-cluster-ip-range")[0]),
  pod_ipv4_cidr: rangeOf(flagsOf(found, "kube-controller-manager")["cluster-cidr"]),
});

function versionObstacles(found: Survey): readonly Finding[] {
  const versions = versionsOf(found, "kube-apiserver");
  const [version = "unknown"] = versions;
  if (versions.length > 1) return when(true, "version.mixed", `The API servers run ${firstFew(versions)}.`, "Finish the upgrade.");
  if (!isSupported(version))
    return when(
      true,
      "version.unsupported",
      `The cluster runs Kubernetes ${version}.`,
      `Upgrade it with kubeadm to ${supportedVersionsText}.`,
    );
  const wanted = minorOf(pinsOf(version)?.etcd ?? "");
  const otherEtcd = versionsOf(found, "etcd").filter((one) => minorOf(one) !== wanted);
  const oldest = (parseVersion(version)?.minor ?? 0) - 3;
  const behind = found.nodes.filter((node) => (parseVersion(node.version)?.minor ?? oldest) < oldest).map(({ name }) => name);
  return [
    ...when(
      otherEtcd.length > 0,
      "etcd.version",
      `etcd is ${firstFew(otherEtcd)}, and the new members would run ${wanted}.`,
      `Bring etcd to ${wanted}.`,
    ),
    ...when(
      behind.length > 0,
      "version.kubelet",
      `The kubelets of ${firstFew(behind)} are more than three minors behind.`,
      "Upgrade or remove them.",
    ),
  ];
}

const defaultIssuer = "https://kubernetes.default.svc.cluster.local";

function storageObstacles(found: Survey): readonly Finding[] {
  const members = podsOf(found, "etcd");
  const external = podsOf(found, "kube-apiserver").some(({ node }) => !members.some((member) => member.node === node));
  const otherPort = Object.entries(etcdAddresses(found)).flatMap(([node, address]) => (address === null ? node : []));
  const layout = [...apiFlag(found, "etcd-prefix").filter((prefix) => prefix !== "/registry"), ...apiFlag(found, "etcd-servers-overrides")];
  return [
    ...when(
      external,
      "etcd.external",
      "etcd does not run as a static pod on every control plane node.",
      "Only stacked etcd can be adopted. Move the workloads with Velero instead.",
    ),
    ...when(
      otherPort.length > 0,
      "etcd.peer_url",
      `The etcd peer URL of ${firstFew(otherPort)} is not https://IPV4:2380.`,
      "Change it with etcdctl member update, and in the manifest.",
    ),
    ...when(
      layout.length > 0,
      "etcd.layout",
      "The API server has its own etcd-prefix or etcd-servers-overrides.",
      "Move the workloads with Velero instead.",
    ),
    ...when(
      apiFlag(found, "encryption-provider-config").length > 0,
      "encryption",
      "Resources are encrypted in etcd, and the keys cannot be imported.",
      "Decrypt them with the identity provider and remove the flag. Set encryption_config after the adoption.",
    ),
  ];
}

function dnsAddressOf(found: Survey): string | null {
  const services = parseCidr(settingsOf(found).service_ipv4_cidr ?? "");
  return services && addressAt(services, 10);
}

/** What the spec would refuse in the cluster's ranges. The machines' network is still to be chosen, so its problems do not count. */
function rangeObstacles(found: Survey): readonly Finding[] {
  const { service_ipv4_cidr, pod_ipv4_cidr } = settingsOf(found);
  const kubernetes_network_config = { service_ipv4_cidr, pod_ipv4_cidr, node_cidr_mask: nodeMaskOf(found) };
  const sample = { name: "sample", version: defaultVersion, iaas: { preview: {} }, vpc_config: { cidr: "192.0.2.0/24" } };
  const { problems = [] } = parse({ ...sample, control_plane: { replicas: 1 }, kubernetes_network_config });
  return problems
    .filter(({ code, message }) => code !== "cidr.overlap" || (pod_ipv4_cidr !== null && !message.includes("vpc_config")))
    .map(({ fix: _, ...problem }) => ({
      code: "network.range",
      message: `The spec cannot describe the cluster's ranges. ${wordProblem(problem).replace(/\.$/, "")}.`,
      fix: "Move the workloads with Velero instead.",
    }));
}

function networkObstacles(found: Survey): readonly Finding[] {
  const { service_ipv4_cidr: services, pod_ipv4_cidr: pods } = settingsOf(found);
  const domain = found.kubeadm?.dnsDomain ?? "cluster.local";
  const issuers = apiFlag(found, "service-account-issuer");
  const hasIpv6 = [services, pods, ...kubeletNames(found)].join().includes(":");
  const dns = dnsAddressOf(found);
  const inTheWay = [...found.serviceAddresses].filter(([name, address]) => (name === "kube-system/kube-dns") !== (address === dns));
  return [
    ...when(hasIpv6, "network.ipv6", "The cluster has IPv6 ranges or addresses.", "Only IPv4 clusters can be adopted."),
    ...(hasIpv6 ? [] : rangeObstacles(found)),
    ...when(
      dns !== null && inTheWay.length > 0,
      "network.dns_address",
      `honest-paas needs the Service kube-system/kube-dns at ${dns}, but ${inTheWay.map((one) => one.join(" is at ")).join(" and ")}.`,
      "Recreate a Service that is in the way at another address. Give a kube-dns at another address another name.",
    ),
    ...when(domain !== "cluster.local", "network.domain", `The DNS domain is "${domain}".`, 'Only "cluster.local" is supported.'),
    ...when(
      found.proxyMode === null,
      "network.no_proxy",
      "The cluster has no kube-proxy, and honest-paas would install one.",
      "Run kubeadm init phase addon kube-proxy, and check that the pod network works with it.",
    ),
    ...when(
      issuers.some((issuer) => issuer !== defaultIssuer),
      "tokens.issuer",
      `Service account tokens have the issuer ${firstFew(issuers)}, which the new API servers would reject.`,
      `Make ${defaultIssuer} the first issuer, wait until all tokens are renewed, then remove the others.`,
    ),
  ];
}

/** `tokenKey`: the ID of the imported service account key. */
export function obstacles(found: Survey, tokenKey: string): readonly Finding[] {
  if (found.managedBy !== null) return when(true, "managed", "honest-paas manages this cluster already.", "Use its Terraform state.");
  if (found.kubeadm === null || podsOf(found, "kube-apiserver").length === 0)
    return when(
      true,
      "not_kubeadm",
      "The cluster has no kubeadm-config ConfigMap or no kube-apiserver static pod.",
      "Only kubeadm clusters can be adopted.",
    );
  const down = [
    ...found.nodes.filter(({ ready }) => !ready).map(({ name }) => `node ${name}`),
    ...found.staticPods.filter(({ ready }) => !ready).map(({ component, node }) => `${component} on ${node}`),
  ];
  return [
    ...versionObstacles(found),
    ...storageObstacles(found),
    ...networkObstacles(found),
    ...when(
      found.tokenKeys.length > 0 && found.tokenKeys.join() !== tokenKey,
      "tokens.key",
      "sa.key is not the only key that verifies the cluster's service account tokens.",
      "Copy it again from a control plane node, or finish the key's rotation.",
    ),
    ...when(down.length > 0, "not_ready", `Not ready: ${firstFew(down)}.`, "Repair or remove them."),
  ];
}

/** The words of kubeadm's Corefile. */
const usualCorefile = new Set(
  "{ } .:53 errors health lameduck 5s ready kubernetes cluster.local in-addr.arpa ip6.arpa pods insecure fallthrough ttl 30 prometheus :9153 forward . /etc/resolv.conf max_concurrent 1000 cache disable success denial loop reload loadbalance".split(
    " ",
  ),
);

export function warnings(found: Survey): readonly Finding[] {
  const { lost, differing } = sortFlags(found);
  const names = sortNames(found);
  const unread = found.nodes.filter(({ ready, kubelet }) => ready && kubelet === null).map(({ name }) => name);
  const { barePods, localVolumes, proxyMode, corefile } = found;
  const configs = [found.kubelet, ...found.nodes.flatMap(({ kubelet }) => (kubelet ? [kubelet] : []))];
  const settings = configs.flatMap((config) => changedKubeletSettings(config, dnsAddressOf(found)));
  const kubelet = [...new Set([...settings, ...found.nodes.flatMap(({ kubeletFlags }) => changedKubeletFlags(kubeletFlags))])].sort();
  return [
    ...when(
      lost.length > 0,
      "flags.lost",
      `A hosted control plane cannot take these flags: ${lost.join(", ")}.`,
      "Set their equivalents in the spec (access_config, audit), or do without them.",
    ),
    ...when(
      differing.length > 0,
      "flags.differ",
      `These flags are not the same on every control plane node: ${differing.join(", ")}.`,
      "The spec has one of their values. Check it.",
    ),
    ...when(
      names.lost.length > 0,
      "names.lost",
      `The new API server's certificate will lack these names: ${names.lost.join(", ")}.`,
      "It takes no IPv6 address. Add others that clients use to access.cert_names.",
    ),
    ...when(
      (corefile ?? "").split(/\s+/).some((word) => word !== "" && !usualCorefile.has(word)),
      "coredns.custom",
      "The Corefile has been edited, and honest-paas replaces it.",
      "Check that the workloads do not depend on the edits.",
    ),
    ...when(
      proxyMode !== null && proxyMode !== "nftables",
      "proxy.mode",
      `kube-proxy changes from ${proxyMode} to nftables mode, also on the old nodes.`,
      "They need Linux 5.13 or later. Node ports then answer only on a node's own address.",
    ),
    ...when(
      settingsOf(found).pod_ipv4_cidr === null,
      "network.pod_range",
      "The controller manager has no cluster-cidr, so the pod range is unknown.",
      "Set kubernetes_network_config.pod_ipv4_cidr to the range of your pod network.",
    ),
    ...when(
      found.kubelet.serverTLSBootstrap !== true,
      "kubelet.self_signed",
      "The old kubelets have self-signed serving certificates, which the new API servers reject.",
      "Logs and exec of a pod work again once it runs in a node group.",
    ),
    ...when(
      kubelet.length > 0,
      "kubelet.settings",
      `The kubelets of new node groups will not have these settings of the old ones: ${kubelet.join(", ")}.`,
      'Set those that you need in each node group\'s component_flags, such as "kubelet.max-pods" for maxPods.',
    ),
    ...when(
      unread.length > 0,
      "kubelet.unread",
      `The API server cannot reach the kubelets of ${firstFew(unread)}, so their own settings are not known.`,
      "Compare their configuration files and flags with the ConfigMap kubelet-config.",
    ),
    ...when(
      barePods.length > 0,
      "pods.unmanaged",
      `No controller recreates these pods when their node is drained: ${firstFew(barePods)}.`,
      "Recreate them yourself.",
    ),
    ...when(
      localVolumes.length > 0,
      "volumes.local",
      `These volumes keep their data on an old node: ${firstFew(localVolumes)}.`,
      "Copy the data before the old nodes are drained.",
    ),
  ];
}
