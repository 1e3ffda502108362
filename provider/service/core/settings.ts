// How an existing cluster takes on the operator's changes: its project's current settings, or a patch of its own.
import { isRecord, type Json } from "../../base/json.js";
import { endpointField } from "./bounds.js";
import { reachableByRunners } from "./endpoint.js";
import { merged } from "./json.js";
import type { Config, Resource } from "./model.js";
import { valueAt, withValue } from "./paths.js";
import type { Bounds, ProjectSettings } from "./project.js";

type Path = readonly string[];

/** What a tenant can set in either API. For these a project's settings are only defaults, unless they are locked. */
export const tenantFields = {
  cluster: [
    "version",
    "control_plane.replicas",
    "control_plane.instance_type",
    "control_plane.zones",
    "vpc_config.endpoint_public_access",
    endpointField,
    "kubernetes_network_config.service_ipv4_cidr",
    "enabled_cluster_log_types",
    "backup.schedule",
    "backup.keep",
    "upgrade_policy.release_channel",
    "upgrade_policy.maintenance_window",
    "deletion_protection",
  ],
  node_group: [
    "version",
    "zones",
    "instance_types",
    "disk_size",
    "capacity_type",
    "labels",
    "taint",
    "scaling_config",
    "update_config",
    "node_repair_config",
  ],
} as const satisfies Record<string, readonly string[]>;

/** Decided when the cluster is created. */
const placed = [
  "control_plane.mode",
  "control_plane.hosted.shard",
  "vpc_config.address_offset",
  "vpc_config.endpoint_public_addresses",
  "access.cert_names",
  "iaas.local.published_port",
  "access_config.token_webhook",
];

/** The fields that the operator has set for this resource alone. */
const overridesOf = ({ recorded }: Config): readonly Path[] => (recorded.overrides as readonly Path[] | undefined) ?? [];

const pathsOf = (fields: readonly string[]): readonly Path[] => fields.map((field) => field.split("."));

const without = (spec: Json, paths: readonly Path[]): Json => paths.reduce<Json>((rest, path) => withValue(rest, path, undefined), spec);

/** `spec` with the values that `from` has at these paths. */
const withValuesOf = (spec: Json, from: Json, paths: readonly Path[]): Json =>
  paths.reduce<Json>((next, path) => withValue(next, path, valueAt(from, path) ?? valueAt(next, path)), spec);

/** A locked endpoint stays as it is, because closing it would cut off its clients. */
function overlay(config: Config, base: Json, ofTenant: readonly string[], bounds: Bounds = {}): Json {
  const locked = Object.keys(bounds).filter((field) => bounds[field] === "locked" && field !== endpointField);
  const given = withValuesOf(without(base, pathsOf(ofTenant)), base, pathsOf(locked));
  return merged(config.spec, without(given, [...pathsOf(placed), ...overridesOf(config)]));
}

/** The spec of a cluster or a node group with the project's settings. What the project no longer sets stays. */
export function withProjectSettings(settings: ProjectSettings, { kind, config }: Resource): Json {
  const { bounds = {}, offerings = {} } = settings;
  if (kind !== "cluster") return overlay(config, settings.node_group ?? {}, tenantFields.node_group, bounds.node_group);
  const { offering } = config.recorded;
  // The project's own settings may be for another kind of cluster.
  if (typeof offering === "string" && !Object.hasOwn(offerings, offering)) return config.spec;
  const base = { ...settings.cluster, ...(typeof offering === "string" ? offerings[offering]?.cluster : {}) };
  const spec = overlay(config, base, tenantFields.cluster, bounds.cluster);
  // The project's whole allow-list, which is the default, would undo a tenant's narrower one.
  return settings.runners?.cidrs ? reachableByRunners(settings, spec) : spec;
}

/** The provider refuses to take these back once some machines may have them. */
const forwardOnly = pathsOf([
  "restore",
  "certificates.rotation",
  "certificates.service_account_rotation",
  "encryption_config",
  "control_plane.etcd_volume.size_gib",
]);

/** What counts as applied after `tried` has failed halfway. */
export function afterPartialRun(applied: Config, tried: Config): Config {
  const isForward = (path: Path): boolean => forwardOnly.some((head) => startsWith(path, head));
  const overrides = [...overridesOf(applied).filter((path) => !isForward(path)), ...overridesOf(tried).filter(isForward)];
  return {
    spec: withValuesOf(applied.spec, tried.spec, forwardOnly),
    recorded: { ...applied.recorded, ...(overrides.length > 0 ? { overrides } : {}) },
  };
}

export interface Patch {
  /** A JSON merge patch of the arguments of honest_cluster. */
  readonly cluster?: Json;
  /** The same for honest_node_group, by the group's name. */
  readonly node_groups?: Readonly<Record<string, Json>>;
}

export const leavesOf = (patch: Json, above: Path = []): readonly (readonly [Path, unknown])[] =>
  Object.entries(patch).flatMap(([key, value]) =>
    isRecord(value) && Object.keys(value).length > 0 ? leavesOf(value, [...above, key]) : [[[...above, key], value] as const],
  );

const startsWith = (path: Path, head: Path): boolean => head.every((key, n) => path[n] === key);

/** A JSON merge patch. The fields that it sets no longer follow the project's settings, and those that it removes do again. */
export const withPatch = (config: Config, patch: Json): Config =>
  leavesOf(patch).reduce((next, [path, value]): Config => {
    const others = overridesOf(next).filter((one) => !startsWith(one, path));
    return {
      spec: value === null ? withValue(next.spec, path, undefined) : merged(next.spec, withValue({}, path, value)),
      recorded: { ...next.recorded, overrides: value === null ? others : [...others, path] },
    };
  }, config);
