// What clusters and addresses count against a quota.
import { type Charge, controlPlaneNodeCharges, workerCharges } from "../../../constructs/iaas/cost/charges.js";
import { withDefaults } from "../../../constructs/spec/defaults.js";
import type { ClusterInput, NodeGroupSpec } from "../../../constructs/spec/gen/spec.js";
import { hasMachines } from "../../../constructs/spec/hosted.js";
import { normalize } from "../../../constructs/spec/normalize.js";
import type { Json } from "../../base/json.js";
import { Refusal } from "./errors.js";
import type { Resource } from "./model.js";
import { type MachineSize, type ProjectSettings, type Quota, quotaNames } from "./project.js";

type Counted = Pick<Resource, "cluster_id" | "kind" | "config" | "applied">;
type Sizes = Pick<ProjectSettings, "machine_sizes">;

export interface Footprint extends Required<Quota> {
  /** Instance types whose CPUs and memory are not known, and so not counted. One entry for each machine pool. */
  readonly unsized: readonly string[];
}

const combine = (all: readonly Partial<Footprint>[], of: (values: readonly number[]) => number): Footprint => ({
  ...(Object.fromEntries(quotaNames.map((name) => [name, of(all.map((one) => one[name] ?? 0))])) as Required<Quota>),
  unsized: all.flatMap(({ unsized = [] }) => unsized),
});

export const sumOf = (all: readonly Partial<Footprint>[]): Footprint => combine(all, (values) => values.reduce((a, b) => a + b, 0));
const largestOf = (all: readonly Footprint[]): Footprint => combine(all, (values) => Math.max(0, ...values));

export function sizeOf(type: string, { machine_sizes: sizes = {} }: Sizes): MachineSize | undefined {
  if (Object.hasOwn(sizes, type)) return sizes[type];
  const [, cpus, mib] = /^local\.cpu([\d.]+)\.mem(\d+)$/.exec(type) ?? /^([\d.]+)x(\d+)$/.exec(type) ?? [];
  return cpus === undefined ? undefined : { cpus: Number(cpus), memory_gib: Number(mib) / 1_024 };
}

const machinesOf = (count: number, each: readonly Charge[], sizes: Sizes): Footprint =>
  sumOf(
    each.map((charge) => {
      if (charge.price === "disks") return { disk_gib: count * charge.count };
      if (!("type" in charge)) return {};
      const size = sizeOf(charge.type, sizes);
      return { machines: count, ...(size ? { cpus: count * size.cpus, memory_gib: count * size.memory_gib } : { unsized: [charge.type] }) };
    }),
  );

// Validation would take far longer, and stored specs have passed it.
const specOf = ({ iaas, version, control_plane }: Json, node_groups: Json = {}) =>
  withDefaults(normalize({ name: "quota", iaas, version, control_plane, node_groups }) as ClusterInput);

function controlPlaneOf(cluster: Json, sizes: Sizes): Footprint {
  const spec = specOf(cluster);
  const { replicas, etcd_volume: etcd } = spec.control_plane;
  if (hasMachines(spec.control_plane)) return machinesOf(replicas, controlPlaneNodeCharges(spec), sizes);
  return sumOf([{ disk_gib: replicas * etcd.size_gib }]);
}

function groupOf(cluster: Json, given: Json, sizes: Sizes): Footprint {
  const spec = specOf(cluster, { group: given });
  const group = spec.node_groups.group as NodeGroupSpec;
  const count = (group.scaling_config.max_size ?? group.scaling_config.desired_size) + group.update_config.max_surge;
  return largestOf(group.instance_types.map((type) => machinesOf(count, workerCharges(spec, group, type), sizes)));
}

/** `resources` must include the cluster of each node group. A resource that is shrinking counts at its old size until that is applied. */
export function footprintOf(resources: readonly Counted[], sizes: Sizes): Footprint {
  const clusters = new Map(resources.flatMap(({ kind, cluster_id: id, config }) => (kind === "cluster" ? [[id, config.spec]] : [])));
  const each = resources.map(({ kind, cluster_id: id, config, applied }): Partial<Footprint> => {
    const specs = applied ? [config.spec, applied.spec] : [config.spec];
    const cluster = clusters.get(id);
    if (kind === "cluster") return { ...largestOf(specs.map((spec) => controlPlaneOf(spec, sizes))), clusters: 1 };
    return kind === "node-group" && cluster ? largestOf(specs.map((spec) => groupOf(cluster, spec, sizes))) : {};
  });
  return sumOf(each);
}

const units: Readonly<Record<keyof Quota, string>> = {
  clusters: "clusters",
  machines: "machines",
  cpus: "CPUs",
  memory_gib: "GiB of memory",
  disk_gib: "GiB of disks",
  addresses: "addresses",
};

/** Only growth is refused, so that an owner above a lowered quota can still shrink. */
export function checkQuota(owner: "project" | "organization", quota: Quota, before: Footprint, after: Footprint): void {
  if ((quota.cpus ?? quota.memory_gib) !== undefined && after.unsized.length > 0 && after.machines > before.machines)
    throw new Refusal(
      "quota",
      `The ${owner} has a quota of CPUs or memory, but the size of ${after.unsized[0]} is not known. Ask the operator to add it to machine_sizes.`,
    );
  for (const what of quotaNames) {
    const limit = quota[what];
    if (limit === undefined || after[what] <= limit || after[what] <= before[what]) continue;
    const hint = what === "clusters" || what === "addresses" ? "" : " A node group counts at its maximum size plus its surge.";
    throw new Refusal(
      "quota",
      `Quota exceeded: the ${owner} would have ${after[what]} ${units[what]}, and may have ${limit}.${hint} Delete some, or ask the operator for a higher quota.`,
    );
  }
}
