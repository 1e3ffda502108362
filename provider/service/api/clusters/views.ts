// Clusters, node groups and addons as /api/v1 shows them. A spec shows only the fields that a tenant can set.
import { type Static, type TSchema, Type } from "@sinclair/typebox";
import { estimateCost } from "../../../../constructs/iaas/cost/estimate.js";
import type { ClusterSpec as Parsed } from "../../../../constructs/spec/gen/spec.js";
import { parse } from "../../../../constructs/spec/parse.js";
import type { Json } from "../../../base/json.js";
import { parsedOrNull } from "../../clusters/validate.js";
import { isDegraded, issuesOf } from "../../core/health.js";
import { currentConfig, type Resource } from "../../core/model.js";
import { valueAt, withValue } from "../../core/paths.js";
import { isLocal, type Project } from "../../core/project.js";
import type { Answer } from "../route.js";
import { nullable, object, oneOf, Time } from "../schemas.js";
import { AddonSpec, ClusterSpec, fieldsIn, NodeGroupSpec, Tags } from "./specs.js";

export const Issue = object({ code: Type.String(), message: Type.String() }, { title: "Issue" });

const statuses = ["CREATING", "ACTIVE", "DEGRADED", "UPDATING", "DELETING", "CREATE_FAILED", "UPDATE_FAILED", "DELETE_FAILED"] as const;

const common = {
  name: Type.String(),
  status: oneOf(statuses, { title: "Status" }),
  issues: Type.Array(Issue, { description: "The errors of its last run, and the findings of the last health check." }),
  drift: Type.Array(Type.String(), { description: "What the last drift check would change." }),
  tags: Tags,
  created_at: Time,
  modified_at: Time,
};
const ReadyNodes = nullable(Type.Integer({ description: "By the last health check; null before the first." }));

export const NodeGroup = object({ ...common, spec: NodeGroupSpec, ready_nodes: ReadyNodes }, { title: "NodeGroup" });
export const Addon = object({ ...common, spec: AddonSpec }, { title: "Addon" });

export const Cost = object(
  {
    currency: Type.String(),
    monthly: nullable(Type.Number({ description: "For 730 hours at today's prices and the desired sizes." })),
    unpriced: Type.Array(Type.String(), { description: "The prices that the estimate lacks." }),
  },
  { title: "Cost" },
);

export const Cluster = object(
  {
    ...common,
    spec: ClusterSpec,
    mode: oneOf(["dedicated", "hosted"]),
    endpoint: nullable(Type.String()),
    certificate_authority: nullable(Type.String({ description: "Base64 of the PEM bundle." })),
    availability: nullable(Type.Number({ description: "The share of health checks in the last 30 days that found the API ready." })),
    cost: nullable(Cost),
    node_groups: Type.Array(NodeGroup),
    addons: Type.Array(Addon),
  },
  { title: "Cluster", description: "A spec shows a change once it is applied." },
);

/** The project's name for a cloud's instance type. */
export const typeNameIn =
  ({ settings }: Project) =>
  (type: string): string =>
    Object.entries(settings.instance_types ?? {}).find(([, own]) => own === type)?.[0] ?? type;

const listed = (schema: TSchema, spec: unknown): Json =>
  fieldsIn(schema).reduce<Json>((shown, { path }) => withValue(shown, path, valueAt(spec, path) ?? undefined), {});

const commonOf = (resource: Resource) => ({
  name: resource.name,
  status: resource.status === "ACTIVE" && isDegraded(resource) ? ("DEGRADED" as const) : resource.status,
  issues: issuesOf(resource).map(({ code, message }) => ({ code, message })),
  drift: resource.drift ?? [],
  tags: resource.tags,
  created_at: resource.created_at.toISOString(),
  modified_at: resource.modified_at.toISOString(),
});

export function groupView(project: Project, group: Resource): Answer<Static<typeof NodeGroup>> {
  const { spec } = currentConfig(group);
  const [type] = (spec.instance_types as readonly string[] | undefined) ?? [];
  return {
    ...commonOf(group),
    spec: listed(NodeGroupSpec, { ...spec, instance_type: type && typeNameIn(project)(type) }),
    ready_nodes: group.health?.nodes.filter(({ ready }) => ready).length ?? null,
  };
}

export const addonView = (addon: Resource): Answer<Static<typeof Addon>> => ({
  ...commonOf(addon),
  spec: listed(AddonSpec, currentConfig(addon).spec),
});

/** `pricing`: the operator's prices, as in a spec. */
export function costOf(spec: Parsed | null, pricing: Json | null): Answer<Static<typeof Cost>> | null {
  // Parsing gives the prices their defaults.
  const prices = spec && pricing && parse({ name: "prices", version: spec.version, iaas: { local: {} }, pricing }).spec?.pricing;
  const cost = spec && prices ? estimateCost({ ...spec, pricing: prices }) : null;
  return cost && { currency: cost.currency, monthly: cost.min, unpriced: cost.unpriced };
}

export const asApplied = (resource: Resource): Resource => ({ ...resource, config: currentConfig(resource) });

/** The tenant's fields with their defaults. */
export function clusterSpecView(project: Project, { config }: Resource, parsed: Parsed | null): Static<typeof ClusterSpec> {
  const spec = listed(ClusterSpec, { ...(parsed ?? config.spec), deletion_protection: config.recorded.deletionProtection === true });
  const typePath = ["control_plane", "instance_type"];
  const type = parsed?.control_plane.mode === "hosted" ? undefined : valueAt(spec, typePath);
  const named = withValue(spec, typePath, typeof type === "string" ? typeNameIn(project)(type) : undefined);
  if (isLocal(project.settings.cluster)) return withValue(named, ["vpc_config"], undefined);
  return parsed?.vpc_config.endpoint_public_access === false ? withValue(named, ["vpc_config", "public_access_cidrs"], []) : named;
}

export interface Figures {
  readonly pricing: Json | null;
  readonly availability: number | null;
}

export function clusterView(
  project: Project,
  cluster: Resource,
  parts: readonly Resource[],
  figures: Figures,
): Answer<Static<typeof Cluster>> {
  const parsed = parsedOrNull(asApplied(cluster), parts.map(asApplied));
  return {
    ...commonOf(cluster),
    spec: clusterSpecView(project, asApplied(cluster), parsed),
    mode: valueAt(currentConfig(cluster).spec, ["control_plane", "mode"]) === "hosted" ? "hosted" : "dedicated",
    endpoint: cluster.outputs.endpoint ?? null,
    certificate_authority: cluster.outputs.certificateAuthority ?? null,
    availability: figures.availability,
    cost: costOf(parsed, figures.pricing),
    node_groups: parts.filter(({ kind }) => kind === "node-group").map((group) => groupView(project, group)),
    addons: parts.filter(({ kind }) => kind === "addon").map(addonView),
  };
}
