// Fields that users may know from EKS or the roadmap and that this version lacks. Setting one gives a specific error instead of being
// ignored. Remove an entry when the schema gets the field.
import type { Problem } from "./problem.js";

export interface UnsupportedField {
  /** What is not supported, as a noun phrase. */
  readonly feature: string;
  /** The equivalent in this spec, or the nearest way to the same result. */
  readonly fix: string;
  /**
   * The field's type in HCL, where it is declared so that it can be rejected with this reason. Any scalar converts to "string".
   * null: not declared, because the resource has its own attribute of that name.
   */
  readonly type: "string" | "strings" | "object" | "objects" | null;
}

const field = (feature: string, fix: string, type: UnsupportedField["type"] = "string"): UnsupportedField => ({ feature, fix, type });

const useCertificates =
  "set access_config.oidc, or issue client certificates with honest-paas kubeconfig, and list cluster-admin groups in access_config.admin_groups";
const region = field("a region outside the cloud's settings", "set the cluster's iaas.aws.region, iaas.k2.region or iaas.openstack.region");
const force = field(
  "updates that skip preflight checks or PodDisruptionBudgets",
  "remove it; the plan and honest-paas doctor report what blocks an update",
);
const tagsAll = field("tags merged with a provider's default tags", "set the cluster's tags", "object");
const timeouts = field(
  "timeouts for a whole cluster or node group in the constructs",
  "remove it; drain_timeout_sec limits a drain, and each honest_node has its own timeouts",
  null,
);
const repairLimit = field(
  "a separate limit on parallel repairs",
  "set update_config.max_surge or update_config.max_unavailable, which limit repairs too",
);
const repairThreshold = field("choosing when repairs stop", "remove it; repairs stop while more than half of all nodes are NotReady");

