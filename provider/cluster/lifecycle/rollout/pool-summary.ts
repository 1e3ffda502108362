// The Nodes of a large node group, in a size that does not grow with the group. Terraform plans a second time during the apply, in a new
// process and without a refresh, so each machine must keep in its own state what the rollout order needs to know about all its peers.
//
// Machines are updated in name order, so neighbors are mostly alike, and the summary stores runs of them. The next plan may bring a new
// spec. A run counts as up to date only if all of it is proven to be, so a machine may wait longer than necessary but never goes too
// early. That can happen only if a run mixes two older revisions and the spec returns to one of them, and only for one apply.
import { createHash } from "node:crypto";
import { type MachineSpec, revisionOf } from "../../../../constructs/blueprint/machine-spec.js";
import { namesIn, type Roster } from "../../../../constructs/blueprint/roster.js";
import type { Facts, NodeFacts } from "./facts.js";
import { recentAnswers } from "./memo.js";
import { nodeNamesOf } from "./order.js";
import { desiredRevisions, poolRevisionOf } from "./roster.js";

/** Up to this many machines, each keeps the facts of every Node of the pool. */
export const largestListedPool = 32;

/**
 * What the machines of a run have in common.
 * - "listed": no Node or several; those that exist are among the listed Nodes.
 * - "desired": one Node, at the revision that was desired when the facts were read.
 * - "older": one Node, at any other revision.
 * - "unreported": one Node, whose agent has reported no revision.
 */
type Kind = "listed" | "desired" | "older" | "unreported";

interface Run {
  readonly count: number;
  readonly kind: Kind;
  readonly ready: boolean;
  /** For "older": the hash of the run's revisions. */
  readonly hash?: string;
}

export interface PoolSummary {
  /** The keys of the roster. */
  readonly machines: readonly string[];
  /** The pool's desired revision when the facts were read. */
  readonly desired: string;
  /** In the order of the machines' names. */
  readonly runs: readonly Run[];
}

const hashOf = (revisions: readonly string[]): string => createHash("sha256").update(revisions.join()).digest("hex").slice(0, 16);
const inNameOrder = (keys: readonly string[]): readonly string[] => [...new Set(keys.flatMap(namesIn))].sort();

function kindOf(node: NodeFacts | undefined, desired: string | undefined): Kind {
  if (node === undefined) return "listed";
  if (node.release === null) return "unreported";
  return node.release === desired ? "desired" : "older";
}

/** `roster` must be compact. `listed` names the Nodes that the summary does not cover. */
export function summarizePool(facts: Facts, roster: Roster, spec: MachineSpec): { summary: PoolSummary; listed: readonly string[] } {
  const machines = Object.keys(roster).sort();
  const desired = desiredRevisions(roster, spec);
  const runs: { kind: Kind; ready: boolean; revisions: string[] }[] = [];
  const listed: string[] = [];
  for (const name of inNameOrder(machines)) {
    const names = nodeNamesOf(facts, "worker", name);
    const node = names.length === 1 ? facts.nodes[names[0] as string] : undefined;
    if (node === undefined) listed.push(...names);
    const kind = kindOf(node, desired[name]);
    const ready = node?.ready === true;
    const revision = node?.release ?? "";
    const run = runs.at(-1);
    if (run?.kind === kind && run.ready === ready) run.revisions.push(revision);
    else runs.push({ kind, ready, revisions: [revision] });
  }
  const stored = runs.map(({ revisions, ...run }) => ({
    ...run,
    count: revisions.length,
    ...(run.kind === "older" ? { hash: hashOf(revisions) } : {}),
  }));
  return { summary: { machines, desired: poolRevisionOf(spec), runs: stored }, listed };
}

type Restored = Pick<Facts, "nodes" | "revisionsUnclear">;
const restored = recentAnswers<Restored>();

/** Adds the summarized Nodes to the facts. One that does not run the revision of `spec` has none, which the rules treat alike. */
export function withSummarizedNodes(facts: Facts, summary: PoolSummary, spec: MachineSpec): Facts {
  const key = JSON.stringify([poolRevisionOf(spec), summary, facts.nodes]);
  return { ...facts, ...restored(key, () => restore(facts.nodes, summary, spec)) };
}

function restore(listed: Facts["nodes"], { machines, desired, runs }: PoolSummary, spec: MachineSpec): Restored {
  const all = inNameOrder(machines);
  const unchanged = desired === poolRevisionOf(spec);
  const nodes: Record<string, NodeFacts> = { ...listed };
  let at = 0;
  let revisionsUnclear = false;
  for (const { count, kind, ready, hash } of runs) {
    const names = all.slice(at, at + count);
    at += count;
    if (kind === "listed") continue;
    const wanted = names.map((name) => revisionOf({ ...spec, name }));
    const upToDate = kind === "desired" ? unchanged : hash === hashOf(wanted);
    // Such a run could hide a machine that has the new revision and is not Ready, which must stop the rolling update.
    if (kind === "older" && !ready && !upToDate && !unchanged && count > 1) revisionsUnclear = true;
    for (const [n, name] of names.entries())
      nodes[`${name}-00000`] = {
        pool: spec.pool,
        ready,
        release: upToDate ? (wanted[n] ?? null) : null,
        version: null,
        machineId: null,
        agentFresh: false,
        gen: null,
        unschedulable: false,
      };
  }
  return { nodes, revisionsUnclear };
}
