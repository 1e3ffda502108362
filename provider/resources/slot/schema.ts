// Attributes of honest_hosted_slot and their decoded form.
import {
  hostedNamespace,
  konnectivityPort,
  type PortSet,
  peerPort,
  priorityClassOf,
  slotServices,
} from "../../../constructs/spec/hosted-names.js";
import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import type { ShardSettings } from "../../cluster/hosted/shard/settings.js";
import { type NodePorts, peerLetters } from "../../cluster/hosted/shard/slot-objects.js";
import type { Tenant } from "../../cluster/hosted/shard/slots.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { unknown } from "../../terraform/framework/value.js";
import { accessAttribute } from "../shared/access.js";
import { hostedSizes } from "../shared/formats.js";
import { timeoutsAttribute } from "../shared/timeouts.js";

const attributes = {
  cluster: { type: "string", required: true, change: "replace", description: "Name of the cluster." },
  uid: { type: "string", required: true, change: "replace", description: "The uid of honest_pki, which identifies the cluster." },
  shard: { type: "string", required: true, change: "replace", description: "Name of the shard." },
  access: { ...accessAttribute, description: "How to reach the management cluster. Updated in place." },
  version: {
    type: "string",
    required: true,
    spelling: kubernetesVersion,
    description: "Kubernetes version, which the shard must offer. Updated in place.",
  },
  replicas: { type: "number", required: true, description: "Number of members: 1, 3 or 5. Updated in place." },
  size: {
    type: "string",
    optional: true,
    default: "small",
    choices: hostedSizes,
    description: '"small", "medium" or "large", which sets the quota. Default small. Updated in place.',
  },
  account: { type: "string", optional: true, description: "Billing account. Default: the cluster's name. Updated in place." },
  moving: {
    type: "bool",
    optional: true,
    default: false,
    description:
      "Whether a migration is under way, so that each member's etcd peer port needs a node port. Default false. Updated in place.",
  },
  other_port_set: {
    type: "number",
    optional: true,
    description: "port_set of the cluster's slot in another shard. A new slot takes the other one. Default: none.",
  },
  timeouts: timeoutsAttribute({ create: "10m", update: "10m", delete: "15m" }),
  id: { type: "string", computed: true, description: "The namespace." },
  namespace: { type: "string", computed: true, description: "The namespace of the members." },
  slot: { type: "number", computed: true, description: "Number of the slot, from 0." },
  port_set: {
    type: "number",
    computed: true,
    choices: [0, 1],
    description: "0 or 1: which of the load balancer's ports belong to this slot.",
  },
  konnectivity_port: { type: "number", computed: true, description: "The load balancer's port for konnectivity agents." },
  api_node_port: { type: "number", computed: true, description: "Node port of the API servers." },
  konnectivity_node_port: { type: "number", computed: true, description: "Node port of the konnectivity servers." },
  peer_ports: {
    type: { map: "number" },
    computed: true,
    description: "While moving: the load balancer's etcd peer ports, by member letter.",
  },
  peer_node_ports: {
    type: { map: "number" },
    computed: true,
    description: "While moving: the node ports behind them, by member letter.",
  },
  storage_class: { type: "string", computed: true, description: "The shard's StorageClass; null for the default class." },
  node_selector: { type: { map: "string" }, computed: true, description: "The shard's node selector." },
  priority_class: { type: "string", computed: true, description: "The shard's PriorityClass." },
  in_sync: { type: "bool", computed: true, description: "False if the management cluster differs, which the next apply corrects." },
} as const satisfies Attributes;

export type Slot = Values<typeof attributes>;
export const decodeSlot = decoder(attributes);

export const slotSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "One cluster's place in a shard: a claim on a slot, a namespace with its policies, and the node ports to which the cluster's load balancer forwards. Destroy deletes the namespace and its volumes.",
  attributes,
};

export function tenantOf(slot: Slot): Tenant {
  const { cluster, uid, shard, account, size, replicas, version, moving, port_set, other_port_set } = decodeSlot(slot);
  return {
    cluster,
    uid,
    namespace: hostedNamespace(shard, cluster),
    account: account ?? cluster,
    size,
    replicas,
    version,
    moving,
    portSet: port_set ?? (other_port_set === 0 ? 1 : 0),
  };
}

/** The node ports that a state or a plan knows. */
export function pinnedPorts(slot: Slot): NodePorts {
  const { api_node_port, konnectivity_node_port, peer_node_ports: peers } = decodeSlot(slot);
  const all = [
    [slotServices.api, api_node_port],
    [slotServices.konnectivity, konnectivity_node_port],
    ...peerLetters(tenantOf(slot)).map((letter) => [slotServices.peer(letter), peers[letter]]),
  ];
  return Object.fromEntries(all.filter(([, port]) => typeof port === "number"));
}

/** The outputs about ports. One that is missing from `ports` is unknown. */
export function portOutputs(tenant: Pick<Tenant, "moving" | "replicas">, set: PortSet, ports: NodePorts): Partial<Slot> {
  const letters = peerLetters(tenant);
  return {
    port_set: set,
    konnectivity_port: konnectivityPort(set),
    api_node_port: ports[slotServices.api] ?? unknown,
    konnectivity_node_port: ports[slotServices.konnectivity] ?? unknown,
    peer_ports: Object.fromEntries(letters.map((letter) => [letter, peerPort(set, letter)])),
    peer_node_ports: Object.fromEntries(letters.map((letter) => [letter, ports[slotServices.peer(letter)] ?? unknown])),
  };
}

export const shardOutputs = ({ name, storage_class, node_selector }: ShardSettings): Partial<Slot> => ({
  storage_class,
  node_selector,
  priority_class: priorityClassOf(name),
});
