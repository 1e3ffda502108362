// The OpenStack mapping: Nova, Neutron, Cinder and Octavia. docs/clouds/openstack.md describes the resources and the reasons.

import type { Block } from "../../blueprint/block.js";
import { plainBilling } from "../cost/billing.js";
import type { Mapping } from "../mapping.js";
import { missingPoolCredentials } from "../pool-template.js";
import { present, ref } from "../resource.js";
import { detectionSeconds, mapBalancer } from "./balancer.js";
import { problems, warn } from "./check.js";
import { mapFirewall, sharedGroups } from "./firewall.js";
import { integration, integrationWarnings } from "./integration.js";
import { mapAddress, mapDisk, mapMachine, sharedServerGroups } from "./machine.js";
import { mapNetwork, mapSubnet, settings, sharedNetworks } from "./network.js";
import { ownership } from "./ownership.js";
import { mapPool } from "./pool.js";
import { openstackQuotas } from "./quotas.js";

export const openstack: Mapping = {
  name: "openstack",
  billing: {
    ...plainBilling,
    rootDisk: "sized",
    machineTypes: { openstack_compute_instance_v2: "flavor_name" },
    volumeTypes: { openstack_blockstorage_volume_v3: "size" },
    pricedTypes: {
      openstack_lb_loadbalancer_v2: "balancers",
      openstack_networking_floatingip_v2: "addresses",
      openstack_networking_router_v2: "nat_gateways",
    },
  },
  limits: {
    // Nova's column holds 65535 characters of base64
    userDataBytes: 49_149,
    userDataEncoding: "gzip_base64",
    balancerDetectionSeconds: detectionSeconds,
    hosted: { gatewayNeeds: ["subnet_id"], sameNetwork: false, moves: true },
    nameLength: 63,
    capacityTypes: ["ON_DEMAND"],
    rootDisk: true,
    diskTypes: true,
    diskIops: false,
    instanceTypes: 1,
    instanceType: null,
    subnets: "one",
    egress: ["none", "nat"],
    // Neutron's port security drops packets whose source is not the port's address
    podTraffic: "tunnelled",
    publicAddresses: "one",
    tags: {
      key: /^[^=,/]{1,29}$/,
      value: /^[^,/]{0,30}$/,
      allowed: "keys of up to 29 and values of up to 30 characters, without commas or slashes (Neutron limits key=value to 60 characters)",
      most: 50,
    },
  },
  unsupported: {},
  provider: {
    type: "openstack",
    source: "terraform-provider-openstack/openstack",
    version: "~> 3.4",
    args: (spec) => present({ region: settings(spec).region }),
  },
  map: {
    network: mapNetwork,
    subnet: mapSubnet,
    firewall: mapFirewall,
    address: mapAddress,
    disk: mapDisk,
    machine: mapMachine,
    balancer: mapBalancer,
  },
  shared: (context) => [...sharedNetworks(context), ...sharedGroups(context), ...sharedServerGroups(context)],
  ownership,
  outputs: {
    machineId: (machine) => ref(machine, "id"),
    machineAddress: (machine) => ref(machine, "access_ip_v4"),
    // the first twenty characters of a volume's id are the serial number that a machine sees
    diskDevice: (disk) => ref(disk, "id"),
    publicHost: ({ blocks }, context) => context.idOf(publicAddress(blocks), "address"),
  },
  machines: {
    openstack_compute_instance_v2: {
      boot: ["image_id", "flavor_name", "user_data"],
      fixed: ["name", "availability_zone", "config_drive", "network", "scheduler_hints", "block_device", "key_pair"],
      inPlace: ["security_groups", "metadata"],
    },
  },
  check: (spec) => [...problems(spec), ...missingPoolCredentials(spec)],
  pool: mapPool,
  warn: (spec) => [...warn(spec), ...integrationWarnings(spec)],
  quotas: openstackQuotas,
  integration,
};

function publicAddress(blocks: readonly Block[]): string {
  const found = blocks.find((block) => block.kind === "address" && block.side === "public");
  if (!found) throw new TypeError("a public endpoint without an address");
  return found.id;
}
