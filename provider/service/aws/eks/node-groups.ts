// The operations on node groups.
import { upgradeProblem } from "../../../../constructs/spec/version.js";
import type { Json } from "../../../base/json.js";
import { minorOf, workerVersion } from "../../clusters/lifecycle.js";
import { SpecProblems } from "../../clusters/validate.js";
import { invalid } from "../../core/errors.js";
import { isDegraded } from "../../core/health.js";
import { merged } from "../../core/json.js";
import { type Config, currentConfig, objectAt, type Resource } from "../../core/model.js";
import { isLocal, type Project } from "../../core/project.js";
import type { Inputs } from "../gen/eks.js";
import type { Operations } from "../operation.js";
import { arnOf, checkName, checkTags, epoch, healthOf, paramsOf, updateView, zonesOf } from "./views.js";

type Create = Inputs["CreateNodegroup"];
type Taint = NonNullable<Create["taints"]>[number];
type UpdateConfig = NonNullable<Create["updateConfig"]>;

const taintsOf = (spec: Json): readonly Taint[] => (spec.taint as readonly Taint[] | undefined) ?? [];

function groupView(cluster: Resource, group: Resource, region: string): Json {
  const { spec, recorded } = currentConfig(group);
  const { min_size: minSize, max_size: maxSize, desired_size: desiredSize } = objectAt(spec, "scaling_config");
  return {
    nodegroup: {
      ...recorded,
      overrides: undefined,
      nodegroupName: group.name,
      nodegroupArn: arnOf(region, cluster, group),
      clusterName: cluster.name,
      tags: group.tags,
      createdAt: epoch(group.created_at),
      modifiedAt: epoch(group.modified_at),
      version: minorOf(spec.version),
      releaseVersion: spec.version,
      capacityType: spec.capacity_type ?? "ON_DEMAND",
      scalingConfig: { minSize, maxSize, desiredSize },
      labels: objectAt(spec, "labels"),
      taints: taintsOf(spec),
      nodeRepairConfig: spec.node_repair_config && { enabled: objectAt(spec, "node_repair_config").enabled },
      // EKS has no status for a failed update, and a group that is not as it was asked to be is not healthy.
      status: group.status === "UPDATE_FAILED" || isDegraded(group) ? "DEGRADED" : group.status,
      health: healthOf(group, group.status === "CREATE_FAILED" ? "NodeCreationFailure" : "InternalFailure"),
      resources: { autoScalingGroups: [] },
    },
  };
}

/** By default EKS starts replacements before it drains, which the spec calls surge. */
function rollout({ maxUnavailable, maxUnavailablePercentage: percentage, updateStrategy }: UpdateConfig, size: number): Json {
  if (maxUnavailable !== undefined && percentage !== undefined)
    throw invalid("updateConfig", "set only one of maxUnavailable and maxUnavailablePercentage.");
  const count = maxUnavailable ?? Math.min(100, Math.max(1, Math.floor((size * (percentage ?? 0)) / 100)));
  return updateStrategy === "MINIMAL" ? { max_unavailable: count } : { max_surge: count };
}

/** Applies the fields that CreateNodegroup and UpdateNodegroupConfig share. */
function withSettings(config: Config, input: Pick<Create, "scalingConfig" | "updateConfig" | "nodeRepairConfig">): Config {
  const { minSize: min_size, maxSize: max_size, desiredSize: desired_size } = input.scalingConfig ?? {};
  const enabled = input.nodeRepairConfig?.enabled;
  const spec = merged(config.spec, {
    scaling_config: { min_size, max_size, desired_size },
    ...(enabled === undefined ? {} : { node_repair_config: { enabled } }),
  });
  const given = input.updateConfig ?? {};
  const before = objectAt(config.recorded, "updateConfig");
  const counted = given.maxUnavailable !== undefined || given.maxUnavailablePercentage !== undefined;
  const updateConfig = merged(counted ? { updateStrategy: before.updateStrategy } : before, given);
  const size = Number(objectAt(spec, "scaling_config").desired_size);
  return { spec: { ...spec, update_config: rollout(updateConfig, size) }, recorded: { ...config.recorded, updateConfig } };
}

function instanceTypes({ settings }: Project, wanted: readonly string[]): readonly string[] {
  const offered = settings.instance_types ?? {};
  return wanted.map((name) => {
    if (Object.hasOwn(offered, name)) return String(offered[name]);
    throw invalid(
      "instanceTypes",
      `got ${JSON.stringify(name.slice(0, 100))}. Allowed: ${Object.keys(offered).join(", ") || "none; omit it"}.`,
    );
  });
}

/** EKS has no field for warnings. This one is only in the answer to the create, because the group is healthy. */
function typeWarning({ instanceTypes: [first, ...others] = [] }: Create): Json {
  const message = `Warning: unlike in EKS, all machines have the first of instanceTypes, ${first}, even if it is sold out. (instance-types-unused)`;
  return others.length === 0 ? {} : { health: { issues: [{ code: "Unknown", message, resourceIds: [] }] } };
}

function versionFor(cluster: Resource, { version, releaseVersion }: Pick<Create, "version" | "releaseVersion">): string {
  const patch = workerVersion(cluster, version);
  if (releaseVersion !== undefined && releaseVersion !== patch)
    throw invalid("releaseVersion", `got ${JSON.stringify(releaseVersion.slice(0, 40))}. Allowed for this version: ${patch}.`);
  return patch;
}

