// Rewrites the ordinary spellings of a spec's values to the canonical ones, before validation. Later code, the machine revisions and the
// synthesized JSON see only those. It never fails: what it does not recognize stays as it is, for validation to report.
import { canonicalCertificates } from "./content/pem.js";
import { canonicalContent } from "./content/user-data.js";
import { toSeconds } from "./duration.js";
import type { Json } from "./json.js";
import { hasReference } from "./reference.js";
import { clusterSchema, isMap, memberOf, type SchemaNode } from "./schema.js";
import * as spelling from "./spellings.js";

/**
 * String fields by the end of their path; "*" is a map key or a list index. The longest match wins. A field without an entry is trimmed,
 * and an enum takes its values from the schema.
 */
const strings: Readonly<Record<string, spelling.Spelling>> = {
  version: spelling.kubernetesVersion,
  "component_versions.containerd": spelling.componentVersion,
  "component_versions.runc": spelling.componentVersion,
  "component_versions.cni": spelling.componentVersion,
  "component_versions.etcd": spelling.componentVersion,
  "component_versions.kube_router": spelling.componentVersion,
  cni_version: spelling.componentVersion,
  plugin_version: spelling.componentVersion,
  "aws.region": spelling.lowerCase,
  "k2.region": spelling.lowerCase,
  "hcloud.network_zone": spelling.lowerCase,
  "hcloud.balancer_type": spelling.lowerCase,
  // Not the mirrors' URLs: they are part of the machine revisions as written, and existing clusters have them with and without a slash.
  endpoint: spelling.baseUrl,
  "endpoints.identity": spelling.baseUrl,
  "endpoints.ec2": spelling.baseUrl,
  "endpoints.elb": spelling.baseUrl,
  "workload_identity.issuer_url": spelling.baseUrl,
  "additional_issuers.*": spelling.baseUrl,
  server_name: spelling.hostName,
  "cert_names.*": spelling.hostName,
  "endpoint_names.*": spelling.hostName,
  "public_access_cidrs.*": spelling.sourceRange,
  "security_rules.*.cidr": spelling.sourceRange,
  timezone: spelling.timeZone,
  lifetime: spelling.duration,
  renew_before: spelling.duration,
  retire_after: spelling.duration,
  scale_down_unneeded_time: spelling.duration,
  "autoscaler.version": spelling.componentVersion,
  schedule: spelling.durationOrOff,
  drill_every: spelling.durationOrOff,
  sha256: spelling.sha256,
  "chart.digest": spelling.sha256,
  "chart.version": spelling.trimmed,
  addon_version: spelling.componentVersion,
  not_after: spelling.utcTime,
  content: canonicalContent,
  ca: canonicalCertificates,
  // The user's own text, in which every character counts.
  name: spelling.verbatim,
  "tags.*": spelling.verbatim,
  "labels.*": spelling.verbatim,
  "required_claims.*": spelling.verbatim,
  "taint.*.value": spelling.verbatim,
  "component_flags.*": spelling.verbatim,
  cni_values: spelling.verbatim,
  "plugin_env.*": spelling.verbatim,
  reason: spelling.verbatim,
  manifest: spelling.verbatim,
  configuration_values: spelling.verbatim,
  sensitive_values: spelling.verbatim,
  "chart.path": spelling.verbatim,
  password: spelling.verbatim,
  // The provider rewrites these where it uses them.
  ca_bundle: spelling.verbatim,
  client_ca_cert: spelling.verbatim,
  client_ca_key: spelling.verbatim,
  pki_folder: spelling.verbatim,
  account: spelling.verbatim,
  passphrase: spelling.verbatim,
  secret_access_key: spelling.verbatim,
};

const instanceTypes = { instance_type: spelling.lowerCase, "instance_types.*": spelling.lowerCase };
const ec2 = {
  ...instanceTypes,
  "etcd_volume.type": spelling.lowerCase,
  "volumes.type": spelling.lowerCase,
  "extra_disks.*.type": spelling.lowerCase,
};
/** Names that a cloud has only in lower case. Elsewhere an operator chooses them, as with OpenStack's flavors and volume types. */
const stringsOnCloud: Readonly<Record<string, typeof strings>> = { aws: ec2, k2: ec2, local: instanceTypes };

