// Describes why nodes and pods are not ready, from their conditions, container states and events.
// Pure. The demo shows these lines when a wait times out.

import type { ContainerStatus } from "kubernetes-types/core/v1.js";
import type { EventFields } from "../../clients/kube/kinds.js";
import { asEvent, specAs, statusAs } from "../../clients/kube/kinds.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { isControlPlane, isUnschedulable, readiness } from "../../cluster/lifecycle/facts/node-status.js";

const pressures = ["MemoryPressure", "DiskPressure", "PIDPressure", "NetworkUnavailable"];
const conditionsOf = (object: KubeObject) => statusAs("Node", object).conditions ?? [];
const withDetail = (head: string, detail: string | undefined): string => (detail ? `${head}: ${detail.trim().replace(/\s+/g, " ")}` : head);

/** "DiskPressure (kubelet has disk pressure)" for each condition that prevents scheduling. */
export const pressuresOf = (node: KubeObject): readonly string[] =>
  conditionsOf(node)
    .filter((c) => pressures.includes(c.type) && c.status === "True")
    .map((c) => `${c.type} (${c.message?.trim() || c.reason || "no reason given"})`);

/** Taints that prevent scheduling, except the standard taint of control plane nodes. */
const taintsOf = (node: KubeObject): readonly string[] =>
  (specAs("Node", node).taints ?? [])
    .filter((t) => t.effect !== "PreferNoSchedule" && !(isControlPlane(node) && t.key === "node-role.kubernetes.io/control-plane"))
    .map((t) => `${t.key}:${t.effect}`);

/** What is wrong with a node in one line; undefined when nothing is. */
export function describeNode(node: KubeObject): string | undefined {
  const { ready, reason } = readiness(node);
  const taints = taintsOf(node);
  const parts = [
    ...(ready ? [] : [`not Ready, ${reason}`]),
    ...pressuresOf(node),
    ...(isUnschedulable(node) ? ["cordoned"] : []),
    ...(taints.length ? [`tainted ${taints.join(", ")}`] : []),
  ];
  return parts.length ? `node ${node.metadata.name}: ${parts.join("; ")}` : undefined;
}

function describeContainer(container: ContainerStatus): string | undefined {
  const { waiting, terminated } = container.state ?? {};
  const before = container.lastState?.terminated;
  if (waiting) {
    // "CrashLoopBackOff" alone does not explain anything; the last exit code does
    const ended = before ? `; last exit code ${before.exitCode ?? "?"}${before.reason ? ` (${before.reason})` : ""}` : "";
    return `${withDetail(`container ${container.name} is waiting, ${waiting.reason ?? "no reason given"}`, waiting.message)}${ended}`;
  }
  if (terminated)
    return withDetail(
      `container ${container.name} exited with code ${terminated.exitCode ?? "?"}`,
      terminated.message ?? terminated.reason,
    );
  return undefined;
}

const timeOf = (event: EventFields): number =>
  Math.max(...[event.series?.lastObservedTime, event.lastTimestamp, event.eventTime].map((at) => Date.parse(at ?? "") || 0));

/** The newest event about the object: a warning if there is one. */
export function lastEvent(object: KubeObject, events: readonly KubeObject[]): string | undefined {
  const about = events
    .map(asEvent)
    .filter(({ involvedObject: o }) => (o?.uid && object.metadata.uid ? o.uid === object.metadata.uid : o?.name === object.metadata.name));
  const warnings = about.filter((e) => e.type === "Warning");
  const [newest] = [...(warnings.length ? warnings : about)].sort((a, b) => timeOf(b) - timeOf(a));
  return newest && withDetail(`last event ${newest.reason ?? "?"}`, newest.message);
}

/** Why a pod is not ready, in one line; undefined if it is ready or terminating. */
export function describePod(pod: KubeObject, events: readonly KubeObject[]): string | undefined {
  const spec = specAs("Pod", pod);
  const status = statusAs("Pod", pod);
  const conditions = status.conditions ?? [];
  if (conditions.some((c) => c.type === "Ready" && c.status === "True") || pod.metadata.deletionTimestamp !== undefined) return undefined;
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const unscheduled = conditions.find((c) => c.type === "PodScheduled" && c.status === "False");
  const notReady = conditions.find((c) => c.type === "Ready" && c.status === "False");
  const event = lastEvent(pod, events);
  const parts = [
    ...(unscheduled ? [withDetail("not scheduled", unscheduled.message ?? unscheduled.reason)] : []),
    ...(status.reason ? [withDetail(status.reason, status.message)] : []),
    ...containers.flatMap((c) => describeContainer(c) ?? []),
    ...(!unscheduled && notReady?.message ? [withDetail("not ready", notReady.message)] : []),
    ...(event ? [event] : []),
  ];
  const where = spec.nodeName ? `on ${spec.nodeName}` : "on no node";
  return `pod ${pod.metadata.name}: ${status.phase ?? "no phase"} ${where}; ${parts.join("; ") || "no reason reported"}`;
}

/** Why a Deployment cannot create its pods, for example because of a quota or an admission controller. */
export const describeDeployment = (deployment: KubeObject): string | undefined => {
  const failing = conditionsOf(deployment).find((c) => c.type === "ReplicaFailure" && c.status === "True");
  return failing && withDetail(`deployment ${deployment.metadata.name}: ${failing.reason ?? "ReplicaFailure"}`, failing.message);
};
