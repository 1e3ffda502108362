// What precedes the first change of etcd's membership: preflight checks, current agents, a snapshot and tunnels. A failure here leaves
// the cluster as it was.
import { leaseKey } from "../../../clients/kube/lease.js";
import { configMap, type KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok, timedOut } from "../../../clients/kube/outcome.js";
import { done, notYet, type PollResult, poll } from "../../../clients/kube/poll.js";
import { requestsKey, snapshotRequest } from "../../../clients/kube/requests.js";
import { isConnected } from "../../components/konnectivity/tunnels.js";
import { readiness } from "../../lifecycle/facts/node-status.js";
import { factsOf } from "../../lifecycle/facts/read.js";
import { snapshotsReport } from "../../lifecycle/facts/snapshots-report.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import type { Facts } from "../../lifecycle/rollout/facts.js";
import { memberObjects } from "../members/layout.js";
import { type Move, membersOf, namespaceOf, tunnelPorts } from "./places.js";
import { moveBlocker } from "./preflight.js";
import { memberNodesOf, moveReports, setKeys } from "./request.js";

/** Longer than a report takes to go stale. */
const checksMs = 75_000;
/** New pods get their volumes and images, and nodes the konnectivity agent's. */
const readyMs = 10 * 60_000;

export interface Sides {
  /** The cluster's Nodes. */
  readonly nodes: readonly KubeObject[];
  readonly from: readonly KubeObject[];
  readonly to: readonly KubeObject[];
}

async function readSides({ cluster, client, from, to }: Move, signal: AbortSignal): Promise<Outcome<Sides>> {
  const nodes = await client.list("v1", "Node", { signal });
  if (!nodes.ok) return nodes;
  const old = await memberNodesOf(cluster, from, nodes.value, { signal });
  if (!old.ok) return old;
  const target = await memberNodesOf(cluster, to, nodes.value, { signal });
  if (!target.ok) return target;
  return ok({ nodes: nodes.value, from: old.value, to: target.value });
}

export function checkCluster(move: Move, options: OperationOptions): Promise<Outcome<Facts>> {
  const { client, version } = move;
  const look = async (): Promise<Outcome<PollResult<Facts>>> => {
    const [sides, lease] = await Promise.all([readSides(move, options.signal), client.get(leaseKey, { signal: options.signal })]);
    if (!sides.ok) return sides;
    if (!lease.ok) return lease;
    const { nodes, from } = sides.value;
    const facts = factsOf({ nodes: [...nodes, ...from], lease: lease.value, marker: undefined, at: client.now() });
    const why = moveBlocker({ facts, version, hasNode: nodes.some((node) => readiness(node).ready) });
    return ok(why === null ? done(facts) : notYet(why));
  };
  return poll(look, waitOptions(options, "running the preflight checks", checksMs));
}

/** Asks `member` for a snapshot, or withdraws the request. */
export function requestSnapshot({ cluster, client, from }: Move, asked: SnapshotAsked | null, signal?: AbortSignal) {
  const data = { [snapshotRequest]: asked && JSON.stringify({ do: "snapshot", node: asked.member, at: asked.at }) };
  return from.kind === "hosted"
    ? setKeys(from.management, configMap(memberObjects.requests, namespaceOf(cluster, from)), data, { signal })
    : setKeys(client, requestsKey, data, { signal });
}

export interface SnapshotAsked {
  readonly member: string;
  readonly at: string;
}

/** What the move still waits for, or null. New machines report only after they have joined, and adopted ones have no such report. */
function unprepared(move: Move, { nodes, from, to }: Sides, serial: number): string | null {
  const reporting = new Set(moveReports([...from, ...to], serial).map(({ name }) => name));
  const expected = [
    ...(move.from.kind === "adopted" ? [] : membersOf(move.cluster, move.from)),
    ...(move.to.kind === "hosted" ? membersOf(move.cluster, move.to) : []),
  ];
  const silent = expected.map(({ name }) => name).filter((name) => !reporting.has(name));
  if (silent.length > 0) return `the agent of ${silent.join(", ")} has not confirmed the migration`;
  const closed = tunnelPorts(move).filter((port) => !nodes.some((node) => isConnected(node, port)));
  return closed.length > 0 ? `no node's konnectivity agent is connected to port ${closed.join(" or ")} of the load balancer` : null;
}

export async function awaitPrepared(
  move: Move,
  serial: number,
  snapshot: SnapshotAsked | null,
  options: OperationOptions,
): Promise<Outcome<void>> {
  const look = async (): Promise<Outcome<PollResult<void>>> => {
    const sides = await readSides(move, options.signal);
    if (!sides.ok) return sides;
    const taker = sides.value.from.find(({ metadata }) => metadata.name === snapshot?.member);
    const reply = taker && snapshotsReport(taker)?.asked;
    if (snapshot && reply?.at === snapshot.at && reply.problem !== null)
      return timedOut(`${snapshot.member} cannot take an etcd snapshot: ${reply.problem}`);
    const saving = snapshot && reply?.at !== snapshot.at ? `${snapshot.member} is taking an etcd snapshot` : null;
    const why = unprepared(move, sides.value, serial) ?? saving;
    return ok(why === null ? done(undefined) : notYet(why));
  };
  return poll(look, waitOptions(options, "preparing the migration", readyMs));
}
