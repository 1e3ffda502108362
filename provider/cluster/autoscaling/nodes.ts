// Takes the Node of an elastic machine out of the cluster.
import { writeAddresses } from "../../clients/kube/bootstrap-tokens.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { type KubeObject, node as nodeKey } from "../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../clients/kube/outcome.js";
import { drainingAnnotation, isUnschedulable } from "../lifecycle/facts/node-status.js";

/** Cordons the Node. Without the annotation, an agent that finds its Node deleted registers it again. */
export async function markDraining(client: KubeClient, node: KubeObject, signal: AbortSignal): Promise<Outcome<unknown>> {
  if (isUnschedulable(node) && node.metadata.annotations?.[drainingAnnotation] !== undefined) return ok(undefined);
  const patch = { metadata: { annotations: { [drainingAnnotation]: "elastic" } }, spec: { unschedulable: true } };
  const patched = await client.patch(nodeKey(node.metadata.name), patch, { signal });
  return patched.ok || !isNotFound(patched.failure) ? patched : ok(undefined);
}

export const returnToService = (client: KubeClient, name: string, signal: AbortSignal): Promise<Outcome<unknown>> =>
  client.patch(nodeKey(name), { metadata: { annotations: { [drainingAnnotation]: null } }, spec: { unschedulable: null } }, { signal });

export async function deleteNode(client: KubeClient, name: string, signal: AbortSignal): Promise<Outcome<unknown>> {
  const deleted = await client.delete(nodeKey(name), { signal });
  return deleted.ok ? writeAddresses(client, { [name]: null }, { signal }) : deleted;
}
