// What each cloud charges for. Machines are counted from the spec, because an autoscaled group's do not exist yet. Everything else is
// counted from the mapping's resources, so that a second load balancer or NAT gateway cannot be overlooked.
import { build } from "../../blueprint/build.js";
import { rootDiskGib } from "../../blueprint/machine.js";
import type { ClusterSpec, NodeGroupSpec } from "../../spec/gen/spec.js";
import { mapCluster } from "../map.js";
import { mappingOf, mappings } from "../registry.js";
import { type Billing, type FlatPrice, plainBilling } from "./billing.js";

/** A quantity of something that has one price. `price` is the field of `pricing`, and `type` the key in it. */
export type Charge =
  | { readonly price: FlatPrice; readonly count: number }
  | { readonly price: "machines" | "spot_machines"; readonly type: string; readonly count: number }
  | { readonly price: "disks"; readonly type: string; readonly count: number };

/** One table of resource types for all clouds. */
export const onAllClouds = <Table extends "pricedTypes" | "machineTypes" | "volumeTypes">(table: Table): NonNullable<Billing[Table]> =>
  Object.assign({}, ...Object.values(mappings).map(({ billing }) => billing?.[table]));

/** The resource types that have one price each. */
export const pricedTypes = onAllClouds("pricedTypes");

const billingOf = (spec: ClusterSpec): Billing => mappingOf(spec).billing ?? plainBilling;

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
