// Attributes of honest_barrier and their decoded form.

import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import type { Access } from "../../clients/kube/access.js";
import type { DesiredCluster } from "../../cluster/components/install-types.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { accessAttribute, accessFrom } from "../shared/access.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import { clusterAttributes } from "./cluster-attributes.js";
import { nameCheckAttribute } from "./name-check.js";
import { partAttributes } from "./parts/registry.js";

const attributes = {
  ...clusterAttributes,
  ...partAttributes,
  access: accessAttribute,
  name_check: nameCheckAttribute,
  deletion_protection: {
    type: "bool",
    optional: true,
    default: true,
    description: "Whether a destroy of the cluster is refused. Default true; set it to false and apply before a destroy.",
  },
  on_destroy_volumes: {
    type: "string",
    optional: true,
    default: "keep",
    choices: ["keep", "delete"],
    description: '"keep" or "delete": what a destroy does with volumes that Kubernetes created. Default keep.',
  },
  timeouts: timeoutsAttribute({ create: "30m", update: "30m", delete: "10m" }),
  id: { type: "string", computed: true, description: "The cluster's name." },
  complete: { type: "bool", computed: true, description: "Whether the cluster has become ready." },
  cluster_uid: {
    type: "string",
    computed: true,
    description: "UID of the kube-system namespace. A different value means a different cluster.",
  },
  core_version: { type: "string", computed: true, description: "Digest of the applied core components and system parts." },
  api_endpoint: { type: "string", computed: true, description: "URL of the API, known once it is reachable." },
  agent_sha256: { type: "string", computed: true, description: "SHA-256 of the node agent archive." },
} as const satisfies Attributes;

export type Barrier = Values<typeof attributes>;
export const decodeBarrier = decoder(attributes);

export const barrierSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "Waits for the Kubernetes API, installs the core components, lets all machines join and waits until all nodes are Ready. It depends on all other resources, so it is destroyed first. Destroy fails while deletion_protection is true; otherwise it deletes the cloud resources that Kubernetes created and lets nodes be removed without preflight checks.",
  attributes,
};

export interface BarrierInput extends DesiredCluster {
  readonly version: string;
  readonly access: Access;
}

export function barrierInput(value: Barrier): BarrierInput {
  const { cluster, version, uid, cni, members, control_plane, workers, token_seed, rotation } = decodeBarrier(value);
  return {
    cluster,
    version,
    uid,
    cni,
    members,
    hostedMembers: control_plane.members,
    workers: Object.entries(workers)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([prefix, { vm_id: vmId, release, address }]) => ({ prefix, nodeName: workerNodeName(prefix, vmId), vmId, release, address })),
    tokenSeed: token_seed,
    rotation,
    access: accessFrom(value),
  };
}
