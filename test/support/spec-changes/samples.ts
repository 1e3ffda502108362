// A sample change of every spec field. `*` in a path stands for the node group "web", the first zone's subnets, or the key "one".

import type { CloudName } from "../../../constructs/spec/defaults.js";
import { createAuthorities } from "../../../provider/clients/pki/create.js";
import { integrationOn } from "../fixtures/cloud-integration.js";
import { inputOf, theirs, worldOf } from "../fixtures/cloud-specs.js";
import { accessSamples } from "./access-samples.js";
import { addonSamples } from "./addon-samples.js";
import { catalogueSamples } from "./catalogue-samples.js";
import { controllerSamples } from "./controller-samples.js";
import { hostedSamples } from "./hosted-samples.js";

/** Values by dotted path; undefined removes a field. */
export type Patch = Readonly<Record<string, unknown>>;

export interface Sample {
  /** The field's new value. */
  readonly to: unknown;
  /** Set before and after the change. */
  readonly given?: Patch;
  /** Set together with the field, because the change is invalid without it. */
  readonly with?: Patch;
  /** Objects that the change destroys beyond its `x-change`, and the words of the field's description that say so. */
  readonly destroys?: { readonly objects: RegExp; readonly documented: string };
  /** The field is marked "replace", but this change only adds to it. */
  readonly adds?: true;
}

interface CloudValues {
  readonly cloud: CloudName;
  readonly zones: readonly string[];
  readonly otherType: string | undefined;
}

export function valuesOf(cloud: CloudName): CloudValues {
  const { control_plane, node_groups } = inputOf(cloud) as unknown as {
    readonly control_plane: { readonly zones: readonly string[] };
    readonly node_groups: { readonly batch: { readonly instance_types: readonly string[] } };
  };
  return { cloud, zones: control_plane.zones, otherType: node_groups.batch.instance_types[0] };
}

const pem = createAuthorities("sample", 48, 0).ca.cert;
const script = (line: string) => ({ content_type: "text/x-shellscript", content: `#!/bin/sh\n${line}\n` });
const rule = { to: "all", protocol: "tcp", from_port: 22, cidr: "10.0.0.0/8", reason: "SSH" };
const restore = {
  number: 1,
  sha256: "a".repeat(64),
  url: "https://s3.example.com/b/k",
  passphrase: "a-passphrase-of-some-length",
  not_after: new Date(Date.now() + 86_400_000).toISOString().replace(/\.\d+Z/, "Z"),
};

/** Optional objects that every sample's cluster has, so that their fields can change. */
export const common: Patch = {
  deletion_protection: false,
  "backup.target": {
    s3: { endpoint: "https://s3.example.com", bucket: "backups", access_key_id: "key", secret_access_key: "secret" },
    passphrase: "a-passphrase-of-some-length",
  },
};

type Samples = Readonly<Record<string, Sample | readonly Sample[]>>;

const plain = (values: Patch, given?: Patch): Samples =>
  Object.fromEntries(Object.entries(values).map(([field, to]) => [field, { to, ...(given ? { given } : {}) }]));

const under = (prefix: string, values: Patch): Patch =>
  Object.fromEntries(Object.entries(values).map(([field, to]) => [`${prefix}.${field}`, to]));

function machineSamples(pool: string, { cloud }: CloudValues): Samples {
  const image = { local: "honest-paas/machine:other", aws: "ami-0fedcba9876543210", k2: "cmi-76543210", hcloud: "987654321" };
  const parts = { one: script("true") };
  const disks = { one: { size_gib: 16 } };
  return {
    ...plain(
      under(pool, {
        image: new Map(Object.entries(image)).get(cloud) ?? "0a1b8a52-3f0c-4b8e-9c63-1a7a5b5f4f22",
        disk_size: 40,
        component_flags: { "kubelet.max-pods": "50" },
        user_data_parts: parts,
        extra_disks: disks,
        drain_timeout_sec: 60,
      }),
    ),
    ...plain(under(`${pool}.user_data_parts.*`, { content_type: "text/cloud-boothook", content: script("false").content }), {
      [`${pool}.user_data_parts`]: parts,
    }),
    ...plain(under(`${pool}.extra_disks.*`, { size_gib: 24, type: "io2" }), { [`${pool}.extra_disks`]: disks }),
  };
}

