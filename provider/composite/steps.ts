// The `steps` attribute: one readable line for each machine that the plan changes.
import type { Member } from "../../constructs/blueprint/blueprint.js";
import type { Action, Change } from "./change.js";
import { nodeType, poolType } from "./resource-types.js";

export interface StepsInput {
  readonly changes: readonly Change[];
  /** The machines to describe. */
  readonly members: readonly Member[];
}

/** For example "prod-cp-a: replaced, etcd disk kept; drained first (at most 10m)". */
export function stepsOf({ changes, members }: StepsInput): readonly string[] {
  const byName = new Map(changes.filter(({ deposed }) => !deposed).map((change) => [change.name, change]));
  const actionOf = (name: string): Action => byName.get(name)?.action ?? "no-op";
  const known = members.flatMap((member) => {
    const words = describeStep(member, actionOf);
    return words === null ? [] : [`${member.name}: ${words}`];
  });
  const names = new Set(members.map(({ id }) => `${id}/node`));
  const leaving = changes
    .filter(({ name, type, action, deposed }) => type === nodeType && action === "delete" && !deposed && !names.has(name))
    .map(({ prior }) => `${String(prior?.attributes.node_name ?? prior?.attributes.name)}: drained, then deleted`);
  return [...known, ...leaving, ...changes.filter(({ type }) => type === poolType).flatMap(poolStep)];
}

function poolStep({ name, action, prior, planned }: Change): readonly string[] {
  const { machines, release, pending_count: pending } = prior?.attributes ?? {};
  const count = Array.isArray(machines) ? machines.length : 0;
  if (action === "no-op") return [];
  if (action === "create") return [`${name}: autoscaling turned on`];
  if (action !== "update") return [`${name}: elastic machines (${count}) drained, then deleted`];
  const replaced = typeof planned?.release === "string" && planned.release !== release ? count : Number(pending ?? 0);
  return [replaced > 0 ? `${name}: elastic machines (${replaced}) replaced by the manager` : `${name}: changed in place`];
}

function describeStep(member: Member, actionOf: (name: string) => Action): string | null {
  const machine = actionOf(member.machine);
  const node = actionOf(`${member.id}/node`);
  const minutes = `${Math.ceil(member.drainTimeoutSec / 60)}m`;
  if (machine === "create") return member.role === "control-plane" ? "new control plane node" : "new worker";
  if (machine === "replace" || machine === "delete") {
    if (member.role === "control-plane") return `replaced, etcd disk kept; drained first (at most ${minutes})`;
    return member.successorFirst
      ? `replaced, drained after its replacement is Ready (at most ${minutes})`
      : `replaced, drained first (at most ${minutes}) and deleted before its replacement is created`;
  }
  if (machine === "update") return "machine changed in place";
  if (node === "replace" || node === "create") return "registered again";
  return node === "update" ? "labels, taints or addresses changed in place" : null;
}
