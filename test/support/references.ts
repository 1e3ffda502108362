// Specs that set nearly every field, and stacks in which chosen fields are Terraform variables with the same values.

import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import { Cluster, type ClusterProps } from "../../constructs/index.js";
import { toCamel } from "../../constructs/spec/casing.js";
import { isControllerCloud } from "../../constructs/spec/cloud-images.js";
import type { CloudName } from "../../constructs/spec/defaults.js";
import { bundleOf } from "../../provider/pki/bundle.js";
import { createPki } from "../../provider/pki/create.js";
import { integrationOn } from "./cloud-integration.js";
import { inputOf } from "./cloud-specs.js";

type Json = Readonly<Record<string, unknown>>;
export type Path = readonly (string | number)[];

const bundle = JSON.stringify(bundleOf(createPki("mirror", 24_000), { leafSeconds: 3600, ticketNotAfter: "2000-01-01T00:00:00Z" }));
const ca = JSON.parse(/"-----BEGIN CERTIFICATE[^"]+"/.exec(bundle)?.[0] ?? "") as string;

const settings: Readonly<Record<CloudName, object>> = {
  local: { published_port: 24_000, published_address: "0.0.0.0", internal: true, mtu: 1400, pod_traffic: "tunnelled" },
  preview: {},
  openstack: {
    external_network: "public",
    region: "one",
    key_pair: "ops",
    load_balancer_provider: "amphora",
    volume_zones: { nova: "none", AZ2: "ssd" },
  },
  aws: { region: "eu-central-1", key_name: "ops", ssm: true, quotas: { on_demand_vcpus: 8 } },
  k2: { region: "ru-msk", key_name: "ops" },
  hcloud: { network_zone: "eu-central", balancer_type: "lb21", ssh_keys: ["ops", "dev"] },
  kubevirt: { namespace: "team-a", external_subnet: "external", external_gateway: "192.0.2.1", dns_nameservers: ["9.9.9.9"] },
};

function networkOf(cloud: CloudName, own: boolean): object {
  if (cloud === "local") return { address_offset: 20 };
  const address = { openstack: "198.51.100.7", aws: "eipalloc-1", preview: "198.51.100.7" }[cloud as string];
  return {
    address_offset: 20,
    security_rules: { proxy: { to: "worker", protocol: "tcp", from_port: 80, to_port: 90, cidr: "198.51.100.0/24", reason: "a <proxy>" } },
    ...(own && address ? { endpoint_public_addresses: [address] } : {}),
    ...(own && cloud === "hcloud" ? { subnet_id: "471100-10.98.0.0/16" } : {}),
  };
}

