// Who a cluster is: uid of kube-system, a sentinel object, the birth number of etcd as its control planes say it. A cluster
// that was founded anew has other ones, whatever its name.
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import { configMap } from "../../../provider/clients/kube/object.js";
import type { Outcome } from "../../../provider/clients/kube/outcome.js";
import { eventually } from "./demo-project.js";

const sentinel = configMap("sentinel", "default");

function must<T>(answer: Outcome<T>): T {
  if (!answer.ok) throw new Error(answer.failure.message);
  return answer.value;
}

export async function identityOf(client: KubeClient): Promise<string> {
  const space = must(await client.get({ apiVersion: "v1", kind: "Namespace", name: "kube-system" }));
  const kept = must(await client.get(sentinel));
  const nodes = must(await client.list("v1", "Node"));
  const numbers = nodes
    .flatMap((node) => node.metadata.annotations?.["honest-paas.dev/etcd"] ?? [])
    .map((said) => (JSON.parse(said) as { number: number }).number);
  return JSON.stringify({ uid: space?.metadata.uid, sentinel: kept?.data, numbers: [...new Set(numbers)] });
}

/** Makes the sentinel. What it gives is what identityOf says as long as the cluster is the same. */
export async function markCluster(client: KubeClient): Promise<string> {
  const { name, namespace = "" } = sentinel;
  must(await client.create({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace }, data: { value: "kept" } }));
  return eventually("an agent says the birth number", 60, async () => {
    const now = await identityOf(client);
    return (JSON.parse(now) as { numbers: readonly number[] }).numbers.length === 1 ? now : undefined;
  });
}
