// The fake cloud's fixed facts, shared by the Terraform stack, the config drives and the network.
import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import type { Architecture } from "../../../provider/clients/mirror/artefact.js";

export const kubernetesVersion = "1.36.3";
export const clusterName = "vm";

export const network = {
  cidr: "10.98.0.0/24",
  netmask: "255.255.255.0",
  gateway: "10.98.0.1",
  /** QEMU reserves an address for a name server of its own, which a restricted network never reaches. */
  unusedResolver: "10.98.0.2",
  upstream: "10.98.0.4",
  /** Where the OpenStack mapping puts the API's load balancer. */
  loadBalancer: "10.98.0.10",
  /** On each guest's loopback device, because a restricted network forwards no UDP. */
  resolver: "10.99.0.53",
  mtu: 1450,
} as const;

export const metadataAddress = "169.254.169.254";
export const etcdVolumeId = "6f1c2d3e-4a5b-4c6d-8e7f-001122334455";

export interface Machine {
  /** The pool in the spec, and the guest's name in logs and commands. */
  readonly pool: "cp" | "web";
  /** The server's name in the cloud. */
  readonly name: string;
  /** The name of its Node. */
  readonly node: string;
  readonly id: string;
  readonly address: string;
  readonly mac: string;
  readonly arch: Architecture;
  readonly cpus: number;
  readonly memoryMib: number;
}

export const controlPlane: Machine = {
  pool: "cp",
  name: "vm-cp-a",
  node: "vm-cp-a",
  id: "00000000-0000-4000-8000-000000000011",
  address: "10.98.0.11",
  mac: "fa:16:3e:00:00:11",
  arch: "amd64",
  cpus: 2,
  memoryMib: 4096,
};

const workerId = "00000000-0000-4000-8000-000000000016";
export const worker: Machine = {
  pool: "web",
  name: "vm-web-nova-0",
  node: workerNodeName("vm-web-nova-0", workerId),
  id: workerId,
  address: "10.98.0.16",
  mac: "fa:16:3e:00:00:16",
  arch: "arm64",
  // one emulated CPU needs no atomic instructions or barriers, which makes it faster
  cpus: 1,
  memoryMib: 2048,
};
