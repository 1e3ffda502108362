// Compares the expected machines with the cluster's Nodes and explains why each is not ready yet. Pure.

import type { KubeObject } from "../../../clients/kube/object.js";
import { agentStatus, isFresh, readiness } from "../facts/node-status.js";

export interface ExpectedNode {
  /** Name of the Node. */
  readonly name: string;
  /** The machine that must back the Node; null accepts any. */
  readonly machineId: string | null;
}
export interface NodeReadiness {
  readonly name: string;
  /** "absent": no Node. "stale": the Node belongs to another machine. "waiting": registered but not usable yet. */
  readonly state: "absent" | "stale" | "waiting" | "ready";
  /** Why it is not ready, for messages. */
  readonly reason: string;
  /** Whether its agent has reported recently. */
  readonly reports: boolean;
}

/** `registeredIsEnough`: the user installs the CNI later, so a node that lacks only the network plugin counts as ready. */
export function nodeReadiness(
  expected: readonly ExpectedNode[],
  nodes: readonly KubeObject[],
  options: { readonly registeredIsEnough: boolean; readonly now: number },
): readonly NodeReadiness[] {
  const byName = new Map(nodes.map((node) => [node.metadata.name, node]));
  return expected.map(({ name, machineId }) => {
    const node = byName.get(name);
    if (!node) return { name, state: "absent", reason: "has not registered", reports: false };
    const agent = agentStatus(node);
    const reports = isFresh(agent?.at ?? null, options.now);
    if (machineId !== null && agent?.machineId && agent.machineId !== machineId) {
      return { name, state: "stale", reason: `is still machine ${agent.machineId}, not ${machineId}`, reports };
    }
    const kubelet = readiness(node);
    // An old Node stays Ready for 40 s after its machine is gone, so require a kubelet heartbeat from after this boot.
    if (kubelet.ready && agent?.bootedAt && kubelet.at !== null && kubelet.at < agent.bootedAt) {
      return { name, state: "waiting", reason: "has not reported since it booted", reports };
    }
    const enough = kubelet.ready || (options.registeredIsEnough && kubelet.onlyNetworkMissing);
    if (enough) return { name, state: "ready", reason: "", reports };
    // A recent report of the boot stage names its current step and what blocks it.
    const stage = reports && agent?.stage && agent.stage !== "ready" ? `; its boot stage: ${agent.stage}` : "";
    return { name, state: "waiting", reason: `${kubelet.reason}${stage}`, reports };
  });
}

/** "demo-cp-a has not registered; demo-w-… NotReady: …" */
export const describeMissing = (missing: readonly NodeReadiness[]): string => missing.map((m) => `${m.name} ${m.reason}`).join("; ");
