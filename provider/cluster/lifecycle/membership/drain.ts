// Cordons and drains a node. Uses the eviction API, which honours PodDisruptionBudgets. DaemonSet pods, mirror pods and finished pods
// stay until the machine is deleted.
import type { KubeClient } from "../../../clients/kube/client.js";
import { conditionOf, statusAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, node as nodeKey, systemNamespace } from "../../../clients/kube/object.js";
import { type Failure, isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { agentStatus, isFresh } from "../facts/node-status.js";
import { type OperationOptions, waitOptions } from "./operation.js";

export interface DrainOptions extends OperationOptions {
  readonly node: string;
  /** Called with the pods that a PodDisruptionBudget has blocked for `blockedMs`, and again every five minutes. */
  readonly onBlocked?: (pods: string) => Promise<void>;
  /** @default 15000 */
  readonly blockedMs?: number;
}
export interface Drained {
  readonly evicted: number;
  /** Pods that remained at the deadline, each with the reason. Empty if the drain completed. */
  readonly left: readonly string[];
}

/** Returns false if the Node does not exist. */
export async function cordon(client: KubeClient, name: string, unschedulable: boolean, signal?: AbortSignal): Promise<Outcome<boolean>> {
  const patched = await client.patch(nodeKey(name), { spec: { unschedulable: unschedulable || null } }, { signal });
  if (patched.ok) return ok(true);
  return isNotFound(patched.failure) ? ok(false) : patched;
}

export async function drain(client: KubeClient, options: DrainOptions): Promise<Outcome<Drained>> {
  const evicted = new Set<string>();
  const remaining = new Map<string, Obstacle>();
  let listFailure: Failure | undefined;
  const notify = blockedNotifier(options);
  const look = async () => {
    const pods = await client.list("v1", "Pod", { fieldSelector: `spec.nodeName=${options.node}`, signal: options.signal });
    listFailure = pods.ok ? undefined : pods.failure;
    if (!pods.ok) return pods;
    // CoreDNS has nowhere to go from the only node, so its own budget would block the drain for ever.
    const alone = pods.value.some(isClusterDns) ? await isOnlyNode(client, options) : ok(false);
    if (!alone.ok) {
      listFailure = alone.failure;
      return alone;
    }
    const movable = pods.value.filter((pod) => mustLeave(pod) && !(alone.value && isClusterDns(pod)));
    const present = new Set(movable.map(podName));
    for (const pod of remaining.keys()) if (!present.has(pod)) remaining.delete(pod);
    // Otherwise a drain whose requests all failed would end with no pod left.
    for (const pod of present) if (!remaining.has(pod)) remaining.set(pod, { budget: false, text: "has not been evicted yet" });
    if (movable.length === 0) return ok(done(undefined));
    const down = await whatIsDown(client, options.node, options.signal);
    if (!down.ok) return down;
    // An unreachable kubelet counts as dead once all the pods that it should stop are overdue.
    if (down.value === "machine" || (down.value === "kubelet" && movable.every((pod) => isOverdue(pod, client.now())))) {
      options.log(`${options.node} is down: its kubelet cannot confirm that the pods have stopped`);
      return ok(done(undefined));
    }
    for (const pod of movable) {
      const name = podName(pod);
      if (pod.metadata.deletionTimestamp) {
        remaining.set(name, terminating);
        continue;
      }
      const outcome = await evict(client, pod, options.signal);
      if (!outcome.ok) return outcome;
      if (outcome.value === null) {
        evicted.add(pod.metadata.uid ?? name);
        remaining.set(name, terminating);
      } else remaining.set(name, outcome.value);
    }
    await notify(describe([...remaining].filter(([, { budget }]) => budget)));
    return ok(notYet(`${movable.length} pods left on ${options.node}: ${summarize(describe([...remaining]))}`));
  };
  const waited = await poll(look, waitOptions(options, `draining ${options.node}`));
  if (waited.ok) return ok({ evicted: evicted.size, left: [] });
  // If the last pod list failed, the remaining pods are unknown.
  if (waited.failure.kind !== "timeout" || listFailure) return waited;
  return ok({ evicted: evicted.size, left: describe([...remaining]) });
}

/** Why a pod is still on the node. */
interface Obstacle {
  readonly budget: boolean;
  readonly text: string;
}
const terminating: Obstacle = { budget: false, text: "is shutting down" };
const repeatMs = 5 * 60_000;

/** A budget that blocks for only a few seconds is not worth an event. */
function blockedNotifier({ onBlocked, blockedMs = 15_000, clock }: DrainOptions): (pods: readonly string[]) => Promise<void> {
  let since: number | undefined;
  let notifiedAt = 0;
  return async (pods) => {
    if (pods.length === 0) since = undefined;
    else since ??= clock.now();
    if (!onBlocked || since === undefined || clock.now() - since < blockedMs || clock.now() - notifiedAt < repeatMs) return;
    notifiedAt = clock.now();
    await onBlocked(summarize(pods));
  };
}

/** deletionTimestamp is the end of the grace period. A live kubelet confirms the deletion within seconds of it. */
const overdueMs = 60_000;
const isOverdue = ({ metadata: { deletionTimestamp } }: KubeObject, now: number): boolean =>
  deletionTimestamp !== undefined && now - Date.parse(deletionTimestamp) > overdueMs;

/** "machine": neither the kubelet nor the agent reports, so the machine is down, not merely slow to stop its pods. */
async function whatIsDown(client: KubeClient, name: string, signal: AbortSignal): Promise<Outcome<"nothing" | "kubelet" | "machine">> {
  const found = await client.get(nodeKey(name), { signal });
  if (!found.ok) return found;
  if (found.value === undefined) return ok("nothing");
  // The node controller sets "Unknown" when the kubelet stops reporting. An unhealthy kubelet reports "False" itself.
  const unknown = conditionOf(found.value, "Ready")?.status === "Unknown";
  if (!unknown) return ok("nothing");
  return ok(isFresh(agentStatus(found.value)?.at ?? null, client.now()) ? "kubelet" : "machine");
}

/** Returns null if the eviction was accepted or the pod is gone. */
async function evict(client: KubeClient, pod: KubeObject, signal: AbortSignal): Promise<Outcome<Obstacle | null>> {
  const { name, namespace = "default", uid } = pod.metadata;
  const body = {
    apiVersion: "policy/v1",
    kind: "Eviction",
    metadata: { name, namespace },
    // Do not evict a newer pod with the same name.
    deleteOptions: { preconditions: { uid } },
  };
  const answer = await client.post({ apiVersion: "v1", kind: "Pod", name, namespace }, "eviction", body, { signal });
  if (answer.ok || isNotFound(answer.failure)) return ok(null);
  if (answer.failure.kind !== "status") return answer;
  if (answer.failure.status === 429) return ok({ budget: true, text: `is kept by a PodDisruptionBudget (${answer.failure.message})` });
  // 409: the uid changed. 5xx includes a pod that matches two budgets. Retry both until the deadline.
  if (answer.failure.status === 409 || answer.failure.status >= 500)
    return ok({ budget: false, text: `cannot be evicted now (${answer.failure.message})` });
  return answer;
}

const isClusterDns = ({ metadata }: KubeObject): boolean =>
  metadata.namespace === systemNamespace && metadata.labels?.["k8s-app"] === "kube-dns";

async function isOnlyNode(client: KubeClient, { node, signal }: DrainOptions): Promise<Outcome<boolean>> {
  const nodes = await client.list("v1", "Node", { signal, metadataOnly: true });
  return nodes.ok ? ok(nodes.value.every(({ metadata }) => metadata.name === node)) : nodes;
}

function mustLeave(pod: KubeObject): boolean {
  const owners = pod.metadata.ownerReferences ?? [];
  const { phase } = statusAs("Pod", pod);
  if (owners.some((owner) => owner.kind === "DaemonSet" && owner.controller !== false)) return false;
  if (pod.metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined) return false;
  return phase !== "Succeeded" && phase !== "Failed";
}

const podName = (pod: KubeObject): string => `${pod.metadata.namespace ?? "default"}/${pod.metadata.name}`;

const describe = (pods: readonly (readonly [string, Obstacle])[]): readonly string[] => pods.map(([pod, { text }]) => `${pod} ${text}`);

const summarize = (all: readonly string[]): string =>
  all.length > 3 ? `${all.slice(0, 3).join("; ")}; and ${all.length - 3} more` : all.join("; ");
