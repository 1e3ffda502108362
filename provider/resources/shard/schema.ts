// Attributes of honest_shard and their decoded form.
import { maxSlots } from "../../../constructs/spec/hosted-names.js";
import type { ShardSettings, ShardState } from "../../cluster/hosted/shard/settings.js";
import { pricingIn } from "../../cluster/hosted/usage/attributes.js";
import type { Attribute, Schema } from "../../terraform/framework/schema.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { version } from "../../version.js";
import { accessAttribute, accessAttributes } from "../shared/access.js";
import { text, textMap, texts, timeoutsAttribute } from "../shared/decode.js";
import { meteringAttributes } from "./metering.js";

type Attributes = Readonly<Record<string, Attribute>>;

export const shardTimeouts = { create: "10m", update: "10m", delete: "10m" } as const;

const gatewayAttributes: Attributes = {
  addresses: {
    type: { list: "string" },
    required: true,
    description: "Fixed IPv4 addresses of management nodes, usually of its control plane nodes.",
  },
  cidr: { type: "string", required: true, description: "IPv4 CIDR range of the management network." },
  network_id: { type: "string", optional: true, description: "ID of the management network. Clusters on local, k2 and hcloud need it." },
  subnet_id: { type: "string", optional: true, description: "ID of the subnet of the addresses. Clusters on openstack need it." },
  cluster: { type: "string", optional: true, description: "Name of the management cluster. Clusters on hcloud need it." },
};

const outputs = (attributes: Attributes): Attributes =>
  Object.fromEntries(
    Object.entries(attributes).map(([name, { required: _, optional: __, ...attribute }]) => [name, { ...attribute, computed: true }]),
  );

/** The attribute of honest_cluster. */
export const gatewayOutput: Attribute = {
  computed: true,
  description: "The control plane nodes as the `gateway` of an honest_shard. Null if the control plane is hosted.",
  nested: { mode: "single", attributes: outputs(gatewayAttributes) },
};

export const shardSchema: Schema = {
  version: 0,
  description:
    "A shard: room for up to 500 hosted control planes in a management cluster. Pass its handle to control_plane.hosted.shard of each cluster. It cannot be destroyed while a cluster has a slot in it.",
  attributes: {
    name: {
      type: "string",
      required: true,
      change: "replace",
      description: "Name of the shard: 1 to 16 characters of a-z, 0-9 and dashes.",
    },
    access: { ...accessAttribute, description: "How to reach the management cluster: its admin_access. Updated in place." },
    gateway: {
      required: true,
      description:
        "The management nodes to which the clusters' load balancers forward: the gateway of its honest_cluster. Updated in place.",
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
      description:
        'Kubernetes versions that clusters may be created with or upgraded to, such as "1.36" or "1.36.3". Default: all supported versions. Updated in place.',
    },
    egress_cidrs: {
      type: { list: "string" },
      optional: true,
      description:
        "IPv4 CIDR ranges that members may connect to, such as that of the backup target. Default: none. A change applies to each cluster at its next apply.",
    },
    state: {
      type: "string",
      optional: true,
      default: "open",
      description:
        '"open" takes new clusters; "closed" does not; "draining" is closed and marked to be emptied. Default open. Updated in place.',
    },
    ...meteringAttributes,
    timeouts: timeoutsAttribute(shardTimeouts),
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
          access: { computed: true, description: "Its access.", nested: { mode: "single", attributes: outputs(accessAttributes) } },
          gateway: { computed: true, description: "Its gateway.", nested: { mode: "single", attributes: outputs(gatewayAttributes) } },
        },
      },
    },
  },
};

export const settingsOf = (shard: ObjectValue, apiPort: number): ShardSettings => ({
  name: String(shard.name),
  kit_version: version,
  state: (text(shard.state) ?? "open") as ShardState,
  capacity: Number(shard.capacity ?? maxSlots),
  versions: texts(shard.versions),
  storage_class: text(shard.storage_class),
  node_selector: textMap(shard.node_selector),
  egress_cidrs: texts(shard.egress_cidrs),
  cidr: String((shard.gateway as ObjectValue).cidr),
  api_port: apiPort,
  ...(pricingIn(shard).length > 0 && { pricing: pricingIn(shard) }),
});
