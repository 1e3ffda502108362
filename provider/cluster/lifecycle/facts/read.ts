// Reads the Nodes, the rollout lease and the marker in parallel, and derives the facts that rollout decisions use.

import type { KubeClient } from "../../../clients/kube/client.js";
import { specAs } from "../../../clients/kube/kinds.js";
import { leaseFrom, leaseKey } from "../../../clients/kube/lease.js";
import { markerFrom, markerKey, shardsIn } from "../../../clients/kube/marker.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import type { Facts, NodeFacts, VoterState } from "../rollout/facts.js";
import { readMemberNodes } from "./member-reports.js";
import {
  agentStatus,
  certificatesReport,
  drainingAnnotation,
  type EtcdReport,
  etcdReport,
  freshMs,
  genOf,
  healthReport,
  isFresh,
  isLockedOut,
  isUnschedulable,
  kubeletVersion,
  poolOf,
  readiness,
  trustReport,
} from "./node-status.js";
import { snapshotsReport } from "./snapshots-report.js";

export const factsLimitMs = 5_000;

export interface ClusterObjects {
  /** With the members of a hosted control plane, in the shape of Nodes (`isMemberNode`). */
  readonly nodes: readonly KubeObject[];
  readonly lease: KubeObject | undefined;
  readonly marker: KubeObject | undefined;
  /** When it was read, milliseconds since the epoch by the cluster's clock. */
  readonly at: number;
}

export async function readClusterObjects(client: KubeClient, signal?: AbortSignal): Promise<Outcome<ClusterObjects>> {
  const call = { signal, timeoutMs: factsLimitMs };
  const [nodes, lease, marker] = await Promise.all([
    client.list("v1", "Node", call),
    client.get(leaseKey, call),
    client.get(markerKey, call),
  ]);
  if (!nodes.ok) return nodes;
  if (!lease.ok) return lease;
  if (!marker.ok) return marker;
  const members = markerFrom(marker.value).hosted ? await readMemberNodes(client, call) : ok([]);
  if (!members.ok) return members;
  return ok({ nodes: [...members.value, ...nodes.value], lease: lease.value, marker: marker.value, at: client.now() });
}

/** The cluster does not store the maintenance window, so `windowOpen` is always true here. Callers that have one override it. */
export async function readFacts(client: KubeClient, signal?: AbortSignal): Promise<Outcome<Facts>> {
  const snapshot = await readClusterObjects(client, signal);
  return snapshot.ok ? ok(factsOf(snapshot.value)) : snapshot;
}

export function factsOf(snapshot: ClusterObjects): Facts {
  const lease = leaseFrom(snapshot.lease);
  const marker = markerFrom(snapshot.marker);
  const shards = shardsIn(snapshot.marker);
  const number = freshReports(snapshot)[0]?.number ?? null;
  const since = (at: number): number => Math.max(0, Math.round((snapshot.at - at) / 1000));
  return {
    reachable: true,
    born: true,
    complete: marker.complete,
    tornDown: marker.tornDown,
    ...(shards.length === 0 ? {} : { shards }),
    windowOpen: true,
    lease: lease && {
      holder: lease.holder,
      drained: lease.drained,
      ageSec: since(lease.takenAt),
      ...(lease.drain ? { drain: { machineId: lease.drain.machineId, ageSec: since(lease.drain.at) } } : {}),
    },
    ...(number === null ? {} : { number }),
    etcd: etcdStates(snapshot),
    nodes: Object.fromEntries(snapshot.nodes.map((node) => [node.metadata.name, nodeFacts(node, snapshot.at)])),
  };
}

function nodeFacts(node: KubeObject, now: number): NodeFacts {
  const agent = agentStatus(node);
  const certificates = certificatesReport(node);
  const trust = trustReport(node);
  const snapshots = snapshotsReport(node);
  const health = healthReport(node);
  const { ready, since } = readiness(node);
  const providerId = specAs("Node", node).providerID ?? null;
  return {
    ...(health ? { health } : {}),
    ...(certificates ? { certificates } : {}),
    ...(trust ? { trust } : {}),
    ...(snapshots ? { snapshots } : {}),
    ...(isLockedOut(node, now) ? { lockedOut: true } : {}),
    pool: poolOf(node),
    ready,
    ...(ready || since === null ? {} : { notReadySec: Math.max(0, Math.round((now - since) / 1000)) }),
    release: agent?.release ?? null,
    version: kubeletVersion(node),
    machineId: agent?.machineId ?? null,
    ...(providerId === null ? {} : { providerId }),
    agentFresh: isFresh(agent?.at ?? null, now),
    gen: genOf(node),
    unschedulable: isUnschedulable(node),
    draining: node.metadata.annotations?.[drainingAnnotation] !== undefined,
  };
}

interface NodeEtcdReport extends EtcdReport {
  /** The node whose agent wrote the report. */
  readonly by: string;
}

/** Newest first. A report dated a minute or more ahead is dropped: its machine's clock is wrong, and it may have died since. */
export const freshReports = (snapshot: ClusterObjects): readonly NodeEtcdReport[] =>
  snapshot.nodes
    .flatMap((node) => {
      const report = etcdReport(node);
      return report ? [{ ...report, by: node.metadata.name }] : [];
    })
    .filter(({ at }) => at !== null && Math.abs(snapshot.at - at) < freshMs)
    .sort((a, b) => (b.at ?? 0) - (a.at ?? 0));

/** The etcd member ID of that node in the newest fresh report; null if it is not a member. */
export const memberIdOf = (snapshot: ClusterObjects, name: string): string | null =>
  freshReports(snapshot)[0]?.members.find((member) => member.name === name)?.id ?? null;

/**
 * The state of each etcd member. The newest fresh report provides the member list. The newest report of another node decides whether a
 * member is healthy: a dead node's last report calls itself healthy and stays the newest if its clock ran ahead, which would let a second
 * node be taken down. One negative report does not make a member dead either, because the reporter may be cut off.
 */
function etcdStates(snapshot: ClusterObjects): Record<string, VoterState> {
  const reports = freshReports(snapshot);
  const states: Record<string, VoterState> = {};
  for (const { name, learner } of reports[0]?.members ?? []) {
    const verdicts = reports.flatMap(({ by, members }) => members.filter((m) => m.name === name).map(({ answers }) => ({ by, answers })));
    // A member's own claim to be healthy counts only if no other node reports on it.
    const [deciding = verdicts[0]] = verdicts.filter(({ by, answers }) => by !== name || !answers);
    const answers = verdicts.some(({ answers }) => answers);
    states[name] = learner ? "learner" : deciding?.answers ? "answers" : answers ? "disputed" : "dead";
  }
  return states;
}
