// The operations on clusters and their updates.
import { defaultVersion, supportedVersions } from "../../../../constructs/spec/version.js";
import type { Json } from "../../../base/json.js";
import { clusterDefaults, createCluster, deleteCluster, minorOf, resolveVersion, upgradeCluster } from "../../clusters/lifecycle.js";
import type { Scope } from "../../clusters/scope.js";
import { everywhere } from "../../core/endpoint.js";
import { invalid } from "../../core/errors.js";
import { merged } from "../../core/json.js";
import { type Config, currentConfig, objectAt, type Resource, type Status } from "../../core/model.js";
import { chooseOffering } from "../../core/offerings.js";
import { isLocal, type Project } from "../../core/project.js";
import type { Inputs } from "../gen/eks.js";
import type { Operations } from "../operation.js";
import { admitCreator } from "./access-entries.js";
import { arnOf, checkTags, epoch, healthOf, paramsOf, updateView, vpcId, zonesOf } from "./views.js";

const statuses: Readonly<Record<Status, string>> = {
  CREATING: "CREATING",
  ACTIVE: "ACTIVE",
  UPDATING: "UPDATING",
  DELETING: "DELETING",
  CREATE_FAILED: "FAILED",
  UPDATE_FAILED: "ACTIVE",
  DELETE_FAILED: "DELETING",
};
const platformVersion = "eks.1";
const logTypes = ["api", "audit", "authenticator", "controllerManager", "scheduler"];

const enabledLogs = (spec: Json): readonly string[] => (spec.enabled_cluster_log_types as readonly string[] | undefined) ?? [];

function clusterView(cluster: Resource, region: string): Json {
  const { spec, recorded } = currentConfig(cluster);
  const { endpoint, certificateAuthority: data } = cluster.outputs;
  const logs = [true, false].map((enabled) => ({
    enabled,
    types: logTypes.filter((type) => enabledLogs(spec).includes(type) === enabled),
  }));
  const serviceIpv4Cidr = objectAt(spec, "kubernetes_network_config").service_ipv4_cidr ?? "10.96.0.0/16";
  return {
    cluster: {
      name: cluster.name,
      arn: arnOf(region, cluster),
      createdAt: epoch(cluster.created_at),
      status: statuses[cluster.status],
      version: minorOf(spec.version),
      platformVersion,
      endpoint,
      certificateAuthority: { data },
      tags: cluster.tags,
      roleArn: recorded.roleArn,
      resourcesVpcConfig: { ...objectAt(recorded, "resourcesVpcConfig"), vpcId: vpcId(cluster.project_id), securityGroupIds: [] },
      kubernetesNetworkConfig: { serviceIpv4Cidr, ipFamily: "ipv4", elasticLoadBalancing: { enabled: false } },
      logging: { clusterLogging: logs.filter(({ types }) => types.length > 0) },
      accessConfig: { authenticationMode: recorded.authenticationMode },
      upgradePolicy: { supportType: recorded.supportType },
      deletionProtection: recorded.deletionProtection,
      controlPlaneScalingConfig: { tier: "standard" },
      health: healthOf(cluster, "InternalFailure"),
    },
  };
}

type Settings = Omit<Inputs["UpdateClusterConfig"], "name">;

function withEndpoint({ spec, recorded }: Config, { resourcesVpcConfig: given }: Settings, project: Project): Config {
  if (!given) return { spec, recorded };
  zonesOf(project, "resourcesVpcConfig.subnetIds", given.subnetIds ?? []);
  const { subnetIds, endpointPrivateAccess, endpointPublicAccess } = given;
  const publicAccessCidrs = given.publicAccessCidrs?.length ? given.publicAccessCidrs : undefined;
  const next = merged(recorded, { resourcesVpcConfig: { subnetIds, endpointPrivateAccess, endpointPublicAccess, publicAccessCidrs } });
  const { endpointPublicAccess: open, publicAccessCidrs: cidrs } = objectAt(next, "resourcesVpcConfig");
  if (!isLocal(project.settings.cluster))
    return { recorded: next, spec: merged(spec, { vpc_config: { endpoint_public_access: open, public_access_cidrs: open ? cidrs : [] } }) };
  if (String(cidrs) !== everywhere)
    throw invalid("resourcesVpcConfig.publicAccessCidrs", `the local cloud has no firewall. Allowed: ${everywhere}.`);
  return { spec, recorded: next };
}

function withLogging(spec: Json, { logging }: Settings): Json {
  const enabled = new Set(enabledLogs(spec));
  for (const { types = [], enabled: on } of logging?.clusterLogging ?? [])
    for (const type of types) on ? enabled.add(type) : enabled.delete(type);
  const other = [...enabled].find((type) => type !== "audit");
  if (other) throw invalid("logging.clusterLogging", `the type ${other} cannot be enabled. Allowed: audit.`);
  return { ...spec, enabled_cluster_log_types: enabled.size > 0 ? [...enabled] : undefined };
}

/** Applies the fields that CreateCluster and UpdateClusterConfig share. */
function withSettings(config: Config, input: Settings, project: Project): Config {
  const { ipFamily = "ipv4" } = input.kubernetesNetworkConfig ?? {};
  const { tier = "standard" } = input.controlPlaneScalingConfig ?? {};
  if (ipFamily !== "ipv4") throw invalid("kubernetesNetworkConfig.ipFamily", `got "${ipFamily}". Allowed: ipv4.`);
  if (tier !== "standard") throw invalid("controlPlaneScalingConfig.tier", `got "${tier}". Allowed: standard.`);
  const { spec, recorded } = withEndpoint(config, input, project);
  const { accessConfig, upgradePolicy, deletionProtection } = input;
  return {
    spec: withLogging(spec, input),
    recorded: merged(recorded, {
      authenticationMode: accessConfig?.authenticationMode,
      supportType: upgradePolicy?.supportType,
      deletionProtection,
    }),
  };
}

