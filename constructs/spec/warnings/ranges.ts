// Warns of flags, addresses and user-data that contradict the cluster's address ranges.
import { addressAt, contains, parseCidr } from "../cidr.js";
import type { ClusterSpec, NodeGroupSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { hasReference } from "../reference.js";

type Pool = Pick<NodeGroupSpec, "component_flags" | "user_data_parts">;

export function rangeWarnings(spec: ClusterSpec): readonly Problem[] {
  const pools: readonly (readonly [Problem["path"], Pool])[] = [
    [["control_plane"], spec.control_plane],
    ...Object.entries(spec.node_groups).map(([name, group]) => [["node_groups", name], group] as const),
  ];
  return [
    ...pools.flatMap(([path, pool]) => [...flags(spec, pool, path), ...defaultMaxPods(spec, pool, path), ...proxy(spec, pool, path)]),
    ...shadowed(spec),
  ];
}

function isIn(range: string, address: string): boolean {
  const whole = parseCidr(range);
  const part = parseCidr(address.includes("/") ? address : `${address}/32`);
  return whole !== null && part !== null && contains(whole, part);
}

/** Without the network, gateway and broadcast addresses. Infinite with another CNI plugin, which may not use a node's range. */
const podAddresses = ({ kubernetes_network_config: { cni, node_cidr_mask } }: ClusterSpec): number =>
  cni === "none" ? Number.POSITIVE_INFINITY : 2 ** (32 - node_cidr_mask) - 3;

const tooManyPods = (spec: ClusterSpec, pods: string): string =>
  `allows ${pods} pods on a node, but a /${spec.kubernetes_network_config.node_cidr_mask} range has addresses for ${podAddresses(spec)}: the others are scheduled and never start`;

type Judge = (value: string, spec: ClusterSpec) => Pick<Problem, "message" | "fix"> | null;

const perMachine: Judge = () => ({
  message: "gives every machine the same address, but each has its own in vpc_config.cidr",
  fix: "remove it",
});
const secondMask: Judge = () => ({
  message: "conflicts with the mask that honest-paas passes to kube-controller-manager",
  fix: "use kubernetes_network_config.node_cidr_mask",
});

/** Flags that another field controls entirely are errors (rules/groups.ts). */
const judges: Readonly<Record<string, Judge>> = {
  "kubelet.max-pods": (value, spec) =>
    Number(value) > podAddresses(spec)
      ? { message: tooManyPods(spec, value), fix: `set it to at most ${podAddresses(spec)}, or lower node_cidr_mask in a new cluster` }
      : null,
  "kubelet.cluster-dns": (value, { kubernetes_network_config: { service_ipv4_cidr } }) => {
    const range = parseCidr(service_ipv4_cidr);
    const dns = range && addressAt(range, 10);
    // a link-local address is a cache on the node, such as NodeLocal DNSCache
    if (!dns || value.split(",").some((one) => one.trim() === dns || isIn("169.254.0.0/16", one.trim()))) return null;
    return {
      message: `is not ${dns}, the address of CoreDNS in service_ipv4_cidr, so pods resolve Service names only if your own DNS server answers there`,
      fix: `remove it, or set it to ${dns}`,
    };
  },
  "kubelet.cluster-domain": (value) =>
    value.replace(/\.$/, "") === "cluster.local"
      ? null
      : { message: 'is not "cluster.local", the domain that CoreDNS serves', fix: "remove it" },
  "kubelet.pod-cidr": () => ({
    message: "has no effect: each node gets its range from kubernetes_network_config.pod_ipv4_cidr",
    fix: "remove it",
  }),
  "kubelet.node-ip": (value, spec) => (value === "0.0.0.0" ? null : perMachine(value, spec)),
  "kube-apiserver.advertise-address": (value, spec) => (value === "0.0.0.0" ? null : perMachine(value, spec)),
  "kube-apiserver.secure-port": (value) =>
    value === "6443" ? null : { message: "is not 6443, the port that the load balancer and the firewall rules use", fix: "remove it" },
  "kube-controller-manager.node-cidr-mask-size-ipv4": secondMask,
  "kube-controller-manager.node-cidr-mask-size-ipv6": secondMask,
  "kube-controller-manager.allocate-node-cidrs": (value, { kubernetes_network_config: { cni } }) =>
    cni !== "none" && cni !== "calico" && /^(false|f|0)$/i.test(value)
      ? {
          message: `leaves nodes without a pod range, which ${cni === "cilium" ? "Cilium" : "kube-router"} needs`,
          fix: 'remove it, or set kubernetes_network_config.cni to "none"',
        }
      : null,
};

const flags = (spec: ClusterSpec, { component_flags }: Pool, path: Problem["path"]): readonly Problem[] =>
  Object.entries(component_flags).flatMap(([flag, got]) => {
    const found = hasReference(got) ? null : judges[flag]?.(got, spec);
    return found ? [{ code: "flag.contradiction", path: [...path, "component_flags", flag], got, ...found }] : [];
  });

const kubeletMaxPods = 110;

/** Only for node groups: few pods tolerate the control plane's taint. */
function defaultMaxPods(spec: ClusterSpec, { component_flags }: Pool, path: Problem["path"]): readonly Problem[] {
  if (path[0] !== "node_groups" || "kubelet.max-pods" in component_flags || podAddresses(spec) >= kubeletMaxPods) return [];
  return [
    {
      code: "cidr.pods",
      path: [...path, "component_flags"],
      message: `has no "kubelet.max-pods", and the default ${tooManyPods(spec, String(kubeletMaxPods))}`,
      fix: `set "kubelet.max-pods" to at most ${podAddresses(spec)}, or lower node_cidr_mask in a new cluster`,
    },
  ];
}

/** A proxy in the environment of the kubelet or of all units also gets the cluster's own traffic, unless NO_PROXY exempts it. */
function proxy(spec: ClusterSpec, { user_data_parts }: Pool, path: Problem["path"]): readonly Problem[] {
  const { pod_ipv4_cidr, service_ipv4_cidr } = spec.kubernetes_network_config;
  return Object.entries(user_data_parts).flatMap(([name, { content }]) => {
    if (hasReference(content) || !/\bhttps_proxy=/i.test(content) || !/kubelet\.service|DefaultEnvironment/.test(content)) return [];
    const lists = [...content.matchAll(/\bno_proxy=["']?([^\s"']*)/gi)].flatMap(([, list = ""]) => list.split(","));
    // a shell variable may expand to anything
    if (lists.some((entry) => entry === "*" || entry.includes("$"))) return [];
    const missing = [spec.vpc_config.cidr, pod_ipv4_cidr, service_ipv4_cidr].filter((range) => !lists.some((entry) => isIn(entry, range)));
    if (missing.length === 0) return [];
    return [
      {
        code: "proxy.ranges",
        path: [...path, "user_data_parts", name, "content"],
        message: `sets HTTPS_PROXY for the kubelet, and NO_PROXY does not cover ${missing.join(", ")}, so traffic inside the cluster goes to the proxy`,
        fix: `add ${[...missing, ".honest.internal"].join(",")} to NO_PROXY`,
      },
    ];
  });
}

/** Nodes route the pod and Service ranges into the cluster, so a server outside it with such an address is unreachable. */
function shadowed(spec: ClusterSpec): readonly Problem[] {
  const { mirror, backup, restore, audit, access_config, kubernetes_network_config: networks } = spec;
  const hostOf = (url: string | null | undefined): string => (url && !hasReference(url) && URL.canParse(url) ? new URL(url).hostname : "");
  const servers: readonly (readonly [Problem["path"], string])[] = [
    [["mirror", "binaries"], hostOf(mirror.binaries)],
    [["mirror", "images"], hostOf(mirror.images)],
    [["backup", "target", "s3", "endpoint"], hostOf(backup.target?.s3.endpoint)],
    [["restore", "url"], hostOf(restore?.url)],
    [["audit", "target", "s3", "endpoint"], hostOf(audit.target?.s3.endpoint)],
    ...(access_config.oidc ?? []).map(({ issuer_url }, n) => [["access_config", "oidc", n, "issuer_url"], hostOf(issuer_url)] as const),
  ];
  return servers.flatMap(([path, address]) =>
    (["pod_ipv4_cidr", "service_ipv4_cidr"] as const)
      .filter((field) => isIn(networks[field], address))
      .map((field) => ({
        code: "cidr.shadowed",
        path,
        message: `is an address in kubernetes_network_config.${field} (${networks[field]}), which nodes route into the cluster`,
        got: address,
        fix: "use a server outside that range, or another range in a new cluster",
      })),
  );
}