function newConfig(input: Create, cluster: Resource, project: Project): Config {
  const { node_group: base = {}, instance_types: offered = {} } = project.settings;
  if (input.subnets.length === 0) throw invalid("subnets", "must name at least one subnet.");
  // Without a choice, the operator's own default applies, or else the first name in alphabetical order.
  const byDefault = base.instance_types ? [] : Object.keys(offered).sort().slice(0, 1);
  const types = input.instanceTypes?.length ? input.instanceTypes : byDefault;
  const { desiredSize = Math.max(2, input.scalingConfig?.minSize ?? 0), maxSize } = input.scalingConfig ?? {};
  const size = Math.min(desiredSize, input.scalingConfig?.desiredSize ?? maxSize ?? desiredSize);
  const spec = merged(base, {
    version: versionFor(cluster, input),
    zones: zonesOf(project, "subnets", input.subnets),
    instance_types: types.length > 0 ? instanceTypes(project, types).slice(0, 1) : undefined,
    disk_size: isLocal(project.settings.cluster) ? undefined : input.diskSize,
    capacity_type: input.capacityType,
    labels: input.labels,
    taint: input.taints,
    scaling_config: { min_size: Math.min(1, size), max_size: Math.max(2, size), desired_size: size },
  });
  const { subnets, nodeRole, amiType = "CUSTOM", diskSize = base.disk_size ?? 20 } = input;
  const recorded = { subnets, nodeRole, amiType, diskSize, instanceTypes: types, updateConfig: { maxUnavailable: 1 } };
  return withSettings({ spec, recorded }, input);
}

function withLabelsAndTaints(spec: Json, { labels = {}, taints = {} }: Inputs["UpdateNodegroupConfig"]): Json {
  const kept = Object.entries(objectAt(spec, "labels")).filter(([key]) => !labels.removeLabels?.includes(key));
  const { addOrUpdateTaints: added = [], removeTaints: removed = [] } = taints;
  const changed = [...added, ...removed];
  const others = taintsOf(spec).filter(({ key, effect }) => !changed.some((one) => one.key === key && one.effect === effect));
  return {
    ...spec,
    ...(Object.keys(labels).length > 0 ? { labels: { ...Object.fromEntries(kept), ...labels.addOrUpdateLabels } } : {}),
    ...(changed.length > 0 ? { taint: [...others, ...added] } : {}),
  };
}

export const nodeGroupOperations: Operations<
  `${"Create" | "Describe" | "Delete"}Nodegroup` | `UpdateNodegroup${"Config" | "Version"}` | "ListNodegroups"
> = {
  CreateNodegroup: {
    action: "change-clusters",
    fields: "node group",
    async change(input, change, { region }) {
      const cluster = await change.cluster(input.clusterName);
      const name = checkName("nodegroupName", input.nodegroupName);
      const config = newConfig(input, cluster, change.project);
      const group = await change.createPart(cluster, { kind: "node-group", name, config, tags: checkTags(input.tags) });
      return merged(groupView(cluster, group, region), { nodegroup: typeWarning(input) });
    },
  },
  DescribeNodegroup: {
    async read({ clusterName, nodegroupName }, scope, { region }) {
      const cluster = await scope.cluster(clusterName);
      return groupView(cluster, await scope.part(cluster, "node-group", nodegroupName), region);
    },
  },
  ListNodegroups: {
    async read({ clusterName }, scope, { pager }) {
      const cluster = await scope.cluster(clusterName);
      const { items, nextToken } = await pager.names((page) => scope.names(cluster, "node-group", page));
      return { nodegroups: items, nextToken };
    },
  },
  DeleteNodegroup: {
    action: "change-clusters",
    async change({ clusterName, nodegroupName }, change, { region }) {
      const cluster = await change.cluster(clusterName);
      return groupView(cluster, await change.remove(await change.part(cluster, "node-group", nodegroupName)), region);
    },
  },
  UpdateNodegroupConfig: {
    action: "change-clusters",
    fields: "node group",
    async change(input, change) {
      const group = await change.part(await change.cluster(input.clusterName), "node-group", input.nodegroupName);
      const { scalingConfig: size, labels, taints, updateConfig: update } = input;
      const params = paramsOf({
        MinSize: size?.minSize,
        MaxSize: size?.maxSize,
        DesiredSize: size?.desiredSize,
        LabelsToAdd: labels?.addOrUpdateLabels,
        LabelsToRemove: labels?.removeLabels,
        TaintsToAdd: taints?.addOrUpdateTaints,
        TaintsToRemove: taints?.removeTaints,
        MaxUnavailable: update?.maxUnavailable,
        MaxUnavailablePercentage: update?.maxUnavailablePercentage,
        UpdateStrategy: update?.updateStrategy,
        NodeRepairEnabled: input.nodeRepairConfig?.enabled,
      });
      const config = withSettings({ ...group.config, spec: withLabelsAndTaints(group.config.spec, input) }, input);
      return updateView(await change.revise(group, config, { type: "ConfigUpdate", params }));
    },
  },
  UpdateNodegroupVersion: {
    action: "change-clusters",
    fields: "node group",
    async change(input, change) {
      const cluster = await change.cluster(input.clusterName);
      const group = await change.part(cluster, "node-group", input.nodegroupName);
      const version = versionFor(cluster, input);
      // Workers may skip minor versions, but not go back.
      const problem = upgradeProblem(String(group.config.spec.version), version);
      if (problem?.code === "version.downgrade")
        throw new SpecProblems([{ ...problem, message: "is older than the node group's version" }]);
      const config = { ...group.config, spec: { ...group.config.spec, version } };
      const params = paramsOf({ Version: minorOf(version), ReleaseVersion: version });
      return updateView(await change.revise(group, config, { type: "VersionUpdate", params }));
    },
  },
};
