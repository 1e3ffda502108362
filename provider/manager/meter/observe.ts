// One observation of every cluster of a shard: four lists and one request to each kubelet, however many clusters there are.
// All of it comes from the management cluster, so nothing that a tenant can write changes a bill.
import { memberSelector } from "../../../constructs/spec/hosted-names.js";
import { isRecord } from "../../base/json.js";
import { inParallel } from "../../base/parallel.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { statusAs } from "../../clients/kube/kinds.js";
import { configMap, type KubeObject } from "../../clients/kube/object.js";
import { parseQuantity } from "../../clients/kube/quantity.js";
import { moveConfigMap } from "../../cluster/hosted/move/request.js";
import { groupBy, nodeOf, serves } from "../../cluster/hosted/shard/pods.js";
import { type Claim, listClaims } from "../../cluster/hosted/shard/slots.js";
import type { Observation, Sample } from "./accrue.js";
import { orThrow } from "./close.js";
import type { NodeSamples, ReadKubelet } from "./kubelet.js";

/** The agent and konnectivity are free. */
const pricedContainers = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

interface Source {
  readonly shard: string;
  readonly client: KubeClient;
  readonly readKubelet: ReadKubelet;
}

export interface ShardObservation {
  /** By cluster uid. */
  readonly clusters: ReadonlyMap<string, Observation>;
  /** A sentence for each kubelet that did not answer. */
  readonly unread: readonly string[];
}

const mibOf = (claim: KubeObject): number =>
  Math.floor(parseQuantity(statusAs("PersistentVolumeClaim", claim).capacity?.storage) / 2 ** 20);

const byNamespace = (objects: readonly KubeObject[]): ReturnType<typeof groupBy> =>
  groupBy(objects, ({ metadata }) => metadata.namespace ?? "");

/** control_plane.move may stay in a spec after the move has ended. */
async function isMoving(client: KubeClient, { moving, namespace }: Claim, signal: AbortSignal): Promise<boolean> {
  if (!moving) return false;
  const data = orThrow(await client.get(configMap(moveConfigMap, namespace), { signal }), `read the migration of ${namespace}`)?.data;
  return !(isRecord(data) && data.state === "done");
}

export async function observeShard({ shard, client, readKubelet }: Source, at: number, signal: AbortSignal): Promise<ShardObservation> {
  const list = async (kind: string, labelSelector = "") =>
    orThrow(await client.list("v1", kind, { labelSelector, signal, timeoutMs: 25_000 }), `list ${kind}s`);
  const claims = orThrow(await listClaims(client, shard, { signal }), "list the shard's clusters");
  if (claims.length === 0) return { clusters: new Map(), unread: [] };
  const selector = Object.entries(memberSelector).map((label) => label.join("="));
  const [pods, volumes, nodes] = await Promise.all([list("Pod", selector.join(",")), list("PersistentVolumeClaim"), list("Node")]);
  const podsIn = byNamespace(pods);
  const volumesIn = byNamespace(volumes);

  const used = new Set(claims.flatMap(({ namespace }) => podsIn(namespace).map(nodeOf)));
  const stats = new Map<string, NodeSamples>();
  const unread: string[] = [];
  const scraped = nodes.filter(({ metadata }) => used.has(metadata.name));
  await inParallel(scraped, 32, async (node) => {
    const found = await readKubelet(node, signal);
    if (found.ok) stats.set(node.metadata.name, found.value);
    else unread.push(`cannot read the kubelet of ${node.metadata.name}: ${found.failure.message}`);
  });

  const clusters = await inParallel(claims, 8, async (claim): Promise<Observation> => {
    const { uid, cluster, account, replicas, namespace } = claim;
    const members = podsIn(namespace);
    const samples: Record<string, Sample> = {};
    for (const pod of members) {
      const containers = Object.entries(stats.get(nodeOf(pod))?.get(pod.metadata.uid ?? "") ?? {});
      for (const [name, sample] of containers) if (pricedContainers.includes(name)) samples[`${pod.metadata.uid}/${name}`] = sample;
    }
    return {
      shard,
      uid,
      cluster,
      account,
      replicas,
      at,
      samples,
      free: !members.some(serves) || (await isMoving(client, claim, signal)),
      pods: members.map(({ metadata }) => metadata.uid ?? ""),
      complete: members.filter(serves).every(({ metadata }) => `${metadata.uid}/kube-apiserver` in samples),
      diskMib: volumesIn(namespace).reduce((sum, volume) => sum + mibOf(volume), 0),
    };
  });
  return { clusters: new Map(clusters.map((seen) => [seen.uid, seen])), unread };
}
