// Remembers the clusters that `validate` has seen. Terraform hides other resources' attributes during validation, so a node group does not
// know its cluster. It can still get a warning if it is invalid for every cluster in the configuration.

import type { Json } from "../../base/json.js";
import { forGroups } from "../../composite/evaluate.js";
import { parseSpec, problemDiagnostics } from "../../composite/input.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";

interface Seen {
  readonly inputs: Json[];
  /** Some cluster is invalid or has unknown inputs, and a node group may belong to it. */
  unclear: boolean;
}

type Memory = Pick<Context, "once">;
const seenBy = (context: Memory): Seen => context.once<Seen>("managed/clusters-seen", () => ({ inputs: [], unclear: false }));

/** `input` is null if the cluster is invalid or not fully known. */
export function clusterSeen(context: Memory, input: Json | null): void {
  const seen = seenBy(context);
  if (input) seen.inputs.push(input);
  else seen.unclear = true;
}

/** Problems of a node group that every cluster would reject. They are warnings, because the handle may come from another configuration. */
export function refusedByAll(context: Memory, name: string, group: Json): readonly Diagnostic[] {
  const { inputs, unclear } = seenBy(context);
  if (unclear) return [];
  const problemsIn = (input: Json): readonly Diagnostic[] => {
    const { problems = [] } = parseSpec({ ...forGroups(input), node_groups: { [name]: group } });
    return problemDiagnostics(
      problems.filter(({ path }) => path[0] === "node_groups"),
      ["node_groups", name],
    );
  };
  // The search ends at the first cluster that accepts the group. Trying all would make validation quadratic.
  const [oldest] = inputs;
  if (!oldest || inputs.some((input) => problemsIn(input).length === 0)) return [];
  return problemsIn(oldest).map((problem) => ({
    ...problem,
    severity: "warning",
    code: "node-group-incompatible",
    summary: "Node group is invalid for every cluster in this configuration",
    detail: `${problem.detail} The group's cluster is known only at plan time; the plan will fail if it is one of these clusters.`,
  }));
}
