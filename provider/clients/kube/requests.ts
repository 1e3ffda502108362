// Requests from the provider to the agents about one control plane node, in a ConfigMap that nodes can only read. The agent replies in a
// Node annotation. A request names the machine and the etcd member, so it never applies to a replacement of the same name.
import type { CallOptions, KubeClient } from "./client.js";
import { configMap, type KubeObject, prefix, systemNamespace } from "./object.js";
import { isConflict, isNotFound, type Outcome, ok } from "./outcome.js";

/** "retire": the node's agent shuts it down gracefully. "leave": remove the etcd member first; another agent does so for a dead node. */
export interface NodeRequest {
  readonly do: "retire" | "leave";
  readonly machineId: string;
  /** The etcd member ID in hex; null if the node is not a member. */
  readonly memberId: string | null;
  /** Time of the request. Distinguishes it from earlier ones. */
  readonly at: string;
}
/** The agent's confirmation of a shutdown. */
export interface ShutdownReply {
  readonly at: string;
  /** The steps that failed. Empty if etcd stopped cleanly and its disk is unmounted. */
  readonly problems: readonly string[];
}

export const requestsKey = configMap("honest-paas-requests");
export const retiredAnnotation = `${prefix}retired`;

/** Replaces any earlier request about that node. */
export function requestOfAgents(client: KubeClient, name: string, request: NodeRequest, options?: CallOptions): Promise<Outcome<unknown>> {
  const { machineId: machine_id, memberId: member_id, at } = request;
  return write(client, { [name]: JSON.stringify({ do: request.do, machine_id, member_id, at }) }, options);
}

/** An agent that has already shut its node down starts it again. */
export async function withdrawRequest(client: KubeClient, name: string, options?: CallOptions): Promise<Outcome<unknown>> {
  const gone = await client.patch(requestsKey, { data: { [name]: null } }, options);
  return !gone.ok && isNotFound(gone.failure) ? ok(undefined) : gone;
}

/** The key of a snapshot request. It is not a valid node name, so it cannot clash with one. */
export const snapshotRequest = "_snapshot";

/** Replaces any earlier snapshot request. The agent replies in the field `asked` of its snapshot report. */
export const requestSnapshot = (client: KubeClient, node: string, at: string, options?: CallOptions): Promise<Outcome<unknown>> =>
  write(client, { [snapshotRequest]: JSON.stringify({ do: "snapshot", node, at }) }, options);

export const withdrawSnapshotRequest = (client: KubeClient, options?: CallOptions): Promise<Outcome<unknown>> =>
  withdrawRequest(client, snapshotRequest, options);

async function write(client: KubeClient, data: Readonly<Record<string, string>>, options?: CallOptions): Promise<Outcome<unknown>> {
  const patched = await client.patch(requestsKey, { data }, options);
  if (patched.ok || !isNotFound(patched.failure)) return patched;
  const made = await client.create(
    { apiVersion: "v1", kind: "ConfigMap", metadata: { name: requestsKey.name, namespace: systemNamespace }, data },
    options,
  );
  // Another writer created it in the meantime, so the patch works now.
  return !made.ok && isConflict(made.failure) ? client.patch(requestsKey, { data }, options) : made;
}

/** Returns null if the agent has not replied or the reply is malformed. */
export function shutdownReply(node: KubeObject | undefined): ShutdownReply | null {
  const text = node?.metadata.annotations?.[retiredAnnotation];
  if (text === undefined) return null;
  try {
    const data = JSON.parse(text) as { at?: unknown; problems?: unknown } | null;
    if (typeof data?.at !== "string") return null;
    const problems = Array.isArray(data.problems) ? data.problems.filter((p): p is string => typeof p === "string") : [];
    return { at: data.at, problems };
  } catch {
    return null;
  }
}
