// What one pass of the manager knows about the cluster and the cloud.

import { statusAs } from "../../clients/kube/kinds.js";
import type { Marker } from "../../clients/kube/marker.js";
import type { KubeObject } from "../../clients/kube/object.js";
import type { CloudMachine } from "../../clouds/shared/machines.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import { listingLagMs, type MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { nodeNameOf } from "../../cluster/autoscaling/names.js";
import { readiness } from "../../cluster/lifecycle/facts/node-status.js";

export interface Listing {
  /** The elastic machines of one pool. */
  readonly machines: readonly CloudMachine[];
  /** Machines of any pool that the cloud itself has deleted, and not yet forgotten. */
  readonly terminated: readonly CloudMachine[];
  /** When the request was sent. */
  readonly at: number;
}

export interface World {
  readonly nodes: ReadonlyMap<string, KubeObject>;
  readonly marker: Marker;
  /** undefined if the cloud has not answered. Nothing is then concluded about which machines exist. */
  readonly listing: Listing | undefined;
  readonly now: number;
}

/** How long a machine may take from its request to a Ready Node. The Cluster Autoscaler's max-node-provision-time is the same. */
export const joinLimitMs = 15 * 60_000;

export const nodeOf = ({ nodes }: World, machine: Pick<MachineRecord, "name" | "id">): KubeObject | undefined =>
  nodes.get(nodeNameOf(machine) ?? "");

export const cloudMachineOf = ({ listing }: World, { id }: MachineRecord): CloudMachine | undefined =>
  id === undefined ? undefined : listing?.machines.find((machine) => machine.id === id);

/** Whether the cloud has said that the machine does not exist, late enough after the last request to create it. */
export function isGone(world: World, machine: MachineRecord): boolean {
  const { listing } = world;
  if (machine.id === undefined && machine.attemptedAt === undefined) return true;
  if (
    listing === undefined ||
    listing.machines.some(({ id, name }) => (machine.id === undefined ? name === machine.name : id === machine.id))
  )
    return false;
  return (
    (machine.listed === true && machine.leaving !== undefined) || listing.at - (machine.attemptedAt ?? machine.requestedAt) > listingLagMs
  );
}

/** Whether the Node can take the pods of a machine that it replaces. */
export function isServing(node: KubeObject | undefined, { accelerator }: PoolDocument, { cni }: Marker): boolean {
  if (node === undefined) return false;
  const { ready, onlyNetworkMissing } = readiness(node);
  const hasDevices = accelerator === null || Number(statusAs("Node", node).allocatable?.[accelerator.resource] ?? 0) > 0;
  return (ready && hasDevices) || (cni === "none" && onlyNetworkMissing);
}
