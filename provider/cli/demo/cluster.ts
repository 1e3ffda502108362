// Waits for the demo's cluster through the Kubernetes API, with the credentials from the state.
import { type Clock, systemClock } from "../../base/clock.js";
import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { specAs, statusAs } from "../../clients/kube/kinds.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { chooseCluster, clustersIn } from "../../cluster/access/access.js";
import { clientOf } from "../../cluster/access/client.js";
import { pullState } from "../state.js";
import { describeNode, pressuresOf } from "./problems.js";
import { nodeCount, type Settings } from "./settings.js";

export async function openCluster(stack: string, name: string, env: Environment): Promise<KubeClient> {
  const access = chooseCluster(clustersIn(await pullState(stack, env)), name, stack);
  return clientOf(access);
}

export interface NodeState {
  readonly name: string;
  readonly ready: boolean;
  readonly controlPlane: boolean;
  readonly version: string;
}

export function nodeState(node: KubeObject): NodeState {
  const spec = specAs("Node", node);
  const status = statusAs("Node", node);
  return {
    name: node.metadata.name,
    ready: spec.unschedulable !== true && (status.conditions ?? []).some((c) => c.type === "Ready" && c.status === "True"),
    controlPlane: node.metadata.labels?.["node-role.kubernetes.io/control-plane"] !== undefined,
    version: (status.nodeInfo?.kubeletVersion ?? "").replace(/^v/, ""),
  };
}

export interface Wait {
  readonly what: string;
  readonly limitMs: number;
  readonly signal: AbortSignal;
  readonly clock?: Clock;
  /** Called once after a timeout. Returns lines that explain it. */
  readonly why?: () => Promise<readonly string[]>;
}

/** Polls until `check` returns something other than a string. A string describes the current state; the timeout error has the last one. */
export async function poll<T>({ what, limitMs, signal, why, clock = systemClock }: Wait, check: () => Promise<T | string>): Promise<T> {
  let last = "";
  for (const deadline = clock.now() + limitMs; clock.now() < deadline; ) {
    signal.throwIfAborted();
    const seen = await check();
    if (typeof seen !== "string") return seen;
    last = seen;
    await clock.sleep(200, signal);
  }
  const reasons = (await why?.()) ?? [];
  throw new UserError(
    [`Timed out after ${limitMs / 1000} s waiting for ${what}. Last state: ${last}`, ...reasons.map((line) => `  ${line}`)].join("\n"),
  );
}

/** One line for each node with a problem, or the reason why the nodes cannot be listed. */
export async function nodeProblems(client: KubeClient, signal: AbortSignal): Promise<readonly string[]> {
  const listed = await client.list("v1", "Node", { signal });
  return listed.ok ? listed.value.flatMap((node) => describeNode(node) ?? []) : [describeFailure(listed.failure)];
}

/** Waits until all nodes are Ready. Warns about Ready nodes that cannot accept pods. */
export async function nodesReady(
  client: KubeClient,
  wanted: Settings,
  { note, ...wait }: Pick<Wait, "limitMs" | "signal" | "clock"> & { readonly note: (line: string) => void },
): Promise<readonly NodeState[]> {
  const { signal } = wait;
  const count = nodeCount(wanted);
  const why = () => nodeProblems(client, signal);
  return poll({ ...wait, what: "all nodes to be Ready", why }, async () => {
    const listed = await client.list("v1", "Node", { signal });
    if (!listed.ok) return describeFailure(listed.failure);
    const nodes = listed.value.map(nodeState);
    const good = nodes.filter((node) => node.ready);
    if (good.length === count && nodes.length === count) {
      for (const node of listed.value) if (pressuresOf(node).length > 0) note(`warning: ${describeNode(node)}`);
      return nodes;
    }
    const others = nodes.filter((node) => !node.ready).map((node) => node.name);
    return `${good.length} of ${count} nodes are Ready${others.length ? `; not Ready: ${others.join(", ")}` : ""}`;
  });
}
