// The fields that cannot be references, each with its reason. Every other field can. docs/guides/references.md has the same table.
import { valueAt } from "./deferred.js";
import type { Problem } from "./problem.js";

type Path = Problem["path"];

export interface KnownField {
  /** "*" is a map key or a list index. A list or a map that is listed without its members must have a known length or known keys. */
  readonly field: string;
  /** Completes "it …". */
  readonly reason: string;
  /** The reason comes from Terraform's language, so it does not apply to honest_cluster and honest_node_group. */
  readonly constructsOnly?: true;
  /** Whether the reason applies to this input. @default always */
  readonly when?: (input: unknown, path: Path) => boolean;
}

const isOn = (cloud: string, input: unknown): boolean => valueAt(input, ["iaas", cloud]) != null;
const subnetsOf = (input: unknown): readonly unknown[] => Object.values(valueAt(input, ["vpc_config", "subnets"]) ?? {});
const isNew = (subnet: unknown): boolean => valueAt(subnet, ["id"]) == null;

const each = (fields: readonly string[], reason: string, more: Partial<KnownField> = {}): readonly KnownField[] =>
  fields.map((field) => ({ field, reason, ...more }));
const constructsOnly = { constructsOnly: true } as const;
const reservations = "is part of the names of the address reservations in a subnet that the cluster creates on AWS";

export const knownFields: readonly KnownField[] = [
  ...each(["name"], "is part of the name of every resource"),
  ...each(["iaas.*"], "decides the cloud, and so the number and types of resources"),
  ...each(["control_plane.replicas"], "decides the number of control plane nodes"),
  ...each(["control_plane.mode", "control_plane.move.from"], "decides the number of control plane nodes and of slots in shards"),
  ...each(
    ["control_plane.hosted.shard.name", "control_plane.move.shard.name"],
    "is part of the names of the hosted control plane's resources",
  ),
  ...each(
    ["control_plane.hosted.shard.gateway.addresses", "control_plane.move.shard.gateway.addresses"],
    "decides the number of the load balancer's backends",
  ),
  ...each(["addons"], "decides the number and names of the addons"),
  ...each(["addons.*.depends_on", "addons.*.depends_on.*"], "decides the order of the addons"),
  ...each(["node_groups"], "decides the number and names of the node groups"),
  ...each(["node_groups.*.scaling_config.desired_size"], "decides the number of workers"),
  ...each(
    ["control_plane.zones", "control_plane.zones.*", "node_groups.*.zones", "node_groups.*.zones.*"],
    "selects zones, whose names are part of the names of workers, subnets and placement groups",
  ),
  ...each(["node_groups.*.workers_per_zone", "node_groups.*.workers_per_zone.*"], "decides the number of workers in each zone"),
  ...each(["node_groups.*.original_name"], "is part of the names of the workers"),
  ...each(["node_groups.*.autoscaling.enabled"], "decides the number of machine pools"),
  ...each(["node_groups.*.gpu.driver"], "decides the number of device plugins"),
  ...each(["vpc_config.subnets"], "decides the number and names of the subnets"),
  ...each(["vpc_config.security_rules"], "decides the number and names of the firewall rules"),
  ...each(["vpc_config.firewall", "vpc_config.endpoint_private_access"], "decides the number of security groups or firewall rules"),
  ...each(["enabled_cluster_log_types"], "decides which attributes the control plane nodes' resources have"),
  ...each(["cloud_integration.load_balancers"], "decides the number of firewall rules for node ports"),
  ...each(["vpc_config.egress"], "decides the number of gateways, routes and public addresses"),
  ...each(
    ["vpc_config.endpoint_public_access", "iaas.hcloud.public_endpoint"],
    "decides the number of public addresses and load balancers",
  ),
  ...each(
    ["iaas.aws.ssm", "backup.target.s3.instance_profile", "audit.target.s3.instance_profile"],
    "decides the number of IAM roles and policies on AWS",
    {
      when: (input) => isOn("aws", input),
    },
  ),

  ...each(["vpc_config.public_access_cidrs"], "decides the number of firewall rules, one for each range", constructsOnly),
  ...each(["vpc_config.endpoint_public_addresses"], "decides the number of public addresses that the cluster creates", constructsOnly),
  ...each(["vpc_config.security_group_ids"], "decides the number of data sources on OpenStack, one to look up the name of each group", {
    ...constructsOnly,
    when: (input) => isOn("openstack", input),
  }),
  ...each(["pricing.*", "pricing.*.*"], "is used at synth, to estimate the cost", constructsOnly),
  ...each(["iaas.kubevirt.namespace"], "is part of the names of the network objects", constructsOnly),
  ...each(["iaas.aws.region"], "is part of the names of the IAM roles", constructsOnly),
  ...each(["vpc_config.subnets.*.cidr"], reservations, {
    ...constructsOnly,
    when: (input, path) => isOn("aws", input) && isNew(valueAt(input, path.slice(0, -1))),
  }),
  ...each(["vpc_config.address_offset"], reservations, {
    ...constructsOnly,
    when: (input) => isOn("aws", input) && subnetsOf(input).some(isNew),
  }),
  ...each(["deletion_protection"], "sets prevent_destroy, for which Terraform accepts only a literal", constructsOnly),
  ...each(
    ["node_groups.*.update_config.max_surge"],
    "sets create_before_destroy, for which Terraform accepts only a literal",
    constructsOnly,
  ),
  ...each(
    ["node_groups.*.capacity_type", "control_plane.extra_disks", "node_groups.*.extra_disks"],
    "decides the number of nested blocks of the machine resource",
    constructsOnly,
  ),
  ...each(
    ["vpc_config.security_rules.*.to", "vpc_config.security_rules.*.protocol"],
    "decides the number of firewall rules, because a rule that repeats a built-in one is not created",
    constructsOnly,
  ),
];

const startsWith = (field: string, path: Path): boolean => {
  const parts = field.split(".");
  return path.length <= parts.length && path.every((part, n) => parts[n] === "*" || parts[n] === part);
};

/**
 * Why the value at a path must be known, as the end of a sentence that starts with "because"; null if it may be a reference. An object
 * must be known if one of its fields must.
 */
export function whyKnown(path: Path, input: unknown, where: "constructs" | "managed"): string | null {
  const rows = knownFields.filter(
    ({ field, constructsOnly, when }) =>
      (where === "constructs" || !constructsOnly) && startsWith(field, path) && (when?.(input, path) ?? true),
  );
  const own = rows.find(({ field }) => field.split(".").length === path.length);
  if (own) return `it ${own.reason}`;
  const [inner] = rows;
  if (!inner) return null;
  const rest = inner.field.split(".").slice(path.length);
  return `${rest.every((part) => part === "*") ? "it" : `its field ${rest.join(".")}`} ${inner.reason}`;
}
