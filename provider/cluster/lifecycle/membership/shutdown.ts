// Graceful shutdown of a control plane node, the last step before its machine is deleted. Its agent transfers etcd leadership, stops the
// API server and etcd, and unmounts the disk. If a dead node leaves permanently, another agent removes its etcd member.

import { type Outcome, ok, stopped } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { requestOfAgents, shutdownReply } from "../../../clients/kube/requests.js";
import { etcdReport } from "../facts/node-status.js";
import { type ClusterObjects, factsOf, memberIdOf, readClusterObjects } from "../facts/read.js";
import type { VoterState } from "../rollout/facts.js";
import type { Member } from "./member.js";
import { waitOptions } from "./operation.js";
import type { NodeOperation, RemovalWarning } from "./removal-types.js";

/** How long to wait for the agent's confirmation. After that, the disk is detached anyway. */
export const shutdownMs = 60_000;
const leaveMs = 5 * 60_000;
/** The shorter wait for the member removal of a node that the operator has declared lost. */
export const lostMemberMs = 60_000;
/** Time for the only control plane node to stop etcd and unmount its disk after its API server stops. It cannot report that. */
const soleMemberMs = 6_000;

/**
 * Shuts down a node whose machine will be replaced. An agent that does not respond causes a warning, not a failure.
 * Returns null if the quorum needs the node: another voter failed after the preflight checks, or too shortly before them to be reported.
 */
export async function shutDown(removal: NodeOperation): Promise<Outcome<readonly RemovalWarning[] | null>> {
  const { client, node, signal } = removal;
  const snapshot = await readClusterObjects(client, signal);
  if (!snapshot.ok) return snapshot;
  const at = new Date(removal.clock.now()).toISOString();
  const memberId = memberIdOf(snapshot.value, node.nodeName);
  const requested = await requestOfAgents(client, node.nodeName, { do: "retire", machineId: node.vmId, memberId, at }, { signal });
  if (!requested.ok) return requested;
  return awaitShutdown(removal, at, isAlone(snapshot.value, node), snapshot.value);
}

/**
 * Decided by the member list, never by which members respond. On overloaded machines all reports go stale together, and a node that is
 * mistaken for the only member would be deleted without any confirmation.
 */
function isAlone(snapshot: ClusterObjects, { nodeName, members }: Member): boolean {
  const voters = Object.entries(factsOf(snapshot).etcd).flatMap(([name, state]) => (state === "learner" ? [] : [name]));
  const known = voters.length > 0 ? voters : members;
  return known.length === 1 && known[0] === nodeName;
}

/** Whether the quorum may depend on this member. True if the API is unreachable, because nothing proves otherwise. */
function isNeeded(snapshot: Outcome<ClusterObjects>, name: string): boolean {
  if (!snapshot.ok) return true;
  const voters = Object.entries(factsOf(snapshot.value).etcd).filter(([, state]) => state !== "learner");
  return voters.length === 0 || voters.some(([other, state]) => other !== name && state !== "answers");
}

/** Keeps only the reports that changed since `before`. Comparing reports with each other needs no synchronised clocks. */
function reportsSince(before: ClusterObjects, snapshot: Outcome<ClusterObjects>): Outcome<ClusterObjects> {
  if (!snapshot.ok) return snapshot;
  const previous = new Map(before.nodes.map((node) => [node.metadata.name, etcdReport(node)?.at]));
  const nodes = snapshot.value.nodes.filter((node) => etcdReport(node)?.at !== previous.get(node.metadata.name));
  return ok({ ...snapshot.value, nodes });
}

/**
 * Waits for the agent to confirm the shutdown.
 * `alone`: the API stops with this machine, so an unreachable API is the only possible confirmation.
 * `before`: for a node that stays an etcd member, the cluster's state at the time of the request. Returns null if the quorum needs the
 * node. An agent that does not respond may be refusing for that very reason, so the machine is deleted without confirmation only if newer
 * reports show that the other members are healthy.
 */
