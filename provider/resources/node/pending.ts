// Nodes that are created before their cluster is ready.
import type { ClusterRunState } from "../shared/run-state.js";
import type { NodeInput } from "./schema.js";

/** Queues the node's labels, taints and membership ID. honest_barrier applies them once all nodes are Ready. */
export function deferToBarrier(run: ClusterRunState, { nodeName, vmId, pool, labels, taints }: NodeInput, gen: string): void {
  run.deferJoin(nodeName, { nodeName, vmId, pool, gen, labels, taints });
}
