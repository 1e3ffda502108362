// Splits a spec between the two managed resources. The cluster is the spec without node groups; a node group is what adding that group
// contributes. Together they have the same resources as the constructs.
import type { Blueprint, Member } from "../../constructs/blueprint/blueprint.js";
import { build } from "../../constructs/blueprint/build.js";
import { mapCluster } from "../../constructs/iaas/map.js";
import { mappingOf } from "../../constructs/iaas/registry.js";
import type { VendorResource } from "../../constructs/iaas/resource.js";
import { withDefaults } from "../../constructs/spec/defaults.js";
import type { ClusterInput, ClusterSpec } from "../../constructs/spec/gen/spec.js";
import { withoutShards } from "../../constructs/spec/hosted.js";
import { poolName } from "../../constructs/spec/original-name.js";
import type { Json } from "../base/json.js";
import { outsideOf } from "./graph.js";

export interface Evaluated {
  readonly spec: ClusterSpec;
  readonly blueprint: Blueprint;
  readonly resources: readonly VendorResource[];
  /** The machines among the resources. */
  readonly members: readonly Member[];
}

/** The cluster with all its node groups, as the constructs create it. */
export const evaluateWhole = (spec: ClusterSpec): Omit<Evaluated, "members"> => {
  const blueprint = build(spec);
  return { spec, blueprint, resources: mapCluster(spec, blueprint, mappingOf(spec)) };
};

export function evaluateCluster(spec: ClusterSpec): Evaluated {
  const all = evaluateWhole({ ...spec, node_groups: {} });
  return { ...all, members: all.blueprint.controlPlanes };
}

export function evaluateGroup(spec: ClusterSpec, group: string): Evaluated {
  const { blueprint, resources } = evaluateWhole(spec);
  // Resources shared by all groups belong to the cluster. Data sources can be read by both.
  const clusters = new Set(evaluateWhole({ ...spec, node_groups: {} }).resources.map(({ name }) => name));
  const own = resources.filter(({ name, data }) => data || !clusters.has(name));
  const members = blueprint.groups
    .filter(({ name }) => name === poolName(group, spec.node_groups[group]))
    .flatMap(({ workers }) => workers);
  return { spec, blueprint, resources: own, members };
}

/** Fields that workers do not depend on. Passing them to node groups would cause needless diffs. */
const notForGroups: readonly string[] = [
  "backup",
  "restore",
  "deletion_protection",
  "on_destroy",
  "access_config",
  "encryption_config",
  "enabled_cluster_log_types",
  "audit",
  "workload_identity",
  "addons",
  "node_groups",
];

export const forGroups = (input: Json): Json =>
  withoutShards(Object.fromEntries(Object.entries(input).filter(([name]) => !notForGroups.includes(name)))) as Json;

/** The cluster's attributes that a node group may reference, by resource name. */
export function neededByGroups(spec: ClusterSpec, input: Json): Readonly<Record<string, readonly string[]>> {
  const { instance_type, image, zones: ours } = spec.control_plane;
  // One worker per zone, because each zone may have its own subnet.
  const zones = [...new Set([...ours, ...Object.keys(spec.vpc_config.subnets)])];
  const autoscaling = spec.autoscaler ? { autoscaling: { enabled: true } } : {};
  const sample = { scaling_config: { desired_size: zones.length }, instance_types: [instance_type], image, zones, ...autoscaling };
  // Not validated: the sample group is never created, so it needs neither free addresses nor a valid name.
  const withGroup = withDefaults({ ...forGroups(input), node_groups: { sample } } as unknown as ClusterInput);
  return outsideOf(evaluateGroup(withGroup, "sample").resources);
}
