// Removes a node from its cluster: preflight checks, cordon, drain, then shutdown or deletion. Nothing changes until the checks pass.

import { writeAddresses } from "../../../clients/kube/bootstrap-tokens.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import { drainBlocked, recordNodeWarning } from "../../../clients/kube/event.js";
import { freeLease, markDrained } from "../../../clients/kube/lease.js";
import { node as nodeKey } from "../../../clients/kube/object.js";
import { describeFailure, type Failure, isNotFound, type Outcome, ok, timedOut } from "../../../clients/kube/outcome.js";
import { isTransient } from "../../../clients/kube/poll.js";
import { withdrawRequest } from "../../../clients/kube/requests.js";
import { drainingAnnotation } from "../facts/node-status.js";
import { cordon, drain } from "./drain.js";
import type { Member } from "./member.js";
import { awaitPreflight } from "./preflight.js";
import { awaitRelease, returnToBalancers } from "./release.js";
import type { NodeState, Removal, RemovalFailure, RemovalOptions, RemovalResult, RemovalWarning } from "./removal-types.js";
import { leaveEtcd, shutDown } from "./shutdown.js";
import { snapshotBeforeUpgrade } from "./upgrade-snapshot.js";

const checksMs = 15 * 60_000;
/** Limits the retries for a worker with nothing to drain: an API may keep serving reads while it rejects every write. */
const maxRetries = 5;

/** Prepares the deletion of the node's machine. After a failure it tries to return the node to service. */
export async function removeNode(client: KubeClient, node: Member, options: RemovalOptions): Promise<RemovalResult> {
  const { plan, shared, clock } = options;
  // An apply after the loss of all etcd disks fails with the advice to restore, and leaves the memberships tainted.
  const restoring = plan.restoring === true || (plan.number ?? 0) > node.etcdNumber;
  if (plan.complete || restoring) shared.markReady();
  if (restoring) shared.markRestoring();
  // Labels that this run's refresh has queued belong to the membership that is being removed.
  shared.forgetJoin(node.nodeName);
  // The machine stays. Only the membership is registered again.
  if (plan.how === "replace" && plan.plannedVmId === node.vmId) return removed();
  return attempt({ ...options, client, node, checksUntil: clock.now() + checksMs });
}

const removed = (...warnings: readonly RemovalWarning[]): RemovalResult => ({ removed: true, warnings });
const failedAt = (step: RemovalFailure["step"], failure: Failure, nodeState: NodeState): RemovalResult => ({
  removed: false,
  step,
  failure,
  nodeState,
});

/** Starts over, until the deadline, whenever the checks stop holding after they passed. `soFar` is the effect of earlier attempts. */
async function attempt(removal: Removal, retries = 0, soFar: NodeState = { kind: "untouched" }): Promise<RemovalResult> {
  const { node, plan, clock, log } = removal;
  const passed = await awaitPreflight(removal);
  if (!passed.ok) return failedAt("checks", passed.failure, soFar);
  if (passed.value === "nothing to do") return removed();
  if (passed.value === "unseen") return removed({ kind: "node-remains" });

  const saved = plan.how === "replace" ? await snapshotBeforeUpgrade(removal, plan.version ?? null, removal.skipSnapshot) : ok([]);
  // For a dead node there is nothing to roll back yet.
  if (!saved.ok) return failedAt("snapshot", saved.failure, passed.value === "gone" ? soFar : stateAfter(await rollBack(removal)));
  const out = await takeOutOfService(removal, passed.value);
  if (out.ok && out.value !== null) return removed(...saved.value, ...out.value);
  if (out.ok) {
    const back = await rollBack(removal);
    if (!back.ok) return failedAt("drain", back.failure, stateAfter(back));
    const restored: NodeState = { kind: "drained-and-in-service" };
    if (clock.now() > removal.deadline) return failedAt("checks", { kind: "timeout", message: quorumUnconfirmed(node) }, restored);
    log(`${node.nodeName} is back in service: the other etcd members are not all confirmed healthy`);
    return attempt(removal, retries, restored);
  }
  // After a failed bootstrap, control plane nodes and workers are deleted concurrently. The checks decide what the outage means.
  if (node.role === "worker" && passed.value === "gone" && isTransient(out.failure) && retries < maxRetries) {
    log(`retrying the deletion of Node ${node.nodeName}: ${describeFailure(out.failure)}`);
    await clock.sleep(1_000, removal.signal);
    return attempt(removal, retries + 1, { kind: "partly-deleted" });
  }
  return failedAt("drain", out.failure, stateAfter(await rollBack(removal)));
}