function networkSamples({ cloud, zones }: CloudValues): Samples {
  const zonal = cloud === "aws" || cloud === "k2";
  const network = theirs(cloud, "network");
  const group = theirs(cloud, "group");
  const last = `vpc_config.subnets.${zones[2]}`;
  const addresses = (first: number) => (zonal ? zones.map((_, n) => `eipalloc-${first + n}`) : [`203.0.113.${first}`]);
  const publicSide = /^endpoint\/(public|balancer-public)/;
  const closed = { "vpc_config.public_access_cidrs": undefined };
  return {
    ...plain(
      under("vpc_config", {
        cidr: "10.98.0.0/15",
        "subnets.*.cidr": "10.98.64.0/20",
        "subnets.*.public_cidr": "10.98.250.0/26",
        security_group_ids: [group],
        security_rules: { one: rule },
        endpoint_private_access: false,
        address_offset: 20,
      }),
    ),
    ...plain(
      under("vpc_config.security_rules.*", {
        to: "worker",
        protocol: "udp",
        from_port: 21,
        to_port: 23,
        cidr: "10.1.0.0/16",
        reason: "Ops",
      }),
      { "vpc_config.security_rules.one": rule },
    ),
    "vpc_config.subnets": [
      { given: { "control_plane.zones": zones.slice(0, 2), [last]: undefined }, to: zonal ? subnetsOf(cloud) : undefined, adds: true },
      { given: { "control_plane.zones": zones.slice(0, 2) }, to: zonal ? subnetsOf(cloud) : undefined, with: { [last]: undefined } },
    ],
    "vpc_config.network_id": { given: closed, to: network },
    ...plain(under("vpc_config", { "subnets.*.id": theirs(cloud, "subnet"), "subnets.*.public_id": theirs(cloud, "subnet", 10) }), {
      ...closed,
      "vpc_config.network_id": network,
    }),
    "vpc_config.subnet_id": {
      given: { ...closed, "vpc_config.network_id": network },
      to: cloud === "hcloud" ? `${network}-10.98.0.0/16` : theirs(cloud, "subnet"),
    },
    "vpc_config.firewall": [
      { given: { "vpc_config.security_group_ids": [group] }, to: "own" },
      { given: { "vpc_config.security_group_ids": [group], "vpc_config.firewall": "own" }, to: "managed" },
    ],
    "vpc_config.egress": [
      ...["public", "nat_per_zone"].map((to) => ({ to })),
      { given: { "mirror.binaries": "https://10.98.9.9", "mirror.images": "https://10.98.9.9" }, to: "none" },
      { given: { "vpc_config.egress": "public" }, to: "nat" },
    ],
    "vpc_config.endpoint_public_access": [
      { given: closed, to: true, with: { "vpc_config.public_access_cidrs": [worldOf(cloud)] } },
      { to: false, with: closed, destroys: { objects: publicSide, documented: "releases" } },
    ],
    "vpc_config.public_access_cidrs": [
      { to: ["198.51.100.0/24"] },
      { to: undefined, destroys: { objects: publicSide, documented: "releases" } },
    ],
    "vpc_config.endpoint_public_addresses": [{}, { "vpc_config.endpoint_public_addresses": addresses(10) }].map((given) => ({
      given,
      to: addresses(1),
      destroys: { objects: publicSide, documented: "replaces the public load balancer" },
    })),
  };
}

const subnetsOf = (cloud: CloudName): unknown => (inputOf(cloud).vpc_config as { readonly subnets?: unknown }).subnets;

