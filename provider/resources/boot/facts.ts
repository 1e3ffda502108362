// The cluster facts in one machine's private state: what Read saw, reduced to what the rollout order needs. They contain no
// timestamps, because a value that moves with the clock would change the state file at every plan.

import type { Roster } from "../../../constructs/blueprint/roster.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import type { Facts, NodeFacts } from "../../cluster/lifecycle/rollout/facts.js";
import { perObject } from "../../cluster/lifecycle/rollout/memo.js";
import { nodeNamesOf } from "../../cluster/lifecycle/rollout/order.js";
import { largestListedPool, type PoolSummary, summarizePool } from "../../cluster/lifecycle/rollout/pool-summary.js";
import { type NotReady, notReadyOf, repairOrder } from "../../cluster/lifecycle/rollout/repair.js";
import { isCompact } from "../../cluster/lifecycle/rollout/roster.js";
import { withCanonicalRevisions } from "../../cluster/lifecycle/rollout/verbatim-revision.js";
import { formatOpening, windowState } from "../../cluster/lifecycle/rollout/window.js";
import { equalValues } from "../../terraform/framework/equal.js";
import type { Context, Private, StateResponse } from "../../terraform/framework/resource.js";
import type { Value } from "../../terraform/framework/value.js";
import { accessFrom } from "../shared/access.js";
import { unreachableWarning } from "../shared/messages.js";
import { clusterClient, clusterFacts } from "../shared/session.js";
import { windowOf } from "../shared/window.js";
import { batchSizeOf } from "./batch-size.js";
import { rosterOf } from "./roster.js";
import type { Boot } from "./schema.js";
import { decodeBoot, specOf } from "./schema.js";

export type StoredFacts = Facts & {
  /** The window for which `windowOpen` was evaluated. A plan cannot evaluate another, because it must not depend on the time. */
  readonly window?: Value;
  /** NotReady workers of this pool, computed at refresh. In minutes, so that the value rarely changes. Absent if all are Ready. */
  readonly notReady?: NotReady;
  /** The Nodes of a large pool, which `nodes` leaves out. */
  readonly pool?: PoolSummary;
};

/** The facts from the last refresh, as far as they apply to the proposed configuration. */
export function storedFacts(held: Private, proposed: Boot): StoredFacts | null {
  const facts = held.facts as StoredFacts | undefined;
  if (facts === undefined) return null;
  const window = proposed.window;
  if (window === null) return { ...facts, windowOpen: true };
  if (equalValues(window, facts.window ?? null)) return facts;
  const { windowOpens: _, ...others } = facts;
  return { ...others, windowOpen: false, windowNew: true };
}

const neverRead: Facts = {
  reachable: false,
  born: false,
  complete: false,
  tornDown: false,
  windowOpen: true,
  lease: null,
  etcd: {},
  nodes: {},
};

/** Reports meant for operators, and values that move with the clock. The rollout order uses none of them. */
const displayOnly = ["certificates", "trust", "snapshots", "health", "notReadySec"] as const satisfies readonly (keyof NodeFacts)[];

function withoutDisplayOnly(node: NodeFacts): NodeFacts {
  const kept = { ...node };
  for (const name of displayOnly) delete kept[name];
  return kept;
}

/** What the machines of one pool store about it. */
interface PoolFacts {
  /** The Nodes that are stored one by one. */
  readonly listed: readonly string[];
  readonly summary?: PoolSummary;
  readonly notReady: NotReady;
  /** The position of each NotReady machine in the order of repairs. */
  readonly repairQueue: ReadonlyMap<string, number>;
}

const poolFacts = perObject((_: Facts) => new WeakMap<Roster, PoolFacts>());

function poolFactsOf(facts: Facts, state: Boot): PoolFacts {
  const spec = specOf(state);
  const revisions = rosterOf(state);
  const known = poolFacts(facts).get(revisions);
  if (known) return known;
  const { roster } = decodeBoot(state);
  const machines = Object.keys(revisions);
  const isWorker = spec.role === "worker";
  const nodes =
    isWorker && machines.length > largestListedPool && isCompact(roster)
      ? summarizePool(facts, roster, spec)
      : { listed: machines.flatMap((name) => nodeNamesOf(facts, spec.role, name)) };
  const notReady = isWorker ? notReadyOf(facts, machines) : {};
  const made = { ...nodes, notReady, repairQueue: new Map(repairOrder(notReady).map((name, n) => [name, n])) };
  poolFacts(facts).set(revisions, made);
  return made;
}

/** Keeps the control plane nodes and this pool's nodes, so that a large cluster is not copied into every machine's state. */
function relevant(read: Facts, state: Boot): StoredFacts {
  const facts = withCanonicalRevisions(read, specOf(state), () => Object.keys(rosterOf(state)));
  const { listed, summary, notReady, repairQueue } = poolFactsOf(facts, state);
  const names = [...new Set([...decodeBoot(state).members, ...Object.keys(facts.etcd), ...listed])].sort();
  const nodes = names.flatMap((name) => (facts.nodes[name] ? [[name, withoutDisplayOnly(facts.nodes[name])] as const] : []));
  const lease = facts.lease && { holder: facts.lease.holder, drained: facts.lease.drained, ageSec: 0 };
  // In a large pool, only the machines at the head of the queue can be repaired next, so only they need the list.
  const position = repairQueue.get(specOf(state).name) ?? Number.POSITIVE_INFINITY;
  const mayBeRepaired = summary === undefined ? repairQueue.size > 0 : position < Math.max(largestListedPool, batchSizeOf(state));
  return {
    ...facts,
    lease,
    nodes: Object.fromEntries(nodes),
    ...(summary ? { pool: summary } : {}),
    ...(mayBeRepaired ? { notReady } : {}),
  };
}

/** Read of honest_boot. If the cluster is unreachable, the previous facts are kept and marked as unreachable. */
export async function readFactsInto(state: Boot, held: Private, context: Context): Promise<StateResponse<Boot>> {
  const seen = await clusterFacts(context, accessFrom(state));
  const wanted = windowOf(state);
  const { open, opens } = windowState(wanted, clusterClient(context, accessFrom(state)).now());
  const opening = wanted && opens ? { windowOpens: formatOpening(wanted, opens) } : {};
  const window = { window: state.window, windowOpen: open, ...opening };
  if (seen.ok) return { state, private: { facts: { ...relevant(seen.value, state), ...window } } };
  const why = describeFailure(seen.failure);
  const known: StoredFacts = (held.facts as StoredFacts | undefined) ?? neverRead;
  const { unreachable: _, windowOpens: __, notReady: ___, ...before } = known;
  return {
    state,
    private: { facts: { ...before, ...window, reachable: false, unreachable: why } },
    diagnostics: [unreachableWarning(specOf(state).cluster, accessFrom(state).endpoint, seen.failure)],
  };
}
