// Takes an etcd snapshot before the first control plane node changes its Kubernetes version, so that a failed upgrade can be undone. It
// runs after the preflight checks and before the node is changed. It also runs for a dead node: that one is replaced first, and no later
// node would count as the first.

import { describeFailure, failed, type Outcome, ok, timedOut } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { requestSnapshot, withdrawSnapshotRequest } from "../../../clients/kube/requests.js";
import { factsOf, readClusterObjects } from "../facts/read.js";
import type { Facts } from "../rollout/facts.js";
import type { Member } from "./member.js";
import { waitOptions } from "./operation.js";
import type { NodeOperation, RemovalWarning } from "./removal-types.js";

/** Saving and verifying a 2 GiB database takes about a minute. */
const attemptMs = 5 * 60_000;

/** Whether no control plane node runs `version` yet. This node's own Node object may be gone already. */
export function isFirstUpgradeStep(node: Member, version: string | null, { nodes, etcd }: Facts): boolean {
  if (node.role !== "control-plane" || version === null) return false;
  const all = [...new Set([node.nodeName, ...Object.keys(etcd), ...node.members])];
  const running = all.flatMap((name) => nodes[name]?.version ?? []);
  return running.length > 0 && !running.includes(version);
}

/** Nodes that can take a snapshot. This node comes last, because its machine is about to be deleted. */
export function snapshotCandidates(node: Member, { nodes, etcd }: Facts): readonly string[] {
  return Object.keys(etcd)
    .filter((name) => etcd[name] === "answers" && nodes[name]?.agentFresh === true && nodes[name]?.snapshots !== undefined)
    .sort((a, b) => Number(a === node.nodeName) - Number(b === node.nodeName) || (a < b ? -1 : 1));
}

/** Does nothing unless this is the first step of an upgrade. With `skip`, returns a warning instead of taking the snapshot. */
export async function snapshotBeforeUpgrade(
  removal: NodeOperation,
  version: string | null,
  skip: boolean,
): Promise<Outcome<readonly RemovalWarning[]>> {
  const { client, node, signal } = removal;
  if (version === null || node.role !== "control-plane") return ok([]);
  const read = await readClusterObjects(client, signal);
  if (!read.ok) return read;
  const facts = factsOf(read.value);
  if (!isFirstUpgradeStep(node, version, facts)) return ok([]);
  if (skip) return ok([{ kind: "snapshot-skipped", version }]);
  const candidates = snapshotCandidates(node, facts);
  if (candidates.length === 0) return timedOut(`no control plane node of ${node.cluster} has a reporting agent that supports snapshots`);
  const problems: string[] = [];
  for (const name of candidates) {
    const taken = await takeSnapshotOn(removal, name);
    if (taken.ok && taken.value === null) return ok([]);
    if (!taken.ok && taken.failure.kind !== "timeout") return taken;
    problems.push(`${name}: ${taken.ok ? taken.value : describeFailure(taken.failure)}`);
  }
  return timedOut(problems.join("; "));
}

/** Returns null if the snapshot was taken and verified, otherwise the agent's error. */
async function takeSnapshotOn(removal: NodeOperation, name: string): Promise<Outcome<string | null>> {
  const { client, clock, signal } = removal;
  const at = new Date(clock.now()).toISOString();
  const requested = await requestSnapshot(client, name, at, { signal });
  if (!requested.ok) return requested;
  const answer = await poll(
    async () => {
      const read = await readClusterObjects(client, signal);
      if (!read.ok) return read;
      const reply = factsOf(read.value).nodes[name]?.snapshots?.asked;
      return ok(reply?.at === at ? done(reply.problem) : notYet(`${name} is taking an etcd snapshot before the upgrade`));
    },
    waitOptions(removal, `waiting for a snapshot by ${name}`, attemptMs),
  );
  // Withdraw the request, so that the agent does not act on it after the wait has ended.
  const withdrawn = await withdrawSnapshotRequest(client, { signal });
  return answer.ok && !withdrawn.ok ? failed(withdrawn.failure) : answer;
}
