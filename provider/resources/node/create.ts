// Create and Update of honest_node.

import { randomBytes } from "node:crypto";
import type { KubeClient } from "../../clients/kube/client.js";
import { describeFailure, type Failure, type Outcome } from "../../clients/kube/outcome.js";
import { whileDelivering } from "../../cluster/lifecycle/membership/boot-delivery.js";
import { isClusterReady, isRestored } from "../../cluster/lifecycle/membership/cluster-state.js";
import { awaitDevices } from "../../cluster/lifecycle/membership/devices.js";
import { join } from "../../cluster/lifecycle/membership/join.js";
import type { OperationOptions } from "../../cluster/lifecycle/membership/operation.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { stagesOf } from "../shared/boot-stages.js";
import { capital, consoleHint } from "../shared/messages.js";
import { clusterClient, clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import { deferToBarrier } from "./pending.js";
import type { NodeValues } from "./schema.js";
import { decodeNode, type NodeInput, nodeInput } from "./schema.js";

/** The machine may be waiting for its boot stage. */
async function delivering(
  planned: NodeValues,
  context: Context,
  work: () => Promise<StateResponse<NodeValues>>,
): Promise<StateResponse<NodeValues>> {
  const { access, role } = nodeInput(planned);
  return whileDelivering(clusterClient(context, access), await stagesOf([planned.boot_stage], role), context.clock, work);
}

export const createNode = ({ planned }: ApplyRequest<NodeValues>, context: Context): Promise<StateResponse<NodeValues>> =>
  delivering(planned, context, () => create(planned, context));

async function create(planned: NodeValues, context: Context): Promise<StateResponse<NodeValues>> {
  const gen = randomBytes(4).toString("hex");
  const node = nodeInput(planned);
  const state: NodeValues = { ...planned, node_name: node.nodeName, membership: "member", gen };
  const client = clusterClient(context, node.access);
  const options = operationOptions(context, timeoutMs(decodeNode(planned), "create"), { node: node.nodeName });

  // A cluster that is restored was ready before, so an unreachable API does not mean that it is bootstrapping.
  const shared = clusterRunState(context, node.access);
  if (node.etcdNumber > 0) shared.markReady();
  if (shared.isRestoring && !(await isRestored(client, node))) {
    // As during bootstrap, all control plane nodes must exist before any is Ready. honest_barrier waits for them.
    deferToBarrier(shared, node, gen);
    return { state, private: { complete: true } };
  }
  const ready = await isClusterReady(client, node.cluster, { ...options, mustAnswer: shared.wasReady });
  if (ready.ok && !ready.value) {
    // Bootstrap. Waiting here would hold one of Terraform's parallel slots, which the machines that form the cluster still need.
    // honest_barrier waits for all nodes instead.
    deferToBarrier(shared, node, gen);
    return { state, private: {} };
  }
  const registered = ready.ok ? await joinNode(client, node, gen, options, context) : ready;
  // Only here, not in an update: a machine from before its group had GPUs is relabelled, but will never have any.
  const joined =
    registered.ok && node.gpuResource !== null ? await awaitDevices(client, { ...node, resource: node.gpuResource }, options) : registered;
  if (joined.ok) return { state, private: { complete: true } };
  // Keep the (tainted) state. Without it there would be no preflight checks, and a machine that joined late could be deleted while
  // another is down.
  return { state, private: ready.ok ? { complete: true } : {}, diagnostics: [joinError(node, joined.failure)] };
}

export async function updateNode({ prior, planned }: ApplyRequest<NodeValues>, context: Context): Promise<StateResponse<NodeValues>> {
  const state: NodeValues = { ...planned, membership: "member" };
  if (prior && prior.membership === "member" && !touchesNode(prior, planned)) return { state };
  return delivering(planned, context, () => rejoin(prior, state, context));
}

async function rejoin(prior: NodeValues | null, state: NodeValues, context: Context): Promise<StateResponse<NodeValues>> {
  const node = nodeInput(state);
  const gen = known(state.gen) ?? "";
  const client = clusterClient(context, node.access);
  const options = operationOptions(context, timeoutMs(decodeNode(state), "update"), { node: node.nodeName });
  const shared = clusterRunState(context, node.access);
  const unborn = prior?.membership === "unborn";
  const ready = await isClusterReady(client, node.cluster, { ...options, mustAnswer: shared.wasReady || !unborn });
  if (ready.ok && !ready.value) {
    if (unborn) deferToBarrier(shared, node, gen);
    return { state };
  }
  const joined = ready.ok ? await joinNode(client, node, gen, options, context) : ready;
  return joined.ok ? { state, private: { complete: true } } : { state: prior, diagnostics: [joinError(node, joined.failure)] };
}

/** Whether the change must be written to the cluster. The other attributes matter only to later runs. */
const touchesNode = (prior: NodeValues, planned: NodeValues): boolean =>
  (["pool", "labels", "taints", "address", "addresses"] as const).some(
    (name) => JSON.stringify(prior[name]) !== JSON.stringify(planned[name]),
  );

function joinNode(client: KubeClient, node: NodeInput, gen: string, options: OperationOptions, context: Context): Promise<Outcome<void>> {
  clusterRunState(context, node.access).markReady();
  return join(client, node, gen, options);
}

const joinError = (node: NodeInput, failure: Failure): Diagnostic =>
  error(
    "node-join-failed",
    `Node ${node.nodeName} did not join cluster ${node.cluster}`,
    `${capital(describeFailure(failure))}. Machine ${node.vmId} is unchanged and honest_node stays in the state, so the next apply continues from here. ${consoleHint}${lostHint(node)}`,
  );

/** An API that stays down may have lost its data. Only an operator can decide to restore it. */
const lostHint = ({ role }: NodeInput): string =>
  role === "control-plane"
    ? " If most etcd disks are lost, the control plane nodes do not bootstrap a new cluster. Restore a snapshot with the spec's `restore` (honest-paas snapshot restore)."
    : "";
