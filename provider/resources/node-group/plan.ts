// Validation and plan of honest_node_group.

import { poolName } from "../../../constructs/spec/original-name.js";
import { isAutoscaled } from "../../../constructs/spec/rules/autoscaling.js";
import { defaultVersion } from "../../../constructs/spec/version.js";
import type { Json } from "../../base/json.js";
import { nodeGroupInputs } from "../../composite/attributes.js";
import { evaluateGroup } from "../../composite/evaluate.js";
import { outsideOf } from "../../composite/graph.js";
import { poolOf, rememberedName, rememberedPlacement } from "../../composite/group-memory.js";
import { hasUnknownInput, parseSpec, plainInputs, problemDiagnostics } from "../../composite/input.js";
import { empty, storedInventoryOf } from "../../composite/state/checkpoint.js";
import { checkpointFolderOf } from "../../composite/state/paths.js";
import { parseStoredSpec } from "../../composite/stored-spec.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context, PlanRequest, PlanResponse } from "../../terraform/framework/resource.js";
import { isObject, isUnknown, known } from "../../terraform/framework/value.js";
import { isSettled, sameInputs, stillWaiting } from "../cluster/plan.js";
import { refusedByAll } from "../composite/clusters-seen.js";
import { givenBefore, readHandle } from "../composite/handle.js";
import { importedOther } from "../composite/imported.js";
import { logPath } from "../composite/log-file.js";
import type { VendorFactory } from "../composite/session.js";
import type { Desired } from "../composite/target.js";
import { planWork } from "../composite/work.js";
import { planPartlyKnownGroup } from "./partial-plan.js";
import { poolClash } from "./pools-seen.js";
import type { NodeGroup } from "./schema.js";

export type ParseResult =
  | { readonly wanted: Desired; readonly pool: string; readonly problems?: never }
  | { readonly problems: readonly Diagnostic[]; readonly wanted?: never; readonly pool?: never };

const noAutoscaler = (group: string): Diagnostic =>
  error(
    "autoscaler-missing",
    "The cluster has no autoscaler",
    `Node group ${group} sets autoscaling, but its honest_cluster does not run the Cluster Autoscaler. Add autoscaler = {} to the honest_cluster.`,
    ["autoscaling"],
  );

/** `state`: the group as it exists, whose workers are kept. If it is `value` itself, it is parsed as stored data. */
export function parseGroup(value: NodeGroup, state: NodeGroup | null): ParseResult {
  const handle = readHandle(value.cluster);
  const name = known(value.name);
  if (handle === null || name === null) return { problems: [noHandle] };
  const existing = state?.cluster_name === handle.spec.name ? state : null;
  const parse = value === state ? parseStoredSpec : parseSpec;
  const named = parse(ofCluster(handle.spec, name, value, rememberedName(name, existing)));
  const group = named.spec?.node_groups[name];
  if (group && isAutoscaled(group) && !handle.spec.autoscaler && value !== state) return { problems: [noAutoscaler(name)] };
  const pool = poolName(name, group);
  const placement = group && existing && poolOf(existing) === pool ? rememberedPlacement(group, existing) : null;
  const { spec, problems } = placement ? parse(ofCluster(handle.spec, name, value, rememberedName(name, existing), placement)) : named;
  if (!spec) return { problems: problemDiagnostics(problems, ["node_groups", name]) };
  return { wanted: { ...evaluateGroup(spec, name), outside: handle.outside, known: handle.known, key: `${spec.name}-${pool}` }, pool };
}

const ofCluster = (cluster: Json, name: string, group: NodeGroup, defaults: Json | null = null, overrides: Json | null = null) => ({
  ...cluster,
  node_groups: { [name]: { ...defaults, ...plainInputs(nodeGroupInputs, group), ...overrides } },
});

/**
 * Validates a node group. If the cluster is known (a literal handle, or at the start of a plan), reports every problem. Otherwise reports
 * problems that do not depend on the cluster, and warns if no cluster in the configuration accepts the group.
 */
