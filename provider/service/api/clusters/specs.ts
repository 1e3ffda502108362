// The fields that a tenant can set. All others are the operator's. Descriptions and the effect of a change come from the spec's schema.
import { type Static, type TSchema, Type } from "@sinclair/typebox";
import { clusterSchema, follow, memberOf, type SchemaNode } from "../../../../constructs/spec/schema.js";
import { mapOf, nullable, object, oneOf } from "../schemas.js";

const roots = { cluster: clusterSchema, group: follow({ $ref: "#/$defs/node_group" }), addon: follow({ $ref: "#/$defs/addon" }) };

/** A field is replaced as a whole. `path` names it in the spec, and `description` replaces a text that was written for Terraform's users. */
const fieldsOf =
  (root: keyof typeof roots) =>
  <Schema extends TSchema>(path: string, label: string, schema: Schema, description?: string) => {
    const node = path.split(".").reduce<SchemaNode | undefined>((at, key) => at && memberOf(at, key), roots[root]);
    if (!node) throw new TypeError(`the spec has no ${root} field ${path}`);
    const about = { description: description ?? node.description, "x-label": label, "x-change": node["x-change"] ?? "in place" };
    return Type.Optional({ ...schema, ...about } as Schema);
  };
const cluster = fieldsOf("cluster");
const group = fieldsOf("group");
const addon = fieldsOf("addon");

const text = (maxLength = 100) => Type.String({ maxLength });
const whole = (minimum: number, maximum: number) => Type.Integer({ minimum, maximum });
const Zones = Type.Array(text(), { minItems: 1, maxItems: 10 });
const weekdays = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;

const Window = object({
  days: Type.Optional(Type.Array(oneOf(weekdays), { minItems: 1, uniqueItems: true })),
  hour: whole(0, 23),
  duration_hours: whole(1, 24),
  timezone: Type.Optional(text()),
});

export const ClusterSpec = object(
  {
    version: cluster("version", "Kubernetes version", text(), "Upgrade by at most one minor version at a time. Downgrades are refused."),
    control_plane: Type.Optional(
      object({
        replicas: cluster(
          "control_plane.replicas",
          "Control plane replicas",
          Type.Unsafe<number>({ type: "integer", enum: [1, 3, 5] }),
          "Three tolerate the loss of one, and five the loss of two.",
        ),
        instance_type: cluster("control_plane.instance_type", "Instance type", text(), "The size of the control plane nodes."),
        zones: cluster("control_plane.zones", "Zones", Zones, "Replicas take these in turn. An existing replica cannot change its zone."),
      }),
    ),
    vpc_config: Type.Optional(
      object({
        public_access_cidrs: cluster(
          "vpc_config.public_access_cidrs",
          "Allowed client ranges",
          Type.Array(text(), { maxItems: 40 }),
          "IPv4 ranges that may reach the API from the internet. An empty list makes the endpoint private.",
        ),
      }),
    ),
    kubernetes_network_config: Type.Optional(
      object({ service_ipv4_cidr: cluster("kubernetes_network_config.service_ipv4_cidr", "Service range", text()) }),
    ),
    enabled_cluster_log_types: cluster(
      "enabled_cluster_log_types",
      "Logs",
      Type.Array(oneOf(["audit"]), { uniqueItems: true }),
      "Control plane logs to turn on.",
    ),
    backup: Type.Optional(
      object({
        schedule: cluster("backup.schedule", "Snapshot interval", text(), 'Time between etcd snapshots, such as "6h" or "1d", or "off".'),
        keep: cluster("backup.keep", "Snapshots kept", whole(1, 100)),
      }),
    ),
    upgrade_policy: Type.Optional(
      object({
        release_channel: cluster(
          "upgrade_policy.release_channel",
          "Release channel",
          nullable(oneOf(["rapid", "regular", "stable"])),
          "The service applies this channel's patch versions by itself.",
        ),
        maintenance_window: cluster(
          "upgrade_policy.maintenance_window",
          "Maintenance window",
          nullable(Window),
          "When the service may apply patches. Your own changes do not wait for it.",
        ),
      }),
    ),
    deletion_protection: cluster("deletion_protection", "Deletion protection", Type.Boolean(), "Refuse to delete the cluster."),
  },
  { title: "ClusterSpec" },
);

const Taint = object({
  key: text(320),
  value: Type.Optional(text()),
  effect: oneOf(["NO_SCHEDULE", "PREFER_NO_SCHEDULE", "NO_EXECUTE"]),
});

export const NodeGroupSpec = object(
  {
    scaling_config: Type.Optional(
      object({
        desired_size: group("scaling_config.desired_size", "Workers", whole(0, 1_000), "Number of workers."),
        min_size: group("scaling_config.min_size", "Minimum", whole(0, 1_000), "The fewest workers that a request may ask for."),
        max_size: group("scaling_config.max_size", "Maximum", whole(1, 1_000), "The most workers. The quota counts this size."),
      }),
    ),
    instance_type: group("instance_types", "Instance type", text(), "The size of the workers."),
    version: group("version", "Kubernetes version", text(), "At most the control plane's version, which is the default."),
    zones: group("zones", "Zones", Zones, "Workers are spread evenly over these."),
    disk_size: group("disk_size", "Root disk in GiB", whole(10, 4_096), "Root disk size in GiB."),
    labels: group("labels", "Labels", mapOf(text(), { maxProperties: 50 }), "Kubernetes labels of the nodes."),
    taint: group("taint", "Taints", Type.Array(Taint, { maxItems: 50 }), "Kubernetes taints of the nodes."),
    node_repair_config: Type.Optional(
      object({ enabled: group("node_repair_config.enabled", "Node repair", Type.Boolean(), "Replace a worker that stays NotReady.") }),
    ),
  },
  { title: "NodeGroupSpec" },
);

export const AddonSpec = object(
  {
    addon_version: addon("addon_version", "Version", text(), "A version in the catalogue."),
    configuration_values: addon("configuration_values", "Values", text(65_536), "Settings of the addon, as YAML or JSON."),
  },
  { title: "AddonSpec" },
);

export const nameOf = (maxLength: number) => Type.String({ pattern: "^[0-9A-Za-z][0-9A-Za-z_-]*$", maxLength });
export const Tags = mapOf(text(256), { maxProperties: 50, propertyNames: { minLength: 1, maxLength: 128 } });

const parts = <Spec extends TSchema>(spec: Spec, description: string) =>
  Type.Optional(mapOf(nullable(spec), { description, maxProperties: 30, propertyNames: nameOf(63) }));

export const Draft = object(
  {
    name: nameOf(100),
    create: Type.Optional(Type.Boolean({ description: "True for a new cluster. Otherwise the cluster must exist." })),
    spec: Type.Optional(ClusterSpec),
    tags: Type.Optional(Tags),
    node_groups: parts(NodeGroupSpec, "By name. A new name creates a node group, and null deletes one."),
    addons: parts(AddonSpec, "By name. A new name installs an addon, and null removes one."),
  },
  { title: "Draft", description: "Changes to one cluster. What it leaves out stays as it is." },
);
export type Draft = Static<typeof Draft>;

export interface Field {
  readonly path: readonly string[];
  readonly schema: TSchema;
}

export const fieldsIn = (schema: TSchema, path: readonly string[] = []): readonly Field[] =>
  schema["x-label"]
    ? [{ path, schema }]
    : Object.entries<TSchema>(schema.properties ?? {}).flatMap(([key, inner]) => fieldsIn(inner, [...path, key]));
