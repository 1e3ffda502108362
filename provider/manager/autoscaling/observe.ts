// Brings a pool's ledger in line with the cloud's list and the cluster's Nodes. Pure.
import type { CloudMachine } from "../../clouds/shared/machines.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import type { LeaveReason, Ledger, MachineFailure, MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { newMachineName } from "../../cluster/autoscaling/names.js";
import { newToken } from "../../cluster/autoscaling/user-data.js";
import { takesAnotherTunnel } from "./tunnel-conflict.js";
import { cloudMachineOf, isGone, isServing, joinLimitMs, nodeOf, type World } from "./world.js";

/** How long a failed machine is shown to the autoscaler, which normally removes it within one scan. */
const failureShownMs = 2 * 60_000;

export function newRecord({ cloud, group }: PoolDocument, zone: string, revision: string, now: number): MachineRecord {
  return { name: newMachineName(cloud.cluster, group, zone), zone, revision, requestedAt: now, token: newToken() };
}

export const leave = (machine: MachineRecord, reason: LeaveReason, now: number): MachineRecord =>
  machine.leaving ? machine : { ...machine, leaving: { reason, since: now } };

export function withFailure(ledger: Ledger, name: string, failure: MachineFailure): Ledger {
  const failed = ledger.machines.find((machine) => machine.name === name);
  if (failed === undefined) return ledger;
  return {
    ...ledger,
    machines: ledger.machines.map((machine) => (machine === failed ? { ...machine, failure } : machine)),
    lastFailure: { ...failure, revision: failed.revision, zone: failed.zone },
  };
}

export function observe(document: PoolDocument, ledger: Ledger, world: World): Ledger {
  const known = ledger.machines.map((machine) => matched(machine, world));
  let next: Ledger = { ...ledger, machines: [...known, ...adopted(known, world)].map((machine) => tracked(document, machine, world)) };
  const before = new Map(ledger.machines.map((machine) => [machine.name, machine]));
  const proven = ({ name, readyAt, revision, requestedAt }: MachineRecord): boolean =>
    readyAt !== undefined &&
    before.has(name) &&
    before.get(name)?.readyAt === undefined &&
    (revision === ledger.lastFailure?.revision || requestedAt > (ledger.lastFailure?.at ?? 0));
  if (next.machines.some(proven)) next = { ...next, lastFailure: undefined };
  for (const machine of next.machines) {
    const failure = failureOf(machine, world);
    if (failure) next = withNextType(document, next, machine, failure, world.now) ?? withFailure(next, machine.name, failure);
    else if (takesAnotherTunnel(machine, world)) next = withSuccessor(document, next, machine, machine.typeIndex ?? 0, world.now);
  }
  return next;
}

/** Finds the machine of a create request whose response was lost. */
function matched(machine: MachineRecord, world: World): MachineRecord {
  const byName = () => world.listing?.machines.find(({ name, state }) => name === machine.name && state !== "deleting");
  const found = machine.id === undefined ? byName() : cloudMachineOf(world, machine);
  return found ? { ...machine, id: found.id, instanceType: found.instanceType, listed: true } : machine;
}

/** Machines that the ledger lacks, as after a restore of etcd. They have no token, so they stay only if they have joined before. */
function adopted(known: readonly MachineRecord[], world: World): readonly MachineRecord[] {
  const names = new Set(known.map(({ name }) => name));
  const joinedFirst = (a: CloudMachine, b: CloudMachine): number =>
    Number(nodeOf(world, b) !== undefined) - Number(nodeOf(world, a) !== undefined);
  return [...(world.listing?.machines ?? [])].sort(joinedFirst).flatMap(({ name, id, zone, revision, instanceType, state }) => {
    if (names.has(name) || state === "deleting") return [];
    names.add(name);
    return [{ name, id, zone, revision, instanceType, listed: true, requestedAt: world.now }];
  });
}

const isDeleted = (machine: MachineRecord, world: World): boolean =>
  machine.id !== undefined && (isGone(world, machine) || cloudMachineOf(world, machine)?.state === "deleting");

