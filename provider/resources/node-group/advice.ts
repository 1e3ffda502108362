// What a node group can be told only once its cluster is known.
import { betterKnown } from "../../../constructs/iaas/capabilities.js";
import { quotaCode } from "../../../constructs/iaas/quotas.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { nodeGroupInputs } from "../../composite/attributes.js";
import { plainInputs, problemDiagnostics, riskWarning } from "../../composite/input.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { readHandle } from "../composite/handle.js";
import { candidateOf, neighborProblems } from "../composite/neighbors.js";
import { groupQuotaWarnings } from "./quotas.js";
import type { NodeGroup } from "./schema.js";

const keyOf = ({ code, path }: Problem): string => JSON.stringify([code, path]);

export function groupAdvice(config: NodeGroup, context: Context): readonly Diagnostic[] {
  const name = known(config.name);
  const cluster = readHandle(config.cluster)?.spec;
  if (name === null || !cluster) return [];
  const candidate = candidateOf({ ...cluster, node_groups: { [name]: plainInputs(nodeGroupInputs, config) } });
  if (!candidate) return [];
  const { spec } = candidate;
  const below = ["node_groups", name];
  const ofCluster = new Set(betterKnown({ ...spec, node_groups: {} }, mappingOf(spec)).map(keyOf));
  const own = [
    ...betterKnown(spec, mappingOf(spec)).filter((problem) => problem.code !== quotaCode && !ofCluster.has(keyOf(problem))),
    ...groupQuotaWarnings(context, spec),
  ];
  const got = known(config.cluster_name);
  const message = "is not the name of the group's cluster";
  const mismatch = { code: "name.mismatch", path: [...below, "cluster_name"], message, got, allowed: `"${spec.name}"`, fix: "remove it" };
  return [
    ...problemDiagnostics(got === null || got === spec.name ? [] : [mismatch], below),
    ...problemDiagnostics(own, below).map((diagnostic, n) => ({
      ...diagnostic,
      ...riskWarning,
      summary: own[n]?.summary ?? riskWarning.summary,
    })),
    ...neighborProblems(context, candidate, name),
  ];
}
