// The Hetzner Cloud mapping. Zones are Hetzner locations. Hetzner has no NAT gateway, no firewall between machines and no source filter on
// load balancers; docs/clouds/hetzner.md describes the workarounds.

import { balancerId } from "../../blueprint/network.js";
import { plainBilling } from "../cost/billing.js";
import type { Mapping, NameLimit } from "../mapping.js";
import { missingPoolCredentials } from "../pool-template.js";
import { ref } from "../resource.js";
import { balancerResources, detectionSeconds } from "./balancer.js";
import { check } from "./check.js";
import { firewalls } from "./firewall.js";
import { integration } from "./integration.js";
import { diskResources, machineResources, serverNameLength } from "./machine.js";
import { networkResources, subnetResources } from "./network.js";
import { ownership } from "./ownership.js";
import { placementGroups } from "./placement.js";
import { mapPool } from "./pool.js";
import { hcloudQuotas } from "./quotas.js";
import { hasPublicInterface } from "./settings.js";
import { warn } from "./warn.js";

const hostName: NameLimit = {
  length: 63,
  pattern: /^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/,
  allowed: "a-z, 0-9 and dashes, starting and ending with a letter or digit",
};

export const hcloud: Mapping = {
  name: "hcloud",
  // hasAddress includes the addresses that are hcloud_primary_ip resources
  billing: {
    ...plainBilling,
    hasAddress: hasPublicInterface,
    machineTypes: { hcloud_server: "server_type" },
    volumeTypes: { hcloud_volume: "size" },
    pricedTypes: { hcloud_load_balancer: "balancers" },
  },
  limits: {
    userDataBytes: 32_768,
    // the API accepts only text; cloud-init's Hetzner datasource decodes base64
    userDataEncoding: "gzip_base64_text",
    balancerDetectionSeconds: detectionSeconds,
    // All services of a load balancer share its targets.
    hosted: { gatewayNeeds: ["network_id", "cluster"], sameNetwork: true, moves: false },
    nameLength: serverNameLength,
    names: { hcloud_server: hostName },
    capacityTypes: ["ON_DEMAND"],
    rootDisk: false,
    diskTypes: false,
    diskIops: false,
    instanceTypes: 1,
    instanceType: null,
    subnets: "one",
    egress: ["public", "none"],
    podTraffic: "tunnelled",
    publicAddresses: "none",
    tags: {
      key: /^(?!(honest-paas|hetzner\.cloud)\/)([a-zA-Z0-9]([-_.a-zA-Z0-9]{0,251}[a-zA-Z0-9])?\/)?[a-zA-Z0-9]([-_.a-zA-Z0-9]{0,61}[a-zA-Z0-9])?$/,
      value: /^([a-zA-Z0-9]([-_.a-zA-Z0-9]{0,61}[a-zA-Z0-9])?)?$/,
      allowed:
        'Hetzner labels: up to 63 characters of a-z, A-Z, 0-9, "-", "_" and ".", starting and ending with a letter or digit; a key may have a prefix and "/", other than honest-paas/ and hetzner.cloud/; a value may be empty',
      // Hetzner documents no limit
      most: Number.POSITIVE_INFINITY,
    },
  },
  unsupported: {
    "node_groups.*.gpu": "remove it; Hetzner Cloud has no servers with GPUs",
    "control_plane.extra_disks": "choose an instance type with a larger disk",
    "node_groups.*.extra_disks": "choose an instance type with a larger disk, or use PersistentVolumeClaims with Hetzner's CSI driver",
  },
  provider: {
    type: "hcloud",
    source: "hetznercloud/hcloud",
    version: "~> 1.68",
    // Each poll of an action counts against the project's rate limit, which the provider does not wait out. Its default is 500ms.
    args: () => ({ poll_interval: "2s" }),
  },
  map: {
    network: networkResources,
    subnet: subnetResources,
    // rules are not separate resources here; `shared` puts the enforceable ones into the firewalls
    firewall: () => [],
    // the load balancer and the servers set their addresses themselves
    address: () => [],
    disk: diskResources,
    machine: machineResources,
    balancer: balancerResources,
  },
  shared: (context) => [...firewalls(context), ...placementGroups(context)],
  ownership,
  outputs: {
    machineId: (machine) => ref(machine, "id"),
    // `network` is a set with one element
    machineAddress: (machine) => ref(machine, "network.*.ip[0]"),
    diskDevice: (disk) => ref(disk, "id"),
    publicHost: () => ref(balancerId, "ipv4"),
  },
  machines: {
    hcloud_server: {
      boot: ["server_type", "image", "user_data"],
      fixed: ["location", "network", "placement_group_id", "public_net", "firewall_ids", "ssh_keys"],
      inPlace: ["name", "labels", "keep_disk"],
    },
  },
  check: (spec) => [...check(spec), ...missingPoolCredentials(spec)],
  pool: mapPool,
  warn,
  quotas: hcloudQuotas,
  integration,
};
