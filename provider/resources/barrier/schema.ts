// Attributes of honest_barrier and their decoded form.

import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import { cniOf } from "../../../constructs/spec/pod-networks.js";
import type { Access } from "../../clients/kube/access.js";
import type { DesiredCluster } from "../../cluster/components/install-types.js";
import type { Schema } from "../../terraform/framework/schema.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { accessAttribute, accessFrom } from "../shared/access.js";
import { bootStageAttribute } from "../shared/boot-stages.js";
import { isObject, text, textMap, timeoutsAttribute } from "../shared/decode.js";
import { backupAttribute } from "./backup.js";
import { certificateAttributes } from "./certificates.js";
import { channelAttribute } from "./channel.js";
import { controlPlaneAttribute, hostedMembersOf } from "./control-plane.js";
import { healthAttributes } from "./health.js";
import { systemParts } from "./parts/registry.js";

export const barrierSchema: Schema = {
  version: 0,
  description:
    "Waits for the Kubernetes API, installs the core components, lets all machines join and waits until all nodes are Ready. It depends on all other resources, so it is destroyed first. Destroy fails while deletion_protection is true; otherwise it deletes the cloud resources that Kubernetes created and lets nodes be removed without preflight checks.",
  attributes: {
    cluster: { type: "string", required: true, change: "replace", description: "Name of the cluster." },
    version: {
      type: "string",
      required: true,
      description: 'Kubernetes version, such as "1.36.3". The core components are upgraded once every API server runs it.',
    },
    uid: {
      type: "string",
      required: true,
      description: "The uid of honest_pki, which identifies the cluster. A change is refused once the cluster is ready.",
    },
    pod_ipv4_cidr: { type: "string", required: true, description: "IPv4 CIDR block for pods." },
    service_ipv4_cidr: {
      type: "string",
      required: true,
      description: "IPv4 CIDR block for Services. Cluster DNS uses its tenth address.",
    },
    cni: {
      type: "string",
      optional: true,
      default: "kube-router",
      description:
        '"kube-router", "cilium", "calico" or "none". A ready cluster can change only to or from "none". With "none" you install a CNI yourself, and the provider does not wait for nodes to be Ready. Default kube-router.',
    },
    kube_router_version: {
      type: "string",
      optional: true,
      computed: true,
      description:
        "Image tag of kube-router without the v. If unset, a new cluster gets the pinned version and an existing one keeps its version. Updated in place.",
    },
    boot_stages: bootStageAttribute({ list: "string" }, "honest_boot.boot_stage of each control plane node"),
    pod_traffic: {
      type: "string",
      optional: true,
      description:
        '"routed": pod traffic within a subnet is not encapsulated. "tunnelled": all pod traffic between nodes uses IP-in-IP, for clouds that drop packets with unknown source addresses. Default routed. Updated in place.',
    },
    endpoint_name: { type: "string", required: true, description: "DNS name of the API endpoint, as nodes resolve it." },
    endpoint_port: { type: "number", optional: true, default: 6443, description: "Port of the API endpoint. Default 6443." },
    members: { type: { map: "string" }, required: true, description: "IP addresses of the control plane nodes, by name." },
    control_plane: controlPlaneAttribute,
    workers: {
      required: true,
      description: "Workers, by name prefix.",
      nested: {
        mode: "map",
        attributes: {
          vm_id: { type: "string", required: true, description: "The cloud's ID of the machine." },
          release: { type: "string", required: true, description: "Machine revision." },
          address: { type: "string", optional: true, description: "IP address of the machine." },
          version: {
            type: "string",
            optional: true,
            description:
              "Kubernetes version of that revision. It must not be newer than the cluster's, or more than three minor versions older.",
          },
        },
      },
    },
    worker_zones: {
      type: { map: { list: "string" } },
      optional: true,
      description:
        "Zones by node group. A plan that takes workers of such a group from one of these zones and adds others in another is refused. Default: no check. Updated in place.",
    },
    token_seed: { type: "string", required: true, sensitive: true, description: "Seed for bootstrap tokens, from honest_pki." },
    restore_number: {
      type: "number",
      optional: true,
      description: "Number of the latest restore. An increase applies the core components again, because the snapshot may hold older ones.",
    },
    ...certificateAttributes,
    rotation: {
      type: "string",
      optional: true,
      sensitive: true,
      description:
        "honest_pki.rotation_set: the CAs that nodes trust and sign with. After a change, the apply waits until every node confirms it. Updated in place.",
    },
    release_channel: channelAttribute,
    backup: backupAttribute,
    ...healthAttributes,
    admin_groups: {
      type: { list: "string" },
      optional: true,
      description: "Groups that are bound to cluster-admin, in addition to the built-in one. Default none. Updated in place.",
    },
    ...Object.fromEntries(systemParts.flatMap(({ attributes }) => Object.entries(attributes))),
    access: accessAttribute,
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
  },
};

export interface BarrierInput extends DesiredCluster {
  readonly version: string;
  readonly access: Access;
}

export function barrierInput(value: ObjectValue): BarrierInput {
  const workers = isObject(value.workers) ? value.workers : {};
  return {
    cluster: String(value.cluster),
    version: String(value.version),
    uid: String(value.uid),
    cni: cniOf(value.cni),
    members: textMap(value.members),
    hostedMembers: hostedMembersOf(value),
    workers: Object.entries(workers)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .flatMap(([prefix, worker]) => {
        if (!isObject(worker)) return [];
        const vmId = String(worker.vm_id);
        return [{ prefix, nodeName: workerNodeName(prefix, vmId), vmId, release: String(worker.release), address: text(worker.address) }];
      }),
    tokenSeed: String(value.token_seed),
    rotation: text(value.rotation),
    access: accessFrom(value),
  };
}
