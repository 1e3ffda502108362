// The request that the agents act on (cloud-init/honest_agent/move.py), and their reports. Nodes read it from the cluster's policy; hosted
// members read it from their own namespace, which the cluster's admins cannot write.
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { freeLease, readLease } from "../../../clients/kube/lease.js";
import { configMap, type KubeObject, type ObjectKey, prefix } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { tunnelsOf } from "../../components/konnectivity/tunnels.js";
import { policyConfigMap } from "../../components/policy.js";
import { readMemberNodes } from "../../lifecycle/facts/member-reports.js";
import { annotation, number, record, string } from "../../lifecycle/facts/node-status.js";
import { moveOf } from "../../lifecycle/rollout/move-lease.js";
import { type ControlPlanePlace, type InShard, type Move, membersOf, namespaceOf, tunnelPorts } from "./places.js";

/** In the namespace of each shard that takes part. The meter bills nothing while its `state` is not "done". */
export const moveConfigMap = "move";
const policyKey = configMap(policyConfigMap);

/** "preparing" changes no membership: nodes only connect to konnectivity and learn the members' names. */
export type RequestState = "preparing" | "moving" | "done";

export const requestOf = (move: Move, state: RequestState, serial: number): string => {
  const { cluster, endpoint, hold, from, to } = move;
  const tunnels = tunnelsOf(endpoint.name, tunnelPorts(move));
  return JSON.stringify({ serial, state, hold, endpoint, from: membersOf(cluster, from), to: membersOf(cluster, to), tunnels });
};

/** A merge patch, so that it leaves the other keys to honest_barrier. */
export async function setKeys(client: KubeClient, key: ObjectKey, data: object, call: CallOptions): Promise<Outcome<unknown>> {
  const patched = await client.patch(key, { data }, call);
  if (patched.ok || !isNotFound(patched.failure)) return patched;
  const { apiVersion, kind, ...metadata } = key;
  return client.create({ apiVersion, kind, metadata, data }, call);
}

export const sendToNodes = (client: KubeClient, request: string, call: CallOptions): Promise<Outcome<unknown>> =>
  setKeys(client, policyKey, { move: request }, call);

export const sendToShard = (cluster: string, place: InShard, state: RequestState, request: string, call: CallOptions) =>
  setKeys(place.management, configMap(moveConfigMap, namespaceOf(cluster, place)), { state, request }, call);

export const withdrawFromShard = (cluster: string, place: InShard, call: CallOptions): Promise<Outcome<unknown>> =>
  place.management.delete(configMap(moveConfigMap, namespaceOf(cluster, place)), call);

/** Removes the nodes' request and releases a move's lease. */
export async function withdrawFromNodes(client: KubeClient, call: CallOptions): Promise<Outcome<unknown>> {
  const removed = await client.patch(policyKey, { data: { move: null } }, call);
  if (!removed.ok && !isNotFound(removed.failure)) return removed;
  const lease = await readLease(client, call);
  return lease.ok && lease.value && moveOf(lease.value.holder) ? freeLease(client, lease.value.holder, call) : lease;
}

/** Deletes what hosted members that have left wrote into the cluster (honest_member/member_report.py and member_cluster.py). */
export async function forgetSource({ cluster, client, from, to }: Move, call: CallOptions): Promise<Outcome<unknown>> {
  if (from.kind !== "hosted") return ok(null);
  const reports = configMap("honest-paas-members");
  if (to.kind === "hosted")
    return setKeys(client, reports, Object.fromEntries(membersOf(cluster, from).map(({ name }) => [name, null])), call);
  const deleted = await client.delete(reports, call);
  const slice = { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", namespace: "default", name: "kubernetes-hosted" };
  return deleted.ok ? client.delete(slice, call) : deleted;
}

/** Agents obey only the highest serial number that any of them has seen, so it must rise even if this host's clock is behind. */
export async function nextSerial(client: KubeClient, call: CallOptions): Promise<Outcome<number>> {
  const policy = await client.get(policyKey, call);
  if (!policy.ok) return policy;
  const last = /"serial":(\d+)/.exec(string(record(policy.value?.data).move) ?? "")?.[1];
  return ok(Math.max(client.now(), Number(last ?? 0) + 1));
}

export interface MoveReport {
  readonly name: string;
  /** An action of move_step.py, "outside" for a member without a vote, or the request's state. */
  readonly step: string;
  readonly why: string;
}

/** Only reports about the request with that serial number. */
export const moveReports = (nodes: readonly KubeObject[], serial: number): readonly MoveReport[] =>
  nodes.flatMap((node) => {
    const report = annotation(node, `${prefix}move`);
    if (number(report?.serial) !== serial) return [];
    return [{ name: node.metadata.name, step: string(report?.step) ?? "", why: string(report?.why) ?? "" }];
  });

/** The members of that place as Nodes. `nodes`: the cluster's own. */
export async function memberNodesOf(
  cluster: string,
  place: ControlPlanePlace,
  nodes: readonly KubeObject[],
  call: CallOptions,
): Promise<Outcome<readonly KubeObject[]>> {
  if (place.kind === "hosted") return readMemberNodes(place.management, call, namespaceOf(cluster, place));
  return ok(nodes.filter(({ metadata }) => Object.hasOwn(place.addresses, metadata.name)));
}