async function awaitShutdown(
  removal: NodeOperation,
  at: string,
  alone: boolean,
  before?: ClusterObjects,
): Promise<Outcome<readonly RemovalWarning[] | null>> {
  const { client, node, signal } = removal;
  let unsure = false;
  const waited = await poll<"alone" | "needed" | readonly string[]>(
    async () => {
      const snapshot = await readClusterObjects(client, signal);
      const stays = before !== undefined && !alone;
      unsure = stays && isNeeded(reportsSince(before, snapshot), node.nodeName);
      if (!snapshot.ok) return alone && snapshot.failure.kind === "unreachable" ? ok(done("alone")) : snapshot;
      const answer = shutdownReply(snapshot.value.nodes.find((one) => one.metadata.name === node.nodeName));
      if (answer?.at === at) return ok(done(answer.problems));
      return ok(stays && isNeeded(snapshot, node.nodeName) ? done("needed") : notYet(`${node.nodeName} is shutting down`));
    },
    waitOptions(removal, `waiting until ${node.nodeName} is out of service`, shutdownMs),
  );
  if (!waited.ok && waited.failure.kind !== "timeout") return waited;
  if (waited.ok ? waited.value === "needed" : unsure) return ok(null);
  if (!waited.ok) return ok([{ kind: "shutdown-unconfirmed" }]);
  if (waited.value === "alone") await removal.clock.sleep(soleMemberMs, signal);
  if (signal.aborted) return stopped(`waiting until ${node.nodeName} is out of service`);
  return ok(typeof waited.value === "string" || waited.value.length === 0 ? [] : [{ kind: "shutdown-unclean", problems: waited.value }]);
}

/**
 * Removes the node's etcd member permanently. On a live node, its own agent leaves etcd and shuts down. For a dead node, another agent
 * removes the member once a majority of the others is healthy. That is safe even if the machine is only powered off: the removal is meant
 * to be permanent, and a removed member can do nothing alone.
 */
export async function leaveEtcd(removal: NodeOperation, alive: boolean, lost: boolean): Promise<Outcome<readonly RemovalWarning[]>> {
  const { client, node, signal } = removal;
  const at = new Date(removal.clock.now()).toISOString();
  let requested: string | null | undefined;
  const left = await poll(
    async () => {
      const snapshot = await readClusterObjects(client, signal);
      if (!snapshot.ok) return snapshot;
      const { etcd } = factsOf(snapshot.value);
      const state = etcd[node.nodeName];
      // Without any report, a missing member proves nothing.
      if (state === undefined)
        return ok(Object.keys(etcd).length > 0 ? done(undefined) : notYet("no control plane node reports the state of etcd"));
      const memberId = memberIdOf(snapshot.value, node.nodeName);
      if (memberId !== requested) {
        const request = await requestOfAgents(client, node.nodeName, { do: "leave", machineId: node.vmId, memberId, at }, { signal });
        if (!request.ok) return request;
        requested = memberId;
      }
      return ok(notYet(describeLeaving(node.nodeName, etcd)));
    },
    waitOptions(removal, `waiting until ${node.nodeName} has left etcd`, lost ? lostMemberMs : leaveMs),
  );
  if (!left.ok) return lost && left.failure.kind === "timeout" ? ok([{ kind: "etcd-member-remains" }]) : left;
  // A node that was dead, or never a member, cannot confirm a shutdown.
  if (!alive || requested === undefined) return ok([]);
  const out = await awaitShutdown(removal, at, false);
  return out.ok ? ok(out.value ?? []) : out;
}

export function describeLeaving(name: string, etcd: Readonly<Record<string, VoterState>>): string {
  if (etcd[name] === "answers") return `${name} is leaving etcd`;
  const rest = Object.entries(etcd).filter(([other, state]) => other !== name && state !== "learner");
  const answering = rest.filter(([, state]) => state === "answers").length;
  const need = Math.floor(rest.length / 2) + 1;
  if (answering < need)
    return `${name} is down, and its etcd member cannot be removed: ${answering} of the ${rest.length} other members are healthy, ${need} are required`;
  return `${name} is down; the other control plane nodes are removing its etcd member`;
}
