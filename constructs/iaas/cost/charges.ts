// What each cloud charges for. Machines are counted from the spec, because an autoscaled group's do not exist yet. Everything else is
// counted from the mapping's resources, so that a second load balancer or NAT gateway cannot be overlooked.
import { build } from "../../blueprint/build.js";
import { rootDiskGib } from "../../blueprint/machine.js";
import { type CloudName, cloudOf } from "../../spec/defaults.js";
import type { ClusterSpec, NodeGroupSpec } from "../../spec/gen/spec.js";
import { awsVendor, k2Vendor } from "../aws/vendor.js";
import { hasPublicInterface } from "../hcloud/settings.js";
import { mapCluster } from "../map.js";
import { mappingOf } from "../registry.js";

export type FlatPrice = "balancers" | "addresses" | "nat_gateways";

/** A quantity of something that has one price. `price` is the field of `pricing`, and `type` the key in it. */
export type Charge =
  | { readonly price: FlatPrice; readonly count: number }
  | { readonly price: "machines" | "spot_machines"; readonly type: string; readonly count: number }
  | { readonly price: "disks"; readonly type: string; readonly count: number };

interface Billing {
  /** Whether a root disk is a volume: "sized" if only one with a configured size is. */
  readonly rootDisk: "included" | "sized" | "always";
  /** The type of a volume for which the spec names none. */
  readonly diskType: string;
  /** Whether a machine gets a public IPv4 address that is not a resource of its own. */
  readonly hasAddress: (spec: ClusterSpec, role: "control-plane" | "worker") => boolean;
}

/** The key of `pricing.disks` on a cloud whose default volume type has no name that honest-paas knows. */
const unnamed = "default";
const plain: Billing = { rootDisk: "included", diskType: unnamed, hasAddress: () => false };
const ec2 = (diskType: string): Billing => ({
  rootDisk: "always",
  diskType,
  // A control plane node's address is an aws_eip.
  hasAddress: (spec, role) => role === "worker" && spec.vpc_config.egress === "public",
});

const billing: Readonly<Partial<Record<CloudName, Billing>>> = {
  aws: ec2(awsVendor.diskType),
  k2: ec2(k2Vendor.diskType),
  kubevirt: { ...plain, rootDisk: "always" },
  openstack: { ...plain, rootDisk: "sized" },
  // Includes the addresses that are hcloud_primary_ip resources.
  hcloud: { ...plain, hasAddress: hasPublicInterface },
};

/** The resource types that have one price each. */
export const pricedTypes: Readonly<Record<string, FlatPrice>> = {
  aws_lb: "balancers",
  aws_eip: "addresses",
  aws_nat_gateway: "nat_gateways",
  hcloud_load_balancer: "balancers",
  honest_local_balancer: "balancers",
  "kubernetes_manifest OvnEip": "addresses",
  "kubernetes_manifest SwitchLBRule": "balancers",
  openstack_lb_loadbalancer_v2: "balancers",
  openstack_networking_floatingip_v2: "addresses",
  openstack_networking_router_v2: "nat_gateways",
};

const billingOf = (spec: ClusterSpec): Billing => billing[cloudOf(spec.iaas)] ?? plain;

type Pool = Pick<NodeGroupSpec, "disk_size" | "extra_disks">;

/** The volumes and the address of one machine. */
function accessories(spec: ClusterSpec, role: "control-plane" | "worker", pool: Pool): readonly Charge[] {
  const { rootDisk, diskType, hasAddress } = billingOf(spec);
  const hasRootVolume = rootDisk === "always" || (rootDisk === "sized" && pool.disk_size !== null);
  return [
    ...(hasRootVolume ? [{ price: "disks", type: diskType, count: pool.disk_size ?? rootDiskGib } as const] : []),
    ...Object.values(pool.extra_disks).map(({ type, size_gib }) => ({ price: "disks", type: type ?? diskType, count: size_gib }) as const),
    ...(hasAddress(spec, role) ? [{ price: "addresses", count: 1 } as const] : []),
  ];
}

export function controlPlaneNodeCharges(spec: ClusterSpec): readonly Charge[] {
  const { instance_type, etcd_volume } = spec.control_plane;
  return [
    { price: "machines", type: instance_type, count: 1 },
    { price: "disks", type: etcd_volume.type ?? billingOf(spec).diskType, count: etcd_volume.size_gib },
    ...accessories(spec, "control-plane", spec.control_plane),
  ];
}

export const workerCharges = (spec: ClusterSpec, group: NodeGroupSpec, instanceType: string): readonly Charge[] => [
  { price: group.capacity_type === "SPOT" ? "spot_machines" : "machines", type: instanceType, count: 1 },
  ...accessories(spec, "worker", group),
];

/** Load balancers, gateways and addresses. */
export function networkCharges(whole: ClusterSpec): readonly Charge[] {
  const spec = { ...whole, node_groups: {} };
  const mapping = mappingOf(spec);
  // A preview has no resources of a cloud.
  if (mapping.standIn) return [{ price: "balancers", count: 1 }];
  return mapCluster(spec, build(spec), mapping).flatMap(({ type, args, data }) => {
    const kind = (args.manifest as { readonly kind: string } | undefined)?.kind;
    const price = data ? undefined : pricedTypes[kind === undefined ? type : `${type} ${kind}`];
    return price === undefined ? [] : [{ price, count: 1 }];
  });
}
