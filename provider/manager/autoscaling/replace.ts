// Decides which of a pool's machines leave and which get a replacement: spot interruptions, node repair, a lowered max_size and
// rolling updates. Pure.

import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import { isStaying, type LeaveReason, type Ledger, type MachineRecord, sizeOf } from "../../cluster/autoscaling/ledger.js";
import { activeRevision, isOutdated, startWait } from "../../cluster/autoscaling/progress.js";
import { healthReport, interruptionAnnotation, readiness } from "../../cluster/lifecycle/facts/node-status.js";
import { dueForRepair } from "../../cluster/lifecycle/rollout/repair.js";
import { leave, newRecord } from "./observe.js";
import { isServing, nodeOf, type World } from "./world.js";

/** The pause after a failed machine, before the manager itself asks for another. */
const retryMs = 2 * 60_000;

/** A pool's machines while the decisions of one pass are made. */
class Draft {
  machines: readonly MachineRecord[];

  constructor(
    readonly document: PoolDocument,
    readonly ledger: Ledger,
    readonly world: World,
  ) {
    this.machines = ledger.machines;
  }

  /** Machines that are meant to serve. */
  get healthy(): readonly MachineRecord[] {
    return this.machines.filter((machine) => isStaying(machine) && machine.failure === undefined);
  }

  get size(): number {
    return sizeOf(this);
  }

  /** How many machines may be replaced at a time. */
  get atOnce(): number {
    const { maxSurge, maxUnavailable, maxUnavailablePercentage: percentage } = this.document;
    return Math.max(1, maxSurge > 0 ? maxSurge : percentage === null ? maxUnavailable : Math.floor((this.size * percentage) / 100));
  }

  serves = (machine: MachineRecord): boolean => isServing(nodeOf(this.world, machine), this.document, this.world.marker);
  replacementOf = ({ name }: MachineRecord): MachineRecord | undefined => this.healthy.find(({ replaces }) => replaces === name);

  remove({ name }: MachineRecord, reason: LeaveReason): void {
    this.machines = this.machines.map((machine) => (machine.name === name ? leave(machine, reason, this.world.now) : machine));
  }

  replace(old: MachineRecord, more: Pick<MachineRecord, "updates"> = {}): void {
    const revision = activeRevision(this.document, [...this.world.nodes.values()]);
    if (revision === undefined || this.replacementOf(old)) return;
    const record = newRecord(this.document, this.zoneFor(old), revision.id, this.world.now);
    this.machines = [...this.machines, { ...record, replaces: old.name, ...more }];
  }

  /** The same zone, because of zonal volumes; the emptiest one if that zone was removed from the group. */
  private zoneFor({ zone }: MachineRecord): string {
    const zones = Object.keys(this.document.zones);
    const count = (one: string): number => this.healthy.filter((machine) => machine.zone === one).length;
    return zones.includes(zone) ? zone : zones.reduce((a, b) => (count(b) < count(a) ? b : a));
  }
}

export function decideReplacements(document: PoolDocument, ledger: Ledger, world: World): Ledger {
  if (world.marker.tornDown || !world.marker.complete) return ledger;
  const draft = new Draft(document, ledger, world);
  for (const decide of [interruptions, excess, repairs, update]) decide(draft);
  return { ...ledger, machines: draft.machines };
}

/** The cloud does not wait, so neither the window nor update_config applies. */
function interruptions(draft: Draft): void {
  for (const machine of draft.healthy) {
    if (nodeOf(draft.world, machine)?.metadata.annotations?.[interruptionAnnotation] === undefined) continue;
    draft.remove(machine, "interruption");
    draft.replace(machine);
  }
}

/** The autoscaler never shrinks a group because of its maximum. Machines that do not serve go first, then the newest. */
function excess(draft: Draft): void {
  const order = (a: MachineRecord, b: MachineRecord): number =>
    Number(draft.serves(a)) - Number(draft.serves(b)) || b.requestedAt - a.requestedAt;
  for (const machine of [...draft.healthy].sort(order)) if (draft.size > draft.document.maxSize) draft.remove(machine, "over-max-size");
}

/** The rules of rollout/repair.ts, which Terraform's workers follow. */
function repairs(draft: Draft): void {
  const { document, world } = draft;
  if (document.repairAfterMinutes === null) return;
  const all = [...world.nodes.values()];
  if (all.filter((node) => !readiness(node).ready).length * 2 > all.length) return;
  const minutes = draft.healthy.flatMap((machine): readonly (readonly [string, number])[] => {
    if (machine.readyAt === undefined) return machine.replaces === undefined ? [] : [[machine.name, 0]];
    const node = nodeOf(world, machine);
    if (node === undefined || readiness(node).ready) return [];
    const attended = (healthReport(node)?.maintenance ?? null) !== null;
    return [[machine.name, attended ? 0 : Math.floor((world.now - (readiness(node).since ?? world.now)) / 60_000)]];
  });
  const due = dueForRepair(Object.fromEntries(minutes), document.repairAfterMinutes, draft.atOnce);
  for (const machine of draft.healthy.filter(({ name }) => due.includes(name))) {
    draft.remove(machine, "repair");
    draft.replace(machine);
  }
}

function update(draft: Draft): void {
  const { document, ledger, world } = draft;
  // A replacement that has started is finished, even if the window has closed since.
  for (const machine of draft.healthy) {
    const replacement = draft.replacementOf(machine);
    if (replacement === undefined) continue;
    if (draft.serves(replacement)) draft.remove(machine, "update");
    // The spec was corrected or reverted before the replacement joined.
    else if (
      replacement.updates &&
      replacement.attemptedAt !== undefined &&
      replacement.readyAt === undefined &&
      isOutdated(document, replacement)
    )
      draft.remove(replacement, "update");
  }
  const waiting = draft.healthy.filter((machine) => isOutdated(document, machine) && draft.replacementOf(machine) === undefined);
  if (waiting.length === 0 || startWait(document, [...world.nodes.values()], world.now) !== null) return;
  const failure = ledger.lastFailure?.revision === document.revision.id ? ledger.lastFailure : undefined;
  if (failure && world.now - failure.at < retryMs) return;
  // One entry for each replacement in progress, and for each updated machine that has stopped serving.
  const busy = new Set([
    ...draft.machines.filter(({ leaving, readyAt }) => leaving?.reason === "update" && readyAt !== undefined).map(({ name }) => name),
    ...draft.healthy
      .filter((machine) => machine.updates && !isOutdated(document, machine) && !draft.serves(machine))
      .map(({ name, replaces }) => replaces ?? name),
  ]);
  const order = (a: MachineRecord, b: MachineRecord): number =>
    Number(draft.serves(a)) - Number(draft.serves(b)) || a.requestedAt - b.requestedAt;
  // A machine that is still starting gets its turn when it has joined or failed.
  const next = waiting.filter(({ readyAt }) => readyAt !== undefined).sort(order);
  for (const machine of next.slice(0, Math.max(0, (failure ? 1 : draft.atOnce) - busy.size))) {
    draft.replace(machine, { updates: true });
    // After a failure the new revision must prove itself first. Otherwise a bad one would use up the pool.
    if (document.maxSurge === 0 && !failure) draft.remove(machine, "update");
  }
}

/** Without surge, a replacement is created only after the old machine is gone, because the quota may allow no more. */
export const waitsForPredecessor = ({ maxSurge }: PoolDocument, { machines }: Ledger, { replaces, attemptedAt }: MachineRecord): boolean =>
  maxSurge === 0 &&
  attemptedAt === undefined &&
  machines.some(({ name, leaving }) => name === replaces && leaving !== undefined && leaving.reason !== "interruption");
