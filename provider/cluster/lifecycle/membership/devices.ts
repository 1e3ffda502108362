// A GPU node is in service only once its GPUs are allocatable. Until then, a rolling update must not drain the node that it replaces.
import type { KubeClient } from "../../../clients/kube/client.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, node as nodeKey, prefix } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "./operation.js";

/** On the DaemonSet of a device plugin: the node group that it serves, and the resource that it advertises. */
export const devicePluginLabel = `${prefix}device-plugin`;
export const resourceAnnotation = `${prefix}resource`;

export function allocatable(node: KubeObject, resource: string): number {
  const all = statusAs("Node", node).allocatable ?? {};
  // A quantity such as "1k" is positive too.
  return Object.hasOwn(all, resource) ? Number.parseFloat(all[resource] ?? "") || 0 : 0;
}

export interface DeviceNode {
  readonly nodeName: string;
  readonly pool: string;
  /** The extended resource, such as "nvidia.com/gpu". */
  readonly resource: string;
}

/** Returns at once if nothing advertises the resource yet: a group's first nodes come before its addon, which then waits for them. */
export function awaitDevices(client: KubeClient, node: DeviceNode, options: OperationOptions): Promise<Outcome<void>> {
  const { signal } = options;
  const look = async () => {
    const found = await client.get(nodeKey(node.nodeName), { signal });
    if (!found.ok) return found;
    if (found.value && allocatable(found.value, node.resource) > 0) return ok(done(undefined));
    const advertiser = await advertiserOf(client, node, signal);
    if (!advertiser.ok) return advertiser;
    return ok(
      advertiser.value === null ? done(undefined) : notYet(`no ${node.resource} is allocatable; check the pods of ${advertiser.value}`),
    );
  };
  return poll(look, waitOptions(options, `waiting for the GPUs of ${node.nodeName}`));
}

async function advertiserOf(client: KubeClient, { pool, resource }: DeviceNode, signal: AbortSignal): Promise<Outcome<string | null>> {
  const plugins = await client.list("apps/v1", "DaemonSet", { signal, labelSelector: `${devicePluginLabel}=${pool}` });
  if (!plugins.ok) return plugins;
  const plugin = plugins.value.find(({ metadata }) => metadata.annotations?.[resourceAnnotation] === resource);
  if (plugin) return ok(`DaemonSet ${plugin.metadata.namespace}/${plugin.metadata.name}`);
  const policies = await client.list("nvidia.com/v1", "ClusterPolicy", { signal });
  if (!policies.ok) return isNotFound(policies.failure) ? ok(null) : policies;
  return ok(policies.value.length > 0 ? "the GPU Operator" : null);
}
