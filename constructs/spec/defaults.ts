// Fills in defaults once, at parse time, so that later code sees a value or null in every field. Constant defaults are in the schema;
// this file has those that depend on other fields.

import { createHash } from "node:crypto";
import { formatDuration, toSeconds } from "./duration.js";
import type { ClusterInput, ClusterSpec, NodeGroupInput } from "./gen/spec.js";
import type { Json } from "./json.js";
import { computed, hasReference } from "./reference.js";
import { isAutoscaled } from "./rules/autoscaling.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "./schema.js";

/** Applies the schema's defaults. An omitted field without a default becomes null. */
function filled(value: unknown, given: SchemaNode): unknown {
  const node = follow(given);
  if (Array.isArray(value)) return value.map((item) => filled(item, node.items ?? {}));
  if (typeof value !== "object" || value === null) return value;
  const object = value as Json;
  if (isMap(node)) return Object.fromEntries(sorted(object).map(([key, item]) => [key, filled(item, memberOf(node, key) ?? {})]));
  return Object.fromEntries(
    Object.entries(node.properties ?? {}).map(([key, member]) => {
      const known = Object.hasOwn(object, key) ? object[key] : follow(member).default;
      return [key, known === undefined ? null : filled(known, member)];
    }),
  );
}

const sorted = (object: Json): readonly [string, unknown][] => Object.entries(object).sort(([a], [b]) => (a < b ? -1 : 1));

/** Derives a number from a name, so that clusters on one host rarely collide on ports or ranges. */
const numberFromName = (name: string, below: number): number => createHash("sha256").update(name).digest().readUInt32BE(0) % below;

interface CloudDefaults {
  /** null if the cloud has no defaults; parse() then requires these fields. */
  readonly machines: {
    readonly instanceType: string;
    readonly image: (version: string) => string;
    readonly zones: readonly string[];
  } | null;
  readonly cidr: (cluster: string) => string;
  readonly egress: ClusterSpec["vpc_config"]["egress"];
  /** Whether external clients verify the API server's certificate against its internal DNS name. */
  readonly verifyInternalName: boolean;
  /** Root disk size in GiB, if the cloud rejects the blueprint's default. */
  readonly rootDiskGib?: number;
}

/** Defaults for a cloud without an entry in `clouds`. */
const cloud: CloudDefaults = { machines: null, cidr: () => "10.98.0.0/16", egress: "nat", verifyInternalName: true };
/** Clouds with other defaults. */
const clouds: Readonly<Partial<Record<CloudName, CloudDefaults>>> = {
  local: {
    machines: { instanceType: "local.cpu2.mem2048", image: (version) => `honest-paas/machine:${version}`, zones: ["a"] },
    cidr: (cluster) => `10.98.${numberFromName(cluster, 256)}.0/24`,
    egress: "none",
    verifyInternalName: false,
  },
  preview: {
    ...cloud,
    machines: { instanceType: "preview", image: (version) => `preview:${version}`, zones: ["a"] },
    verifyInternalName: false,
  },
  hcloud: { ...cloud, egress: "public" },
  // volume sizes are multiples of 8 GiB
  k2: { ...cloud, rootDiskGib: 24 },
};

export type CloudName = keyof ClusterSpec["iaas"];

/** The cloud of a spec that has passed schema validation. */
export function cloudOf(iaas: ClusterInput["iaas"] | ClusterSpec["iaas"]): CloudName {
  const found = (Object.keys(iaas) as CloudName[]).find((name) => (iaas[name] ?? null) !== null);
  if (found === undefined) throw new TypeError("validated spec has no cloud");
  return found;
}

const defaultsOf = (name: CloudName): CloudDefaults => clouds[name] ?? cloud;

/** Whether the user must set instance types, images and zones. */
export const requiresMachineSettings = (iaas: ClusterInput["iaas"]): boolean => defaultsOf(cloudOf(iaas)).machines === null;

/** AWS's controller reads a load balancer's attributes after every change, and K2 has no such call. Another image may do without it. */
export const hasWorkingController = (cloud: string, image: unknown): boolean => cloud !== "k2" || Boolean(image);

