// The local cloud: containers on a Docker Engine. Each block maps to at most one resource, because a Docker network needs no separate
// subnet, is closed to the outside, and needs no address reservations.

import type { BalancerBlock } from "../../blueprint/block.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import { plainBilling } from "../cost/billing.js";
import { apiBackends, type GatewayBackend, gatewayListeners } from "../gateway-routes.js";
import type { Arguments } from "../gen/arguments.js";
import type { Mapping } from "../mapping.js";
import type { In } from "../resource.js";
import { ref, text } from "../resource.js";
import { asText, honest } from "../typed.js";
import { privateAccessOpen } from "../unenforced.js";
import { apiAccess, apiResources } from "./api.js";
import { afterImages, imageResources } from "./images.js";

function settings(spec: ClusterSpec) {
  if (!spec.iaas.local) throw new TypeError("the local mapping was given a spec for another cloud");
  return spec.iaas.local;
}

const targets = (backends: readonly GatewayBackend[]): Readonly<Record<string, In<string>>> =>
  Object.fromEntries(backends.map(({ name, address, port }) => [name, text(address, ":", port)]));

/** The load balancer joins the management networks, and is the only link between them and the cluster's. */
function gatewayArgs(block: BalancerBlock): Partial<Arguments["honest_local_balancer"]> {
  if (block.gateways === undefined) return {};
  const listeners = gatewayListeners(block).map(({ name, port, backends }) => [name, { port, backends: targets(backends) }]);
  return { listeners: Object.fromEntries(listeners), other_network_ids: block.gateways.map(({ networkId }) => networkId) };
}

/** The mapping for `iaas.local`: machines are containers on a Docker Engine. */
export const local: Mapping = {
  name: "local",
  billing: {
    ...plainBilling,
    machineTypes: { honest_local_machine: "instance_type" },
    volumeTypes: { honest_local_disk: "size_gib" },
    pricedTypes: { honest_local_balancer: "balancers" },
  },
  limits: {
    // Docker has no limit. This is the smallest of any cloud, so what fits here fits everywhere.
    userDataBytes: 16_384,
    userDataEncoding: "gzip_base64",
    // haproxy's "inter 1s fall 2" (provider/clouds/local/haproxy-config.ts, which constructs may not import; a test compares them).
    // A failing /readyz answers at once on this host, so the check's timeout is not added.
    balancerDetectionSeconds: 2,
    nameLength: 63,
    capacityTypes: ["ON_DEMAND"],
    rootDisk: false,
    diskTypes: false,
    diskIops: false,
    instanceTypes: 1,
    subnets: "one",
    egress: ["none"],
    podTraffic: "routed",
    publicAddresses: "none",
    tags: null,
    hosted: { gatewayNeeds: ["network_id"], sameNetwork: false, moves: true },
    instanceType: {
      pattern: /^(local\.cpu\d+(\.\d+)?\.mem\d+|\d+(\.\d+)?x\d+)$/,
      allowed: '"local.cpu<CPUS>.mem<MiB>" or "<CPUS>x<MiB>", for example "local.cpu2.mem2048"',
    },
  },
  podTraffic: (spec) => settings(spec).pod_traffic,
  unsupported: {
    "control_plane.extra_disks": "remove it; local machines share the Docker Engine's storage",
    "node_groups.*.extra_disks": "remove it; local machines share the Docker Engine's storage",
    "vpc_config.subnet_id": "remove it; a Docker network has no separate subnet",
    "vpc_config.security_group_ids": "remove it; the Docker network accepts no traffic from outside",
    "vpc_config.security_rules": "remove it; the Docker network accepts no traffic from outside",
    "vpc_config.endpoint_public_access": "use iaas.local.published_address to publish the API on an address of the host",
  },
  warn: (spec) => privateAccessOpen(spec, "a Docker network has no firewall inside", "remove it"),
  provider: null,
  map: {
    network: (block, { spec }) => {
      if (block.existing !== null) return [];
      const { internal, mtu } = settings(spec);
      return [honest("honest_local_network", block.id, { cluster: spec.name, name: block.name, cidr: block.cidr, internal, mtu })];
    },
    subnet: () => [],
    firewall: () => [],
    address: () => [],
    disk: (block, { spec }) => [
      honest(
        "honest_local_disk",
        block.id,
        { cluster: spec.name, name: block.name, size_gib: block.sizeGib, zone: block.zone },
        // A local disk cannot be resized. Another size would replace all etcd disks at once.
        { lifecycle: { ignoreChanges: ["size_gib"] } },
      ),
    ],
    machine: (block, { spec, boot, idOf }) => {
      const from = boot(block.id);
      return [
        honest(
          "honest_local_machine",
          block.id,
          {
            cluster: spec.name,
            name: block.name,
            network_id: asText(idOf("network")),
            address: block.address,
            zone: block.zone,
            image: asText(from.image),
            instance_type: asText(from.instanceType),
            root_disk_gib: from.rootDiskGib as In<number>,
            user_data_base64: asText(from.userData),
            // A worker chooses its own host name, because its replacement runs alongside it under the same name.
            hostname: block.address === null ? null : block.name,
            disk_ids: block.disks.length ? block.disks.map((disk) => ref(disk, "id")) : null,
          },
          { lifecycle: { createBeforeDestroy: block.successorFirst }, ...afterImages(spec) },
        ),
      ];
    },
    balancer: (block, { spec, idOf }) => {
      const { published_port, published_address } = settings(spec);
      return [
        honest(
          "honest_local_balancer",
          block.id,
          {
            cluster: spec.name,
            name: block.name,
            network_id: asText(idOf("network")),
            address: block.address,
            image: spec.control_plane.image,
            port: block.port,
            backends: { ...block.backends, ...targets(apiBackends(block)) },
            ...gatewayArgs(block),
            published_port,
            published_address,
          },
          // HAProxy behaves the same in every image. After a version change, the load balancer's update would be in the same apply as the
          // replacement of the control plane nodes, and would wait for all of them.
          { lifecycle: { ignoreChanges: ["image"] } },
        ),
      ];
    },
  },
  shared: ({ spec }) => [...imageResources(spec), ...apiResources(spec)],
  integration: () => apiAccess,
  // The provider registers the pool's image and instance types with the API, which knows the network.
  pool: () => ({ resources: [], ...apiAccess, templates: {} }),
  machines: {
    honest_local_machine: {
      boot: ["instance_type", "image", "root_disk_gib", "user_data_base64"],
      fixed: ["cluster", "name", "zone", "address", "hostname", "network_id", "disk_ids"],
      inPlace: [],
    },
  },
  outputs: {
    machineId: (machine) => ref(machine, "id"),
    machineAddress: (machine) => ref(machine, "ip_address"),
    diskDevice: (disk) => ref(disk, "device_id"),
  },
};
