// Rejects specs that Hetzner Cloud cannot run, before anything is created.

import { addressAt, contains, parseCidr } from "../../spec/cidr.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import { hasMachines } from "../../spec/hosted.js";
import type { Problem } from "../../spec/problem.js";
import { hasReference } from "../../spec/reference.js";
import { fixedUpTo, rangesFor, workersAtMost } from "../../spec/rules/networks.js";
import { hasPublicInterface, settings } from "./settings.js";

/** Network zones and their locations. Unlisted locations are left for the API to validate. */
const locations: Readonly<Record<string, readonly string[]>> = {
  "eu-central": ["fsn1", "hel1", "nbg1"],
  "us-east": ["ash"],
  "us-west": ["hil"],
  "ap-southeast": ["sin"],
};

const smallestVolumeGib = 10;
const largestVolumeGib = 10_240;
/** Servers and load balancers. */
const mostInNetwork = 100;

export function check(spec: ClusterSpec): readonly Problem[] {
  return [
    ...zones(spec),
    ...endpoint(spec),
    ...(hasMachines(spec.control_plane) ? volumes(spec) : []),
    ...range(spec),
    ...room(spec),
    ...ids(spec),
    ...ineffectiveFirewalls(spec),
  ];
}

function zones(spec: ClusterSpec): readonly Problem[] {
  const { network_zone } = settings(spec);
  const known = Object.entries(locations);
  const wrong = (names: readonly string[], path: Problem["path"]): readonly Problem[] =>
    names.flatMap((location, n) => {
      const zone = known.find(([, members]) => members.includes(location))?.[0];
      if (zone === undefined || zone === network_zone) return [];
      return [
        {
          code: "hcloud.network_zone",
          path: [...path, n],
          message: `is in network zone ${zone}, but the network is in ${network_zone}`,
          got: location,
          allowed: (locations[network_zone] ?? [`locations of ${network_zone}`]).join(", "),
          fix: "choose locations in one network zone, and set iaas.hcloud.network_zone to that zone",
        },
      ];
    });
  return [
    ...wrong(spec.control_plane.zones, ["control_plane", "zones"]),
    ...Object.entries(spec.node_groups).flatMap(([name, { zones: names }]) => wrong(names, ["node_groups", name, "zones"])),
  ];
}

function endpoint(spec: ClusterSpec): readonly Problem[] {
  const { endpoint_public_access, endpoint_private_access, public_access_cidrs } = spec.vpc_config;
  const { public_endpoint } = settings(spec);
  const closed: readonly Problem[] = endpoint_private_access
    ? []
    : [
        {
          code: "cloud.unsupported",
          path: ["vpc_config", "endpoint_private_access"],
          message: 'cannot be false: the cloud "hcloud" does not filter traffic inside a network, so every host in it can reach the API',
          got: false,
          fix: "remove it, and keep other hosts out of the network",
        },
      ];
  if (public_endpoint === "control_planes" && spec.control_plane.mode === "hosted")
    return [
      ...closed,
      {
        code: "cloud.unsupported",
        path: ["iaas", "hcloud", "public_endpoint"],
        message: "needs control plane machines, and a hosted control plane has none",
        got: public_endpoint,
        fix: 'set it to "balancer", or remove it',
      },
    ];
  if (!endpoint_public_access) return closed;
  if (public_endpoint === "control_planes")
    return spec.access.endpoint !== null
      ? closed
      : [
          ...closed,
          {
            code: "field.missing",
            path: ["access", "endpoint"],
            message:
              'is required with iaas.hcloud.public_endpoint "control_planes", because each control plane node has its own public address',
            fix: "set it to https://NAME:6443, where NAME is your DNS name with A records for these addresses (docs/clouds/hetzner.md)",
          },
        ];
  const [range] = public_access_cidrs;
  if (public_access_cidrs.length === 1 && (range === "0.0.0.0/0" || hasReference(range))) return closed;
  return [
    ...closed,
    {
      code: "cloud.unsupported",
      path: ["vpc_config", "public_access_cidrs"],
      message: 'a load balancer on the cloud "hcloud" cannot restrict source addresses',
      got: public_access_cidrs,
      allowed: "only 0.0.0.0/0, or an empty list",
      fix:
        'set iaas.hcloud.public_endpoint to "control_planes" (the nodes\' firewall enforces the ranges), or use 0.0.0.0/0 to expose the ' +
        "API to the internet, or remove it and use the private endpoint, for example over a VPN",
    },
  ];
}

function volumes({ control_plane: { etcd_volume } }: ClusterSpec): readonly Problem[] {
  const { size_gib } = etcd_volume;
  if (size_gib >= smallestVolumeGib && size_gib <= largestVolumeGib) return [];
  return [
    {
      code: "hcloud.volume_size",
      path: ["control_plane", "etcd_volume", "size_gib"],
      message: 'is not a valid volume size on the cloud "hcloud"',
      got: size_gib,
      allowed: `${smallestVolumeGib} to ${largestVolumeGib}`,
      fix: `set it to ${smallestVolumeGib}; docs/clouds/hetzner.md lists the cost`,
    },
  ];
}

