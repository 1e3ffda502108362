// Deploys the test workload while Terraform still waits for the cluster's DNS, so that both start at the same time.
import { type Clock, systemClock } from "../../base/clock.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { systemNamespace } from "../../clients/kube/object.js";
import { manifests } from "./workload.js";

const intervalMs = 300;
/** honest_barrier creates it when every node can run pods, so the replicas are spread over all workers. */
const coreDns = { apiVersion: "apps/v1", kind: "Deployment", namespace: systemNamespace, name: "coredns" };

export interface EarlyWorkload {
  /** Undefined until the state has the cluster's credentials. */
  readonly connect: () => Promise<KubeClient | undefined>;
  readonly image: string;
  readonly clock?: Clock;
}

async function deploy({ connect, image, clock = systemClock }: EarlyWorkload, signal: AbortSignal): Promise<void> {
  let client: KubeClient | undefined;
  try {
    for (; !signal.aborted; await clock.sleep(intervalMs, signal)) {
      client ??= await connect();
      const found = await client?.get(coreDns, { signal, timeoutMs: 2_000 });
      if (!client || !found?.ok || !found.value) continue;
      for (const manifest of manifests(image)) await client.apply(manifest, { signal });
      return;
    }
  } finally {
    await client?.close();
  }
}

/** Failures of the deployment are not reported: the workload stage applies the same objects and reports them. */
export async function withEarlyWorkload<T>(early: EarlyWorkload, work: () => Promise<T>): Promise<T> {
  const stop = new AbortController();
  const deployed = Promise.allSettled([deploy(early, stop.signal)]);
  try {
    return await work();
  } finally {
    stop.abort();
    await deployed;
  }
}
