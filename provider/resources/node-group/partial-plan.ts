// Plan of honest_node_group while one of its inputs, or one of its cluster's, is known only after apply. It never replaces the group.
import { defaultVersion } from "../../../constructs/spec/version.js";
import { nodeGroupInputs } from "../../composite/attributes.js";
import { plainInputs, problemDiagnostics } from "../../composite/input.js";
import { incompletePlanWarning, mustBeKnown, parsePartly, partlyKnown, refusedUnknowns } from "../../composite/unknown-inputs.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { PlanResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { readHandle } from "../composite/handle.js";
import type { NodeGroup } from "./schema.js";

export function planPartlyKnownGroup(prior: NodeGroup | null, proposed: NodeGroup): PlanResponse<NodeGroup> {
  const refuse = (diagnostics: readonly Diagnostic[]): PlanResponse<NodeGroup> => ({ planned: prior ?? proposed, diagnostics });
  const name = known(proposed.name);
  if (name === null) return refuse([mustBeKnown("name", "it is part of the machine names", "name")]);
  const cluster = readHandle(proposed.cluster)?.spec;
  const group = plainInputs(nodeGroupInputs, proposed);
  // A cluster that accepts every group leaves the problems that do not depend on the cluster.
  const anyCluster = { name: "cluster", version: known(proposed.version) ?? defaultVersion, iaas: { preview: {} } };
  const partly = partlyKnown({ ...(cluster ?? anyCluster), node_groups: { [name]: group } });
  const refused = refusedUnknowns(partly, 2);
  if (refused.length > 0) return refuse(refused);
  const problems = (parsePartly(partly).problems ?? []).filter(({ path }) => cluster !== undefined || path[0] === "node_groups");
  if (problems.length > 0) return refuse(problemDiagnostics(problems, ["node_groups", name]));
  if (prior === null) return { planned: { ...proposed, ...(cluster ? { cluster_name: String(cluster.name) } : {}) } };

  const fields = [...(cluster ? [] : ["cluster"]), ...partly.unknowns.map((path) => path.slice(2).join("."))];
  const [first = "cluster"] = fields;
  const isSame = (["name", "original_name"] as const).every((part) => prior[part] === proposed[part]);
  if (!isSame || (cluster && cluster.name !== prior.cluster_name))
    return refuse([mustBeKnown(first, "a new name or cluster may replace the group", first.replace(/\..*/, ""))]);
  return {
    planned: { ...proposed, ...(cluster ? { id: prior.id, cluster_name: prior.cluster_name } : {}) },
    diagnostics: [incompletePlanWarning(`Node group ${name}`, fields)],
  };
}
