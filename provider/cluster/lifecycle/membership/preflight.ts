// Waits until the preflight checks allow a node's removal. Changes nothing in the cluster, except that it takes the rollout lease.

import { takeLease } from "../../../clients/kube/lease.js";
import { type Failure, type Outcome, ok, timedOut } from "../../../clients/kube/outcome.js";
import { done, isTransient, notYet, poll } from "../../../clients/kube/poll.js";
import { factsOf, readClusterObjects } from "../facts/read.js";
import type { Facts } from "../rollout/facts.js";
import { moveOf } from "../rollout/move-lease.js";
import { abandonedBy, type PreflightVerdict, runPreflightChecks } from "../rollout/preflight.js";
import { waitOptions } from "./operation.js";
import type { Removal } from "./removal-types.js";
import { checkWorker } from "./worker-checks.js";

/** State that was not refreshed since bootstrap does not record that the cluster became ready, so a brief outage proves nothing. */
const outageMs = 15_000;

/**
 * "drain": the node is alive. "gone": it is dead or declared lost, so no drain. "unseen": declared lost while the API is unreachable.
 * "moved": a move has taken it out of etcd, and only its pods are left.
 */
export type Passed = "drain" | "moved" | "gone" | "unseen" | "nothing to do";

export async function awaitPreflight(removal: Removal): Promise<Outcome<Passed>> {
  const { client, node, plan, clock, signal } = removal;
  const deadline = Math.min(removal.deadline, removal.checksUntil);
  let downSince: number | null = null;
  const waited = await poll(
    async () => {
      const snapshot = await readClusterObjects(client, signal);
      const responds = snapshot.ok || (snapshot.failure.kind === "status" && snapshot.failure.status < 500);
      downSince = responds ? null : (downSince ?? clock.now());
      const lasted = downSince !== null && clock.now() - downSince >= outageMs;
      if (!snapshot.ok && !isOutage(removal, snapshot.failure, lasted)) return snapshot;
      const facts = snapshot.ok ? factsOf(snapshot.value) : unreachableFacts(snapshot.failure);
      // The replacement's Create must not take a later outage for a bootstrap.
      if (facts.complete && !facts.tornDown && plan.how === "replace") removal.shared.markReady();
      const verdict = runChecks(removal, facts);
      switch (verdict.verdict) {
        case "skip":
          return ok(done<Outcome<Passed>>(ok("nothing to do")));
        case "pass": {
          if (signal.aborted) return { ok: false, failure: { kind: "stopped", message: `stopped before ${node.nodeName} was removed` } };
          // The cluster is being destroyed or restored, or was never ready: there is nothing to update in it.
          if (verdict.rule === "restore") return ok(done<Outcome<Passed>>(ok("nothing to do")));
          if (verdict.rule === "G3") {
            if (downSince !== null && plan.how === "replace" && !lasted)
              return ok(
                notYet(
                  `the cluster of ${node.nodeName} is not known to have been ready; checking that the Kubernetes API stays unreachable`,
                ),
              );
            return ok(done<Outcome<Passed>>(ok("nothing to do")));
          }
          if (!snapshot.ok) return ok(done<Outcome<Passed>>(ok(plan.machineGone ? "nothing to do" : "unseen")));
          if (!verdict.drain) return ok(done<Outcome<Passed>>(ok(hasMovedOut(removal, facts) ? "moved" : "gone")));
          if (node.role === "worker") {
            removal.shared.markGoingDown(node.nodeName);
            return ok(done<Outcome<Passed>>(ok("drain")));
          }
          const acquired = await takeLease(client, node.nodeName, { signal, over: abandonedBy(facts) });
          if (!acquired.ok) return acquired;
          return acquired.value ? ok(done<Outcome<Passed>>(ok("drain"))) : ok(notYet("another node has just taken the rollout lease"));
        }
        case "refuse":
          return ok(done<Outcome<Passed>>(timedOut(verdict.reason)));
        case "wait":
          return ok(notYet(verdict.reason));
        default:
          return verdict satisfies never;
      }
    },
    waitOptions({ ...removal, deadline }, `waiting until ${node.nodeName} can be removed safely`),
  );
  return waited.ok ? waited.value : waited;
}

/**
 * An API server without etcd returns errors, and a load balancer without a healthy backend may still route to it. That counts as an
 * outage at once if this run stops etcd itself. Otherwise it must last longer than a leader election.
 */
function isOutage({ shared }: Removal, failure: Failure, lasted: boolean): boolean {
  if (failure.kind === "unreachable") return true;
  return isTransient(failure) && (lasted || shared.isRestoring || shared.isTornDown);
}

/** Without a Ready worker its pods have nowhere to go, and their disruption budgets would block the drain. */
function hasMovedOut({ node, lost }: Removal, { lease, nodes }: Facts): boolean {
  if (lost || node.role !== "control-plane" || moveOf(lease?.holder)?.finished !== true) return false;
  return nodes[node.nodeName]?.ready === true && Object.values(nodes).some(({ pool, ready }) => ready && pool !== node.pool);
}

function runChecks(removal: Removal, facts: Facts): PreflightVerdict {
  const { node, plan, gen, shared, lost } = removal;
  if (node.role === "worker")
    return checkWorker({
      node,
      how: plan.how,
      gen,
      facts,
      tornDown: shared.isTornDown,
      everComplete: shared.wasReady,
      markless: plan.markless,
      lost,
      minReady: plan.minReady ?? null,
      goingDown: shared.goingDown,
    });
  return runPreflightChecks({
    name: node.nodeName,
    how: plan.how,
    gen,
    vmId: node.vmId,
    plannedVmId: plan.plannedVmId,
    // This list comes from an older configuration: in a scale-down, some of its members may have left already.
    members: plan.how === "leave" ? [] : node.members,
    planned: plan.members,
    facts,
    tornDown: shared.isTornDown,
    everComplete: shared.wasReady,
    markless: plan.markless,
    machineGone: plan.machineGone,
    lost,
    // A restore includes all control plane nodes, even a tainted one, which Terraform plans without private state.
    restoring: shared.isRestoring,
  });
}

const unreachableFacts = (failure: Failure): Facts => ({
  reachable: false,
  unreachable: failure.message,
  born: false,
  complete: false,
  tornDown: false,
  windowOpen: true,
  lease: null,
  etcd: {},
  nodes: {},
});
