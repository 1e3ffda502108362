// honest_move, which exists while control_plane.move is set.
import { type HostedControlPlane, slotId } from "../blueprint/hosted.js";
import { adoptionName, oldAccess } from "./adoption.js";
import { access, bootName, type Place } from "./honest-resources.js";
import { type Args, present, ref, type VendorResource } from "./resource.js";

export const moveName = "move";

const inShard = (hosted: HostedControlPlane): Args => ({
  kind: "hosted",
  shard: hosted.shard.name,
  replicas: hosted.members.length,
  port_set: ref(slotId(hosted), "port_set"),
  access: present({ ...hosted.shard.access }),
});

/**
 * `after`: both places and the network between them. The honest_node of a control plane machine comes after the migration instead,
 * because a new machine becomes a Node only once it has joined etcd.
 */
export function moveResources(place: Place, after: readonly string[]): readonly VendorResource[] {
  const { blueprint, spec } = place;
  const { move } = spec.control_plane;
  if (move === null) return [];
  const addresses = Object.fromEntries(blueprint.controlPlanes.map(({ name, address }) => [name, address]));
  const sideOf = (isTarget: boolean): Args => {
    const hosted = blueprint.hosted.find((one) => one.isTarget === isTarget);
    if (hosted) return inShard(hosted);
    return move.from === "adopted"
      ? { kind: "adopted", addresses: ref(adoptionName, "control_plane_addresses") }
      : { kind: "dedicated", addresses };
  };
  const args = {
    cluster: blueprint.cluster,
    version: blueprint.version,
    endpoint_name: blueprint.endpoint.name,
    endpoint_address: blueprint.endpoint.address,
    endpoint_port: blueprint.endpoint.port,
    access: move.from === "adopted" ? oldAccess(place) : access(place),
    from: sideOf(false),
    to: sideOf(true),
    ...(spec.control_plane.mode === "dedicated"
      ? { boot_stages: blueprint.controlPlanes.map((one) => ref(bootName(one), "boot_stage")) }
      : {}),
  };
  return [{ type: "honest_move", name: moveName, args, dependsOn: after }];
}
