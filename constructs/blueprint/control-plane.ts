// Control plane nodes: a fixed address, an etcd disk and a machine for each letter. All are equal; there is no primary.

import type { ClusterSpec } from "../spec/gen/spec.js";
import { hasMachines } from "../spec/hosted.js";
import { asText } from "../spec/reference.js";
import type { Block } from "./block.js";
import type { ControlPlane } from "./blueprint.js";
import { cloudLabels } from "./cloud-labels.js";
import { extraDisks, machineSpec } from "./machine.js";
import { revisionOf } from "./machine-spec.js";
import { controlPlaneId, controlPlaneName, controlPlanePool, type Letter, letters } from "./names.js";
import { controlPlaneAddress, type Layout } from "./network.js";
import { zoneOf } from "./spread.js";

export const controlPlaneTaint = "node-role.kubernetes.io/control-plane:NoSchedule";

export const controlPlaneFlags = ({
  control_plane,
  kubernetes_network_config: networks,
}: ClusterSpec): Readonly<Record<string, string>> => ({
  "kube-controller-manager.node-cidr-mask-size": asText(networks.node_cidr_mask),
  ...control_plane.component_flags,
});

export function buildControlPlanes(
  spec: ClusterSpec,
  layout: Layout,
): { readonly members: readonly ControlPlane[]; readonly blocks: readonly Block[] } {
  const count = hasMachines(spec.control_plane) ? spec.control_plane.replicas : 0;
  const built = letters.slice(0, count).map((letter, n) => buildOne(spec, layout, letter, n));
  return { members: built.map((one) => one.member), blocks: built.flatMap((one) => one.blocks) };
}

function buildOne(spec: ClusterSpec, layout: Layout, letter: Letter, n: number): { member: ControlPlane; blocks: readonly Block[] } {
  const { control_plane: wanted } = spec;
  const id = controlPlaneId(letter);
  const name = controlPlaneName(spec.name, letter);
  const zone = zoneOf(wanted.zones, n);
  const { subnet, cidr, endpoint: endpointAddress } = layout.placeIn(zone);
  const address = controlPlaneAddress(cidr, spec.vpc_config.address_offset, letter);
  const machineBlock = `${id}/machine`;
  const addressBlock = `${id}/address`;
  const disk = `${id}/disk`;
  const machine = machineSpec(spec, {
    pool: controlPlanePool,
    name,
    role: "control-plane",
    version: spec.version,
    flags: controlPlaneFlags(spec),
    instanceType: wanted.instance_type,
    image: wanted.image,
    diskGib: wanted.disk_size,
    parts: wanted.user_data_parts,
    extraDisks: wanted.extra_disks,
  });
  const { size_gib: sizeGib, type, iops } = wanted.etcd_volume;
  return {
    member: {
      id,
      name,
      pool: controlPlanePool,
      role: "control-plane",
      zone,
      spec: machine,
      release: revisionOf(machine),
      machine: machineBlock,
      labels: { ...cloudLabels(spec, machine, zone), "topology.kubernetes.io/zone": zone },
      taints: [controlPlaneTaint],
      drainTimeoutSec: wanted.drain_timeout_sec,
      successorFirst: false,
      endpointAddress,
      letter,
      address,
      disk,
    },
    blocks: [
      { kind: "address", id: addressBlock, name, existing: null, subnet, address, side: "private", owner: machineBlock, zone },
      { kind: "disk", id: disk, name: `${name}-etcd`, zone, sizeGib, type, iops },
      {
        kind: "machine",
        id: machineBlock,
        name,
        role: "control-plane",
        successorFirst: false,
        zone,
        subnet,
        address,
        addressBlock,
        disks: [disk],
        extraDisks: extraDisks(wanted.extra_disks),
      },
    ],
  };
}
