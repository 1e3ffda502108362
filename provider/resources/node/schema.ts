// Attributes of honest_node and their decoded form.
import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import type { Access } from "../../clients/kube/access.js";
import { parseTaint } from "../../cluster/lifecycle/membership/labels.js";
import type { Member } from "../../cluster/lifecycle/membership/member.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { known, type Unknown, unknown } from "../../terraform/framework/value.js";
import { accessAttribute, accessFrom } from "../shared/access.js";
import { bootStageAttribute } from "../shared/boot-stages.js";
import { roles, taintSpelling } from "../shared/formats.js";
import { timeoutsAttribute } from "../shared/timeouts.js";

const attributes = {
  cluster: { type: "string", required: true, description: "Name of the cluster, used in messages." },
  name: {
    type: "string",
    required: true,
    change: "replace",
    description:
      "Name of a control plane node, or name prefix of a worker. A worker's name ends with a suffix derived from the machine ID.",
  },
  role: {
    type: "string",
    required: true,
    change: "replace",
    choices: roles,
    invalid: { code: "invalid-role", summary: "Invalid node role" },
    description: '"control-plane" or "worker".',
  },
  pool: { type: "string", required: true, description: '"cp" or the name of the node group. Applied as a node label.' },
  vm_id: {
    type: "string",
    required: true,
    change: "replace",
    description: "The cloud's ID of the machine. A change replaces this resource.",
  },
  release: {
    type: "string",
    required: true,
    change: "replace",
    description: "Machine revision, from honest_boot. It shows in the plan why a rolling update replaces the node.",
  },
  version: {
    type: "string",
    optional: true,
    spelling: kubernetesVersion,
    description:
      "Control plane nodes only: the machine's Kubernetes version, from honest_boot. An etcd snapshot is taken before the first node changes its version.",
  },
  boot_stage: bootStageAttribute("string", "honest_boot.boot_stage of the machine"),
  etcd_number: {
    type: "number",
    optional: true,
    fallback: 0,
    description:
      "Control plane nodes only: honest_boot.etcd_number. An increase restores a snapshot: all control plane nodes are replaced at once, without preflight checks or drain.",
  },
  address: {
    type: "string",
    optional: true,
    description: "The node's IP address. The kubelet's serving certificate may contain only this address and `addresses`.",
  },
  addresses: { type: { list: "string" }, optional: true, description: "Additional IP addresses of the node." },
  members: { type: { list: "string" }, optional: true, description: "Names of all control plane nodes, used by the preflight checks." },
  labels: { type: { map: "string" }, optional: true, description: "Labels of the node. A change takes effect in place." },
  taints: {
    type: { list: "string" },
    optional: true,
    spelling: taintSpelling,
    format: {
      allowed: "key=value:Effect, where Effect is NoSchedule, PreferNoSchedule or NoExecute",
      accepts: (taint) => parseTaint(taint) !== undefined,
    },
    invalid: { code: "invalid-taint", summary: "Invalid taint" },
    description: 'Taints of the node, "key=value:Effect". A change takes effect in place; taints from other sources are kept.',
  },
  token_seed: {
    type: "string",
    required: true,
    sensitive: true,
    description: "Seed for bootstrap tokens, from honest_pki. A token is valid only while its Secret exists in the cluster.",
  },
  access: accessAttribute,
  drain_timeout_sec: {
    type: "number",
    optional: true,
    default: 600,
    description: "Seconds to wait for the drain before the destroy fails. Default 600.",
  },
  min_ready: {
    type: "number",
    optional: true,
    description:
      "Workers that are replaced without surge: how many other workers of the group must be Ready before this one is drained. If unset, a surge machine is expected and nothing is checked. The planned value applies; changing only this value plans no update.",
  },
  gpu_resource: {
    type: "string",
    optional: true,
    description:
      'Extended resource of a GPU node, such as "nvidia.com/gpu". If the group\'s device plugin or the GPU Operator is installed, the node has joined only once it is allocatable. Default: no wait.',
  },
  timeouts: timeoutsAttribute({ create: "20m", update: "20m", delete: "30m" }),
  node_name: { type: "string", computed: true, description: "Name of the Node object." },
  membership: {
    type: "string",
    computed: true,
    description:
      'Normally "member". "going down": a destroy was interrupted. "bare": the Node registered again and lacks its labels and taints. "locked out": the kubelet certificate expired while the machine was off, so it needs a new bootstrap token. "unborn": the apply that created it ended before the cluster was ready. The next apply repairs all four.',
  },
  gen: {
    type: "string",
    computed: true,
    description:
      "Random ID of this membership, also stored as a Node annotation. It distinguishes a node from a replacement with the same name.",
  },
} as const satisfies Attributes;

export type NodeValues = Values<typeof attributes>;
export const decodeNode = decoder(attributes);

export const nodeSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "One machine's membership of a cluster. Create lets the machine join and waits until the node is Ready. Destroy waits until the preflight checks allow the node's removal, then drains it.",
  attributes,
};

export interface NodeInput extends Member {
  readonly access: Access;
  readonly gpuResource: string | null;
}

export function nodeInput(value: NodeValues): NodeInput {
  const node = decodeNode(value);
  const { name, role, vm_id: vmId } = node;
  return {
    cluster: node.cluster,
    name,
    nodeName: role === "worker" ? workerNodeName(name, vmId) : name,
    role,
    pool: node.pool,
    vmId,
    release: node.release,
    etcdNumber: node.etcd_number,
    addresses: [...new Set([...(node.address === null ? [] : [node.address]), ...node.addresses])],
    members: node.members,
    labels: node.labels,
    taints: node.taints,
    tokenSeed: node.token_seed,
    access: accessFrom(value),
    gpuResource: node.gpu_resource,
    drainTimeoutMs: node.drain_timeout_sec * 1000,
  };
}

/** The Node's name as far as the plan knows it. */
export function plannedNodeName(value: NodeValues): string | Unknown {
  const name = known(value.name);
  const vmId = known(value.vm_id);
  if (name !== null && value.role === "control-plane") return name;
  return name !== null && vmId !== null && value.role === "worker" ? workerNodeName(name, vmId) : unknown;
}