function cloudSamples({ cloud, zones }: CloudValues): Samples {
  const other = inputOf(cloud === "openstack" ? "hcloud" : "openstack");
  const inRegion = (region: string, names: readonly string[]): Sample => ({
    to: region,
    with: {
      "control_plane.zones": names,
      "vpc_config.subnets": Object.fromEntries(Object.values(subnetsOf(cloud) ?? {}).map((subnet, n) => [names[n], subnet])),
    },
  });
  return {
    iaas: { to: other.iaas, with: { control_plane: other.control_plane, vpc_config: other.vpc_config, node_groups: other.node_groups } },
    ...plain(
      under("iaas", {
        ...under("local", {
          published_port: 16_443,
          published_address: "0.0.0.0",
          internal: false,
          mtu: 1400,
          images: ["debian"],
          pod_traffic: "tunnelled",
        }),
        ...under("openstack", { external_network: "other", region: "RegionTwo", dns_nameservers: ["192.0.2.53"], key_pair: "ops" }),
        "openstack.load_balancer_provider": "amphora",
        ...under("openstack.quotas", { instances: 50, cores: 50, ram: 500_000, volumes: 50, gigabytes: 5000 }),
        ...under("openstack.quotas", { server_groups: 50, server_group_members: 50 }),
        ...under("aws.quotas", { elastic_ips: 50, on_demand_vcpus: 50, spot_vcpus: 50 }),
        "hcloud.quotas.servers": 50,
        ...under("kubevirt", { namespace: "other", context: "other", image_namespace: "images", storage_class: "fast" }),
        ...under("kubevirt", { external_subnet: "other", external_gateway: "192.0.2.2", dns_nameservers: ["192.0.2.53"] }),
        "aws.key_name": "ops",
        "k2.key_name": "ops",
        "hcloud.balancer_type": "lb21",
        "hcloud.ssh_keys": ["ops"],
      }),
    ),
    "iaas.openstack.volume_zones": [
      { to: { [String(zones[0])]: "cinder" } },
      { given: { "iaas.openstack.volume_zones": { [String(zones[0])]: "cinder" } }, to: undefined },
    ],
    "iaas.aws.ssm": [{ to: true }, { given: { "iaas.aws.ssm": true }, to: false }],
    "iaas.aws.region": inRegion("eu-west-1", ["eu-west-1a", "eu-west-1b", "eu-west-1c"]),
    "iaas.k2.region": inRegion("ru-spb", ["ru-spb-a", "ru-spb-b", "ru-spb-c"]),
    "iaas.hcloud.network_zone": { to: "us-east", with: { "control_plane.zones": ["ash"] } },
    "iaas.hcloud.public_endpoint": { given: { "access.endpoint": "https://api.example.com:6443" }, to: "control_planes" },
  };
}