const hasJoined = (machine: MachineRecord, world: World): boolean =>
  machine.readyAt !== undefined || machine.token === undefined || nodeOf(world, machine) !== undefined;

function tracked(document: PoolDocument, machine: MachineRecord, world: World): MachineRecord {
  const { now } = world;
  if (machine.leaving) return machine;
  if (machine.failure) return now - machine.failure.at > failureShownMs ? leave(machine, "failed", now) : machine;
  if (isDeleted(machine, world)) return hasJoined(machine, world) ? leave(machine, "lost", now) : machine;
  const node = nodeOf(world, machine);
  if (machine.readyAt === undefined) return isServing(node, document, world.marker) ? { ...machine, readyAt: now } : machine;
  if (node !== undefined) return { ...machine, nodeMissingSince: undefined };
  const since = machine.nodeMissingSince ?? now;
  return now - since > joinLimitMs ? leave(machine, "lost", now) : { ...machine, nodeMissingSince: since };
}

function failureOf(machine: MachineRecord, world: World): MachineFailure | undefined {
  if (machine.leaving || machine.failure || machine.readyAt !== undefined) return undefined;
  const { now: at } = world;
  const found = cloudMachineOf(world, machine);
  if (found?.state === "failed")
    return { kind: found.failure?.kind ?? "rejected", message: found.failure?.message ?? `the cloud could not start ${machine.name}`, at };
  // Hetzner and EC2 delete a machine that they have accepted and cannot start. Only EC2 says why.
  const reason = (found ?? world.listing?.terminated.find(({ id }) => id === machine.id))?.failure;
  if (reason || isDeleted(machine, world)) {
    const { name, id, instanceType, zone } = machine;
    const message = `machine ${name} (${id}, ${instanceType} in zone ${zone}) was deleted in the cloud before it joined`;
    return { kind: reason?.kind ?? "no-capacity", message: reason ? `${message}: ${reason.message}` : message, at };
  }
  // A replacement may wait for a drain first.
  if (at - machine.requestedAt <= joinLimitMs || (machine.replaces !== undefined && machine.attemptedAt === undefined)) return undefined;
  const what = machine.id === undefined ? "was not created" : `(${machine.id}) did not become Ready`;
  return { kind: "not-joined", message: `machine ${machine.name} ${what} within ${joinLimitMs / 60_000} minutes`, at };
}

/** Some clouds report a lack of capacity only after they have accepted the request. The next type then needs a new name. */
function withNextType(
  document: PoolDocument,
  ledger: Ledger,
  failed: MachineRecord,
  { kind }: MachineFailure,
  now: number,
): Ledger | undefined {
  const types = [document.revision, document.previous].find((one) => one?.id === failed.revision)?.instanceTypes ?? [];
  const typeIndex = (failed.typeIndex ?? 0) + 1;
  if (kind !== "no-capacity" || failed.token === undefined || typeIndex >= types.length) return undefined;
  return withSuccessor(document, ledger, failed, typeIndex, now);
}

/** Gives up on a machine that has not joined, and asks for another in its place. */
function withSuccessor(document: PoolDocument, ledger: Ledger, failed: MachineRecord, typeIndex: number, now: number): Ledger {
  const { replaces, updates } = failed;
  const again = {
    ...newRecord(document, failed.zone, failed.revision, now),
    typeIndex,
    ...(replaces ? { replaces } : {}),
    ...(updates ? { updates } : {}),
  };
  return {
    ...ledger,
    machines: [...ledger.machines.map((machine) => (machine.name === failed.name ? leave(machine, "failed", now) : machine)), again],
  };
}

/** Second machines of one name, which a repeated create request leaves on a cloud without idempotent requests. */
export const duplicates = ({ machines }: Ledger, { listing }: World): readonly CloudMachine[] =>
  (listing?.machines ?? []).filter(
    ({ name, id, state }) => state !== "deleting" && machines.some((one) => one.name === name && one.id !== undefined && one.id !== id),
  );
