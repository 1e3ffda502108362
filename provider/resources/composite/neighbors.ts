// Checks what no single honest_cluster or honest_node_group shows: names that two of them share, and node groups that fit the cluster's
// ranges only one by one. Terraform validates each resource instance once in a plan, so the later of two reports the problem.
import { collisions, type Tenant, tenantOf } from "../../../constructs/iaas/collisions.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { certainProblems } from "../../../constructs/spec/deferred.js";
import type { ClusterSpec, NodeGroupSpec } from "../../../constructs/spec/gen/spec.js";
import { parse } from "../../../constructs/spec/parse.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { holdsReference } from "../../../constructs/spec/reference.js";
import { networkRules, workersAtMost } from "../../../constructs/spec/rules/networks.js";
import { subnetRules, workersIn } from "../../../constructs/spec/rules/subnets.js";
import type { Json } from "../../base/json.js";
import { problemDiagnostics } from "../../composite/input.js";
import { partlyKnown } from "../../composite/unknown-inputs.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";

/** Peak numbers of workers in the node groups seen so far. */
interface Load {
  total: number;
  readonly byZone: Map<string, number>;
  reported: boolean;
}

export interface Candidate {
  /** Has a reference for each unknown value. */
  readonly spec: ClusterSpec;
  readonly isKnown: boolean;
}

/** null if the input is invalid, which validation or the plan reports. */
export function candidateOf(given: Json): Candidate | null {
  const { input, unknowns } = partlyKnown(given);
  const { spec } = parse(input);
  return spec ? { spec, isKnown: unknowns.length === 0 } : null;
}

/**
 * `group`: the name of the spec's only node group, or null for the cluster itself. Returns nothing before the provider is configured:
 * until then, Terraform also validates blocks whose `count` will be 0.
 */
export function neighborProblems({ oncePerWalk }: Context, candidate: Candidate | null, group: string | null): readonly Diagnostic[] {
  if (!oncePerWalk || !candidate) return [];
  const { spec, isKnown } = candidate;
  const seen = oncePerWalk<Tenant[]>("managed/tenants", () => []);
  // A spec with unknown values may not map to resources yet. The apply validates it again.
  const tenant = isKnown ? tenantOf(spec, group) : { ...tenantOf(spec, group), names: () => new Set<string>() };
  const found = certainProblems(collisions(tenant, seen), spec);
  seen.push(tenant);
  const below = group === null ? [] : ["node_groups", group];
  const named = (problem: Problem): Problem => (group === null ? problem : { ...problem, path: [...below, "name"] });
  // Two resources of one name would share a checkpoint and adopt or delete each other's objects.
  const duplicate = found.find(({ code }) => code === "name.duplicate");
  if (duplicate) return problemDiagnostics([named(duplicate)], below);
  const load = oncePerWalk<Load>(`managed/load/${tenant.place}/${spec.name}`, () => ({ total: 0, byZone: new Map(), reported: false }));
  return [
    ...asWarnings(problemDiagnostics(found.map(named), below), "cluster-collision", "Collision with another cluster or node group"),
    ...asWarnings(
      problemDiagnostics(overflow(spec, load), below),
      "node-groups-too-large",
      "The node groups together do not fit the cluster",
    ),
  ];
}

const asWarnings = (all: readonly Diagnostic[], code: string, summary: string): readonly Diagnostic[] =>
  all.map((diagnostic) => ({ ...diagnostic, severity: "warning", code, summary }));

/** Adds the spec's node group to `load`, and runs the spec's own rules on stand-in groups of the summed sizes. */
function overflow(spec: ClusterSpec, load: Load): readonly Problem[] {
  const [group] = Object.values(spec.node_groups);
  if (!group || load.reported || holdsReference([group.scaling_config, group.update_config, group.zones])) return [];
  load.total += workersAtMost(spec);
  for (const zone of group.zones) load.byZone.set(zone, (load.byZone.get(zone) ?? 0) + workersIn(spec, zone));
  const sized = (desired_size: number, zones: readonly string[]): NodeGroupSpec => ({
    ...group,
    zones,
    scaling_config: { ...group.scaling_config, desired_size },
    update_config: { ...group.update_config, max_surge: 0 },
  });
  const whole = { ...spec, node_groups: { all: sized(load.total, group.zones) } };
  const zonal = { ...spec, node_groups: Object.fromEntries([...load.byZone].map(([zone, size]) => [zone, sized(size, [zone])])) };
  const found = [...networkRules(whole), ...subnetRules(zonal), ...(mappingOf(spec).check?.(whole) ?? [])].filter(({ code }) =>
    ["cidr.too_small", "hcloud.network_full"].includes(code),
  );
  load.reported = found.length > 0;
  return certainProblems(found, spec);
}