/** `own`: in the user's network. */
export function fullInput(cloud: CloudName, own: boolean): Json {
  const isLocal = cloud === "local";
  const base = inputOf(cloud, { public: !isLocal, own: own && !isLocal, network: networkOf(cloud, own) });
  const { web } = base.node_groups as { readonly web: Json };
  const machines = {
    user_data_parts: {
      "motd.sh": { content_type: "text/x-shellscript", content: '#!/bin/sh\necho "$' + '{HOME}" > a && cat <b %{c} $\n' },
    },
    component_flags: { "kubelet.max-pods": "50" },
    drain_timeout_sec: 120,
    ...(isLocal || cloud === "hcloud" ? {} : { disk_size: 40, extra_disks: { scratch: { size_gib: 16, type: "gp2" } } }),
  };
  const nameservers = cloud === "openstack" && !own ? { dns_nameservers: ["9.9.9.9", "1.1.1.1"] } : {};
  const credentials = cloud === "aws" ? { instance_profile: true } : { access_key_id: "id", secret_access_key: "key" };
  return {
    ...base,
    iaas: { [cloud]: { ...settings[cloud], ...nameservers } },
    template_epoch: 2,
    component_versions: { runc: "1.3.5", kube_router: "2.1.0" },
    access: { ...(isLocal ? {} : { endpoint: "https://api.example.com:6443" }), cert_names: ["z.example.com", "localhost"] },
    access_config: {
      admin_groups: ["admins"],
      oidc: [{ name: "corp", issuer_url: "https://login.example.com/", audiences: ["kubernetes"], ca, groups_prefix: "c:" }],
      role_bindings: [{ group: "c:dev", cluster_role: "view", namespaces: ["dev"] }],
      token_webhook: { url: "https://auth.example.com/review", ca },
    },
    encryption_config: { rotation: { number: 3, state: "promote" } },
    enabled_cluster_log_types: ["audit"],
    audit: { level: "request", keep: 3, target: { s3: { endpoint: "https://s3.example.com", bucket: "audit", ...credentials } } },
    kubernetes_network_config: { pod_ipv4_cidr: "10.200.0.0/16", service_ipv4_cidr: "10.201.0.0/20", node_cidr_mask: 25, cni: "none" },
    control_plane: { ...(base.control_plane as Json), ...machines, self_heal: false },
    upgrade_policy: {
      roll: "in_one_apply",
      maintenance_window: { days: ["monday"], hour: 2, duration_hours: 3, timezone: "Europe/Berlin" },
    },
    certificates: {
      ca_hours: 50_000,
      lifetime: "900h",
      renew_before: "100h",
      ticket_minutes: 60,
      rotation: { number: 2, state: own ? "retire" : "create" },
      service_account_rotation: { number: 1, state: "retire", retire_after: "2h" },
    },
    backup: {
      schedule: "2h",
      keep: 4,
      drill_every: "off",
      target: {
        s3: { endpoint: "https://s3.example.com", bucket: "prod-backups", prefix: "etcd/", region: "one", ca, ...credentials },
        passphrase: "a passphrase for tests",
        keep: 9,
      },
    },
    restore: { number: 1, sha256: "ab".repeat(32), url: "https://s3.example.com/b/etcd", not_after: "2030-01-01T00:00:00Z" },
    mirror: { binaries: "https://mirror.example.com/bin", images: "https://mirror.example.com", ca },
    ...(isLocal ? {} : { tags: { team: "platform", cost: "42" } }),
    ...(!isControllerCloud(cloud)
      ? {}
      : { cloud_integration: { ...integrationOn(cloud), images: { csi_driver: "registry.example.com/driver:v1" } } }),
    workload_identity: {
      issuer_url: "https://s3.eu-central-1.amazonaws.com/issuers/prod",
      additional_issuers: ["https://id.example.com"],
      ...(cloud === "aws" ? { bucket: "issuers" } : {}),
    },
    deletion_protection: false,
    on_destroy: { volumes: "delete" },
    node_groups: {
      web: {
        ...web,
        ...machines,
        version: "1.36.3",
        labels: { tier: "web", empty: "" },
        scaling_config: { desired_size: 2, min_size: 1, max_size: 5 },
        taint: [
          { key: "dedicated", value: "web", effect: "NO_SCHEDULE" },
          { key: "plain", value: "", effect: "NO_EXECUTE" },
        ],
        update_config: own ? { max_unavailable: 1 } : { max_unavailable_percentage: 50 },
        node_repair_config: { enabled: true, min_repair_wait_time_mins: 15 },
      },
    },
  };
}

const stringMaps = /^(tags|labels|component_flags|volume_zones)$/;
/** A list of strings or a map of strings. */
export const isCollection = (value: unknown, path: Path): boolean =>
  Array.isArray(value) ? typeof value[0] === "string" : stringMaps.test(String(path.at(-1)));

/** The paths of all scalars and of all collections of strings. */
export function pathsIn(value: unknown, path: Path = []): readonly Path[] {
  if (typeof value !== "object" || value === null) return [path];
  const below = Object.entries(value).flatMap(([key, item]) => pathsIn(item, [...path, Array.isArray(value) ? Number(key) : key]));
  return isCollection(value, path) ? [path, ...below] : below;
}

const typeOf = (value: unknown): string => {
  if (typeof value === "object") return Array.isArray(value) ? "list(string)" : "map(string)";
  return typeof value === "boolean" ? "bool" : typeof value;
};

function tokenOf(variable: TerraformVariable, value: unknown): unknown {
  if (typeof value === "string") return variable.stringValue;
  if (typeof value === "number") return variable.numberValue;
  return Array.isArray(value) ? variable.listValue : variable.value;
}

export interface VariableStack {
  readonly json: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, Json>>>>>>;
  /** The value of each variable. */
  readonly variables: Json;
}

/** The stack of an input in which each chosen value is a variable. Variable names start with `prefix`. */
export function withVariables(input: Json, chosen: (path: Path, value: unknown) => boolean, prefix = "v"): VariableStack {
  const stack = new TerraformStack(Testing.app(), "demo");
  const variables: Record<string, unknown> = {};
  const camel = toCamel(input);
  const walk = (snake: unknown, value: unknown, path: Path): unknown => {
    const isLeaf = typeof value !== "object" || isCollection(snake, path);
    if (isLeaf && chosen(path, value)) {
      const name = [prefix, ...path].join("_").replace(/\W/g, "_");
      variables[name] = value;
      return tokenOf(new TerraformVariable(stack, name, { type: typeOf(value) }), value);
    }
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.map((item, n) => walk((snake as readonly unknown[])[n], item, [...path, n]));
    const fields = Object.entries(snake as Json);
    return Object.fromEntries(
      Object.entries(value).map(([key, item], n) => [key, walk(fields[n]?.[1], item, [...path, fields[n]?.[0] ?? ""])]),
    );
  };
  new Cluster(stack, "demo", walk(input, camel, []) as ClusterProps);
  return { json: JSON.parse(Testing.synth(stack, true)) as VariableStack["json"], variables };
}
