// Attributes of honest_boot.

import type { Attribute, Schema } from "../../terraform/framework/schema.js";
import { accessAttributes } from "../shared/access.js";
import { apiServerAttribute } from "./api-server-schema.js";
import { restoreSource, restoreSpec } from "./restore.js";

const roll = "A change replaces the machine.";
const text = (description: string, optional = false): Attribute => ({
  type: "string",
  ...(optional ? { optional: true } : { required: true }),
  description,
  change: "roll",
});

const spec: Attribute = {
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
      role: text(`"control-plane" or "worker". ${roll}`),
      version: text(`Kubernetes version, such as "1.36.3". ${roll}`),
      template_epoch: {
        type: "number",
        required: true,
        change: "roll",
        description: "Generation of the boot stage that the cluster runs.",
      },
      endpoint_name: text(`Host name under which every node reaches the API endpoint. ${roll}`),
      endpoint_port: { type: "number", required: true, change: "roll", description: `Port of the API endpoint. ${roll}` },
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
      mirror_binaries: text(`URL of a mirror of the binaries, for machine images that lack them. ${roll}`, true),
      mirror_images: text(`URL of a mirror of the container images. ${roll}`, true),
      mirror_ca: text(`PEM CA certificates used to verify the mirrors. ${roll}`, true),
      authorities: {
        type: "number",
        optional: true,
        change: "roll",
        description:
          "CA generation that the boot document should contain: the rotation number, from its promote state on. The machine is replaced once every node uses those CAs. Default: the cluster's original CAs.",
      },
      restore: restoreSpec,
      api_server: apiServerAttribute,
      provider_id: text(
        `Pattern of the Node's provider ID, such as "aws:///{zone}/{id}". It ends with "{id}", the cloud's ID of the machine. "{zone}" is the label topology.kubernetes.io/zone. Default: "honest://{id}". ${roll}`,
        true,
      ),
      gpu_runtime: text(
        `"nvidia" makes NVIDIA's container runtime the default on a worker, whose image must have it and the driver. Default: runc. ${roll}`,
        true,
      ),
      component_versions: {
        type: { map: "string" },
        optional: true,
        change: "roll",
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
            type: text(`The cloud's volume type. ${roll}`, true),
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
    },
  },
};

const lateAttributes = (required: boolean): Readonly<Record<string, Attribute>> => {
  const flag = required ? { required: true } : { computed: true };
  const option = required ? { optional: true } : { computed: true };
  return {
    endpoint_address: { type: "string", ...flag, description: "Address at which nodes reach the API endpoint." },
    address: { type: "string", ...option, description: "Fixed IP address of the machine. Default: assigned dynamically." },
    etcd_disk: { type: "string", ...option, description: "Control plane only. Name of the etcd disk in /dev/disk/by-id." },
    pki: { type: "string", ...flag, sensitive: true, description: "The `bundle` attribute of `honest_pki`." },
    keyring: { type: "string", ...option, sensitive: true, description: "Control plane only. The `keyring` attribute of `honest_pki`." },
    members: {
      type: { map: "string" },
      ...flag,
      description: "Addresses of the control plane nodes by name. Used for bootstrap; not part of the revision.",
    },
  };
};

const output = (type: "string" | "number", description: string, sensitive = false): Attribute => ({
  type,
  computed: true,
  sensitive,
  description,
});

export const windowAttribute: Attribute = {
  optional: true,
  description: "Maintenance window. Outside it, rolling updates wait. Default: always open. Updated in place.",
  nested: {
    mode: "single",
    attributes: {
      days: {
        type: { list: "string" },
        optional: true,
        description: "Days on which the window opens, in lowercase. Default: every day.",
      },
      hour: { type: "number", required: true, description: "Hour at which the window opens, 0 to 23." },
      duration_hours: { type: "number", required: true, description: "Length of the window in hours." },
      timezone: { type: "string", default: "UTC", description: "IANA time zone name. Default: UTC." },
    },
  },
};

export const bootSchema: Schema = {
  version: 0,
  description:
    "Renders one machine's user-data and decides when a rolling update replaces the machine. When the spec changes, one control plane node is updated in each apply and the others wait. The cloud's machine resource must take its instance type, image and user-data only from this resource.",
  attributes: {
    spec,
    late: {
      required: true,
      sensitive: true,
      description:
        "Inputs that may be unknown at plan time. A change is recorded in place and reaches the machine with its next revision, in a later apply.",
      nested: { mode: "single", attributes: lateAttributes(true) },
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
      description: 'Taints that the node registers with, as "key=value:Effect". Updated in place.',
    },
    labels: { type: { map: "string" }, optional: true, description: "Labels that the node registers with. Updated in place." },
    roll: {
      type: "string",
      default: "one_per_apply",
      description:
        'How control plane nodes are updated. "one_per_apply" (the default) updates one in each apply. "in_one_apply" updates all, one at a time, provided that nothing else in the cluster changes.',
    },
    max_unavailable: {
      type: "number",
      default: 1,
      description: "Workers only. How many machines are updated in one apply when `max_surge` is 0. Default: 1. Updated in place.",
    },
    max_surge: {
      type: "number",
      optional: true,
      description:
        "Workers only. How many machines a rolling update may create above the desired size. The larger of this and `max_unavailable` is the number updated in one apply. With 0, a machine is deleted before its replacement is created. Updated in place.",
    },
    repair_after_minutes: {
      type: "number",
      optional: true,
      description:
        "Workers only. Minutes that a Node may be NotReady before its machine is replaced. Repairs are limited to as many machines as one apply updates, and pause while more than half of all nodes are NotReady. Default: no auto-repair. Updated in place.",
    },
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
      description:
        "IPv4 CIDR block of the cluster's network. A machine without a fixed address waits for an address in it. Default: any address. A change applies to machines created afterwards.",
    },
    balancer_detection_seconds: {
      type: "number",
      optional: true,
      description:
        "Seconds that the load balancer needs to detect a failing /readyz. A stopping API server keeps serving for 2 seconds longer, and for at least 5. Default: 0. A change applies to machines created afterwards.",
    },
    encoding: {
      type: "string",
      default: "gzip_base64",
      description:
        'How the cloud accepts user-data: "gzip_base64" (the default), "gzip_base64_text" (the same, but the limit applies to the base64 text) or "plain".',
    },
    user_data_limit: { type: "number", default: 16_384, description: "The cloud's user-data limit in bytes. Default: 16384." },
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
      nested: { mode: "single", attributes: lateAttributes(false) },
    },
  },
};
