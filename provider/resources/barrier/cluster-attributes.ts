// The attributes of honest_barrier that describe the cluster. System parts can read them; schema.ts adds those of the parts.

import { releaseChannels } from "../../../constructs/spec/channels.js";
import { cniNames } from "../../../constructs/spec/pod-networks.js";
import { componentVersion, kubernetesVersion, trimmed } from "../../../constructs/spec/spellings.js";
import { namesOf } from "../../terraform/framework/decode.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { bootStageAttribute } from "../shared/boot-stages.js";
import { backupAttribute } from "./backup.js";
import { certificateAttributes } from "./certificates.js";

export const clusterAttributes = {
  cluster: { type: "string", required: true, change: "replace", description: "Name of the cluster." },
  version: {
    type: "string",
    required: true,
    spelling: kubernetesVersion,
    description: 'Kubernetes version, such as "1.36.3". The core components are upgraded once every API server runs it.',
  },
  uid: {
    type: "string",
    required: true,
    description: "The uid of honest_pki, which identifies the cluster. A change is refused once the cluster is ready.",
  },
  pod_ipv4_cidr: { type: "string", required: true, spelling: trimmed, description: "IPv4 CIDR block for pods." },
  service_ipv4_cidr: {
    type: "string",
    required: true,
    spelling: trimmed,
    description: "IPv4 CIDR block for Services. Cluster DNS uses its tenth address.",
  },
  cni: {
    type: "string",
    optional: true,
    default: "kube-router",
    choices: cniNames,
    description:
      '"kube-router", "cilium", "calico" or "none". A ready cluster can change only to or from "none". With "none" you install a CNI yourself, and the provider does not wait for nodes to be Ready. Default kube-router.',
  },
  kube_router_version: {
    type: "string",
    optional: true,
    computed: true,
    spelling: componentVersion,
    description:
      "Image tag of kube-router without the v. If unset, a new cluster gets the pinned version and an existing one keeps its version. Updated in place.",
  },
  boot_stages: bootStageAttribute({ list: "string" }, "honest_boot.boot_stage of each control plane node"),
  pod_traffic: {
    type: "string",
    optional: true,
    fallback: "routed",
    choices: ["routed", "tunnelled"],
    description:
      '"routed": pod traffic within a subnet is not encapsulated. "tunnelled": all pod traffic between nodes uses IP-in-IP, for clouds that drop packets with unknown source addresses. Default routed. Updated in place.',
  },
  endpoint_name: { type: "string", required: true, description: "DNS name of the API endpoint, as nodes resolve it." },
  endpoint_port: { type: "number", optional: true, default: 6443, description: "Port of the API endpoint. Default 6443." },
  members: { type: { map: "string" }, required: true, description: "IP addresses of the control plane nodes, by name." },
  control_plane: {
    optional: true,
    fallback: {},
    description:
      "Set if the control plane is hosted or migrating. A change of shard is refused unless from names the previous place, or a snapshot is restored. Default: dedicated.",
    nested: {
      mode: "single",
      attributes: {
        shard: { type: "string", optional: true, description: "The shard that hosts the control plane. Default: it is dedicated." },
        members: { type: { list: "string" }, optional: true, description: "Names of the members in that shard." },
        from: { type: "string", optional: true, description: 'During a migration: "dedicated", "hosted" or "adopted".' },
        from_shard: { type: "string", optional: true, description: 'With from "hosted": the shard that the control plane leaves.' },
      },
    },
  },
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
          spelling: kubernetesVersion,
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
    fallback: 0,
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
  release_channel: {
    type: "string",
    optional: true,
    choices: namesOf(releaseChannels),
    description:
      '"rapid", "regular" or "stable". The plan warns when the channel offers a newer version, and honest-paas upgrade follows it. Default none. Updated in place.',
  },
  backup: backupAttribute,
  self_heal: {
    type: "bool",
    optional: true,
    default: true,
    description:
      "Whether the node agent repairs the kubelet, containerd and etcd, including an etcd that is out of space. If false, it only reports failures. Default true. A change takes effect in place.",
  },
  admin_groups: {
    type: { list: "string" },
    optional: true,
    description: "Groups that are bound to cluster-admin, in addition to the built-in one. Default none. Updated in place.",
  },
} as const satisfies Attributes;

export type Described = Values<typeof clusterAttributes>;
