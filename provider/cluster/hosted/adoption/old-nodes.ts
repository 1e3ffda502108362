// The old nodes of an adopted cluster: prepared before the control plane moves, drained and removed after node groups have joined.
import type { KubeClient } from "../../../clients/kube/client.js";
import { readMarker } from "../../../clients/kube/marker.js";
import { type KubeObject, keyOf, systemNamespace } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { isControlPlane, isUnschedulable, poolLabel, readiness } from "../../lifecycle/facts/node-status.js";
import { cordon, drain } from "../../lifecycle/membership/drain.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { adoptedLabel, adoptionAnnotation, adoptionKeys } from "./objects.js";

const isOld = ({ metadata }: KubeObject): boolean => metadata.labels?.[adoptedLabel] !== undefined;
const namesOf = (nodes: readonly KubeObject[]): readonly string[] => nodes.map(({ metadata }) => metadata.name);

/** Runs the calls in order, and each again while its failure is transient. */
async function inOrder(
  what: string,
  calls: readonly (() => Promise<Outcome<unknown>>)[],
  options: OperationOptions,
): Promise<Outcome<null>> {
  for (const call of calls) {
    const result = await poll(async () => call().then((answer) => (answer.ok ? ok(done(null)) : answer)), waitOptions(options, what));
    if (!result.ok) return result;
  }
  return ok(null);
}

/** Returns the nodes' names once the DaemonSet reports from each. */
export async function prepareOldNodes(
  client: KubeClient,
  objects: readonly KubeObject[],
  options: OperationOptions,
): Promise<Outcome<readonly string[]>> {
  const call = { signal: options.signal };
  const listed = await client.list("v1", "Node", call);
  if (!listed.ok) return listed;
  const old = listed.value.filter(({ metadata }) => metadata.labels?.[poolLabel] === undefined);
  const label = (node: KubeObject) => () => client.patch(keyOf(node), { metadata: { labels: { [adoptedLabel]: "true" } } }, call);
  const applied = await inOrder(
    "preparing the old nodes",
    [...old.map(label), ...objects.map((one) => () => client.apply(one, call))],
    options,
  );
  if (!applied.ok) return applied;
  const look = async () => {
    const nodes = await client.list("v1", "Node", { ...call, labelSelector: adoptedLabel });
    if (!nodes.ok) return nodes;
    const [late] = nodes.value.filter(({ metadata }) => metadata.annotations?.[adoptionAnnotation] !== "ready");
    if (late === undefined) return ok(done(namesOf(nodes.value)));
    const report =
      late.metadata.annotations?.[adoptionAnnotation] ?? "its pod of the DaemonSet kube-system/honest-paas-adoption has not reported";
    return ok(notYet(`${late.metadata.name}: ${report}`));
  };
  return poll(look, waitOptions(options, "waiting for the old nodes"));
}

export interface Standing {
  readonly old: readonly KubeObject[];
  /** The control plane has moved and the cluster stays, so the old nodes are to be drained. */
  readonly adopted: boolean;
  /** Whether a node of a node group could take pods. */
  readonly hasRoom: boolean;
}

export async function readStanding(client: KubeClient, signal: AbortSignal): Promise<Outcome<Standing>> {
  const [marker, nodes, servers] = await Promise.all([
    readMarker(client, { signal }),
    client.list("v1", "Node", { signal }),
    client.list("v1", "Pod", { signal, namespace: systemNamespace, labelSelector: "component=kube-apiserver" }),
  ]);
  if (!marker.ok) return marker;
  if (!nodes.ok) return nodes;
  if (!servers.ok) return servers;
  return ok({
    old: nodes.value.filter(isOld),
    // The mirror pod of an API server outlives a node that failed during the move.
    adopted: !marker.value.tornDown && (marker.value.complete || servers.value.length === 0),
    hasRoom: nodes.value.some((node) => !isOld(node) && readiness(node).ready && !isUnschedulable(node)),
  });
}

/** Returns the pods that could not be evicted; no Node is deleted then. Control plane nodes go last: kubelets reach the API through them. */
export async function retireOldNodes(
  client: KubeClient,
  old: readonly KubeObject[],
  options: OperationOptions,
): Promise<Outcome<readonly string[]>> {
  const names = [...namesOf(old.filter((node) => !isControlPlane(node))), ...namesOf(old.filter(isControlPlane))];
  const cordoned = await inOrder(
    "cordoning the old nodes",
    names.map((name) => () => cordon(client, name, true, options.signal)),
    options,
  );
  if (!cordoned.ok) return cordoned;
  for (const node of names) {
    const drained = await drain(client, { ...options, node });
    if (!drained.ok) return drained;
    if (drained.value.left.length > 0) return ok(drained.value.left);
  }
  const deleted = await inOrder(
    "deleting the old Nodes",
    old.map((node) => () => client.delete(keyOf(node), { signal: options.signal })),
    options,
  );
  return deleted.ok ? ok([]) : deleted;
}

/** Takes out what `prepareOldNodes` added to the API. `kept`: the old nodes that still exist. */
export function removeAdoption(client: KubeClient, kept: readonly KubeObject[], options: OperationOptions): Promise<Outcome<null>> {
  const call = { signal: options.signal };
  const metadata = { labels: { [adoptedLabel]: null }, annotations: { [adoptionAnnotation]: null } };
  const calls = [
    ...adoptionKeys.map((key) => () => client.delete(key, call)),
    ...kept.map((node) => () => client.patch(keyOf(node), { metadata }, call)),
  ];
  return inOrder("removing the adoption's DaemonSet", calls, options);
}