const updateTypes: readonly (readonly [keyof Settings, string])[] = [
  ["resourcesVpcConfig", "EndpointAccessUpdate"],
  ["logging", "LoggingUpdate"],
  ["accessConfig", "AccessConfigUpdate"],
  ["upgradePolicy", "UpgradePolicyUpdate"],
  ["deletionProtection", "DeletionProtectionUpdate"],
];

async function updated(scope: Scope, { name, nodegroupName, addonName }: Inputs["ListUpdates"]): Promise<Resource> {
  const cluster = await scope.cluster(name);
  if (nodegroupName) return scope.part(cluster, "node-group", nodegroupName);
  return addonName ? scope.part(cluster, "addon", addonName) : cluster;
}

export const clusterOperations: Operations<
  | `${"Create" | "Describe" | "Delete"}Cluster`
  | `UpdateCluster${"Config" | "Version"}`
  | "ListClusters"
  | "DescribeClusterVersions"
  | "DescribeUpdate"
  | "ListUpdates"
> = {
  CreateCluster: {
    action: "change-clusters",
    fields: "cluster",
    async change(input, change, { region, webhook }) {
      const serviceCidr = input.kubernetesNetworkConfig?.serviceIpv4Cidr;
      const { spec, recorded } = clusterDefaults(change.project.settings, input.version);
      const defaults: Config = {
        spec: {
          ...spec,
          enabled_cluster_log_types: chooseOffering(change.project.settings, input.tags ?? {}).cluster.enabled_cluster_log_types,
          ...(serviceCidr ? { kubernetes_network_config: { service_ipv4_cidr: serviceCidr } } : {}),
        },
        recorded: { ...recorded, roleArn: input.roleArn },
      };
      const cluster = await createCluster(
        change,
        webhook,
        input.name,
        withSettings(defaults, input, change.project),
        checkTags(input.tags),
      );
      if (input.accessConfig?.bootstrapClusterCreatorAdminPermissions !== false) await admitCreator(change, cluster);
      return clusterView(cluster, region);
    },
  },
  DescribeCluster: { read: async ({ name }, scope, { region }) => clusterView(await scope.cluster(name), region) },
  ListClusters: {
    async read(_input, scope, { pager }) {
      const { items, nextToken } = await pager.names((page) => scope.names(null, "cluster", page));
      return { clusters: items, nextToken };
    },
  },
  DeleteCluster: {
    action: "change-clusters",
    change: async ({ name }, change, { region }) => clusterView(await deleteCluster(change, await change.cluster(name)), region),
  },
  UpdateClusterVersion: {
    action: "change-clusters",
    fields: "cluster",
    change: async ({ name, version }, change) => updateView(await upgradeCluster(change, await change.cluster(name), version)),
  },
  UpdateClusterConfig: {
    action: "change-clusters",
    fields: "cluster",
    async change(input, change) {
      const cluster = await change.cluster(input.name);
      const { serviceIpv4Cidr } = input.kubernetesNetworkConfig ?? {};
      const current = objectAt(objectAt(clusterView(cluster, ""), "cluster"), "kubernetesNetworkConfig").serviceIpv4Cidr;
      if (serviceIpv4Cidr && serviceIpv4Cidr !== current)
        throw invalid("kubernetesNetworkConfig.serviceIpv4Cidr", `cannot be changed after the cluster is created; it is ${current}.`);
      const network = input.resourcesVpcConfig;
      const params = paramsOf({
        EndpointPublicAccess: network?.endpointPublicAccess,
        EndpointPrivateAccess: network?.endpointPrivateAccess,
        PublicAccessCidrs: network?.publicAccessCidrs,
        Subnets: network?.subnetIds,
        ClusterLogging: input.logging,
        AuthenticationMode: input.accessConfig?.authenticationMode,
        UpgradePolicy: input.upgradePolicy,
        DeletionProtection: input.deletionProtection,
      });
      const [, type = "ConfigUpdate"] = updateTypes.find(([field]) => input[field] !== undefined) ?? [];
      return updateView(await change.revise(cluster, withSettings(cluster.config, input, change.project), { type, params }));
    },
  },
  DescribeClusterVersions: {
    async read({ clusterVersions = [], defaultOnly, status, versionStatus }, _scope, { pager }) {
      const all = [...new Set(supportedVersions.map(minorOf))].map((minor) => ({
        clusterVersion: minor,
        kubernetesPatchVersion: resolveVersion(minor),
        defaultVersion: minor === minorOf(defaultVersion),
        clusterType: "eks",
        defaultPlatformVersion: platformVersion,
        status: "standard-support",
        versionStatus: "STANDARD_SUPPORT",
      }));
      const wanted = all
        .filter((one) => clusterVersions.length === 0 || clusterVersions.includes(one.clusterVersion))
        .filter((one) => (!defaultOnly || one.defaultVersion) && (status ?? one.status) === one.status)
        .filter((one) => (versionStatus ?? one.versionStatus) === one.versionStatus);
      const { items, nextToken } = await pager.of(wanted, (one) => one.clusterVersion);
      return { clusterVersions: items, nextToken };
    },
  },
  DescribeUpdate: { read: async (input, scope) => updateView(await scope.update(await updated(scope, input), input.updateId)) },
  ListUpdates: {
    async read(input, scope, { pager }) {
      const resource = await updated(scope, input);
      const { items, nextToken } = await pager.names((page) => scope.updateIds(resource, page));
      return { updateIds: items, nextToken };
    },
  },
};
