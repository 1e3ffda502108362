// Finds new machines whose address would cut off another node's pods. The cloud chooses the address, so only a new machine helps. Pure.
import type { MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { internalAddress } from "../../cluster/lifecycle/facts/node-status.js";
import { tunnelDigits } from "../../cluster/lifecycle/facts/tunnel-name.js";
import { cloudMachineOf, type World } from "./world.js";

/** Of two machines that are both new, the one with the lower ID stays. */
export function takesAnotherTunnel(machine: MachineRecord, world: World): boolean {
  if (world.marker.cni !== "kube-router" || machine.token === undefined || machine.leaving || machine.failure) return false;
  const { id = "", address } = cloudMachineOf(world, machine) ?? {};
  if (!address) return false;
  const earlier = (world.listing?.machines ?? []).filter((other) => other.id < id && other.state !== "deleting");
  const taken = [...[...world.nodes.values()].map(internalAddress), ...earlier.map((other) => other.address)];
  return taken.some((other) => other && other !== address && tunnelDigits(other) === tunnelDigits(address));
}
