// Rollout order: decides whether a machine is updated to its new revision in this plan. Pure. The rules are evaluated in the
// order of their numbers, and every decision carries the number of its rule. All machines of a pool get the same facts and
// the same roster, so they all arrive at the same summary (group.ts).
import type { Facts, NodeFacts } from "./facts.js";
import { perObject } from "./memo.js";
import { isAre, list, membersUnreachable, withVerb } from "./name-list.js";
import { heldByOther } from "./preflight.js";
import { controlPlaneNodesOlderThan } from "./versions.js";

export interface UpdateInput {
  /** The node name of a control plane node, or the name prefix of a worker. */
  readonly name: string;
  readonly role: "control-plane" | "worker";
  readonly pool: string;
  /** The revision that the machine was created with; null while it is being created. */
  readonly current: string | null;
  /** The desired revision. */
  readonly wanted: string;
  /** The Kubernetes version of the desired revision. Workers are never updated ahead of the control plane. */
  readonly version?: string;
  /** A `spec` input, or one element of a list, is unknown at plan time. */
  readonly unknownInput: boolean;
  /** The cluster is being restored from a snapshot, and this machine has not been recreated for it yet. @default false */
  readonly restoring?: boolean;
  /** The facts from the last refresh; null if the cluster was never read. */
  readonly facts: Facts | null;
  /** The configured control plane nodes. */
  readonly members: readonly string[];
  /** The desired revision of every machine in this pool, by name or name prefix. */
  readonly roster: Readonly<Record<string, string>>;
  /** Control plane only: the preflight checks serialize the replacements. Workers have no such check and are limited by `atOnce`. */
  readonly inOneApply: boolean;
  /** The operator declared this node lost for this run. @default false */
  readonly lost?: boolean;
  /** Node groups only: how many machines may be updated in one apply. @default 1 */
  readonly atOnce?: number;
}

/** Why an update waits. Code branches on this, never on the text beside it. */
export type WaitCause =
  | "cluster-not-read"
  | "api-unreachable"
  | "etcd-not-reported"
  | "etcd-member-leaving"
  | "etcd-member-unreachable"
  | "etcd-member-joining"
  | "lease-held"
  | "updated-node-not-ready"
  | "revision-changed"
  | "control-plane-older"
  | "window-changed"
  | "window-closed"
  | "boot-documents-pending"
  | "queued";

interface Decided {
  /** The number of the rule, 1 to 15; 0 for a restore. */
  readonly rule: number;
  /** The explanation. It is identical for all machines of a pool that wait for the same thing. */
  readonly reason: string;
}

/** "take": render new user-data now. "keep": up to date. "no-op": plan the prior state. "wait": update later. */
export type UpdateDecision = Decided &
  ({ readonly action: "take" | "keep" | "no-op" } | { readonly action: "wait"; readonly cause: WaitCause });

const take = (rule: number, reason: string): UpdateDecision => ({ action: "take", rule, reason });
const wait = (rule: number, cause: WaitCause, reason: string): UpdateDecision => ({ action: "wait", rule, cause, reason });

/** A worker's node name is its prefix and five hex digits. */
const workerNode = /^(.*)-[0-9a-f]{5}$/s;

const workerNodesByPrefix = perObject((nodes: Facts["nodes"]) => {
  const found = new Map<string, readonly string[]>();
  for (const name of Object.keys(nodes)) {
    const prefix = workerNode.exec(name)?.[1];
    if (prefix !== undefined) found.set(prefix, [...(found.get(prefix) ?? []), name]);
  }
  return found;
});

/** The names of the Nodes of a roster entry. A worker has two while the old machine and its replacement both exist. */
export function nodeNamesOf({ nodes }: Facts, role: UpdateInput["role"], name: string): readonly string[] {
  if (role === "control-plane") return nodes[name] ? [name] : [];
  return workerNodesByPrefix(nodes).get(name) ?? [];
}