/** Returns the complete spec. `input` must have passed schema validation. */
export function withDefaults(input: ClusterInput): ClusterSpec {
  const name = cloudOf(input.iaas);
  const defaults = defaultsOf(name);
  const { machines } = defaults;
  const { version } = input;
  const listed = input.control_plane?.zones ?? machines?.zones;
  // The control plane may list a zone more than once.
  const zones = listed && [...new Set(listed)];
  const local = input.iaas.local && { published_port: 20_000 + numberFromName(input.name, 10_000), ...input.iaas.local };
  const iaas = local ? { local } : input.iaas;
  const group = (of: NodeGroupInput) => ({
    ...(machines ? { instance_types: [machines.instanceType], image: machines.image(of.version ?? version) } : {}),
    version,
    zones,
    ...of,
    disk_size: of.disk_size ?? defaults.rootDiskGib,
    update_config: {
      max_surge: (of.update_config?.max_unavailable ?? of.update_config?.max_unavailable_percentage) === undefined ? 1 : 0,
      ...of.update_config,
    },
  });
  const network = input.vpc_config ?? {};
  const integration = input.cloud_integration && {
    ...input.cloud_integration,
    load_balancers: input.cloud_integration.load_balancers ?? hasWorkingController(name, input.cloud_integration.images?.cloud_controller),
  };
  const whole = {
    ...(Object.values(input.node_groups ?? {}).some(isAutoscaled) ? { autoscaler: {} } : {}),
    ...input,
    iaas,
    cloud_integration: integration,
    access: {
      ...(local ? { endpoint: `https://${reachable(local.published_address)}:${local.published_port}` } : {}),
      ...(name === "preview" ? { endpoint: endpointInside(input) } : {}),
      ...(defaults.verifyInternalName ? { server_name: endpointName(input.name) } : {}),
      ...input.access,
    },
    vpc_config: {
      cidr: defaults.cidr(input.name),
      egress: network.network_id !== undefined && defaults.egress !== "public" ? "none" : defaults.egress,
      endpoint_public_access: (network.public_access_cidrs ?? []).length > 0,
      ...network,
    },
    certificates: { renew_before: aThirdOf(input.certificates?.lifetime ?? leafLifetime), ...input.certificates },
    control_plane: {
      // Not a default of the schema, which honest_cluster would plan as a change of existing clusters.
      mode: "dedicated",
      // They stay empty for a hosted control plane on a cloud without defaults.
      instance_type: "",
      image: "",
      ...(machines ? { instance_type: machines.instanceType, image: machines.image(version), zones: machines.zones } : {}),
      ...input.control_plane,
      disk_size: input.control_plane?.disk_size ?? defaults.rootDiskGib,
    },
    node_groups: Object.fromEntries(Object.entries(input.node_groups ?? {}).map(([name, of]) => [name, group(of)])),
  };
  return frozen(filled(whole, clusterSchema)) as ClusterSpec;
}

const leafLifetime = String(follow(memberOf(clusterSchema, "certificates") ?? {}).properties?.lifetime?.default);
/** Of a reference: null, for which honest_barrier has the same default. */
const aThirdOf = (lifetime: string): string =>
  hasReference(lifetime) ? computed`null` : formatDuration(Math.floor((toSeconds(lifetime) ?? 0) / 3));

/** The address at which clients reach a port that is published on `address`. */
function reachable(address = "0.0.0.0"): string {
  if (hasReference(address)) return computed`(${address} == "0.0.0.0" ? "127.0.0.1" : ${address})`;
  return address === "0.0.0.0" ? "127.0.0.1" : address;
}
const endpointInside = (input: ClusterInput): string => `https://${endpointName(input.name)}:6443`;

/** The API's internal DNS name, which every node resolves. */
export const endpointName = (cluster: string): string => `api.${cluster}.honest.internal`;

function frozen<T>(value: T): T {
  if (typeof value === "object" && value !== null) {
    for (const item of Object.values(value)) frozen(item);
    Object.freeze(value);
  }
  return value;
}
