// Delete of honest_node: decodes the state, calls the removal and turns its result into diagnostics.

import { describeFailure } from "../../clients/kube/outcome.js";
import type { NodeState, RemovalFailure, RemovalWarning } from "../../cluster/lifecycle/membership/removal-types.js";
import { removeNode } from "../../cluster/lifecycle/membership/remove.js";
import { lostMemberMs, shutdownMs } from "../../cluster/lifecycle/membership/shutdown.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, DeleteRequest, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { capital } from "../shared/messages.js";
import { isLost, isSnapshotSkipped, lostVariable, noSnapshotVariable } from "../shared/overrides.js";
import { clusterClient, clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import { removalPlanFrom } from "./private-state.js";
import type { NodeValues } from "./schema.js";
import { decodeNode, type NodeInput, nodeInput } from "./schema.js";

export async function deleteNode(
  { prior, private: data }: DeleteRequest<NodeValues>,
  context: Context,
): Promise<StateResponse<NodeValues>> {
  const node = nodeInput(prior);
  const result = await removeNode(clusterClient(context, node.access), node, {
    ...operationOptions(context, timeoutMs(decodeNode(prior), "delete"), { node: node.nodeName }),
    plan: removalPlanFrom(data),
    gen: known(prior.gen),
    shared: clusterRunState(context, node.access),
    lost: isLost(node.nodeName),
    skipSnapshot: isSnapshotSkipped(node.cluster),
  });
  if (!result.removed) return { state: prior, diagnostics: [removalError(node, result)] };
  const diagnostics = result.warnings.map((found) => removalWarning(node, found));
  return diagnostics.length === 0 ? { state: null } : { state: null, diagnostics };
}

function removalError({ cluster, nodeName }: NodeInput, { step, failure, nodeState }: RemovalFailure): Diagnostic {
  const what = `${capital(describeFailure(failure)).replace(/\.$/, "")}. ${describeNodeState(nodeName, nodeState)}`;
  switch (step) {
    case "checks":
      return error(
        "node-removal-refused",
        `Cannot safely remove node ${nodeName}`,
        `${what} Fix the cause and apply again. ` +
          "If this plan also changes a shared resource (network, load balancer), apply that change first: terraform apply -target=ADDRESS. " +
          `If the node is permanently lost, set ${lostVariable}=${nodeName} for one run to remove it without a drain.`,
      );
    case "snapshot":
      return error(
        "upgrade-snapshot-failed",
        `Cannot take an etcd snapshot before the upgrade of cluster ${cluster}`,
        `${what} An upgrade does not start without a snapshot. Check honest-paas status and, on that machine, journalctl -u honest-agent; then apply again. ` +
          "If the agents are too old to take snapshots, apply once without the version change to update them. " +
          `To upgrade without a snapshot, set ${noSnapshotVariable}=${cluster} for one run.`,
      );
    case "drain":
      return error(
        "node-drain-refused",
        `Cannot drain node ${nodeName}`,
        `${what} If a PodDisruptionBudget never allows an eviction, change the budget. ` +
          `To skip the preflight checks and the drain, set ${lostVariable}=${nodeName} for one run.`,
      );
    default:
      return step satisfies never;
  }
}

function describeNodeState(nodeName: string, state: NodeState): string {
  switch (state.kind) {
    case "untouched":
      return `${nodeName} was not changed.`;
    case "in-service":
      return "The node is back in service and its machine was not touched.";
    case "drained-and-in-service":
      return `${nodeName} was drained and is back in service; its machine was not touched.`;
    case "partly-deleted":
      return `The machine of ${nodeName} was not touched; its Node may be marked as draining or already deleted.`;
    case "rollback-failed":
      return `Its machine was not touched, but the node could not be put back in service: ${describeFailure(state.failure)}. Run kubectl uncordon ${nodeName}, or apply again.`;
    default:
      return state satisfies never;
  }
}

function removalWarning({ cluster, nodeName, role }: NodeInput, found: RemovalWarning): Diagnostic {
  switch (found.kind) {
    case "snapshot-skipped":
      return warning(
        "upgrade-snapshot-skipped",
        `No snapshot was taken before the upgrade of cluster ${cluster}`,
        `${noSnapshotVariable} lists this cluster, so ${nodeName} is upgraded to ${found.version} without one. A restore would lose everything since the last snapshot (honest-paas snapshot list).`,
      );
    case "shutdown-unconfirmed":
      return warning(
        "node-shutdown-unconfirmed",
        `Node ${nodeName} did not shut down gracefully`,
        `Its agent did not respond within ${shutdownMs / 1000} s. The machine is deleted anyway: etcd stops abruptly, and its disk may still be mounted when it is detached.`,
      );
    case "shutdown-unclean":
      return warning(
        "node-shutdown-unclean",
        `Node ${nodeName} did not shut down gracefully`,
        `Its agent reports: ${found.problems.join("; ")}. The machine is deleted anyway.`,
      );
    case "etcd-member-remains":
      return warning(
        "etcd-member-remains",
        `${nodeName} is still a member of etcd`,
        `The node was declared lost, but no agent removed its etcd member within ${lostMemberMs / 1000} s. It still counts toward the quorum. Run etcdctl member remove on a control plane node.`,
      );
    case "node-delete-failed":
      return warning(
        "node-delete-failed",
        `Node ${nodeName} could not be deleted`,
        `${capital(describeFailure(found.failure))}. Its machine is deleted anyway. When the API is reachable, run kubectl delete node ${nodeName}.`,
      );
    case "node-remains":
      return warning(
        "node-remains",
        `Node ${nodeName} is still registered in the cluster`,
        `${lostVariable} declared it lost while the Kubernetes API was unreachable. When the API is reachable, run kubectl delete node ${nodeName}` +
          `${role === "control-plane" ? " and check whether it is still an etcd member" : ""}.`,
      );
    default:
      return found satisfies never;
  }
}