/** Runs after the checks; a control plane node holds the lease by now. null: the quorum needs the node again, so roll back. */
async function takeOutOfService(removal: Removal, passed: "drain" | "moved" | "gone"): Promise<Outcome<readonly RemovalWarning[] | null>> {
  const { client, node, plan, clock, signal, log } = removal;
  // Annotate first, even a dead node: without the annotation, an agent that finds its Node deleted registers it again.
  const begun = await client.patch(
    nodeKey(node.nodeName),
    { metadata: { annotations: { [drainingAnnotation]: removal.gen ?? "" } } },
    { signal },
  );
  if (!begun.ok && !isNotFound(begun.failure)) return begun;
  if (passed !== "gone") {
    const cordoned = await cordon(client, node.nodeName, true, signal);
    if (!cordoned.ok) return cordoned;
    const deadline = Math.min(removal.deadline, clock.now() + node.drainTimeoutMs);
    const onBlocked = async (words: string): Promise<void> => {
      const limit = new Date(deadline).toISOString().slice(11, 19);
      const written = await recordNodeWarning(client, node.nodeName, drainBlocked, `${words}. The drain gives up at ${limit}Z.`, {
        signal,
        timeoutMs: 5_000,
      });
      if (!written.ok) log(`the event ${drainBlocked} was not written: ${describeFailure(written.failure)}`);
    };
    const evicted = await drain(client, { node: node.nodeName, deadline, clock, signal, log, onBlocked });
    if (!evicted.ok) return evicted;
    if (evicted.value.left.length > 0) return timedOut(`pods are still on ${node.nodeName}: ${evicted.value.left.join("; ")}`);
    const released = await awaitRelease(client, node.nodeName, removal);
    if (!released.ok) return released;
  }
  if (node.role === "worker") return deleteNodeObject(removal);
  const drained = passed === "drain" ? await markDrained(client, node.vmId, { signal }) : ok(undefined);
  if (!drained.ok) return drained;
  if (plan.how === "leave") return leaveCluster(removal, passed);
  return passed === "drain" ? shutDown(removal) : ok([]);
}

/** The Node, the request and the lease are deleted only after the member has left etcd. */
async function leaveCluster(removal: Removal, passed: "drain" | "moved" | "gone"): Promise<Outcome<readonly RemovalWarning[]>> {
  const { client, node, signal, lost } = removal;
  const left = await leaveEtcd(removal, passed === "drain", lost);
  if (!left.ok) return left;
  const deleted = await deleteNodeObject(removal);
  if (!deleted.ok) return deleted;
  const withdrawn = await withdrawRequest(client, node.nodeName, { signal });
  if (!withdrawn.ok) return withdrawn;
  const freed = await freeLease(client, node.nodeName, { signal });
  return freed.ok ? ok([...left.value, ...deleted.value]) : freed;
}

async function deleteNodeObject({ client, node, signal }: Removal): Promise<Outcome<readonly RemovalWarning[]>> {
  const gone = await client.delete(nodeKey(node.nodeName), { signal });
  if (gone.ok) {
    const addresses = await writeAddresses(client, { [node.nodeName]: null }, { signal });
    return addresses.ok ? ok([]) : addresses;
  }
  if (gone.failure.kind !== "unreachable") return gone;
  return ok([{ kind: "node-delete-failed", failure: gone.failure }]);
}

/** Returns the node to service after a failed removal. Uses its own signal, because Ctrl-C has already aborted the caller's. */
async function rollBack({ client, node, shared }: Removal): Promise<Outcome<unknown>> {
  shared.clearGoingDown(node.nodeName);
  const signal = AbortSignal.timeout(10_000);
  const back = await client.patch(
    nodeKey(node.nodeName),
    { metadata: { annotations: { [drainingAnnotation]: null } }, spec: { unschedulable: null } },
    { signal },
  );
  if (node.role !== "control-plane") return back.ok ? returnToBalancers(client, node.nodeName, signal) : back;
  const withdrawn = await withdrawRequest(client, node.nodeName, { signal });
  const freed = await freeLease(client, node.nodeName, { signal });
  return [back, withdrawn, freed].find((outcome) => !outcome.ok) ?? back;
}

const stateAfter = (rollback: Outcome<unknown>): NodeState =>
  rollback.ok ? { kind: "in-service" } : { kind: "rollback-failed", failure: rollback.failure };

const quorumUnconfirmed = ({ nodeName }: Member): string =>
  `${nodeName} did not confirm its shutdown, and no control plane node has reported since then that the other etcd members are healthy`;
