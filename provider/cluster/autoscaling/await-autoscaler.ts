// Waits until the autoscaling manager leads. It does not wait for the pod to be Ready, which also needs the autoscaler's image.
import { autoscalerName } from "../../clients/kube/autoscaler.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { statusAs } from "../../clients/kube/kinds.js";
import { managerLabel, managerLeaseKey, managerReport } from "../../clients/kube/manager.js";
import { systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { waitingReasons } from "../components/await-manager.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";

const limitMs = 180_000;

/** Returns why the pod does not work, or null. That is no failure: the cluster keeps the machines that it has. */
export async function awaitAutoscaler(client: KubeClient, options: OperationOptions): Promise<Outcome<string | null>> {
  const { signal } = options;
  const look = async () => {
    const deployment = await client.get(
      { apiVersion: "apps/v1", kind: "Deployment", namespace: systemNamespace, name: autoscalerName },
      { signal },
    );
    if (!deployment.ok) return deployment;
    const pods = await client.list("v1", "Pod", { namespace: systemNamespace, labelSelector: `${managerLabel}=${autoscalerName}`, signal });
    if (!pods.ok) return pods;
    const lease = await client.get(managerLeaseKey(autoscalerName), { signal });
    if (!lease.ok) return lease;
    const status = statusAs("Deployment", deployment.value);
    const isCurrent = status.observedGeneration === deployment.value?.metadata.generation && status.updatedReplicas === status.replicas;
    const { leader } = managerReport(lease.value, client.now());
    const leading = pods.value.filter(({ metadata }) => metadata.name === leader && metadata.deletionTimestamp === undefined);
    if (!isCurrent || leading.length === 0) return ok(notYet(waitingReasons(pods.value).join(", ") || "its manager is starting"));
    const stuck = waitingReasons(leading).filter((reason) => /(ErrImagePull|BackOff|InvalidImageName)$/.test(reason));
    return ok(
      done(stuck.length === 0 ? null : `the manager runs, but no group scales until its other container does (${stuck.join(", ")})`),
    );
  };
  const waited = await poll(look, waitOptions(options, `waiting for ${autoscalerName}`, limitMs));
  return !waited.ok && waited.failure.kind === "timeout" ? ok(waited.failure.message) : waited;
}
