// Whether a new node can join now, or must wait for the cluster's bootstrap or restore.
import type { KubeClient } from "../../../clients/kube/client.js";
import { readMarker } from "../../../clients/kube/marker.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, poll } from "../../../clients/kube/poll.js";
import { readFacts } from "../facts/read.js";
import type { Member } from "./member.js";
import { type OperationOptions, waitOptions } from "./operation.js";

/** Whether the running cluster is the restored one, not its predecessor. Workers have no restore number, so always true for them. */
export async function isRestored(client: KubeClient, node: Member): Promise<boolean> {
  if (node.role !== "control-plane") return true;
  const facts = await readFacts(client, AbortSignal.timeout(5_000));
  return facts.ok && (facts.value.number ?? 0) >= node.etcdNumber;
}

/**
 * Whether the cluster has become ready and is not being torn down. With `mustAnswer` it waits for the API. Otherwise an unreachable
 * API counts as "not bootstrapped yet"; if that is wrong, the installation of the core components, which runs last, detects it.
 */
export async function isClusterReady(
  client: KubeClient,
  cluster: string,
  options: OperationOptions & { readonly mustAnswer: boolean },
): Promise<Outcome<boolean>> {
  const read = async (): Promise<Outcome<boolean>> => {
    const marker = await readMarker(client, { signal: options.signal, timeoutMs: 5_000 });
    return marker.ok ? ok(marker.value.complete && !marker.value.tornDown) : marker;
  };
  if (!options.mustAnswer) {
    const seen = await read();
    return !seen.ok && seen.failure.kind === "unreachable" ? ok(false) : seen;
  }
  return poll(
    async () => {
      const seen = await read();
      return seen.ok ? ok(done(seen.value)) : seen;
    },
    waitOptions(options, `waiting for the API of cluster ${cluster}`),
  );
}
