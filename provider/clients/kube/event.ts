// Kubernetes Events that show what an apply did and what blocks it while Terraform is still waiting.
import { randomBytes } from "node:crypto";
import type { CallOptions, KubeClient } from "./client.js";
import { markerKey } from "./marker.js";
import { type KubeObject, systemNamespace } from "./object.js";
import { type Outcome, ok } from "./outcome.js";

/** A drain waits for a PodDisruptionBudget. */
export const drainBlocked = "DrainBlocked";

export interface ClusterEvent {
  /** The Node that the event is about. null: the cluster, represented by the honest-paas ConfigMap in kube-system. */
  readonly node: string | null;
  readonly type: "Normal" | "Warning";
  /** One UpperCamelCase word, such as "Joined". */
  readonly reason: string;
  readonly message: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
}

/** Best effort: the caller should log a failure and continue. */
export async function recordEvent(client: KubeClient, told: ClusterEvent, call: CallOptions): Promise<Outcome<undefined>> {
  const { node, type, reason, message } = told;
  const at = new Date(told.at).toISOString().replace(/\.\d+Z$/, "Z");
  const name = ["honest-paas", node ?? "cluster", reason.toLowerCase(), told.at.toString(36), randomBytes(3).toString("hex")].join("-");
  const event: KubeObject = {
    apiVersion: "v1",
    kind: "Event",
    metadata: { name, namespace: node === null ? systemNamespace : "default" },
    involvedObject:
      node === null
        ? { apiVersion: "v1", kind: "ConfigMap", name: markerKey.name, namespace: systemNamespace }
        : // events of Nodes carry the name as the uid, as the kubelet's do
          { apiVersion: "v1", kind: "Node", name: node, uid: node },
    type,
    reason,
    message: message.slice(0, 1000),
    source: { component: "honest-paas-provider" },
    firstTimestamp: at,
    lastTimestamp: at,
    count: 1,
  };
  const written = await client.create(event, call);
  return written.ok ? ok(undefined) : written;
}

/** Writes a warning about the node. */
export const recordNodeWarning = (
  client: KubeClient,
  node: string,
  reason: string,
  message: string,
  call: CallOptions,
): Promise<Outcome<undefined>> => recordEvent(client, { node, type: "Warning", reason, message, at: client.now() }, call);
