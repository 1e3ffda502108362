// Prepares a cluster's deletion: marks it as torn down, which stops autoscaling and lets nodes be removed without preflight checks, and makes
// Kubernetes delete the cloud resources that it created. Elastic machines go afterwards, with their honest_machine_pool, because the
// volumes' pods may run on them. Best effort: an unreachable API must not block the deletion.
import type { KubeClient } from "../../clients/kube/client.js";
import { readMarker, writeMarker } from "../../clients/kube/marker.js";
import type { Failure } from "../../clients/kube/outcome.js";
import type { OperationOptions } from "../lifecycle/membership/operation.js";
import { deleteServices } from "./teardown-services.js";
import { deleteVolumes } from "./teardown-volumes.js";

export interface TeardownOptions extends OperationOptions {
  readonly volumes: "keep" | "delete";
}

/** Returns undefined on success, otherwise the failed step and the cause. */
export async function teardown(
  client: KubeClient,
  options: TeardownOptions,
): Promise<{ readonly failure: Failure; readonly step: string } | undefined> {
  const { signal } = options;
  const marker = await readMarker(client, { signal, timeoutMs: 5_000 });
  if (!marker.ok) return { failure: marker.failure, step: "reading the cluster" };
  const marked = await writeMarker(client, { ...marker.value, tornDown: true }, { signal });
  if (!marked.ok) return { failure: marked.failure, step: "marking the cluster as torn down" };
  // A cluster that was never ready has no workloads.
  if (!marker.value.complete) return undefined;
  const balancers = await deleteServices(client, options);
  if (!balancers.ok) return { failure: balancers.failure, step: "deleting the load balancers that Kubernetes created" };
  if (options.volumes === "delete") {
    const volumes = await deleteVolumes(client, options);
    if (!volumes.ok) return { failure: volumes.failure, step: "deleting the volumes that Kubernetes created" };
  }
  return undefined;
}
