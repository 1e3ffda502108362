// Makes the changes of a draft, in the transaction of a request, a preview or a plan.
import { isDeepStrictEqual } from "node:util";
import type { Static, TSchema } from "@sinclair/typebox";
import { upgradeProblem } from "../../../../constructs/spec/version.js";
import type { Json } from "../../../base/json.js";
import { fixedChanges } from "../../../resources/composite/immutable.js";
import { admitCreator } from "../../aws/eks/access-entries.js";
import { checkValues, offered, versionIn } from "../../aws/eks/addons.js";
import { checkTags, paramsOf, subnetId } from "../../aws/eks/views.js";
import type { Change } from "../../clusters/change.js";
import { clusterDefaults, createCluster, resolveVersion, workerVersion } from "../../clusters/lifecycle.js";
import type { Webhook } from "../../clusters/service.js";
import { parsedOrNull, SpecProblems, validateCluster } from "../../clusters/validate.js";
import { withEndpoint } from "../../core/endpoint.js";
import { invalid, Refusal } from "../../core/errors.js";
import { merged } from "../../core/json.js";
import type { Config, Kind, Resource } from "../../core/model.js";
import { valueAt, withValue } from "../../core/paths.js";
import { isLocal, type Project } from "../../core/project.js";
import { type AddonSpec, ClusterSpec, type Draft, fieldsIn, NodeGroupSpec } from "./specs.js";

/** null removes a field. */
const withFields = (schema: TSchema, spec: Json, given: Json): Json =>
  fieldsIn(schema).reduce((next, { path }) => {
    const value = valueAt(given, path);
    return value === undefined ? next : withValue(next, path, value ?? undefined);
  }, spec);

function oneOf(field: string, allowed: readonly string[], wanted: string): string {
  if (allowed.includes(wanted)) return wanted;
  throw invalid(field, `got ${JSON.stringify(wanted)}. Allowed: ${allowed.join(", ") || "none; omit it"}.`);
}

const cloudType = ({ settings: { instance_types: types = {} } }: Project, field: string, name: string | undefined): string | undefined =>
  name === undefined ? undefined : types[oneOf(field, Object.keys(types), name)];

/** The EKS API describes the same cluster from `recorded`. */
function clusterConfig(project: Project, { spec, recorded }: Config, given: Static<typeof ClusterSpec>): Config {
  const { deletion_protection: deletionProtection, control_plane: control, vpc_config: network, ...rest } = given;
  for (const zone of control?.zones ?? []) oneOf("control_plane.zones", project.settings.zones, zone);
  const cidrs = network?.public_access_cidrs;
  if (cidrs && isLocal(project.settings.cluster))
    throw invalid("vpc_config.public_access_cidrs", "the local cloud has no firewall. Omit it.");
  const next = withFields(ClusterSpec, spec, {
    ...rest,
    version: given.version === undefined || given.version === spec.version ? undefined : resolveVersion(given.version),
    control_plane: { ...control, instance_type: cloudType(project, "control_plane.instance_type", control?.instance_type) },
  });
  const open = cidrs && cidrs.length > 0;
  return {
    spec: cidrs ? withEndpoint(next, cidrs) : next,
    recorded: merged(recorded, {
      deletionProtection,
      resourcesVpcConfig: { endpointPublicAccess: open, publicAccessCidrs: open ? cidrs : undefined },
    }),
  };
}

/** Does nothing if the config is as it was applied, so that a draft may name resources that are busy. */
async function revise(change: Change, resource: Resource, config: Config, type: string, given: Json): Promise<void> {
  const same = isDeepStrictEqual(JSON.parse(JSON.stringify(config)), resource.config);
  if (same && resource.status !== "UPDATE_FAILED") return;
  await change.revise(resource, config, { type, params: paramsOf(given) });
}

async function newCluster(change: Change, webhook: Webhook, { name, spec = {}, tags }: Draft): Promise<Resource> {
  const { project } = change;
  const cluster = await createCluster(
    change,
    webhook,
    name,
    clusterConfig(project, clusterDefaults(project.settings), spec),
    checkTags(tags),
  );
  await admitCreator(change, cluster);
  // Its first run creates the parts too.
  return { ...cluster, applied: cluster.config };
}

async function changedCluster(change: Change, { name, spec, tags }: Draft): Promise<Resource> {
  const cluster = await change.cluster(name);
  const config = clusterConfig(change.project, cluster.config, spec ?? {});
  const from = String(cluster.config.spec.version);
  const to = String(config.spec.version);
  const problem = from === to ? null : upgradeProblem(from, to);
  if (problem) throw new SpecProblems([problem]);
  if (spec) {
    const before = parsedOrNull(cluster, []);
    const after = validateCluster({ ...cluster, config }, []);
    const fixed = before ? fixedChanges(before, after) : [];
    if (fixed.length > 0) throw new SpecProblems(fixed);
    await revise(change, cluster, config, from === to ? "ConfigUpdate" : "VersionUpdate", spec);
  }
  if (tags) await change.tag(cluster, checkTags(tags));
  // Its node groups may follow an upgrade in the same run.
  return cluster.applied && from !== to ? { ...cluster, applied: config } : cluster;
}

