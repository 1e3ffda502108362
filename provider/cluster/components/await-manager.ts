// Waits until the current revision of a manager leads.
import type { KubeClient } from "../../clients/kube/client.js";
import { statusAs } from "../../clients/kube/kinds.js";
import { managerLabel, managerLeaseKey, managerReport } from "../../clients/kube/manager.js";
import { type KubeObject, systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";

const limitMs = 180_000;

/** Why the pods' containers do not run, such as "manager: ImagePullBackOff". */
export const waitingReasons = (pods: readonly KubeObject[]): readonly string[] => [
  ...new Set(
    pods
      .flatMap((pod) => statusAs("Pod", pod).containerStatuses ?? [])
      .flatMap(({ name, state }) => (state?.waiting ? [`${name}: ${state.waiting.reason ?? "waiting"}`] : [])),
  ),
];

export function isRolledOut(deployment: KubeObject | undefined): boolean {
  const status = statusAs("Deployment", deployment);
  const current = status.observedGeneration === deployment?.metadata.generation && status.updatedReplicas === status.replicas;
  return current && (status.availableReplicas ?? 0) > 0;
}

/** Returns why it does not lead after three minutes, or null. That is no failure: the cluster works without it. */
export async function awaitManager(client: KubeClient, name: string, options: OperationOptions): Promise<Outcome<string | null>> {
  const { signal } = options;
  const look = async () => {
    const deployment = await client.get({ apiVersion: "apps/v1", kind: "Deployment", namespace: systemNamespace, name }, { signal });
    if (!deployment.ok) return deployment;
    const pods = await client.list("v1", "Pod", { namespace: systemNamespace, labelSelector: `${managerLabel}=${name}`, signal });
    if (!pods.ok) return pods;
    if (!isRolledOut(deployment.value)) return ok(notYet(waitingReasons(pods.value).join(", ") || "its pods are starting"));
    const lease = await client.get(managerLeaseKey(name), { signal });
    if (!lease.ok) return lease;
    const { leader } = managerReport(lease.value, client.now());
    const leads = pods.value.some(({ metadata }) => metadata.name === leader && metadata.deletionTimestamp === undefined);
    return ok(leads ? done(null) : notYet("no replica holds its Lease"));
  };
  const waited = await poll(look, waitOptions(options, `waiting for ${name}`, limitMs));
  return !waited.ok && waited.failure.kind === "timeout" ? ok(waited.failure.message) : waited;
}
