// Adds up what the honest_node_group resources of a cluster take of the account's quotas, because each of them sees only its own spec.
import { clusterUsage, quotaWarning, type Usage, withGroup } from "../../../constructs/iaas/quotas.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { placeOf } from "../../composite/state/paths.js";
import type { Context } from "../../terraform/framework/resource.js";

/**
 * Warnings for the exceeded quotas that the spec's only node group takes more of. They count the groups validated before it, so the last
 * has the total. Like `neighborProblems`, it returns nothing before the provider is configured.
 */
export function groupQuotaWarnings({ oncePerWalk }: Context, spec: ClusterSpec): readonly Problem[] {
  const [group] = Object.values(spec.node_groups);
  if (!oncePerWalk || !group) return [];
  const used = oncePerWalk(`managed/quotas/${placeOf(spec)}/${spec.name}`, () => new Map<string, Usage>());
  return (mappingOf(spec).quotas ?? []).flatMap((quota) => {
    const before = used.get(quota.field) ?? clusterUsage(quota, spec);
    const after = withGroup(before, quota, group);
    used.set(quota.field, after);
    return after.peak > before.peak ? quotaWarning(quota, after, spec) : [];
  });
}