/** By path in the spec; "*" stands for the name of a node group. */
export const unsupportedFields: Readonly<Record<string, UnsupportedField>> = {
  "access.proxy_url": field("reaching the API through a proxy", "set the environment variable HTTPS_PROXY"),
  "access_config.authentication_mode": field("authentication with cloud accounts", useCertificates),
  "access_config.bootstrap_cluster_creator_admin_permissions": field(
    "authentication with cloud accounts",
    "remove it; anyone who can read the Terraform state can issue a cluster-admin kubeconfig",
  ),
  bootstrap_self_managed_addons: field(
    "leaving out CoreDNS and kube-proxy",
    'remove it; to install your own pod network, set kubernetes_network_config.cni to "none"',
  ),
  compute_config: field("EKS Auto Mode", "add node groups", "object"),
  control_plane_scaling_config: field("control plane tiers", "set control_plane.instance_type and control_plane.replicas", "object"),
  "encryption_config.provider": field("keys in a key management service", "remove it; the key is kept in the Terraform state", "object"),
  force_update_version: force,
  "kubernetes_network_config.elastic_load_balancing": field(
    "load balancers of EKS Auto Mode",
    "set cloud_integration.load_balancers",
    "object",
  ),
  "kubernetes_network_config.service_ipv6_cidr": field("IPv6", "set kubernetes_network_config.service_ipv4_cidr"),
  outpost_config: field("AWS Outposts", "remove it; control_plane.instance_type sets the size of control plane nodes", "object"),
  region,
  remote_network_config: field("hybrid nodes", "remove it; all nodes are machines of node groups in the cluster's network", "object"),
  role_arn: field("an existing IAM role", "remove it; on AWS the cluster creates the role of its control plane nodes"),
  storage_config: field("block storage of EKS Auto Mode", "set cloud_integration.volumes", "object"),
  tags_all: tagsAll,
  timeouts,
  "upgrade_policy.support_type": field(
    "support plans and automatic upgrades",
    "remove it; set upgrade_policy.release_channel, and run honest-paas upgrade on a schedule",
  ),
  "vpc_config.cluster_security_group_id": field("choosing the cluster's own security group", "set vpc_config.security_group_ids"),
  "vpc_config.subnet_ids": field(
    "subnets as a list of IDs, because fixed addresses need each subnet's zone and range",
    "set vpc_config.network_id, and id and cidr for each zone in vpc_config.subnets (vpc_config.subnet_id on a cloud with one subnet)",
    "strings",
  ),
  "vpc_config.vpc_id": field("this name for an existing network", "set vpc_config.network_id"),
  zonal_shift_config: field("zonal shift", "remove it; the load balancer's health checks take failed API servers out of use", "object"),

  "node_groups.*.ami_type": field("images chosen by type", "set image"),
  "node_groups.*.cluster_name": field(
    "naming the cluster of a node group",
    "remove it; a group belongs to the cluster it is added to",
    null,
  ),
  "node_groups.*.force_update_version": force,
  "node_groups.*.launch_template": field("launch templates", "set image, disk_size, extra_disks and user_data_parts", "object"),
  "node_groups.*.node_group_name": field("a second name for a node group", "give the name to addNodeGroup, or set name in HCL"),
  "node_groups.*.node_group_name_prefix": field("generated names", "give a fixed name to addNodeGroup, or set name in HCL"),
  "node_groups.*.node_repair_config.max_parallel_nodes_repaired_count": repairLimit,
  "node_groups.*.node_repair_config.max_parallel_nodes_repaired_percentage": repairLimit,
  "node_groups.*.node_repair_config.max_unhealthy_node_threshold_count": repairThreshold,
  "node_groups.*.node_repair_config.max_unhealthy_node_threshold_percentage": repairThreshold,
  "node_groups.*.node_repair_config.node_repair_config_overrides": field(
    "repair rules for each node condition",
    "set node_repair_config.min_repair_wait_time_mins",
    "objects",
  ),
  "node_groups.*.node_role_arn": field("an existing IAM role", "remove it; workers have a role only with iaas.aws.ssm"),
  "node_groups.*.region": region,
  "node_groups.*.release_version": field("releases of EKS images", "set image and version"),
  "node_groups.*.remote_access": field(
    "SSH settings for one node group",
    "set the cluster's key (iaas.aws.key_name, iaas.k2.key_name, iaas.openstack.key_pair or iaas.hcloud.ssh_keys), and open port 22 with vpc_config.security_rules",
    "object",
  ),
  "node_groups.*.subnet_ids": field("subnets for one node group", "set zones; a worker uses the cluster's subnet of its zone", "strings"),
  "node_groups.*.tags": field("tags for one node group", "set the cluster's tags, or labels for Kubernetes labels", "object"),
  "node_groups.*.tags_all": tagsAll,
  "node_groups.*.timeouts": timeouts,
  "node_groups.*.update_config.update_strategy": field(
    "named update strategies",
    'set update_config.max_surge for "DEFAULT", or update_config.max_unavailable for "MINIMAL"',
  ),
};

/** Values that EKS accepts in a field of this spec, as "path=value". */
const unsupportedValues: Readonly<Record<string, UnsupportedField>> = {
  "kubernetes_network_config.ip_family=ipv6": field("IPv6", 'set it to "ipv4", or remove it'),
  "node_groups.*.capacity_type=CAPACITY_BLOCK": field("capacity blocks", 'set it to "ON_DEMAND" or "SPOT"'),
};

/** A name that the schema lacks is still in the user's spelling, which is camelCase in TypeScript. */
const keyOf = (path: Problem["path"]): string =>
  path
    .map((part, n) => (n === 1 && path[0] === "node_groups" ? "*" : String(part).replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)))
    .join(".");

function problemFrom(table: typeof unsupportedFields, key: string, path: Problem["path"]): Problem | undefined {
  const found = Object.hasOwn(table, key) ? table[key] : undefined;
  return found && { code: "field.later", path, message: `not supported by this version: ${found.feature}`, fix: found.fix };
}

/** The error for a field that is listed here; undefined for any other path. */
export const unsupportedField = (path: Problem["path"]): Problem | undefined => problemFrom(unsupportedFields, keyOf(path), path);

/** The error for a value that is listed here; undefined for any other value. */
export function unsupportedValue(path: Problem["path"], got: unknown): Problem | undefined {
  const found = typeof got === "string" ? problemFrom(unsupportedValues, `${keyOf(path)}=${got}`, path) : undefined;
  return found && { ...found, got };
}
