// Sets each field of the spec to another value, to find those that a cloud accepts and does not use.

import { build } from "../../../constructs/blueprint/build.js";
import { betterKnown, unhonoured } from "../../../constructs/iaas/capabilities.js";
import { mapCluster } from "../../../constructs/iaas/map.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { cloudImages } from "../../../constructs/spec/cloud-images.js";
import type { CloudName } from "../../../constructs/spec/defaults.js";
import { parse } from "../../../constructs/spec/parse.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "../../../constructs/spec/schema.js";
import { integrationOn } from "../fixtures/cloud-integration.js";
import { inputOf, theirs, type Want } from "../fixtures/cloud-specs.js";
import { withValue } from "../fixtures/eks-arguments.js";

type Json = Readonly<Record<string, unknown>>;

/** The paths of all fields. The key of a map of objects is "web" for node groups and "x" otherwise. A list is one field. */
function fieldsOf(node: SchemaNode = clusterSchema, path: readonly string[] = []): readonly (readonly [string, SchemaNode])[] {
  const member = isMap(node) ? memberOf(node, "") : undefined;
  if (member?.properties) return fieldsOf(member, [...path, path.at(-1) === "node_groups" ? "web" : "x"]);
  if (!node.properties) return [[path.join("."), node]];
  return Object.entries(node.properties).flatMap(([name, child]) => fieldsOf(follow(child), [...path, name]));
}

/** What an object needs besides the field that is changed. */
const required: Json = {
  "vpc_config.security_rules.x": { to: "all", protocol: "tcp", from_port: 22, cidr: "192.0.2.0/24", reason: "ssh" },
  "control_plane.user_data_parts.x": { content_type: "text/x-shellscript", content: "#!/bin/sh\n" },
  "node_groups.web.user_data_parts.x": { content_type: "text/x-shellscript", content: "#!/bin/sh\n" },
  "control_plane.extra_disks.x": { size_gib: 32 },
  "node_groups.web.gpu": {},
  "node_groups.web.extra_disks.x": { size_gib: 32 },
  "upgrade_policy.maintenance_window": { hour: 2, duration_hours: 4 },
  "addons.x.manifest": "a",
  "addons.x.chart.path": "a",
  "addons.x.chart": { repository: "https://charts.example.com", name: "chart", version: "1.0.0" },
  "addons.x.source": { url: "https://example.com/a", sha256: "a".repeat(64) },
  "addons.x": { catalogue_name: "metrics-server" },
  cloud_integration: {},
  autoscaler: {},
  workload_identity: { issuer_url: "https://id.example.com/demo" },
  "access_config.token_webhook": { url: "https://auth.example.com/review" },
  "certificates.service_account_rotation": { number: 1, state: "create" },
  "encryption_config.rotation": { number: 1, state: "create" },
  "audit.target": { s3: { endpoint: "https://s3.example.com", bucket: "bucket", access_key_id: "id", secret_access_key: "secret" } },
  "certificates.rotation": { number: 1, state: "create" },
  "backup.target": {
    passphrase: "sixteen characters",
    s3: { endpoint: "https://s3.example.com", bucket: "bucket", access_key_id: "id", secret_access_key: "secret" },
  },
  restore: { number: 1, sha256: "a".repeat(64), url: "https://example.com/a", not_after: "2030-01-01T00:00:00Z" },
};

/** What turns a group of fields on, by the start of their paths. */
const switches: Readonly<Record<string, readonly [path: string, value: unknown]>> = {
  "audit.": ["enabled_cluster_log_types", ["audit"]],
  "kubernetes_network_config.cni_": ["kubernetes_network_config.cni", "cilium"],
};

function switchedOn(input: Json, field: string): Json {
  const [, change] = Object.entries(switches).find(([start]) => field.startsWith(start)) ?? [];
  return change ? withValue(input, ...change) : input;
}