const privateRanges = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"].flatMap((text) => parseCidr(text) ?? []);

function range(spec: ClusterSpec): readonly Problem[] {
  const { cidr: text, subnet_id } = spec.vpc_config;
  const cidr = parseCidr(text);
  if (!cidr) return [];
  const path = ["vpc_config", "cidr"];
  if (!privateRanges.some((one) => contains(one, cidr)))
    return [
      {
        code: "hcloud.private",
        path,
        message: 'must be a private range on the cloud "hcloud"',
        got: text,
        allowed: "a range inside 10.0.0.0/8, 172.16.0.0/12 or 192.168.0.0/16",
      },
    ];
  if (subnet_id !== null || hasReference(spec.vpc_config.address_offset)) return [];
  const tooSmall = (message: string, addresses: number): readonly Problem[] =>
    addresses <= cidr.size / 2
      ? []
      : [{ code: "cidr.too_small", path, message: `is too small: ${message}`, got: text, allowed: rangesFor(addresses * 2) }];
  const workers = workersAtMost(spec);
  const fixed = `its lower half must contain the fixed addresses, up to ${addressAt(cidr, fixedUpTo(spec) - 1)}, because the upper half is for workers`;
  // a subnet's first and last addresses are reserved; the first is already counted among the fixed ones
  return [
    ...tooSmall(fixed, fixedUpTo(spec) + 1),
    ...tooSmall(`its upper half has no room for ${workers} workers, including surge`, workers + 2),
  ].slice(0, 1);
}

/** Counts everything attached to the network at once, including surge workers. */
function room(spec: ClusterSpec): readonly Problem[] {
  const all = spec.control_plane.replicas + workersAtMost(spec) + 1;
  if (all <= mostInNetwork) return [];
  return [
    {
      code: "hcloud.network_full",
      path: ["node_groups"],
      message: `need ${all} servers and load balancers at once, including surge, which exceeds the limit of a network on the cloud "hcloud"`,
      got: all,
      allowed: `at most ${mostInNetwork}`,
      fix: "use fewer, larger machines, or several clusters",
    },
  ];
}

function ids({ vpc_config: { network_id, subnet_id, security_group_ids } }: ClusterSpec): readonly Problem[] {
  const wrong = (path: Problem["path"], got: string, allowed: string): readonly Problem[] => [
    { code: "hcloud.id", path, message: 'is not a valid ID on the cloud "hcloud"', got, allowed },
  ];
  return [
    ...(network_id === null || /^\d+$/.test(network_id)
      ? []
      : wrong(["vpc_config", "network_id"], network_id, "the numeric ID of a network (hcloud network list)")),
    ...(subnet_id === null || /^\d+-\d+(\.\d+){3}\/\d+$/.test(subnet_id)
      ? []
      : wrong(["vpc_config", "subnet_id"], subnet_id, "NETWORK_ID-CIDR, such as 4711-10.0.1.0/24")),
    ...security_group_ids.flatMap((id, n) =>
      /^\d+$/.test(id) ? [] : wrong(["vpc_config", "security_group_ids", n], id, "the numeric ID of a firewall (hcloud firewall list)"),
    ),
  ];
}

/** Rejects rules that would have no effect, and replacing the cluster's firewalls. */
function ineffectiveFirewalls(spec: ClusterSpec): readonly Problem[] {
  const { security_rules, security_group_ids, firewall } = spec.vpc_config;
  if (firewall === "own")
    return [
      {
        code: "cloud.unsupported",
        path: ["vpc_config", "firewall"],
        message:
          'is not supported on the cloud "hcloud": the cluster\'s firewalls allow no inbound traffic by default, and rules of several firewalls add up',
        got: firewall,
        fix: "remove it, and list your firewalls in security_group_ids",
      },
    ];
  const none = (role: "control-plane" | "worker"): boolean => !hasPublicInterface(spec, role);
  const message = 'has no effect: a firewall on the cloud "hcloud" filters only the public interface, and these machines have none';
  const fix = 'remove it, or set vpc_config.egress to "public"';
  return [
    ...Object.entries(security_rules).flatMap(([name, { to }]) =>
      (to === "all" ? none("control-plane") && none("worker") : none(to))
        ? [{ code: "firewall.nowhere", path: ["vpc_config", "security_rules", name], message, got: to, fix }]
        : [],
    ),
    ...(security_group_ids.length > 0 && none("control-plane") && none("worker")
      ? [{ code: "firewall.nowhere", path: ["vpc_config", "security_group_ids"], message, got: security_group_ids, fix }]
      : []),
  ];
}
