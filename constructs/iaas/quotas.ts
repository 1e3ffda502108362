// Compares what a cluster needs with the account's quotas. No cloud is asked: a quota is the cloud's default unless iaas.CLOUD.quotas
// states it, and other clusters of the account are not counted.
import { cloudOf } from "../spec/defaults.js";
import { valueAt } from "../spec/deferred.js";
import type { ClusterSpec, NodeGroupSpec } from "../spec/gen/spec.js";
import { hasMachines } from "../spec/hosted.js";
import type { Problem } from "../spec/problem.js";
import { hasReference, isReference } from "../spec/reference.js";
import { largestSize } from "../spec/rules/autoscaling.js";

/** A control plane node or a worker. */
export interface QuotaMachine {
  readonly type: string;
  readonly isSpot: boolean;
  /** Sizes of the etcd volume, the extra disks and a root disk of a configured size. */
  readonly volumesGib: readonly number[];
}

export interface Quota {
  /** Its key in iaas.CLOUD.quotas. */
  readonly field: string;
  /** In the plural: "servers". */
  readonly unit: string;
  /** What a new account has. */
  readonly initial: number;
  /** How to get more, as an instruction. */
  readonly raise: string;
  readonly perMachine?: (machine: QuotaMachine) => number;
  /** What the control plane and each node group take, whatever their size. */
  readonly perPool?: number;
  readonly ofNetwork?: (spec: ClusterSpec) => number;
  /** Whether it limits the control plane and each node group apart, instead of their sum. */
  readonly limitsEachPool?: true;
}

export interface Usage {
  /** After the first apply. */
  readonly first: number;
  /** With all autoscaled and surge machines. */
  readonly peak: number;
}

export const quotaCode = "quota.exceeded";

/** A reference counts as nothing, so that the result is a lower bound. */
const known = (value: number): number => (hasReference(value) ? 0 : value);

function volumesOf({ disk_size, extra_disks }: Pick<NodeGroupSpec, "disk_size" | "extra_disks">): readonly number[] {
  const sizes = Object.values(extra_disks).map(({ size_gib }) => size_gib);
  return (disk_size === null ? sizes : [disk_size, ...sizes]).map(known);
}

/** Without the node groups. */
export function clusterUsage({ perMachine, perPool = 0, ofNetwork }: Quota, spec: ClusterSpec): Usage {
  const { control_plane: plane } = spec;
  const machine = { type: plane.instance_type, isSpot: false, volumesGib: [known(plane.etcd_volume.size_gib), ...volumesOf(plane)] };
  const machines = hasMachines(plane) ? plane.replicas * (perMachine?.(machine) ?? 0) : 0;
  const first = machines + perPool + (ofNetwork?.(spec) ?? 0);
  // A control plane machine is deleted before its replacement is created.
  return { first, peak: first };
}

export function withGroup(before: Usage, { perMachine, perPool = 0, limitsEachPool }: Quota, group: NodeGroupSpec): Usage {
  const isSpot = group.capacity_type === "SPOT";
  const volumesGib = volumesOf(group);
  const each = Math.max(0, ...group.instance_types.map((type) => perMachine?.({ type, isSpot, volumesGib }) ?? 0));
  const size = known(largestSize(group));
  const fixed = Math.min(size, known(group.scaling_config.desired_size));
  // Terraform's workers and the elastic machines are updated at the same time, each with a surge of its own.
  const maxSurge = known(group.update_config.max_surge);
  const surge = Math.min(fixed, maxSurge) + Math.min(size - fixed, maxSurge);
  const add = (used: number, machines: number): number =>
    limitsEachPool ? Math.max(used, machines * each) : used + machines * each + perPool;
  return { first: add(before.first, known(group.scaling_config.desired_size)), peak: add(before.peak, size + surge) };
}

export function quotaWarning({ field, unit, initial, raise }: Quota, { first, peak }: Usage, spec: ClusterSpec): readonly Problem[] {
  const parent = ["iaas", cloudOf(spec.iaas), "quotas"];
  const path = [...parent, field];
  const stated = (valueAt(spec, path) ?? null) as number | null;
  if (isReference(valueAt(spec, parent)) || hasReference(stated) || stated === -1 || peak <= (stated ?? initial)) return [];
  const needs = `the cluster needs ${first}${peak > first ? `, and up to ${peak} with surge and autoscaled machines` : ""}`;
  const summary = `Quota ${field} is too low for ${peak} ${unit}`;
  const problem = { code: quotaCode, path, summary, fix: `${raise}, and set this field to the quota that you have` };
  return stated === null
    ? [{ ...problem, message: `is not set, and the default quota of ${initial} ${unit} is too low: ${needs}` }]
    : [{ ...problem, message: `is too low: ${needs}`, got: stated, allowed: `${peak} or more` }];
}

export const quotaWarnings = (spec: ClusterSpec, quotas: readonly Quota[] = []): readonly Problem[] =>
  quotas.flatMap((quota) => {
    const usage = Object.values(spec.node_groups).reduce((sum, group) => withGroup(sum, quota, group), clusterUsage(quota, spec));
    return quotaWarning(quota, usage, spec);
  });
