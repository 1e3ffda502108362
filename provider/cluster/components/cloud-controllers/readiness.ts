// Waits until the cloud's controllers run, so that a wrong image or credential shows in the apply and not at the first Service or claim.
import type { KubeClient } from "../../../clients/kube/client.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import { systemNamespace } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { isRolledOut } from "../await-manager.js";
import { daemonSetNames } from "./workload.js";

/** Enough to pull five images. */
const limitMs = 300_000;

/** null once each installed controller has an available pod of its current version; otherwise the reason for a warning. */
export async function awaitControllers(client: KubeClient, options: OperationOptions): Promise<Outcome<string | null>> {
  let reason = "the API server did not answer";
  const look = async () => {
    // Not the node plugin: a cluster may have no workers yet.
    for (const name of [daemonSetNames.loadBalancers, daemonSetNames.volumes]) {
      const found = await client.get(
        { apiVersion: "apps/v1", kind: "DaemonSet", name, namespace: systemNamespace },
        { signal: options.signal },
      );
      if (!found.ok) return found;
      if (!found.value) {
        // With a hosted control plane it is a Deployment.
        const key = { apiVersion: "apps/v1", kind: "Deployment", name, namespace: systemNamespace };
        const single = await client.get(key, { signal: options.signal });
        if (!single.ok) return single;
        if (!single.value || isRolledOut(single.value)) continue;
        reason = `${name} has no running pod of its current version; see kubectl -n ${systemNamespace} logs deployment/${name} --all-containers`;
        return ok(notYet(reason));
      }
      const status = statusAs("DaemonSet", found.value);
      const { observedGeneration = 0, desiredNumberScheduled = 0, updatedNumberScheduled = 0, numberAvailable = 0 } = status;
      const old = desiredNumberScheduled - updatedNumberScheduled;
      if (observedGeneration >= (found.value.metadata.generation ?? 1) && numberAvailable > old) continue;
      reason = `${name} has no running pod of its current version; see kubectl -n ${systemNamespace} logs daemonset/${name} --all-containers`;
      return ok(notYet(reason));
    }
    return ok(done(null));
  };
  const waited = await poll(look, waitOptions(options, "waiting for the cloud's controllers", limitMs));
  return !waited.ok && waited.failure.kind === "timeout" ? ok(reason) : waited;
}
