// honest_move, which exists while control_plane.move is set.
import type { HostedControlPlane } from "../blueprint/hosted.js";
import { adoptionName, oldAccess } from "./adoption.js";
import type { Arguments } from "./gen/arguments.js";
import { access, fromBoot, fromSlot, type Place } from "./honest-resources.js";
import { managementAccess } from "./hosted-resources.js";
import type { VendorResource } from "./resource.js";
import { honest, outputsOf } from "./typed.js";

export const moveName = "move";

type MoveArgs = Arguments["honest_move"];

const inShard = (hosted: HostedControlPlane): MoveArgs["to"] => ({
  kind: "hosted",
  shard: hosted.shard.name,
  replicas: hosted.members.length,
  port_set: fromSlot(hosted, "port_set"),
  access: managementAccess(hosted),
});

/**
 * `after`: both places and the network between them. The honest_node of a control plane machine comes after the move instead,
 * because a new machine becomes a Node only once it has joined etcd.
 */
export function moveResources(place: Place, after: readonly string[]): readonly VendorResource[] {
  const { blueprint, spec } = place;
  const { move } = spec.control_plane;
  if (move === null) return [];
  const addresses = Object.fromEntries(blueprint.controlPlanes.map(({ name, address }) => [name, address]));
  const sideOf = (isTarget: boolean): MoveArgs["to"] => {
    const hosted = blueprint.hosted.find((one) => one.isTarget === isTarget);
    if (hosted) return inShard(hosted);
    return move.from === "adopted"
      ? { kind: "adopted", addresses: outputsOf("honest_adoption", adoptionName)("control_plane_addresses") }
      : { kind: "dedicated", addresses };
  };
  const args: MoveArgs = {
    cluster: blueprint.cluster,
    version: blueprint.version,
    endpoint_name: blueprint.endpoint.name,
    endpoint_address: blueprint.endpoint.address,
    endpoint_port: blueprint.endpoint.port,
    access: move.from === "adopted" ? oldAccess(place) : access(place),
    from: sideOf(false),
    to: sideOf(true),
    boot_stages: spec.control_plane.mode === "dedicated" ? blueprint.controlPlanes.map((one) => fromBoot(one, "boot_stage")) : null,
  };
  return [honest("honest_move", moveName, args, { dependsOn: after })];
}
