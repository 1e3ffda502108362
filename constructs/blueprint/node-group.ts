// Workers are identified by group, zone and ordinal within the zone. A worker and its replacement can run at the same time, so a worker
// has no fixed address or disk.

import type { ClusterSpec, NodeGroupSpec } from "../spec/gen/spec.js";
import { poolName } from "../spec/original-name.js";
import { computed, hasReference, isListMark } from "../spec/reference.js";
import { isAutoscaled } from "../spec/rules/autoscaling.js";
import type { Block } from "./block.js";
import type { Member, NodeGroup } from "./blueprint.js";
import { buildPool } from "./build-pool.js";
import { cloudLabels } from "./cloud-labels.js";
import { gpuLabels, gpuRuntime, gpuTaints } from "./gpu.js";
import { extraDisks, machineSpec } from "./machine.js";
import { revisionOf } from "./machine-spec.js";
import { workerId, workerName } from "./names.js";
import type { Layout } from "./network.js";
import { countsPerZone, isPlacedExactly } from "./spread.js";

const effects = { NO_SCHEDULE: "NoSchedule", PREFER_NO_SCHEDULE: "PreferNoSchedule", NO_EXECUTE: "NoExecute" } as const;

export function buildNodeGroup(
  spec: ClusterSpec,
  name: string,
  layout: Layout,
): { readonly group: NodeGroup; readonly blocks: readonly Block[] } {
  const wanted = spec.node_groups[name];
  if (!wanted) throw new TypeError(`no group ${name}`);
  const pool = poolName(name, wanted);
  const counts = countsPerZone(wanted.zones, wanted.scaling_config.desired_size, wanted.workers_per_zone ?? {});
  const workers = [...counts].flatMap(([zone, count]) =>
    Array.from({ length: count }, (_, ordinal) => worker(spec, layout, pool, wanted, zone, ordinal)),
  );
  const maxSurge = wanted.update_config.max_surge;
  const maxUnavailable = unavailableAtMost(wanted);
  return {
    group: {
      name: pool,
      spreadOver: isPlacedExactly(wanted) ? [] : wanted.zones,
      maxSurge,
      maxUnavailable,
      repairAfterMinutes: repairAfter(wanted),
      workers,
      ...(isAutoscaled(wanted) ? { elastic: buildPool(wanted, (zone) => worker(spec, layout, pool, wanted, zone, 0), layout) } : {}),
    },
    blocks: workers.map((member) => ({
      kind: "machine",
      id: member.machine,
      name: member.name,
      role: "worker",
      successorFirst: member.successorFirst,
      zone: member.zone,
      subnet: layout.placeIn(member.zone).subnet,
      address: null,
      addressBlock: null,
      disks: [],
      extraDisks: extraDisks(wanted.extra_disks),
    })),
  };
}

/** A percentage rounds down, as in a Deployment, but to no fewer than one worker and no more than max_unavailable allows. */
function unavailableAtMost({ update_config, scaling_config }: NodeGroupSpec): number | null {
  const { max_unavailable, max_unavailable_percentage: percentage } = update_config;
  if (percentage === null) return max_unavailable;
  if (hasReference(percentage)) return computed`min(100, max(1, floor(${scaling_config.desired_size} * ${percentage} / 100)))`;
  return Math.min(100, Math.max(1, Math.floor((scaling_config.desired_size * percentage) / 100)));
}

const repairAfter = ({ node_repair_config: { enabled, min_repair_wait_time_mins } }: NodeGroupSpec): number | null =>
  hasReference(enabled) ? computed`(${enabled} ? ${min_repair_wait_time_mins} : null)` : enabled ? min_repair_wait_time_mins : null;

function taintOf({ key, value, effect }: NodeGroupSpec["taint"][number]): string {
  const assignment: string = hasReference(value) ? computed`(${value} == "" ? "" : ${`=${value}`})` : value && `=${value}`;
  return `${key}${assignment}:${hasReference(effect) ? computed`lookup(${effects}, ${effect}, ${effect})` : effects[effect]}`;
}

function worker(spec: ClusterSpec, layout: Layout, group: string, wanted: NodeGroupSpec, zone: string, ordinal: number): Member {
  const id = workerId(group, zone, ordinal);
  const name = workerName(spec.name, group, zone, ordinal);
  const [instanceType] = wanted.instance_types;
  if (instanceType === undefined) throw new TypeError("validated spec has no instance type");
  const general = machineSpec(spec, {
    pool: group,
    name,
    role: "worker",
    version: wanted.version,
    flags: wanted.component_flags,
    instanceType: isListMark(instanceType) ? computed`${wanted.instance_types}[0]` : instanceType,
    image: wanted.image,
    diskGib: wanted.disk_size,
    parts: wanted.user_data_parts,
    extraDisks: wanted.extra_disks,
  });
  const machine = { ...general, ...gpuRuntime(wanted) };
  return {
    id,
    name,
    pool: group,
    role: "worker",
    zone,
    spec: machine,
    release: revisionOf(machine),
    machine: `${id}/machine`,
    labels: { ...cloudLabels(spec, machine, zone), ...wanted.labels, ...gpuLabels(wanted), "topology.kubernetes.io/zone": zone },
    taints: [...wanted.taint.map(taintOf), ...gpuTaints(wanted)],
    gpuResource: wanted.gpu?.resource_name ?? null,
    drainTimeoutSec: wanted.drain_timeout_sec,
    successorFirst: wanted.update_config.max_surge > 0,
    endpointAddress: layout.placeIn(zone).endpoint,
  };
}
