// The clouds' Terraform providers, reduced to one decision: whether a change replaces an object.
import { createHash } from "node:crypto";
import type { Vendor } from "../../../provider/composite/vendor.js";
import { equalValues } from "../../../provider/terraform/framework/equal.js";
import { type ObjectValue, unknown, type Value } from "../../../provider/terraform/framework/value.js";
import { ec2Replace } from "../fakes/providers/ec2.js";
import { hcloudReplace } from "../fakes/providers/hcloud.js";

/** The ForceNew arguments in the source of terraform-provider-openstack 3.4.0, as far as the mapping sets them. */
const openstackReplace: Readonly<Record<string, readonly string[]>> = {
  openstack_blockstorage_volume_v3: ["availability_zone"],
  // A new image or flavor rebuilds or resizes the running machine, which is no less disruptive.
  openstack_compute_instance_v2: [
    "user_data",
    "availability_zone",
    "network",
    "config_drive",
    "key_pair",
    "block_device",
    "scheduler_hints",
    "image_id",
    "flavor_name",
  ],
  openstack_compute_servergroup_v2: ["name", "policies"],
  openstack_compute_volume_attach_v2: ["instance_id", "volume_id"],
  openstack_lb_listener_v2: ["protocol", "protocol_port", "loadbalancer_id"],
  openstack_lb_loadbalancer_v2: ["vip_subnet_id", "vip_address"],
  openstack_lb_member_v2: ["address", "protocol_port", "subnet_id", "pool_id"],
  openstack_lb_monitor_v2: ["pool_id", "type"],
  openstack_lb_pool_v2: ["protocol", "listener_id"],
  openstack_networking_floatingip_associate_v2: ["floating_ip"],
  openstack_networking_floatingip_v2: ["pool"],
  openstack_networking_port_v2: ["network_id"],
  openstack_networking_router_interface_v2: ["router_id", "subnet_id"],
  openstack_networking_secgroup_rule_v2: [
    "description",
    "direction",
    "ethertype",
    "protocol",
    "port_range_min",
    "port_range_max",
    "remote_group_id",
    "remote_ip_prefix",
    "security_group_id",
  ],
  openstack_networking_secgroup_v2: ["delete_default_rules"],
  openstack_networking_subnet_v2: ["network_id", "cidr", "ip_version"],
};

const replacing: Readonly<Record<string, readonly string[]>> = {
  ...ec2Replace,
  ...hcloudReplace,
  ...openstackReplace,
  kubernetes_secret_v1: ["data"],
};

const listOf = (value: Value | undefined): readonly Value[] => (Array.isArray(value) ? value : []);

/** customizeDiffLoadBalancerNLB of the AWS provider: a network load balancer only gains mappings, and keeps or lacks security groups. */
function replacesBalancer(prior: ObjectValue, config: ObjectValue): boolean {
  const kept = listOf(prior.subnet_mapping).every((old) => listOf(config.subnet_mapping).some((one) => equalValues(old, one)));
  return !kept || listOf(prior.security_groups).length > 0 !== listOf(config.security_groups).length > 0;
}

/** The attributes that mappings refer to and that the cloud assigns. */
const assigned = [
  "id",
  "arn",
  "address",
  "access_ip_v4",
  "private_ip",
  "ipv4",
  "dns_name",
  "vip_port_id",
  "network.*.ip[0]",
  "metadata[0].name",
  "metadata[0].uid",
  "object.spec.v4Ip",
  "object.spec.v4IpAddress",
];

export function assignedValue(attribute: string, object: string): string {
  const digest = createHash("sha256").update(object).digest();
  return /ip|address/.test(attribute) ? `10.98.200.${digest[0]}` : `x${digest.toString("hex").slice(0, 12)}`;
}

export const cloudVendor: Vendor = {
  schemaVersion: () => 0,
  config: (_, args) => args,
  upgrade: (_, attributes) => attributes,
  equal: (_, a, b) => equalValues(a, b),
  async data(_, args) {
    const id = assignedValue("id", JSON.stringify(args));
    return { state: { id, name: id, ...args }, private: null, diagnostics: [] };
  },
  async plan({ type, prior, config }) {
    const rest = { private: null, diagnostics: [] };
    if (config === null) return { planned: null, replace: false, ...rest };
    const planned = { ...Object.fromEntries(assigned.map((name) => [name, prior ? (prior[name] ?? null) : unknown])), ...config };
    const replace =
      prior !== null &&
      ((replacing[type] ?? []).some((name) => !equalValues(prior[name] ?? null, config[name] ?? null)) ||
        (type === "aws_lb" && replacesBalancer(prior, config)));
    return { planned, replace, ...rest };
  },
  apply: () => Promise.reject(new Error("this provider only plans")),
  read: () => Promise.reject(new Error("this provider only plans")),
};
