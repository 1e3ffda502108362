// Node auto-repair: selects the machines to replace because their Nodes stay NotReady. Pure, in two parts. How long a Node has
// been NotReady is computed at refresh, because a plan must not depend on the time; the selection is made at plan time.
// Replacement is the last resort: if most nodes are NotReady, the cause is elsewhere (the network or the API server), and new
// machines would not fix it.
import type { Facts, NodeFacts } from "./facts.js";
import { perObject } from "./memo.js";
import { nodesOf } from "./order.js";

/** Minutes of NotReady by name prefix. 0: the Node has just become NotReady, or something else is already handling it. */
export type NotReady = Readonly<Record<string, number>>;

const areMostNotReady = perObject((nodes: Facts["nodes"]): boolean => {
  const all = Object.values(nodes);
  return all.filter(({ ready }) => !ready).length * 2 > all.length;
});

export function notReadyOf(facts: Facts, roster: readonly string[]): NotReady {
  if (!facts.reachable || !facts.complete || facts.tornDown) return {};
  if (areMostNotReady(facts.nodes)) return {};
  return Object.fromEntries(
    roster.flatMap((name) => {
      const nodes = nodesOf(facts, "worker", name);
      if (nodes.length === 0 || nodes.some(({ ready }) => ready)) return [];
      // If there are two Nodes, the newer one is the replacement, which gets the full waiting time too.
      const seconds = nodes.every(isUnattended) ? Math.min(...nodes.map(({ notReadySec = 0 }) => notReadySec)) : 0;
      return [[name, Math.floor(seconds / 60)]];
    }),
  );
}

/** The Node is not under maintenance, not being drained, and not waiting for a new bootstrap token. */
const isUnattended = ({ draining, lockedOut, health }: NodeFacts): boolean =>
  draining !== true && lockedOut !== true && (health?.maintenance ?? null) === null;

/** The machines to replace, longest NotReady first. `atOnce` limits how many may lack a Ready Node while replacements start. */
export function dueForRepair(notReady: NotReady, afterMinutes: number, atOnce: number): readonly string[] {
  const all = repairOrder(notReady);
  const due = all.filter((name) => (notReady[name] ?? 0) >= afterMinutes);
  return due.slice(0, Math.max(0, atOnce - (all.length - due.length)));
}

/** Longest NotReady first. */
export const repairOrder = (notReady: NotReady): readonly string[] =>
  Object.entries(notReady)
    .sort(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))
    .map(([name]) => name);
