// Validates the network, pod and Service CIDR ranges: syntax, size and overlap.
import { type Cidr, formatCidr, network, overlap, parseCidr } from "../cidr.js";
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { largestSize } from "./autoscaling.js";

/** Number of addresses at the start of a subnet that are reserved for the cloud, the endpoint and control plane nodes. */
export const fixedUpTo = (spec: ClusterSpec): number => spec.vpc_config.address_offset + 6;

export interface Range {
  readonly path: Problem["path"];
  readonly what: string;
  readonly text: string;
  readonly widest: number;
  readonly narrowest: number;
}

const ranges = (spec: ClusterSpec): readonly Range[] => [
  { path: ["vpc_config", "cidr"], what: "the network range", text: spec.vpc_config.cidr, widest: 8, narrowest: 27 },
  {
    path: ["kubernetes_network_config", "pod_ipv4_cidr"],
    what: "the pod range",
    text: spec.kubernetes_network_config.pod_ipv4_cidr,
    widest: 8,
    narrowest: 28,
  },
  {
    path: ["kubernetes_network_config", "service_ipv4_cidr"],
    what: "the Service range",
    text: spec.kubernetes_network_config.service_ipv4_cidr,
    widest: 12,
    narrowest: 24,
  },
];

/** Ranges that no cluster may use: "this" network, loopback, link-local with the metadata address, multicast and above. */
const reservedRanges = ["0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3"].flatMap((text) => parseCidr(text) ?? []);

export function networkRules(spec: ClusterSpec): readonly Problem[] {
  const all = ranges(spec);
  const shape = all.flatMap(shapeProblem);
  if (shape.length) return shape;
  return [...overlaps(all), ...machinesFit(spec), ...podsFit(spec)];
}

export function shapeProblem(range: Range): readonly Problem[] {
  const cidr = parseCidr(range.text);
  const base = { path: range.path, got: range.text };
  if (!cidr)
    return [{ ...base, code: "cidr.invalid", message: "is not an IPv4 range", allowed: "address/prefix, for example 10.98.0.0/24" }];
  if (network(cidr).base !== cidr.base)
    return [{ ...base, code: "cidr.host_bits", message: "has host bits set", fix: `write ${formatCidr(network(cidr))}` }];
  if (cidr.prefix < range.widest || cidr.prefix > range.narrowest) {
    const word = cidr.prefix < range.widest ? "large" : "small";
    return [{ ...base, code: "cidr.size", message: `is too ${word}`, allowed: `/${range.widest} to /${range.narrowest}` }];
  }
  if (reservedRanges.some((other) => overlap(cidr, other)))
    return [
      {
        ...base,
        code: "cidr.foreign",
        message: "overlaps a reserved range (loopback, link-local, multicast or 0.0.0.0/8)",
        allowed: "a private range, for example within 10.0.0.0/8",
      },
    ];
  return [];
}

export function overlaps(all: readonly Range[]): readonly Problem[] {
  return all.flatMap((range, n) =>
    all.slice(0, n).flatMap((other) => {
      const a = parseCidr(range.text);
      const b = parseCidr(other.text);
      if (!a || !b || !overlap(a, b)) return [];
      return [
        {
          code: "cidr.overlap",
          path: range.path,
          message: `overlaps with ${other.what} ${other.text} (${other.path.join(".")})`,
          got: range.text,
          fix: "use ranges that do not overlap",
        },
      ];
    }),
  );
}

/** Peak number of workers, including surge machines. */
export const workersAtMost = (spec: ClusterSpec): number =>
  Object.values(spec.node_groups).reduce((sum, group) => {
    const size = largestSize(group);
    return sum + size + Math.min(size, group.update_config.max_surge);
  }, 0);

const orWider = (prefix: number): string => `/${prefix} or wider`;

/** Describes the prefix lengths that fit this many addresses: "/26 or wider". */
export const rangesFor = (addresses: number): string => orWider(32 - Math.ceil(Math.log2(addresses)));

function machinesFit(spec: ClusterSpec): readonly Problem[] {
  // subnetRules checks zonal subnets one by one.
  if (Object.keys(spec.vpc_config.subnets).length > 0) return [];
  const cidr = parseCidr(spec.vpc_config.cidr);
  const needed = fixedUpTo(spec) + workersAtMost(spec) + 1;
  if (!cidr || needed <= cidr.size) return [];
  return [
    {
      code: "cidr.too_small",
      path: ["vpc_config", "cidr"],
      message: `is too small: ${workersAtMost(spec)} workers (including surge machines) and the reserved addresses need ${needed} addresses`,
      got: spec.vpc_config.cidr,
      allowed: rangesFor(needed),
    },
  ];
}

function podsFit(spec: ClusterSpec): readonly Problem[] {
  const { pod_ipv4_cidr, node_cidr_mask } = spec.kubernetes_network_config;
  const cidr: Cidr | null = parseCidr(pod_ipv4_cidr);
  if (!cidr) return [];
  const nodes = spec.control_plane.replicas + workersAtMost(spec);
  const room = node_cidr_mask < cidr.prefix ? 0 : 2 ** (node_cidr_mask - cidr.prefix);
  if (nodes <= room) return [];
  return [
    {
      code: "cidr.too_small",
      path: ["kubernetes_network_config", "pod_ipv4_cidr"],
      message: `has room for ${room} nodes of /${node_cidr_mask} each, but the cluster can have ${nodes}, including surge machines`,
      got: pod_ipv4_cidr,
      allowed: orWider(Math.max(0, node_cidr_mask - Math.ceil(Math.log2(nodes)))),
      fix: "use a wider range, or increase node_cidr_mask",
    },
  ];
}
