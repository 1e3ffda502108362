// What the scheduled checks mean for a cluster and its node groups.
import { currentConfig, type Health, type Issue, type NodeHealth, objectAt, type PlannedChange, type Resource } from "./model.js";

/** One look at a cluster's Kubernetes API. */
export type Observation =
  | { readonly reachable: false; readonly reason: string }
  /** `group`: the node group's slug; null for a control plane node. */
  | {
      readonly reachable: true;
      readonly nodes: readonly (NodeHealth & { readonly group: string | null })[];
      readonly snapshots: NonNullable<Health["snapshots"]>;
    };

export const unreachableCode = "api-unreachable";
export const notReadyCode = "nodes-not-ready";

/** A status that no request is about to change. */
const atRest = ({ status }: Resource): boolean => status === "ACTIVE" || status === "UPDATE_FAILED";

function wantedNodes(resource: Resource): number {
  const { spec } = currentConfig(resource);
  if (resource.kind === "node-group") return Number(objectAt(spec, "scaling_config").desired_size);
  return Number(objectAt(spec, "control_plane").replicas ?? 1);
}

/** `resource`: the cluster or a node group. While the API is unreachable nothing is known about workers, so groups keep their health. */
export function healthAfter(resource: Resource, seen: Observation): Health | null {
  const own = resource.kind === "cluster";
  if (!seen.reachable) {
    const issue = { code: unreachableCode, message: `The Kubernetes API is not ready: ${seen.reason.slice(0, 500)}` };
    return own ? { nodes: [], ...resource.health, issues: [issue] } : (resource.health ?? null);
  }
  const nodes = seen.nodes.flatMap(({ group, ...node }) => (group === (own ? null : resource.slug) ? [node] : []));
  const ready = nodes.filter((node) => node.ready).length;
  const wanted = wantedNodes(resource);
  const found = { nodes, ...(own ? { snapshots: seen.snapshots } : {}) };
  // During a change, nodes come and go by design.
  if (ready >= wanted || !atRest(resource)) return { ...found, issues: [] };
  const names = nodes.filter((node) => !node.ready).map(({ name }) => name);
  const which = names.length > 0 ? ` NotReady: ${names.slice(0, 10).join(", ")}.` : "";
  const message = `${ready} of ${wanted} ${own ? "control plane nodes" : "nodes"} are Ready.${which}`;
  return { ...found, issues: [{ code: notReadyCode, message }] };
}

/** The errors of its last run, and the findings of the last health check. */
export const issuesOf = (resource: Resource): readonly Issue[] => [...resource.issues, ...(resource.health?.issues ?? [])];

export const isUnhealthy = ({ health }: Resource): boolean => (health?.issues.length ?? 0) > 0;

export const isDegraded = (resource: Resource): boolean => atRest(resource) && isUnhealthy(resource);

/** One line for each object that a plan would change, such as "create cp/a/machine". */
export const changeLines = ({ address, action, blocks }: PlannedChange): readonly string[] =>
  blocks.length > 0 ? blocks.map((block) => `${block.action} ${block.name}`) : [`${action} ${address}`];

/** A machine is gone, or nodes are down and the plan has a remedy, as for a stopped machine or with node_repair_config. */
export const needsRepair = (resource: Resource, { blocks }: PlannedChange): boolean =>
  resource.status === "ACTIVE" &&
  blocks.some(({ name, action }) => name.endsWith("/machine") && (action === "create" || isUnhealthy(resource)));