/** Seconds per unit of the numeric fields that hold a duration. */
export const durationUnits: Readonly<Record<string, number>> = {
  drain_timeout_sec: 1,
  ticket_minutes: 60,
  min_repair_wait_time_mins: 60,
  ca_hours: 3_600,
  duration_hours: 3_600,
};

/** False for instances of classes, such as the provider's unknown values. */
const isPlain = (value: unknown): value is Json =>
  typeof value === "object" && value !== null && [null, Object.prototype].includes(Object.getPrototypeOf(value));

/** Maps the items of a list or the values of an object. Returns the same object if none changes, and any other value as it is. */
export function mapMembers(value: unknown, change: (item: unknown, key: string | number) => unknown): unknown {
  if (Array.isArray(value)) {
    const items = value.map(change);
    return items.every((item, n) => Object.is(item, value[n])) ? value : items;
  }
  if (!isPlain(value)) return value;
  const entries = Object.entries(value).map(([key, item]) => [key, change(item, key)] as const);
  if (entries.every(([key, item]) => Object.is(item, value[key]))) return value;
  return Object.setPrototypeOf(Object.fromEntries(entries), Object.getPrototypeOf(value));
}

/**
 * Returns the input with canonical spellings, and shares what did not change. `input` uses snake_case. It is a whole spec, or a part
 * that `node` describes; `iaas` is then the cluster's, if that is known.
 */
export function normalize<T>(input: T, node: SchemaNode = clusterSchema, iaas: unknown = isPlain(input) ? input.iaas : undefined): T {
  const onCloud = Object.entries(stringsOnCloud).find(([cloud]) => isPlain(iaas) && isPlain(iaas[cloud]))?.[1];
  const table = new Map(Object.entries({ ...strings, ...onCloud }));
  const walk = (value: unknown, here: SchemaNode, path: readonly string[]): unknown => {
    if (typeof value !== "object") return hasReference(value) ? value : scalar(value, here, path, table);
    return mapMembers(value, (item, key) => {
      const member = memberOf(here, key);
      return member ? walk(item, member, [...path, typeof key === "number" || isMap(here) ? "*" : key]) : item;
    });
  };
  return walk(input, node, []) as T;
}

/** Converts between strings, numbers and booleans as Terraform does, so that a value means the same in TypeScript and in HCL. */
function scalar(value: unknown, node: SchemaNode, path: readonly string[], table: ReadonlyMap<string, spelling.Spelling>): unknown {
  const type = node.type ?? (typeof node.enum?.[0] === "number" ? "integer" : "string");
  if (type === "string" && !node.enum) {
    const own = path.map((_, from) => table.get(path.slice(from).join("."))).find((found) => found !== undefined);
    if (typeof value === "string") return (own ?? spelling.trimmed)(value);
    // IDs, zones, labels and flags. Not a fraction: 1.30 and 1.3 are the same number, but different text.
    const isText = own === undefined ? Number.isSafeInteger(value) : own === spelling.verbatim && isScalarText(value, path);
    return isText ? String(value) : value;
  }
  if (typeof value !== "string") return value;
  if (type === "integer") return wholeNumber(value.trim(), path.at(-1) ?? "") ?? value;
  if (type === "number") return /^\s*-?(\d{1,15}(\.\d*)?|\.\d+)\s*$/.test(value) ? Number(value) : value;
  if (type === "boolean") return /^\s*(true|false)\s*$/i.test(value) ? spelling.lowerCase(value) === "true" : value;
  return node.enum ? spelling.choice(node.enum.map(String))(value) : value;
}

const isScalarText = (value: unknown, path: readonly string[]): boolean =>
  ["*", "value"].includes(path.at(-1) ?? "") && (typeof value === "boolean" || Number.isSafeInteger(value));

function wholeNumber(text: string, field: string): number | undefined {
  if (/^-?\d{1,15}$/.test(text)) return Number(text);
  if (field === "hour") return /^\d\d?:00(:00)?$/.test(text) ? Number.parseInt(text, 10) : undefined;
  const count = (toSeconds(text) ?? Number.NaN) / (durationUnits[field] ?? Number.NaN);
  return Number.isInteger(count) ? count : undefined;
}