export const nodesOf = (facts: Facts, role: UpdateInput["role"], name: string): readonly NodeFacts[] =>
  nodeNamesOf(facts, role, name).flatMap((node) => facts.nodes[node] ?? []);

export function decideUpdate(input: UpdateInput): UpdateDecision {
  const { facts, name } = input;
  if (input.current === null) return take(1, "the machine is being created");
  if (input.unknownInput) return { action: "no-op", rule: 2, reason: "an input is unknown until apply" };
  if (input.current === input.wanted) return { action: "keep", rule: 3, reason: "" };
  // A restore discards the data of all members at once, so there is nothing to protect, whichever of them are reachable.
  if (input.restoring) return take(0, "the cluster is being restored from a snapshot");
  if (facts === null)
    return wait(4, "cluster-not-read", "the cluster has not been read yet (refresh is off, or honest_boot has no access)");
  // A cluster that was never ready has nothing to protect, and a mistake in the spec may be why it never became ready.
  if (!facts.complete && (facts.reachable || !facts.born)) return take(5, "the cluster has never been ready");
  if (!facts.reachable) {
    if (isOnlyNodeAndNeverStarted(input, facts))
      return take(8, `${name} is the only control plane node and never ran its current revision`);
    // A revision that fails to start on most members takes the API server down. Only the operator can then say what is lost.
    if (input.lost) return take(8, `${name} was declared lost for this run`);
    return wait(6, "api-unreachable", facts.unreachable ?? "the Kubernetes API is unreachable");
  }
  if (nodesOf(facts, input.role, name).some((node) => node.release === input.wanted)) return take(7, "its Node already runs the revision");
  return input.role === "control-plane" ? decideControlPlane(input, facts) : decideWorker(input, facts);
}

/**
 * The only control plane node was given a revision that never started. That is why the API server is unreachable, so waiting
 * for it would make a mistake in the spec permanent.
 */
function isOnlyNodeAndNeverStarted({ role, name, current, members }: UpdateInput, facts: Facts): boolean {
  const alone = role === "control-plane" && members.every((member) => member === name);
  return alone && Object.keys(facts.etcd).every((member) => member === name) && facts.nodes[name]?.release !== current;
}

function decideControlPlane(input: UpdateInput, facts: Facts): UpdateDecision {
  const { name, members } = input;
  const voters = Object.keys(facts.etcd);
  if (voters.length === 0) return wait(10, "etcd-not-reported", "no control plane node has reported etcd status in the last minute");
  const unreachable = members.filter((member) => member !== name && member in facts.etcd && facts.etcd[member] !== "answers");
  const mine = facts.etcd[name] ?? "absent";
  if (mine === "dead" || mine === "absent") return take(8, `${name} is not voting in etcd, so replacing it cannot break quorum`);
  const broken = facts.lease?.holder === name && facts.nodes[name]?.ready !== true;
  if (broken && unreachable.length === 0) return take(8, `${name} is already being replaced and is not Ready`);

  const unconfigured = voters.filter((member) => !members.includes(member));
  if (unconfigured.length > 0) return wait(9, "etcd-member-leaving", `${list(unconfigured)} must leave etcd first`);
  if (unreachable.length > 0) return wait(10, "etcd-member-unreachable", membersUnreachable(unreachable));
  const absent = members.filter((member) => member !== name && !(member in facts.etcd));
  if (absent.length > 0) return wait(10, "etcd-member-joining", `${list(absent)} must join etcd first`);
  const lease = heldByOther(facts, name);
  if (lease) return wait(10, "lease-held", `${lease.holder} is being replaced or removed`);
  return waitForUpdatedNodes(input, facts) ?? waitForWindow(facts) ?? decideTurn(input, facts, 1);
}

function decideWorker(input: UpdateInput, facts: Facts): UpdateDecision {
  return (
    waitForUpdatedNodes(input, facts) ??
    waitForControlPlane(input, facts) ??
    waitForWindow(facts) ??
    decideTurn(input, facts, Math.max(1, input.atOnce ?? 1))
  );
}

