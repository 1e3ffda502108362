// The end of a drain: load balancers stop using the node, and its volumes are detached. Otherwise deleting the machine cuts connections
// that only pass through it, and Kubernetes waits six minutes before it attaches the volumes elsewhere.
import { excludeFromLoadBalancersLabel } from "../../../../constructs/blueprint/cloud-labels.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, node as nodeKey } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { readiness } from "../facts/node-status.js";
import { type OperationOptions, waitOptions } from "./operation.js";

/** The volume of a DaemonSet's pod is never detached, so callers stop waiting after this time. */
export const releaseLimitMs = 120_000;
/** For the controller to update its load balancers, and for short requests to end. */
const balancerDelayMs = 10_000;

/** Any value but "false" excludes a node. This form tells the label from the user's own, and holds the time in seconds. */
const drainedAt = (node: KubeObject): number | undefined => {
  const [, seconds] = /^drained-(\d+)$/.exec(node.metadata.labels?.[excludeFromLoadBalancersLabel] ?? "") ?? [];
  return seconds === undefined ? undefined : Number(seconds) * 1000;
};

/** The labels of a merge patch that returns a drained node to the load balancers. */
export const undoRelease = (node: KubeObject | undefined): Readonly<Record<string, null>> =>
  node && drainedAt(node) !== undefined ? { [excludeFromLoadBalancersLabel]: null } : {};

/** Sets the label only after the evictions: while a budget blocks them, this may be the only node that serves. Returns when it was set. */
async function exclude(client: KubeClient, node: KubeObject, signal: AbortSignal): Promise<Outcome<number | undefined>> {
  const { name, labels = {} } = node.metadata;
  // Only a cluster with a cloud controller has the region label.
  if (labels[excludeFromLoadBalancersLabel] !== undefined || labels["topology.kubernetes.io/region"] === undefined)
    return ok(drainedAt(node));
  const services = await client.list("v1", "Service", { fieldSelector: "spec.type=LoadBalancer", signal });
  if (!services.ok || services.value.length === 0) return services.ok ? ok(undefined) : services;
  const now = client.now();
  const patch = { metadata: { labels: { [excludeFromLoadBalancersLabel]: `drained-${Math.ceil(now / 1000)}` } } };
  const patched = await client.patch(nodeKey(name), patch, { signal });
  if (patched.ok) return ok(now);
  return isNotFound(patched.failure) ? ok(undefined) : patched;
}

/** Call it repeatedly once the node has no pods left. Returns why its machine should not be deleted yet, or null. */
export async function checkRelease(client: KubeClient, name: string, signal: AbortSignal): Promise<Outcome<string | null>> {
  const found = await client.get(nodeKey(name), { signal });
  if (!found.ok) return found;
  // A node that is down serves nothing and unmounts nothing.
  if (!found.value || !readiness(found.value).ready) return ok(null);
  const since = await exclude(client, found.value, signal);
  if (!since.ok) return since;
  const { volumesAttached = [] } = statusAs("Node", found.value);
  if (volumesAttached.length > 0)
    return ok(`volumes are still attached: ${volumesAttached.map(({ name }) => name.replace(/.*\^/, "")).join(", ")}`);
  return ok(since.value !== undefined && client.now() - since.value < balancerDelayMs ? "load balancers are removing it" : null);
}

/** The wait only avoids disruption, so it ends without an error at its limit. */
export async function awaitRelease(client: KubeClient, name: string, options: OperationOptions): Promise<Outcome<void>> {
  const look = async () => {
    const reason = await checkRelease(client, name, options.signal);
    if (!reason.ok) return reason;
    return ok(reason.value === null ? done(undefined) : notYet(reason.value));
  };
  const waited = await poll(look, waitOptions(options, `releasing ${name}`, releaseLimitMs));
  if (waited.ok || waited.failure.kind !== "timeout") return waited;
  options.log(`${waited.failure.message}; continuing`);
  return ok(undefined);
}

/** After a removal has failed. */
export async function returnToBalancers(client: KubeClient, name: string, signal: AbortSignal): Promise<Outcome<unknown>> {
  const found = await client.get(nodeKey(name), { signal });
  if (!found.ok) return found;
  const labels = undoRelease(found.value);
  return Object.keys(labels).length === 0 ? found : client.patch(nodeKey(name), { metadata: { labels } }, { signal });
}
