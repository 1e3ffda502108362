// Attributes of honest_shard and their decoded form.
import { maxSlots } from "../../../constructs/spec/hosted-names.js";
import { sourceRange } from "../../../constructs/spec/spellings.js";
import type { ShardSettings } from "../../cluster/hosted/shard/settings.js";
import { shardStates } from "../../cluster/hosted/shard/settings.js";
import { decoder, pick } from "../../terraform/framework/decode.js";
import type { Attribute, Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { version } from "../../version.js";
import { accessAttribute, accessAttributes } from "../shared/access.js";
import { asOutputs } from "../shared/outputs.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import { meteringAttributes } from "./metering.js";

const gatewayAttributes = {
  addresses: {
    type: { list: "string" },
    required: true,
    description: "Fixed IPv4 addresses of management nodes, usually of its control plane nodes.",
  },
  cidr: { type: "string", required: true, description: "IPv4 CIDR range of the management network." },
  network_id: { type: "string", optional: true, description: "ID of the management network. Clusters on local, k2 and hcloud need it." },
  subnet_id: { type: "string", optional: true, description: "ID of the subnet of the addresses. Clusters on openstack need it." },
  cluster: { type: "string", optional: true, description: "Name of the management cluster. Clusters on hcloud need it." },
} as const satisfies Attributes;

/** The attribute of honest_cluster. */
export const gatewayOutput = {
  computed: true,
  description: "The control plane nodes as the `gateway` of an honest_shard. Null if the control plane is hosted.",
  nested: { mode: "single", attributes: asOutputs(gatewayAttributes) },
} as const satisfies Attribute;

const attributes = {
  name: {
    type: "string",
    required: true,
    change: "replace",
    description: "Name of the shard: 1 to 16 characters of a-z, 0-9 and dashes.",
  },
  access: { ...accessAttribute, description: "How to reach the management cluster: its admin_access. Updated in place." },
  gateway: {
    required: true,
    description: "The management nodes to which the clusters' load balancers forward: the gateway of its honest_cluster. Updated in place.",
    nested: { mode: "single", attributes: gatewayAttributes },
  },
  storage_class: {
    type: "string",
    optional: true,
    description: "StorageClass of the members' etcd volumes. Default: the default class. A change applies to volumes created afterwards.",
  },
  node_selector: {
    type: { map: "string" },
    optional: true,
    description: "Labels of the nodes that run members. Default: any node. A change applies to each cluster at its next apply.",
  },
  capacity: {
    type: "number",
    optional: true,
    default: maxSlots,
    description: `The most clusters, from 1 to ${maxSlots}. Default ${maxSlots}. Lowering it removes no cluster.`,
  },
  versions: {
    type: { list: "string" },
    optional: true,

    // Not kubernetesVersion, which would narrow "1.36" to one patch.
    spelling: (text) => text.trim().replace(/^v/i, ""),
    description:
      'Kubernetes versions that clusters may be created with or upgraded to, such as "1.36" or "1.36.3". Default: all supported versions. Updated in place.',
  },
  egress_cidrs: {
    type: { list: "string" },
    optional: true,
    spelling: sourceRange,
    description:
      "IPv4 CIDR ranges that members may connect to, such as that of the backup target. Default: none. A change applies to each cluster at its next apply.",
  },
  state: {
    type: "string",
    optional: true,
    default: "open",
    choices: shardStates,
    description:
      '"open" takes new clusters; "closed" does not; "draining" is closed and marked to be emptied. Default open. Updated in place.',
  },
  ...meteringAttributes,
  timeouts: timeoutsAttribute({ create: "10m", update: "10m", delete: "10m" }),
  id: { type: "string", computed: true, description: "The shard's name." },
  platform_version: { type: "string", computed: true, description: "Version of honest-paas that last changed the shard." },
  in_sync: { type: "bool", computed: true, description: "False if the management cluster differs, which the next apply corrects." },
  handle: {
    computed: true,
    description: "The value for control_plane.hosted.shard. It contains the key of the management cluster's client CA.",
    nested: {
      mode: "single",
      attributes: {
        name: { type: "string", computed: true, description: "The shard's name." },
        access: { computed: true, description: "Its access.", nested: { mode: "single", attributes: asOutputs(accessAttributes) } },
        gateway: { computed: true, description: "Its gateway.", nested: { mode: "single", attributes: asOutputs(gatewayAttributes) } },
      },
    },
  },
} as const satisfies Attributes;

export type Shard = Values<typeof attributes>;
export const decodeShard = decoder(attributes);

export const shardSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A shard: room for up to 500 hosted control planes in a management cluster. Pass its handle to control_plane.hosted.shard of each cluster. It cannot be destroyed while a cluster has a slot in it.",
  attributes,
};

export function settingsOf(shard: Shard, apiPort: number): ShardSettings {
  const given = decodeShard(shard);
  return {
    name: given.name,
    kit_version: version,
    ...pick(given, ["state", "capacity", "versions", "storage_class", "node_selector", "egress_cidrs"]),
    cidr: given.gateway.cidr,
    api_port: apiPort,
    ...(given.pricing.length > 0 && { pricing: given.pricing }),
  };
}