/** Rule 11. A revision goes to as many machines as may be unavailable, and to no more until those are Ready. */
function waitForUpdatedNodes(input: UpdateInput, facts: Facts): UpdateDecision | undefined {
  const { unready, unreadyWait } = progressOf(input, facts);
  const others = unready.has(input.name) ? waitForUnready([...unready].filter((other) => other !== input.name)) : unreadyWait;
  if (others || !facts.revisionsUnclear) return others;
  const reason = "the spec changed again while outdated nodes are not Ready; this apply records it, and the next plan evaluates it";
  return wait(11, "revision-changed", reason);
}

const waitForUnready = (names: readonly string[]): UpdateDecision | undefined =>
  names.length === 0
    ? undefined
    : wait(11, "updated-node-not-ready", `${withVerb(names, "has", "have")} the new revision but ${isAre(names)} not Ready`);

/** Rule 12. A kubelet must not be newer than any API server that it may connect to. */
function waitForControlPlane({ members, version }: UpdateInput, facts: Facts): UpdateDecision | undefined {
  const older = version === undefined ? [] : controlPlaneNodesOlderThan(version, members, facts.nodes);
  if (older.length === 0) return undefined;
  return wait(12, "control-plane-older", `the control plane must be upgraded first (${list(older)} ${isAre(older)} not at ${version} yet)`);
}

/** Rule 13. */
function waitForWindow({ windowOpen, windowNew, windowOpens }: Facts): UpdateDecision | undefined {
  if (windowOpen) return undefined;
  if (windowNew) return wait(13, "window-changed", "the maintenance window changed; this apply records it, and the next plan evaluates it");
  return wait(13, "window-closed", `the maintenance window is closed${windowOpens ? `; it opens at ${windowOpens}` : ""}`);
}

/** How far a pool's rolling update is. Based on what the cluster reports, so it is also right after an interrupted run. */
interface Progress {
  /** Machines that have their new revision but are not Ready. */
  readonly unready: ReadonlySet<string>;
  readonly unreadyWait: UpdateDecision | undefined;
  /** The position of each outdated machine in the rollout order, from 0: NotReady ones first, then by name. */
  readonly queue: ReadonlyMap<string, number>;
  readonly outdatedAreReady: boolean;
}

const progresses = perObject((_: Facts["nodes"]) => new WeakMap<UpdateInput["roster"], Progress>());

function progressOf({ role, roster }: UpdateInput, facts: Facts): Progress {
  const known = progresses(facts.nodes).get(roster);
  if (known) return known;
  const machines = Object.entries(roster).map(([name, wanted]) => {
    const nodes = nodesOf(facts, role, name);
    return { name, ready: nodes.some((node) => node.ready), updated: nodes.filter((node) => node.release === wanted) };
  });
  const unready = machines.filter(({ updated }) => updated.some((node) => !node.ready)).map(({ name }) => name);
  const outdated = machines
    .filter(({ updated }) => updated.length === 0)
    .sort((a, b) => Number(a.ready) - Number(b.ready) || (a.name < b.name ? -1 : 1));
  const progress = {
    unready: new Set(unready),
    unreadyWait: waitForUnready(unready),
    queue: new Map(outdated.map(({ name }, n) => [name, n])),
    outdatedAreReady: outdated.every(({ ready }) => ready),
  };
  progresses(facts.nodes).set(roster, progress);
  return progress;
}

/** Rules 14 and 15. */
function decideTurn(input: UpdateInput, facts: Facts, atOnce: number): UpdateDecision {
  const { queue, outdatedAreReady } = progressOf(input, facts);
  if (input.role === "control-plane" && input.inOneApply && outdatedAreReady)
    return take(14, "all machines are updated in one apply, one at a time");
  return (queue.get(input.name) ?? atOnce) < atOnce ? take(15, "it is next in the rollout order") : wait(15, "queued", "");
}
