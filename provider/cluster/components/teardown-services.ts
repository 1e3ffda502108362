// Deletes every Service of type LoadBalancer and waits for its controller to delete the load balancer, which would otherwise be orphaned
// and keep the cloud from deleting the cluster's network.
import type { KubeClient } from "../../clients/kube/client.js";
import { specAs } from "../../clients/kube/kinds.js";
import { describeKey, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import { applyPolicy, teardownPolicy } from "./teardown-policy.js";

/** An operator or a GitOps controller would create the Service again. */
const policy = teardownPolicy({
  name: "honest-paas-teardown-services",
  resources: ["services"],
  allowed: "object.spec.type != 'LoadBalancer'",
  message: "the cluster is being destroyed and its load balancers deleted",
});

const isBalancer = (service: KubeObject): boolean => specAs("Service", service).type === "LoadBalancer";

export function deleteServices(client: KubeClient, options: OperationOptions): Promise<Outcome<void>> {
  const { signal } = options;
  let blocked = false;
  return poll(
    async () => {
      const services = await client.list("v1", "Service", { signal });
      if (!services.ok) return services;
      const left = services.value.filter(isBalancer);
      if (left.length === 0) return ok(done(undefined));
      const applied = blocked ? ok(undefined) : await applyPolicy(client, policy, signal);
      if (!applied.ok) return applied;
      blocked = true;
      for (const service of left.filter(({ metadata }) => metadata.deletionTimestamp === undefined)) {
        const gone = await client.delete(keyOf(service), { signal });
        if (!gone.ok) return gone;
      }
      const names = left.map((service) => describeKey(keyOf(service))).join(", ");
      return ok(notYet(`still there: ${names}. To leave a load balancer behind, remove the finalizers of its Service`));
    },
    waitOptions(options, "waiting for the deletion of every Service"),
  );
}
