// Warns of node group settings that have the names of EKS's, but cannot have their effect.
import type { ClusterSpec, NodeGroupSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { holdsReference } from "../reference.js";
import { isAutoscaled } from "../rules/autoscaling.js";

type Path = Problem["path"];

export const scalingWarnings = ({ node_groups }: ClusterSpec): readonly Problem[] =>
  Object.entries(node_groups).flatMap(([name, group]) =>
    holdsReference([group.scaling_config, group.autoscaling, group.update_config])
      ? []
      : [floor, ceiling, fallbackTypes, wholeGroupDown].flatMap((rule) => rule(group, ["node_groups", name]) ?? []),
  );

function floor(group: NodeGroupSpec, at: Path): Problem | null {
  const { min_size, desired_size } = group.scaling_config;
  if (!isAutoscaled(group) || min_size >= desired_size) return null;
  return {
    code: "scaling.floor",
    path: [...at, "scaling_config", "min_size"],
    message: `is never reached: the autoscaler does not shrink the group below its desired_size of ${desired_size}`,
    got: min_size,
    fix: "set both to the fewest workers that the group should have",
  };
}

function ceiling(group: NodeGroupSpec, at: Path): Problem | null {
  if (!isAutoscaled(group) || group.scaling_config.max_size > group.scaling_config.desired_size) return null;
  return {
    code: "scaling.fixed",
    path: [...at, "autoscaling"],
    message: "has no effect: max_size equals desired_size, below which the group never shrinks",
    fix: "lower desired_size, or raise max_size",
  };
}

function fallbackTypes(group: NodeGroupSpec, at: Path): Problem | null {
  if (isAutoscaled(group) || group.instance_types.length < 2) return null;
  return {
    code: "field.unused",
    path: [...at, "instance_types", 1],
    message: "has no effect: without autoscaling, every machine has the first type",
    fix: "list one type, or enable autoscaling",
  };
}

/** EKS creates the replacements first. A group of one worker has no other choice without surge. */
function wholeGroupDown({ update_config, scaling_config: { desired_size } }: NodeGroupSpec, at: Path): Problem | null {
  const { max_unavailable: count, max_unavailable_percentage: percentage } = update_config;
  if (desired_size < 2 || ((count ?? 0) < desired_size && percentage !== 100)) return null;
  return {
    code: "update.all",
    path: [...at, "update_config", count === null ? "max_unavailable_percentage" : "max_unavailable"],
    message: "lets a rolling update delete every worker of the group before it creates a replacement",
    got: count ?? percentage,
    fix: "lower it, or use max_surge, which creates the replacements first as EKS does",
  };
}