/** Values by the end of a field's path, where the schema's type does not give a valid one. */
const samples = (cloud: CloudName, ca: string, zones: readonly string[]): Json => ({
  version: "1.35.4",
  "component_versions.containerd": "2.1.9",
  "component_versions.runc": "1.3.9",
  "component_versions.cni": "1.7.9",
  "component_versions.etcd": "3.6.99",
  "component_versions.kube_router": "2.5.9",
  cni_version: "1.20.1",
  cni_values: "debug: { enabled: true }",
  published_address: "0.0.0.0",
  published_port: 23_456,
  addon_version: "0.8.0",
  catalogue_name: "local-path",
  depends_on: ["other"],
  service_account_role_arn: "arn:aws:iam::1:role/a",
  "chart.repository": "oci://registry.example.com",
  "chart.digest": "b".repeat(64),
  "timeouts.create": "1m",
  "timeouts.update": "1m",
  "timeouts.delete": "1m",
  mtu: 1400,
  "local.images": ["metrics-server"],
  ...Object.fromEntries(["identity", "ec2", "elb"].map((name) => [`endpoints.${name}`, "https://other.example.com"])),
  ...Object.fromEntries(Object.keys(cloudImages("aws", "1.36.3")).map((name) => [`images.${name}`, "registry.example.com/other:v1"])),
  "workload_identity.issuer_url": "https://id.example.com/other",
  additional_issuers: ["https://id.example.com/next"],
  dns_nameservers: ["192.0.2.53"],
  volume_zones: { [zones[0] ?? ""]: "other" },
  ssh_keys: ["me"],
  external_gateway: "192.0.2.2",
  "access.endpoint": "https://api.example.org:6443",
  cert_names: ["api.example.org"],
  endpoint_names: ["old.example.org"],
  "adopt.endpoint": "https://old.example.org:6443",
  admin_groups: ["admins"],
  oidc: [{ name: "corp", issuer_url: "https://id.example.com", audiences: ["kubernetes"] }],
  role_bindings: [{ group: "corp:dev", cluster_role: "view" }],
  "encryption_config.resources": ["secrets"],
  enabled_cluster_log_types: ["audit"],
  retire_after: "1h",
  "vpc_config.cidr": "10.98.0.0/15",
  "subnets.x.cidr": "10.98.128.0/20",
  public_cidr: "10.98.250.0/26",
  "security_rules.x.cidr": "198.51.100.0/24",
  to_port: 23,
  resource_name: "example.com/resource",
  plugin_version: "0.20.1",
  plugin_env: { MIG_STRATEGY: "single" },
  network_id: theirs(cloud, "network", 1),
  subnet_id: cloud === "hcloud" ? "471100-10.98.0.0/16" : theirs(cloud, "subnet", 1),
  security_group_ids: [theirs(cloud, "group", 1)],
  public_access_cidrs: ["198.51.100.0/24"],
  endpoint_public_addresses: ["192.0.2.7"],
  pod_ipv4_cidr: "10.200.0.0/16",
  service_ipv4_cidr: "10.100.0.0/16",
  instance_type: cloud === "local" ? "4x4096" : "r5.large",
  instance_types: [cloud === "local" ? "4x4096" : "r5.large"],
  image: "11111111-2222-3333-4444-555555555555",
  zones: zones.toReversed(),
  workers_per_zone: { [zones[0] ?? ""]: 3 },
  disk_size: 64,
  size_gib: 64,
  type: cloud === "k2" ? "io2" : "gp2",
  iops: 3100,
  component_flags: { "kubelet.v": "3" },
  content: "#!/bin/sh\ntrue\n",
  days: ["monday"],
  timezone: "Europe/Berlin",
  lifetime: "4000h",
  renew_before: "100h",
  schedule: "2h",
  drill_every: "48h",
  "s3.endpoint": "https://other.example.com",
  prefix: "other/",
  passphrase: "sixteen other characters",
  ca,
  binaries: "https://mirror.example.com",
  images: "https://mirror.example.com",
  sha256: "b".repeat(64),
  url: "https://example.com/b",
  not_after: "2030-01-02T00:00:00Z",
  tags: { team: "a" },
  labels: { team: "a" },
  taint: [{ key: "a", effect: "NO_SCHEDULE" }],
  max_size: 9,
  scale_down_unneeded_time: "5m",
  scale_down_utilization_threshold: 0.6,
  max_unavailable_percentage: 50,
});