function groupConfig(project: Project, cluster: Resource, old: Config | undefined, given: Static<typeof NodeGroupSpec>): Config {
  const { zones: allZones, node_group: base = {}, instance_types: types = {} } = project.settings;
  const { instance_type: named = old || base.instance_types ? undefined : Object.keys(types).sort()[0], ...rest } = given;
  for (const zone of given.zones ?? []) oneOf("zones", allZones, zone);
  if (given.disk_size !== undefined && isLocal(project.settings.cluster))
    throw invalid("disk_size", "local machines have no root disk. Omit it.");
  const { min_size: least = 0, max_size: most = 2, desired_size: size = Math.max(least, Math.min(2, most)) } = given.scaling_config ?? {};
  const start: Config = old ?? {
    spec: merged(base, {
      zones: allZones,
      update_config: { max_surge: 1 },
      scaling_config: { min_size: 0, max_size: Math.max(2, size), desired_size: size },
    }),
    recorded: { amiType: "CUSTOM", diskSize: base.disk_size ?? 20, instanceTypes: [], updateConfig: { maxUnavailable: 1 } },
  };
  const keeps = old && (given.version === undefined || given.version === old.spec.version);
  const version = keeps ? undefined : workerVersion(cluster, given.version);
  // Workers may skip minor versions, but not go back.
  const problem = old && version ? upgradeProblem(String(old.spec.version), version) : null;
  if (problem?.code === "version.downgrade") throw new SpecProblems([{ ...problem, message: "is older than the node group's version" }]);
  // In the project's order, so that the order of a request does not move machines.
  const zones = given.zones && allZones.filter((zone) => given.zones?.includes(zone));
  const type = cloudType(project, "instance_type", named);
  const spec = merged(withFields(NodeGroupSpec, start.spec, { ...rest, version, zones }), { instance_types: type && [type] });
  const subnets = old && !zones ? undefined : (spec.zones as readonly string[]).map(subnetId);
  return { spec, recorded: merged(start.recorded, { subnets, diskSize: given.disk_size, instanceTypes: named && [named] }) };
}

function addonConfig(cluster: Resource, name: string, old: Config | undefined, given: Static<typeof AddonSpec>): Config {
  const addon = offered(name, String((cluster.applied ?? cluster.config).spec.version));
  const start = old?.spec ?? {
    addon_name: name,
    addon_version: addon.defaultVersion,
    namespace: addon.namespace,
    resolve_conflicts_on_create: "NONE",
  };
  const spec = merged(start, { addon_version: given.addon_version ? versionIn(addon, given.addon_version) : undefined });
  const values = checkValues(name, given.configuration_values);
  return { spec: values === undefined ? spec : withValue(spec, ["configuration_values"], values || undefined), recorded: {} };
}

async function stageParts<Spec extends Json>(
  change: Change,
  cluster: Resource,
  kind: Extract<Kind, "node-group" | "addon">,
  wanted: Readonly<Record<string, Spec | null>>,
  configOf: (name: string, old: Config | undefined, given: Spec) => Config,
): Promise<void> {
  for (const [name, given] of Object.entries(wanted)) {
    const old = given === null ? await change.part(cluster, kind, name) : await change.findPart(cluster, kind, name);
    if (given === null) {
      if (old) await change.remove(old);
      continue;
    }
    const config = configOf(name, old?.config, given);
    const updates = config.spec.version === old?.config.spec.version ? "ConfigUpdate" : "VersionUpdate";
    if (old) await revise(change, old, config, kind === "addon" ? "AddonUpdate" : updates, given);
    else await change.createPart(cluster, { kind, name, config, tags: {} });
  }
}

/** Returns the cluster. */
export async function stage(change: Change, webhook: Webhook, draft: Draft): Promise<Resource> {
  const cluster = await (draft.create ? newCluster(change, webhook, draft) : changedCluster(change, draft));
  if (cluster.status === "DELETING") throw new Refusal("conflict", `Cluster ${cluster.name} is being deleted.`);
  const { node_groups: groups = {}, addons = {} } = draft;
  await stageParts(change, cluster, "node-group", groups, (_name, old, given) => groupConfig(change.project, cluster, old, given));
  await stageParts(change, cluster, "addon", addons, (name, old, given) => addonConfig(cluster, name, old, given));
  // Only a draft that does nothing but delete skips validation.
  change.removesOnly &&= [...Object.values(groups), ...Object.values(addons)].every((one) => one === null) && !draft.spec;
  return change.cluster(draft.name);
}
