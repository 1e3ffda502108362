// The plan's warning about problems that agents report.

import type { NodeFacts } from "../../cluster/lifecycle/rollout/facts.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";

/** At most one warning for the cluster. Ignores agents that have stopped reporting, because their last report may be outdated. */
export function healthWarnings(cluster: string, nodes: Readonly<Record<string, NodeFacts>>): readonly Diagnostic[] {
  const lines = Object.entries(nodes)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, { health, agentFresh }]) =>
      health && agentFresh && health.problems.length > 0 ? [`${name}: ${health.problems.join("; ")}${hint(health)}`] : [],
    );
  if (lines.length === 0) return [];
  return [
    warning(
      "nodes-unhealthy",
      `Cluster ${cluster} has unhealthy nodes`,
      `${lines.join(". ")}. For the agents' findings and repairs, run: kubectl get events --field-selector involvedObject.kind=Node`,
    ),
  ];
}

const hint = ({ maintenance, selfHeal }: NonNullable<NodeFacts["health"]>): string =>
  maintenance !== null ? ` (in maintenance: ${maintenance})` : selfHeal ? "" : " (self_heal is off, so it is not repaired)";