const valueAt = (value: unknown, path: string): unknown => path.split(".").reduce((at, name) => (at as Json | undefined)?.[name], value);

function othersOf(path: string, node: SchemaNode, now: unknown, given: Json): readonly unknown[] {
  const [end] = Object.keys(given)
    .filter((one) => `.${path}`.endsWith(`.${one}`))
    .sort((a, b) => b.length - a.length);
  if (end !== undefined) return [given[end]];
  if (node.enum) return node.enum;
  if (node.type === "boolean") return [now !== true];
  if (node.type === "integer") return [Number(now ?? 0) + 1];
  if (node.type === "number") return [Number(now ?? 1) / 2];
  if (node.type === "string") return ["other"];
  throw new TypeError(`${path} needs a sample value`);
}

/** null if the spec is rejected. */
function outcome(input: Json): { readonly spec: unknown; readonly resources: string; readonly warnings: readonly string[] } | null {
  const { spec } = parse(input);
  if (!spec) return null;
  const mapping = mappingOf(spec);
  if (unhonoured(spec, mapping).length > 0) return null;
  const resources = JSON.stringify([mapCluster(spec, build(spec), mapping), mapping.provider?.args(spec)]);
  return { spec, resources, warnings: betterKnown(spec, mapping).map(({ code, path }) => `${code} ${path.join(".")}`) };
}

export type Effect = "changes resources" | "warns" | "is rejected" | "is ignored";

// Prices affect only the estimate, which test/unit/constructs/cost checks for each cloud.
// A shard's handle has fields for every cloud; test/unit/constructs/iaas/hosted.test.ts checks what each makes of them.
// Quotas affect only warnings, and only those of a cluster that exceeds them: test/unit/constructs/iaas/quotas.test.ts.
export const variedFields = fieldsOf().filter(([path]) => !/^(pricing|control_plane\.(hosted|move)|iaas\.\w+\.quotas)\./.test(path));

/** The effects of other values in each field, by path. `ca`: a PEM certificate. */
export function effectsOn(cloud: CloudName, want: Want, ca: string): readonly (readonly [string, Effect])[] {
  // Autoscaling needs max_size.
  const base: Json = withValue(inputOf(cloud, want), "node_groups.web.scaling_config.max_size", 8);
  const plain = outcome(base);
  if (!plain) throw new TypeError(`the unchanged spec is rejected on ${cloud}`);
  const zones = valueAt(base, "control_plane.zones") as readonly string[];
  const given = samples(cloud, ca, zones);
  const own = variedFields.filter(([path]) => !path.startsWith("iaas.") || path.startsWith(`iaas.${cloud}.`));
  return own.flatMap(([field, node]) => {
    const path = field.replace("subnets.x", `subnets.${zones[0]}`);
    const parent = Object.keys(required).find((one) => `${path}.`.startsWith(`${one}.`));
    const on = switchedOn(base, field);
    const input = parent ? withValue(on, parent, parent === "cloud_integration" ? integrationOn(cloud) : required[parent]) : on;
    const before = input === base ? plain : outcome(input);
    if (!before) return [[field, "is rejected"] as const];
    const now = valueAt(before.spec, path);
    const values = othersOf(field, node, now, given).filter((value) => JSON.stringify(value) !== JSON.stringify(now));
    return values.map((value): readonly [string, Effect] => {
      const after = outcome(withValue(input, path, value));
      if (!after) return [field, "is rejected"];
      if (after.resources !== before.resources) return [field, "changes resources"];
      const object = path.slice(0, path.lastIndexOf("."));
      // an existing subnet's range and ID are reported together
      const about = (one: string): boolean =>
        one.endsWith(` ${path}`) || (path.endsWith("public_cidr") && one.endsWith(` ${object}.public_id`));
      return [field, after.warnings.some((one) => about(one) || !before.warnings.includes(one)) ? "warns" : "is ignored"];
    });
  });
}