export function groupProblems(config: NodeGroup, context: Context): readonly Diagnostic[] {
  const name = known(config.name) ?? "group";
  const handle = readHandle(config.cluster);
  if (handle !== null) return problemDiagnostics(parseSpec(ofCluster(handle.spec, name, config)).problems ?? [], ["node_groups", name]);
  const group = plainInputs(nodeGroupInputs, config);
  const alone = { name: "cluster", version: group.version ?? defaultVersion, iaas: { preview: {} }, node_groups: { [name]: group } };
  const { problems = [] } = parseSpec(alone);
  const wrong = problemDiagnostics(
    problems.filter(({ path }) => path[0] === "node_groups"),
    ["node_groups", name],
  );
  return wrong.length > 0 ? wrong : refusedByAll(context, name, group);
}

export async function planNodeGroup(
  { prior, proposed }: PlanRequest<NodeGroup>,
  context: Context,
  vendorFactory: VendorFactory,
): Promise<PlanResponse<NodeGroup>> {
  if (proposed === null) return { planned: null };
  const refuse = (diagnostics: readonly Diagnostic[]): PlanResponse<NodeGroup> => ({ planned: prior ?? proposed, diagnostics });
  const isPartlyKnown = hasUnknownInput(nodeGroupInputs, proposed) || isUnknown(proposed.name) || isHandleUnknown(proposed);
  if (isPartlyKnown) return planPartlyKnownGroup(prior, proposed);
  const { wanted, pool, problems } = parseGroup(proposed, prior);
  if (!wanted) return refuse(problems);
  const { spec } = wanted;
  const name = known(proposed.name) ?? "";
  const other = prior !== null && (prior.cluster_name !== spec.name || poolOf(prior) !== pool);
  const renamed = prior !== null && prior.name !== name;
  const foreign = prior && (other || renamed) ? importedOther(prior, "group", `${spec.name}:${name}`) : [];
  if (foreign.length > 0) return refuse(foreign);
  const clash = poolClash(context, checkpointFolderOf(spec, wanted.key), name, pool);
  if (clash.length > 0) return refuse(clash);
  // With an entirely unknown handle, existing machines could not be compared, so use the previous one.
  const judged =
    prior === null || other || wanted.known ? wanted : { ...wanted, outside: givenBefore(prior.cluster, outsideOf(wanted.resources)) };
  const work = await planWork(judged, other ? empty : storedInventoryOf(prior), context, vendorFactory);
  if (work.diagnostics.some((d) => d.severity === "error")) return refuse(work.diagnostics);
  const same = prior !== null && !other && !renamed && sameInputs(nodeGroupInputs, prior, proposed) && sameCluster(prior, proposed);
  if (prior && same && isSettled(prior, work)) {
    const timeouts = proposed.timeouts;
    return { planned: { ...prior, timeouts }, diagnostics: [...work.diagnostics, ...stillWaiting(spec.name, work)] };
  }
  const planned: NodeGroup = {
    ...proposed,
    id: `${spec.name}:${pool}`,
    cluster_name: spec.name,
    ...work.outcome,
    log: logPath(wanted.key),
  };
  const moved = other ? { replace: [prior.cluster_name === spec.name ? "original_name" : "cluster"] } : {};
  return { planned, diagnostics: work.diagnostics, ...moved };
}

const isHandleUnknown = ({ cluster }: NodeGroup): boolean => isUnknown(isObject(cluster) ? cluster.spec : cluster);

/** Whether the cluster's handle is unchanged. */
const sameCluster = (prior: NodeGroup, proposed: NodeGroup): boolean =>
  (["spec", "trust"] as const).every((part) => partOf(prior, part) !== null && partOf(prior, part) === partOf(proposed, part));
const partOf = (value: NodeGroup, part: "spec" | "trust"): string | null => known(known(value.cluster)?.[part]);

const noHandle = error(
  "cluster-handle-unknown",
  "The node group has no cluster",
  "cluster or name is not set. Set cluster to honest_cluster.NAME.handle, and give the group a name.",
  ["cluster"],
);