function groupSamples(values: CloudValues): Samples {
  const { zones, otherType } = values;
  const group = "node_groups.*";
  const [first = "", second = ""] = zones;
  return {
    ...machineSamples(group, values),
    ...plain(
      under(group, {
        ...under("scaling_config", { min_size: 1, max_size: 9 }),
        ...under("update_config", { max_surge: 2, max_unavailable: 1, max_unavailable_percentage: 50 }),
        ...under("node_repair_config", { enabled: true, min_repair_wait_time_mins: 60 }),
        instance_types: [otherType],
        capacity_type: "SPOT",
        original_name: "other",
        labels: { tier: "web" },
        taint: [{ key: "web", effect: "NO_SCHEDULE" }],
      }),
    ),
    [`${group}.scaling_config.desired_size`]: [
      { to: 3 },
      { to: 1, destroys: { objects: /^group\/web\/[^/]+\/0\//, documented: "drained before they are removed" } },
    ],
    [`${group}.version`]: { given: { [`${group}.version`]: "1.35.8" }, to: "1.36.3" },
    [`${group}.zones`]: [
      { given: { [`${group}.zones`]: [first, second] }, to: zones },
      { to: [first], destroys: { objects: /^group\/web\//, documented: "Removing a zone drains its workers" } },
    ],
    [`${group}.workers_per_zone`]: [
      { to: { [first]: 1 } },
      { to: { [first]: 2 }, destroys: { objects: /^group\/web\//, documented: "surplus workers of a zone are drained" } },
    ],
  };
}

export function samplesOn(cloud: CloudName): Samples {
  const values = valuesOf(cloud);
  const { zones, otherType } = values;
  const rotation = (number: number, state: string): Patch => ({ "certificates.rotation": { number, state } });
  return {
    ...cloudSamples(values),
    ...networkSamples(values),
    ...accessSamples(pem),
    ...machineSamples("control_plane", values),
    ...groupSamples(values),
    ...catalogueSamples,
    ...hostedSamples(cloud),
    ...addonSamples(pem),
    ...plain({
      name: "other",
      version: "1.37.2",
      template_epoch: 2,
      tags: { team: "payments" },
      deletion_protection: true,
      "on_destroy.volumes": "delete",
      "access_config.admin_groups": ["ops"],
      ...under("component_versions", { containerd: "2.3.8", runc: "1.3.6", cni: "1.9.2", etcd: "3.6.17", kube_router: "2.11.2" }),
      ...under("access", { endpoint: "https://api.example.com:6443", server_name: "localhost", cert_names: ["api.example.com"] }),
      ...under("kubernetes_network_config", {
        pod_ipv4_cidr: "10.200.0.0/16",
        service_ipv4_cidr: "10.97.0.0/16",
        node_cidr_mask: 25,
        cni: "none",
        ip_family: "ipv4",
      }),
      ...under("control_plane", { instance_type: otherType, self_heal: false }),
      ...under("control_plane.etcd_volume", { size_gib: 24, type: "io2" }),
      ...under("upgrade_policy", { roll: "in_one_apply", max_unavailable: 1, release_channel: "stable" }),
      ...under("certificates", { ca_hours: 9000, lifetime: "720h", renew_before: "48h", ticket_minutes: 600 }),
      "certificates.rotation": { number: 1, state: "create" },
      ...under("backup", {
        schedule: "1h",
        keep: 4,
        drill_every: "48h",
        "target.passphrase": "another-passphrase-of-length",
        "target.keep": 5,
      }),
      ...under("backup.target.s3", {
        endpoint: "https://s3.example.org",
        bucket: "others",
        prefix: "etcd/",
        region: "eu-west-1",
        ca: pem,
        access_key_id: "other",
        secret_access_key: "other",
        session_token: "token",
      }),
      ...under("mirror", { binaries: "https://mirror.example.com", images: "https://registry.example.com" }),
    }),
    ...controllerSamples(cloud, pem),
    cloud_integration: { to: integrationOn(cloud) },
    "node_groups.*.autoscaling.enabled": {
      given: { cloud_integration: integrationOn(cloud), "node_groups.*.scaling_config.max_size": 9 },
      to: true,
    },
    ...plain(
      under("autoscaler", { expander: "random", scale_down_unneeded_time: "5m", scale_down_utilization_threshold: 0.6, version: "1.36.0" }),
      { autoscaler: {} },
    ),
    ...plain(under("cloud_integration", { "volumes.default_class": false, "volumes.type": "io2" }), {
      cloud_integration: integrationOn(cloud),
    }),
    // Turned on: turning them off asks the cluster whether they are in use.
    ...Object.fromEntries(
      ["cloud_integration.load_balancers", "cloud_integration.volumes.enabled"].map((path) => [
        path,
        { given: { cloud_integration: integrationOn(cloud), [path]: false }, to: true },
      ]),
    ),
    ...plain(
      under("pricing", {
        currency: "USD",
        period: "hour",
        machines: { a: 1.5 },
        spot_machines: { a: 0.5 },
        disks: { default: 0.1 },
        balancers: 6,
        addresses: 0.5,
        nat_gateways: 30,
      }),
      { pricing: { currency: "EUR" } },
    ),
    "mirror.ca": { given: { "mirror.binaries": "https://mirror.example.com" }, to: pem },
    "backup.target.s3.instance_profile": {
      to: true,
      with: under("backup.target.s3", { access_key_id: undefined, secret_access_key: undefined }),
    },
    "control_plane.replicas": [
      { to: 5 },
      {
        given: { "control_plane.replicas": 3 },
        to: 1,
        destroys: { objects: /^cp\/[bc]\/|-cp-[bc]$/, documented: "deletes the last nodes" },
      },
    ],
    "control_plane.zones": [
      { given: { "control_plane.zones": zones.slice(0, 2) }, to: [zones[0], zones[1], zones[0], zones[2]], adds: true },
      { to: [...zones].reverse() },
    ],
    "control_plane.etcd_volume.iops": { given: under("control_plane.etcd_volume", { type: "io2", iops: 500 }), to: 600 },
    ...plain(under("upgrade_policy.maintenance_window", { days: ["sunday"], hour: 4, duration_hours: 3, timezone: "Europe/Berlin" }), {
      "upgrade_policy.maintenance_window": { hour: 2, duration_hours: 4 },
    }),
    "certificates.rotation.number": { given: rotation(1, "retire"), to: 2, with: { "certificates.rotation.state": "create" } },
    "certificates.rotation.state": { given: rotation(1, "create"), to: "promote" },
    "restore.number": { given: { restore }, to: 2 },
    "restore.sha256": { given: { restore }, to: "b".repeat(64), with: { "restore.number": 2 } },
    ...plain(
      under("restore", {
        url: "https://s3.example.com/b/other",
        passphrase: "another-passphrase-of-length",
        not_after: restore.not_after.replace(/\d\dZ/, (seconds) => (seconds === "00Z" ? "01Z" : "00Z")),
      }),
      { restore },
    ),
  };
}
