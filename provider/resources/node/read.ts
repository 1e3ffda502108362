// Read of honest_node. An unreachable API leaves the state unchanged. A Node that is missing from a ready cluster removes it.
import type { Context, ReadRequest, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { unreachableWarning } from "../shared/messages.js";
import { clusterFacts, clusterRunState } from "../shared/session.js";
import { deferToBarrier } from "./pending.js";
import type { NodeValues } from "./schema.js";
import { nodeInput } from "./schema.js";

export async function readNode({ state, private: seen }: ReadRequest<NodeValues>, context: Context): Promise<StateResponse<NodeValues>> {
  const node = nodeInput(state);
  const facts = await clusterFacts(context, node.access);
  const run = clusterRunState(context, node.access);
  // An earlier apply ended before the cluster was ready, or there has been no refresh since.
  const pending = seen.complete !== true;
  if (!facts.ok) {
    if (pending) deferToBarrier(run, node, known(state.gen) ?? "");
    return { state, private: seen, diagnostics: [unreachableWarning(node.cluster, node.access.endpoint, facts.failure)] };
  }
  const { complete, tornDown, nodes, lease } = facts.value;
  // Before the cluster is ready, a late node cannot be told from a lost one. During teardown, all nodes are deleted anyway.
  if (!complete || tornDown) {
    if (tornDown || !pending) return { state, private: seen };
    deferToBarrier(run, node, known(state.gen) ?? "");
    // "unborn" makes Terraform plan an update. The apply runs in another process, and this is the only way to pass it the node's labels.
    // No update is planned while the API is unreachable: that may be an outage of a cluster that became ready long ago.
    return { state: { ...state, membership: "unborn" }, private: seen };
  }
  run.markReady();

  const object = nodes[node.nodeName];
  const stored = { ...seen, complete: true };
  if (!object) return { state: null };
  // If a control plane Node names another machine, this resource's machine has been replaced already. The plan handles that, because a
  // new vm_id replaces the resource.
  const mine = object.machineId === node.vmId && object.agentFresh;
  // An apply can readmit this worker with a new token. Control plane nodes issue their own certificates.
  const lockedOut = node.role === "worker" && object.machineId === node.vmId && object.lockedOut === true;
  const removalInterrupted = mine && (lease?.holder === node.nodeName || object.draining === true);
  // The kubelet cannot write the labels, taints and membership ID. They are missing if the Node was deleted and registered again, if the
  // first apply ended early, or if the cluster was restored from an older snapshot.
  const bare = mine && object.gen !== known(state.gen);
  const membership = removalInterrupted ? "going down" : lockedOut ? "locked out" : bare ? "bare" : "member";
  return { state: { ...state, membership }, private: stored };
}
