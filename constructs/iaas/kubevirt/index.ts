// The KubeVirt mapping: virtual machines in a namespace of another Kubernetes cluster, on a Kube-OVN network.

import { plainBilling } from "../cost/billing.js";
import type { Mapping } from "../mapping.js";
import { present, ref } from "../resource.js";
import { mapBalancer } from "./balancer.js";
import { check, warn } from "./check.js";
import { securityGroups } from "./firewall.js";
import { diskSerial, machineId, mapDisk, mapMachine, workerAddress } from "./machine.js";
import { mapAddress, mapNetwork, mapSubnet } from "./network.js";
import { settings } from "./objects.js";
import { ownership } from "./ownership.js";

export const kubevirt: Mapping = {
  name: "kubevirt",
  billing: {
    ...plainBilling,
    rootDisk: "always",
    pricedTypes: { "kubernetes_manifest OvnEip": "addresses", "kubernetes_manifest SwitchLBRule": "balancers" },
  },
  limits: {
    // the size of a Secret
    userDataBytes: 1_048_576,
    userDataEncoding: "plain",
    // a generated name keeps 58 characters of its prefix, which ends in a dash
    nameLength: 57,
    capacityTypes: ["ON_DEMAND"],
    rootDisk: true,
    diskTypes: true,
    diskIops: false,
    instanceTypes: 1,
    instanceType: {
      pattern: /^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/,
      allowed: 'the name of a VirtualMachineClusterInstancetype, such as "u1.large"',
    },
    subnets: "one",
    egress: ["nat", "none"],
    // Kube-OVN's port security is off by default
    podTraffic: "routed",
    publicAddresses: "none",
    tags: {
      key: /^(?!honest-paas\.dev\/)([a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?\/)?[a-zA-Z0-9]([-_.a-zA-Z0-9]{0,61}[a-zA-Z0-9])?$/,
      value: /^([a-zA-Z0-9]([-_.a-zA-Z0-9]{0,61}[a-zA-Z0-9])?)?$/,
      allowed:
        'Kubernetes labels: up to 63 characters of a-z, A-Z, 0-9, "-", "_" and ".", starting and ending with a letter or digit; a key may have a DNS name and "/" as a prefix, other than honest-paas.dev/; a value may be empty',
      most: Number.POSITIVE_INFINITY,
    },
  },
  unsupported: {},
  provider: {
    type: "kubernetes",
    source: "hashicorp/kubernetes",
    version: "~> 3.1",
    args: (spec) => present({ config_context: settings(spec).context }),
  },
  map: {
    network: mapNetwork,
    subnet: mapSubnet,
    // rules are not separate objects; `shared` puts them into the security groups
    firewall: () => [],
    address: mapAddress,
    disk: mapDisk,
    machine: mapMachine,
    balancer: mapBalancer,
  },
  shared: securityGroups,
  ownership,
  outputs: {
    machineId,
    machineAddress: workerAddress,
    diskDevice: diskSerial,
    publicHost: (_, { blocks }) => {
      const address = blocks("address").find(({ side }) => side === "public");
      return address ? ref(address.id, "object.spec.v4Ip") : null;
    },
  },
  machines: {
    kubernetes_secret_v1: { boot: ["data"], fixed: ["immutable"], inPlace: ["metadata"] },
    kubernetes_manifest: { boot: [], fixed: ["manifest"], inPlace: ["computed_fields"] },
  },
  check,
  warn,
};
