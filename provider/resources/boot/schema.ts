// Attributes of honest_boot.

import type { MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import { componentVersion, kubernetesVersion, trimmed } from "../../../constructs/spec/spellings.js";
import type { LateInputs } from "../../cluster/lifecycle/boot/document.js";
import { encodings } from "../../cluster/lifecycle/boot/encode.js";
import { decoder, unset } from "../../terraform/framework/decode.js";
import type { Attribute, Attributes, Format, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { known } from "../../terraform/framework/value.js";
import { accessAttributes } from "../shared/access.js";
import { ipv4Cidr, ports, roles, taintSpelling } from "../shared/formats.js";
import { asOutputs } from "../shared/outputs.js";
import { windowAttribute } from "../shared/window.js";
import { apiServerAttribute } from "./api-server-schema.js";
import { restoreSource, restoreSpec } from "./restore-schema.js";

const roll = "A change replaces the machine.";
const text = (description: string) => ({ type: "string", required: true, description, change: "roll" }) as const;
const optionalText = (description: string) => ({ type: "string", optional: true, description, change: "roll" }) as const;

const providerId: Format = {
  allowed: 'a pattern that starts with a scheme and ends with {id}, such as "aws:///{zone}/{id}"',
  accepts: (pattern) => /^[a-z][a-z0-9+.-]*:\/\/[^\s{}]*\{id\}$/.test(pattern.replaceAll("{zone}", "zone")),
};

// It accepts only spellings that never produced a working machine, because its hash is the revision of machines that exist.
const spec = {
  required: true,
  change: "roll",
  description:
    "The settings whose change replaces the machine. Their hash is the machine revision. While a value is known only after apply, an existing machine stays as it is.",
  nested: {
    mode: "single",
    attributes: {
      cluster: text(`Name of the cluster. ${roll}`),
      pool: text(`Name of the node group, or "cp" for the control plane. ${roll}`),
      name: text(`Name of the node. For a worker, the name prefix. ${roll}`),
      role: { ...text(`"control-plane" or "worker". ${roll}`), choices: roles },
      version: { ...text(`Kubernetes version, such as "1.36.3". ${roll}`), spelling: kubernetesVersion },
      template_epoch: {
        type: "number",
        required: true,
        change: "roll",
        description: "Generation of the boot stage that the cluster runs.",
      },
      endpoint_name: text(`Host name under which every node reaches the API endpoint. ${roll}`),
      endpoint_port: { type: "number", required: true, change: "roll", range: ports, description: `Port of the API endpoint. ${roll}` },
      pod_ipv4_cidr: text(`CIDR block for pod addresses. ${roll}`),
      service_ipv4_cidr: text(`CIDR block for Service addresses. ${roll}`),
      cert_names: {
        type: { list: "string" },
        required: true,
        change: "roll",
        description: `Additional subject alternative names (host names and IP addresses) for the API server certificate. ${roll}`,
      },
      component_flags: {
        type: { map: "string" },
        required: true,
        change: "roll",
        description: `Extra flags, keyed by component and flag name, such as "kubelet.max-pods" = "50". ${roll}`,
      },
      mirror_binaries: optionalText(`URL of a mirror of the binaries, for machine images that lack them. ${roll}`),
      mirror_images: optionalText(`URL of a mirror of the container images. ${roll}`),
      mirror_ca: optionalText(`PEM CA certificates used to verify the mirrors. ${roll}`),
      authorities: {
        type: "number",
        optional: true,
        change: "roll",
        description:
          "CA generation that the boot document should contain: the rotation number, from its promote state on. The machine is replaced once every node uses those CAs. Default: the cluster's original CAs.",
      },
      restore: restoreSpec,
      api_server: apiServerAttribute,
      provider_id: {
        ...optionalText(
          `Pattern of the Node's provider ID, such as "aws:///{zone}/{id}". It ends with "{id}", the cloud's ID of the machine. "{zone}" is the label topology.kubernetes.io/zone. Default: "honest://{id}". ${roll}`,
        ),
        format: providerId,
      },
      gpu_runtime: {
        ...optionalText(
          `"nvidia" makes NVIDIA's container runtime the default on a worker, whose image must have it and the driver. Default: runc. ${roll}`,
        ),
        choices: ["nvidia"],
      },
      component_versions: {
        type: { map: "string" },
        optional: true,
        change: "roll",
        spelling: componentVersion,
        description: `Versions of "containerd", "runc", "cni" and "etcd" that override the pinned ones. ${roll}`,
      },
      user_data_parts: {
        optional: true,
        change: "roll",
        description: `Additional user-data parts by file name. They follow the parts that honest-paas adds. ${roll}`,
        nested: {
          mode: "map",
          attributes: {
            content_type: text(`MIME type of the part, such as "text/cloud-config". ${roll}`),
            content: text(`Content of the part. ${roll}`),
          },
        },
      },
      extra_disks: {
        optional: true,
        change: "roll",
        description: `Additional disks by name, created and deleted with the machine. Listed here so that they are part of the revision. ${roll}`,
        nested: {
          mode: "map",
          attributes: {
            size_gib: { type: "number", required: true, change: "roll", description: `Size in GiB. ${roll}` },
            type: optionalText(`The cloud's volume type. ${roll}`),
          },
        },
      },
      shape: {
        required: true,
        change: "roll",
        description: `Instance type, image and root disk of the machine. ${roll}`,
        nested: {
          mode: "single",
          attributes: {
            instance_type: text(`The cloud's instance type. ${roll}`),
            image: text(`The cloud's machine image. ${roll}`),
            root_disk_gib: { type: "number", required: true, change: "roll", description: `Root disk size in GiB. ${roll}` },
          },
        },
      },
    } satisfies Record<keyof MachineSpec, Attribute>,
  },
} as const satisfies Attribute;

const lateAttributes = {
  endpoint_address: { type: "string", required: true, description: "Address at which nodes reach the API endpoint." },
  address: { type: "string", optional: true, description: "Fixed IP address of the machine. Default: assigned dynamically." },
  etcd_disk: { type: "string", optional: true, description: "Control plane only. Name of the etcd disk in /dev/disk/by-id." },
  pki: { type: "string", required: true, sensitive: true, description: "The `bundle` attribute of `honest_pki`." },
  keyring: { type: "string", optional: true, sensitive: true, description: "Control plane only. The `keyring` attribute of `honest_pki`." },
  members: {
    type: { map: "string" },
    required: true,
    description: "Addresses of the control plane nodes by name. Used for bootstrap; not part of the revision.",
  },
} as const satisfies Record<keyof LateInputs, Attribute>;

const output = <const T extends "string" | "number">(type: T, description: string, sensitive = false) =>
  ({ type, computed: true, sensitive, description }) as const;

/** The settings of a node group, which honest_machine_pool has too. */
export const groupAttributes = {
  max_unavailable: {
    type: "number",
    default: 1,
    range: { min: 0, max: 1000 },
    description: "Workers only. How many machines are updated in one apply when `max_surge` is 0. Default: 1. Updated in place.",
  },
  max_surge: {
    type: "number",
    optional: true,
    fallback: 1,
    range: { min: 0, max: 1000 },
    description:
      "Workers only. How many machines a rolling update may create above the desired size. The larger of this and `max_unavailable` is the number updated in one apply. With 0, a machine is deleted before its replacement is created. Updated in place.",
  },
  repair_after_minutes: {
    type: "number",
    optional: true,
    range: { min: 1, max: 1440 },
    description:
      "Workers only. Minutes that a Node may be NotReady before its machine is replaced. Repairs are limited to as many machines as one apply updates, and pause while more than half of all nodes are NotReady. Default: no auto-repair. Updated in place.",
  },
} as const satisfies Attributes;

export const bootAttributes = {
  spec,
  late: {
    required: true,
    sensitive: true,
    description:
      "Inputs that may be unknown at plan time. A change is recorded in place and reaches the machine with its next revision, in a later apply.",
    nested: { mode: "single", attributes: lateAttributes },
  },
  born: {
    type: "bool",
    optional: true,
    description: "The `born` attribute of `honest_pki`. Once it is true, new machines cannot bootstrap a cluster.",
  },
  joins: {
    type: "bool",
    optional: true,
    description:
      "Whether a new control plane machine joins a hosted control plane that `honest_move` migrates to it. It then neither bootstraps nor restores. Default: false. Updated in place.",
  },
  retired: {
    type: "number",
    optional: true,
    fallback: 0,
    description:
      "Number of the last rotation whose old CAs are retired. The plan fails if the boot document is older than that rotation. Updated in place.",
  },
  members: { type: { list: "string" }, optional: true, description: "Names of all control plane nodes. Updated in place." },
  roster: {
    type: { map: "string" },
    required: true,
    description:
      'Desired revision of every machine in this node group or control plane, by name or name prefix. A key may be a range: "prod-web-a-0..9" stands for ten machines. The value "same-spec" stands for the revision of `spec` with that machine\'s name. Use both in large groups, or the state grows with the square of the size. Updated in place.',
  },
  taints: {
    type: { list: "string" },
    optional: true,
    spelling: taintSpelling,
    description: 'Taints that the node registers with, as "key=value:Effect". Updated in place.',
  },
  labels: { type: { map: "string" }, optional: true, description: "Labels that the node registers with. Updated in place." },
  roll: {
    type: "string",
    default: "one_per_apply",
    choices: ["one_per_apply", "in_one_apply"],
    description:
      'How control plane nodes are updated. "one_per_apply" (the default) updates one in each apply. "in_one_apply" updates all, one at a time, provided that nothing else in the cluster changes.',
  },
  ...groupAttributes,
  window: windowAttribute,
  access: {
    optional: true,
    sensitive: true,
    description: "Endpoint and credentials used to read the cluster's health. Updated in place.",
    nested: { mode: "single", attributes: accessAttributes },
  },
  restore_source: restoreSource,
  network_cidr: {
    type: "string",
    optional: true,
    spelling: trimmed,
    format: ipv4Cidr,
    description:
      "IPv4 CIDR block of the cluster's network. A machine without a fixed address waits for an address in it. Default: any address. A change applies to machines created afterwards.",
  },
  balancer_detection_seconds: {
    type: "number",
    optional: true,
    range: { min: 0, max: 120 },
    description:
      "Seconds that the load balancer needs to detect a failing /readyz. A stopping API server keeps serving for 2 seconds longer, and for at least 5. Default: 0. A change applies to machines created afterwards.",
  },
  encoding: {
    type: "string",
    default: "gzip_base64",
    choices: encodings,
    description:
      'How the cloud accepts user-data: "gzip_base64" (the default), "gzip_base64_text" (the same, but the limit applies to the base64 text) or "plain".',
  },
  user_data_limit: {
    type: "number",
    default: 16_384,
    range: { min: 1, max: 16_777_216 },
    description: "The cloud's user-data limit in bytes. Default: 16384.",
  },
  authorities: output("number", "CA generation in the boot document. Changes only with the revision."),
  release: output("string", "The machine revision: a hash of the spec that the machine runs, or that this plan updates it to."),
  user_data: output("string", "The machine's user-data.", true),
  boot_stage: output(
    "string",
    "The boot stage, if it does not fit into the user-data, which then pins its SHA-256. Otherwise empty. Pass it to `honest_node` and `honest_barrier`, which deliver it.",
    true,
  ),
  user_data_bytes: output("number", "Size of the user-data in bytes, as the cloud counts it."),
  version: output("string", "Kubernetes version that the machine runs, or that this plan updates it to. Changes only with the revision."),
  instance_type: output("string", "Instance type. Changes only with the revision."),
  image: output("string", "Machine image. Changes only with the revision."),
  root_disk_gib: output("number", "Root disk size in GiB. Changes only with the revision."),
  etcd_number: output("number", "Number of the restore that the machine was created for, or null. Changes only with the revision."),
  repairs: output("number", "How often auto-repair has replaced the machine; null if never."),
  etcd_disk: output("string", "The etcd disk that the boot document names; null for a worker. Changes with the boot document."),
  pending: output(
    "string",
    "Names the revision that the machine is waiting to be updated to, or null. The plan's warning gives the reason.",
  ),
  pending_count: output("number", "1 while an update is pending, otherwise 0. For use in pipelines."),
  late_seen: {
    computed: true,
    sensitive: true,
    description: "The recorded `late` inputs, from which the next revision is rendered.",
    nested: { mode: "single", attributes: asOutputs(lateAttributes) },
  },
} as const satisfies Attributes;

export type Boot = Values<typeof bootAttributes>;
export type Late = Values<typeof lateAttributes>;
export const decodeBoot = decoder(bootAttributes);

export const bootSchema: Schema<typeof bootAttributes> = {
  version: 0,
  description:
    "Renders one machine's user-data and decides when a rolling update replaces the machine. When the spec changes, one control plane node is updated in each apply and the others wait. The cloud's machine resource must take its instance type, image and user-data only from this resource.",
  attributes: bootAttributes,
};

export const decodeLate = decoder(lateAttributes);

/** A honest_boot, or a honest_machine_pool. */
export type WithSpec = Pick<Boot, "spec">;

/** The spec must be known. It is not decoded: its hash is the machine revision, in which an unset map differs from an empty one. */
export const specOf = (value: WithSpec): MachineSpec => value.spec as unknown as MachineSpec;

export const lateOf = ({ late }: Boot): Late => known(late) ?? unset(lateAttributes);

/** The `late` inputs that an earlier apply recorded. */
export const recordedLate = ({ late_seen }: Boot): Late => known(late_seen) ?? unset(lateAttributes);
