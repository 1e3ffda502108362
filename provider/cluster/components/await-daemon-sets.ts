// Waits for the core DaemonSets before the first pods that need them. A node is Ready as soon as it has a CNI configuration, which is
// before kube-router has written the pod range into it. The kubelet retries a pod that failed in between only after 10 to 15 seconds.
import type { KubeClient } from "../../clients/kube/client.js";
import { statusAs } from "../../clients/kube/kinds.js";
import { type KubeObject, keyOf } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";

/** The wait only saves time, so it ends without an error. It never costs more than the retry that it avoids. */
const limitMs = 15_000;

/** Returns at once if `deployment` exists. `objects`: all core components. */
export async function awaitDaemonSets(
  client: KubeClient,
  objects: readonly KubeObject[],
  deployment: KubeObject,
  options: OperationOptions,
): Promise<Outcome<void>> {
  const { signal } = options;
  const existing = await client.get(keyOf(deployment), { signal });
  if (!existing.ok) return existing;
  if (existing.value) return ok(undefined);
  const look = async () => {
    for (const daemonSet of objects.filter(({ kind }) => kind === "DaemonSet")) {
      const found = await client.get(keyOf(daemonSet), { signal });
      if (!found.ok) return found;
      const { desiredNumberScheduled = 0, numberReady = 0 } = statusAs("DaemonSet", found.value);
      if (numberReady < desiredNumberScheduled)
        return ok(notYet(`${daemonSet.metadata.name} runs on ${numberReady} of ${desiredNumberScheduled} nodes`));
    }
    return ok(done(undefined));
  };
  const waited = await poll(look, waitOptions(options, "waiting for the pod network", limitMs));
  return !waited.ok && waited.failure.kind === "timeout" ? ok(undefined) : waited;
}
