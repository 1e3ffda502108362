// Attributes of honest_machine_pool.

import { decoder } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { bootAttributes, groupAttributes } from "../boot/schema.js";
import { accessAttribute } from "../shared/access.js";
import { timeoutsAttribute } from "../shared/timeouts.js";

const strings = (description: string) => ({ type: { map: "string" }, optional: true, description }) as const;
const count = (description: string) => ({ type: "number", optional: true, description }) as const;

const attributes = {
  spec: {
    ...bootAttributes.spec,
    description:
      'The settings whose change replaces the machines, as in `honest_boot`. The role must be "worker". Machines are named after `cluster`, `pool` and their zone.',
  },
  pki: {
    type: "string",
    required: true,
    sensitive: true,
    description: "The `bundle` attribute of `honest_pki`. The pool stores only its CA certificates. New CAs start a rolling update.",
  },
  retired: count("Number of the last rotation whose old CAs are retired. Setting it is refused while machines wait for a rolling update."),
  max_size: {
    type: "number",
    required: true,
    range: { min: 0, max: 1000 },
    description:
      "The most elastic machines in all zones together, from 0 to 1000. Surge machines come on top. Lowering it drains the surplus.",
  },
  zones: {
    required: true,
    description: "The zones in which machines are created, by name. Machines of a removed zone are replaced in the others.",
    nested: {
      mode: "map",
      attributes: {
        endpoint_address: { type: "string", required: true, description: "Address at which nodes of this zone reach the API endpoint." },
        labels: strings("Labels of the zone's Nodes. Updated in place."),
        template: strings("What the cloud needs to create a machine in this zone, such as its subnet. A change applies to new machines."),
      },
    },
  },
  fallback_instance_types: {
    type: { list: "string" },
    optional: true,
    description:
      "Instance types to try in order if the cloud has no capacity for that of `spec`, which may be among them. Default none. A change applies to new machines.",
  },
  spot: {
    type: "bool",
    optional: true,
    description: "Whether machines are spot instances. Default false. A change applies to new machines.",
  },
  tags: strings("The cloud's tags of the machines. A change applies to new machines."),
  taints: { ...bootAttributes.taints, description: 'Taints of the Nodes, as "key=value:Effect". Updated in place.' },
  accelerator: {
    optional: true,
    description: "The extended resource of the machines' GPUs, which lets the group scale up from zero for it. Default none.",
    nested: {
      mode: "single",
      attributes: {
        resource: { type: "string", required: true, description: 'Name of the resource, such as "nvidia.com/gpu".' },
        units_per_device: { ...count("Units of the resource for each GPU. Default 1."), fallback: 1 },
      },
    },
  },
  ...groupAttributes,
  // Of those, these have other defaults in a pool, or are acted on by the manager.
  max_surge: {
    ...count("Machines to replace at a time using surge machines; 0 for none. Default 1, or 0 with max_unavailable."),
    range: bootAttributes.max_surge.range,
  },
  max_unavailable: { ...count("Machines to replace at a time without surge machines."), range: bootAttributes.max_unavailable.range },
  max_unavailable_percentage: {
    ...count("max_unavailable as a percentage of the pool's current size, rounded down, and at least 1 machine."),
    range: { min: 1, max: 100 },
  },
  repair_after_minutes: {
    ...count(
      "Minutes that a Node must be NotReady before the manager replaces its machine, unless more than half of all nodes are NotReady. Default: no repair.",
    ),
    range: bootAttributes.repair_after_minutes.range,
  },
  drain_timeout_sec: {
    ...count(
      "Seconds after which a drain counts as blocked. The manager keeps trying; a deletion of the pool fails and keeps the machines. Default 600.",
    ),
    fallback: 600,
    range: { min: 10, max: 86_400 },
  },
  window: bootAttributes.window,
  cloud: { type: "string", required: true, change: "replace", description: 'The cloud: "local", "aws", "k2", "openstack" or "hcloud".' },
  settings: strings("Region and endpoints of the cloud. For the local cloud, `api_url`: the `url` of `honest_local_api`."),
  credentials: {
    ...strings(
      "Credentials with which the manager calls the cloud, stored in a Secret. For the local cloud, `token`: the `token` of `honest_local_api`.",
    ),
    sensitive: true,
  },
  network_cidr: bootAttributes.network_cidr,
  encoding: bootAttributes.encoding,
  user_data_limit: bootAttributes.user_data_limit,
  access: accessAttribute,
  timeouts: timeoutsAttribute({ create: "20m", update: "360m", delete: "60m" }),
  id: { type: "string", computed: true, description: 'Cluster and node group, such as "prod:workers".' },
  release: { type: "string", computed: true, description: "The machine revision of new machines." },
  boot_template: {
    type: "string",
    computed: true,
    // Not a secret, but it would put 20 kB of base64 into each plan.
    sensitive: true,
    description: "User-data without a name and a token. It changes only with its inputs, not with a new release of honest-paas.",
  },
  published: {
    type: "bool",
    computed: true,
    description: "Whether the cluster has the pool as configured. If false, the next apply writes it again.",
  },
  machines: { type: { list: "string" }, computed: true, description: "Names of the elastic Nodes at the last refresh." },
  pending: { type: "string", computed: true, description: "Describes an unfinished rolling update; null if there is none." },
  pending_count: { type: "number", computed: true, description: "Number of machines that the rolling update has yet to replace." },
} as const satisfies Attributes;

export type Pool = Values<typeof attributes>;
export const decodePool = decoder(attributes);

export const poolSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "The elastic machines of an autoscaled node group. It stores their template and their limit in the cluster, where the manager creates and deletes them for the Cluster Autoscaler, so scaling never shows in a plan. A change of `spec` starts a rolling update, for which the apply waits unless it is blocked. Deleting the resource drains and deletes the machines.",
  attributes,
};
