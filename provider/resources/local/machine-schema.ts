// Attributes of honest_local_machine and their decoded form.
import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import { lowerCase, trimmed } from "../../../constructs/spec/spellings.js";
import type { MachineSpec } from "../../clouds/local/machine-create.js";
import type { Machine } from "../../clouds/local/machine-read.js";
import { parseShape, shapeForms } from "../../clouds/local/machine-shape.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { matching } from "../shared/formats.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import { dockerImage, ipv4Address, nameAttribute } from "./formats.js";

const attributes = {
  cluster: nameAttribute("Cluster name, set as a label on every Docker object."),
  name: nameAttribute("Name of the machine. The container's name is derived from it."),
  network_id: { type: "string", required: true, change: "replace", description: "ID of an honest_local_network." },
  address: {
    type: "string",
    optional: true,
    change: "replace",
    spelling: trimmed,
    format: ipv4Address,
    description:
      "Fixed IPv4 address. Default: a free address in the upper half of the network, kept for the machine's lifetime. Without a fixed address, a replacement machine can run alongside this one.",
  },
  zone: {
    type: "string",
    optional: true,
    change: "replace",
    description: "Availability zone. Only a label, because all local machines share one host.",
  },
  image: {
    type: "string",
    required: true,
    change: "replace",
    format: dockerImage,
    description: "Docker image with systemd and cloud-init. honest-paas/machine:VERSION is built if it is missing.",
  },
  instance_type: {
    type: "string",
    required: true,
    change: "replace",
    spelling: lowerCase,
    format: { allowed: shapeForms, accepts: (type) => parseShape(type) !== null },
    description: `Instance type: ${shapeForms}.`,
  },
  root_disk_gib: {
    type: "number",
    optional: true,
    range: { min: 1, max: 65_536 },
    description: "Root disk size in GiB. Recorded but not enforced, because a container has no root disk of its own.",
  },
  user_data_base64: {
    type: "string",
    required: true,
    sensitive: true,
    change: "replace",
    format: {
      allowed: "base64, as from base64encode() or base64gzip()",
      accepts: (text) => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text),
    },
    description: "Base64-encoded user-data for cloud-init, optionally gzip-compressed.",
  },
  hostname: {
    type: "string",
    optional: true,
    change: "replace",
    format: matching(/^[a-z0-9][a-z0-9.-]{0,62}$/, "1 to 63 characters of a-z, 0-9, dots and dashes"),
    description: "Host name. Default: the value of name.",
  },
  disk_ids: {
    type: { list: "string" },
    optional: true,
    description: "IDs of honest_local_disk resources. A change attaches and detaches disks in place. A mounted disk cannot be detached.",
  },
  timeouts: timeoutsAttribute({ create: "60m", update: "10m", delete: "10m" }),
  id: {
    type: "string",
    computed: true,
    fallback: "",
    description: 'ID: "i-" followed by twelve hexadecimal digits. cloud-init uses it as the instance ID.',
  },
  ip_address: { type: "string", computed: true, description: "The machine's IP address." },
  running: { type: "bool", computed: true, description: "Whether the machine is running. If false, the next apply starts it." },
} as const satisfies Attributes;

export type MachineValues = Values<typeof attributes>;
export const decodeMachine = decoder(attributes);

export const machineSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A machine of the local cloud: a container that runs systemd and cloud-init, with a stable IP address, CPU and memory limits, and attached disks. If it is stopped or deleted, the next plan shows the drift and the next apply starts or recreates it.",
  attributes,
};

export function machineSpec(value: MachineValues): MachineSpec {
  const machine = decodeMachine(value);
  const { name, instance_type: type } = machine;
  const shape = parseShape(type);
  if (!shape) throw new TypeError(`instance_type ${type} passed validate`);
  return {
    cluster: machine.cluster,
    name,
    networkId: machine.network_id,
    address: machine.address,
    zone: machine.zone,
    image: machine.image,
    shape,
    userData: Buffer.from(machine.user_data_base64, "base64"),
    hostname: machine.hostname,
    diskIds: machine.disk_ids,
    // Gives a worker's container the same name as its Node.
    nameFor: (id) => workerNodeName(name, id),
  };
}

const sameSet = (a: readonly string[], b: readonly string[]): boolean => a.length === b.length && a.every((item) => b.includes(item));

/** The state updated from Docker. Keeps the configured order of disk_ids, and null for none, if the disks are the same. */
export const withMachine = (value: MachineValues, machine: Machine): MachineValues => ({
  ...value,
  disk_ids: sameSet(machine.diskIds, decodeMachine(value).disk_ids) ? value.disk_ids : machine.diskIds,
  id: machine.id,
  ip_address: machine.address,
  running: machine.running,
});
