// Whether an addon's workloads serve, and why not.
import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { conditionOf, containerStatusesOf, specAs, statusAs } from "../../clients/kube/kinds.js";
import { describeKey, groupOf, type KubeObject, keyOf, type ObjectKey } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { isControlPlane } from "../lifecycle/facts/node-status.js";

const withHealth: readonly string[] = [
  "apps/Deployment",
  "apps/DaemonSet",
  "apps/StatefulSet",
  "batch/Job",
  "apiregistration.k8s.io/APIService",
];
export const hasHealth = ({ apiVersion, kind }: ObjectKey): boolean => withHealth.includes(`${groupOf(apiVersion)}/${kind}`);

function rolloutIssue(object: KubeObject): string | null {
  // A kind lacks the fields of the others, which are then undefined.
  const status = { ...statusAs("DaemonSet", object), ...statusAs("Deployment", object) };
  const { replicas = 1, paused } = specAs("Deployment", object);
  const { updateStrategy } = specAs("StatefulSet", object);
  const [wanted = 0, updated = 0, available = 0] =
    object.kind === "DaemonSet"
      ? [status.desiredNumberScheduled, status.updatedNumberScheduled, status.numberAvailable]
      : [replicas, status.updatedReplicas, status.availableReplicas];
  if (available < wanted) return `${available} of ${wanted} pods are available`;
  if ((status.observedGeneration ?? 0) < (object.metadata.generation ?? 0)) return "its controller has not seen the latest change";
  if (paused || updateStrategy?.type === "OnDelete") return null;
  if (updated < wanted - (updateStrategy?.rollingUpdate?.partition ?? 0)) return `${updated} of ${wanted} pods are up to date`;
  // Old pods count as available while the new ones fail.
  return object.kind === "Deployment" && (status.replicas ?? 0) > updated ? "pods of the previous version still run" : null;
}

/** Null if the object is healthy. A Job is, unless it has failed. */
export function healthIssue(object: KubeObject): string | null {
  const key = keyOf(object);
  const worded = (issue: string | null): string | null => issue && `${describeKey(key)}: ${issue}`;
  if (!hasHealth(key)) return null;
  const failed = conditionOf(object, "Failed");
  const available = conditionOf(object, "Available");
  if (object.kind === "Job") return worded(failed?.status === "True" ? `failed (${failed.reason})` : null);
  if (object.kind === "APIService") return worded(available?.status === "True" ? null : `not available (${available?.reason ?? "new"})`);
  return worded(rolloutIssue(object));
}

const hintFor = (reason = ""): string =>
  ["ErrImagePull", "ImagePullBackOff"].includes(reason) ? ". On the local cloud, list the image in iaas.local.images" : "";

export interface PodTrouble {
  /** Why the first pod that does not run is held up. */
  readonly reason: string | null;
  /** The scheduler finds no node for a pod, and the cluster has no worker. Waiting would not help. */
  readonly needsWorker: boolean;
}

/** True if the cluster has nodes, and all are control plane nodes. */
export async function lacksWorkers(client: KubeClient, call: CallOptions): Promise<Outcome<boolean>> {
  const nodes = await client.list("v1", "Node", { ...call, metadataOnly: true });
  return nodes.ok ? ok(nodes.value.length > 0 && nodes.value.every(isControlPlane)) : nodes;
}

/** `object` is a Pod, or a workload with a selector. */
export async function podTrouble(client: KubeClient, object: KubeObject, call: CallOptions): Promise<Outcome<PodTrouble>> {
  const labels = Object.entries(specAs("Deployment", object).selector?.matchLabels ?? {});
  const selection = { namespace: object.metadata.namespace ?? "", labelSelector: labels.map((label) => label.join("=")).join(",") };
  const pods = labels.length > 0 ? await client.list("v1", "Pod", { ...call, ...selection }) : ok(object.kind === "Pod" ? [object] : []);
  if (!pods.ok) return pods;
  for (const pod of pods.value) {
    const scheduled = conditionOf(pod, "PodScheduled");
    if (scheduled?.reason === "Unschedulable") {
      const alone = await lacksWorkers(client, call);
      return alone.ok ? ok({ reason: `pod ${pod.metadata.name} is unschedulable: ${scheduled.message}`, needsWorker: alone.value }) : alone;
    }
    const waiting = containerStatusesOf(pod).find(({ state }) => state?.waiting)?.state?.waiting;
    if (waiting)
      return ok({
        reason: [`pod ${pod.metadata.name}`, waiting.reason, waiting.message].filter(Boolean).join(": ") + hintFor(waiting.reason),
        needsWorker: false,
      });
  }
  const refused = conditionOf(object, "ReplicaFailure");
  return ok({ reason: refused?.status === "True" ? (refused.message ?? null) : null, needsWorker: false });
}
