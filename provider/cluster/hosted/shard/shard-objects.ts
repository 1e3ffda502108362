// The objects of a shard itself in the management cluster.

import { hostedLabels, priorityClassOf, shardNamespace } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { specAs } from "../../../clients/kube/kinds.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { type ShardSettings, settingsObject } from "./settings.js";

/** In the order of their creation. The settings come last, because they open the shard. */
export function shardObjects(settings: ShardSettings): readonly Manifest[] {
  const labels = { [hostedLabels.shard]: settings.name };
  return [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: shardNamespace(settings.name), labels } },
    {
      apiVersion: "scheduling.k8s.io/v1",
      kind: "PriorityClass",
      metadata: { name: priorityClassOf(settings.name), labels },
      // Above ordinary workloads and below the system's classes. A new cluster must never evict a running one's member.
      value: 1_000_000,
      preemptionPolicy: "Never",
      description: "Members of hosted control planes",
    },
    settingsObject(settings),
  ];
}

/** The port on which pods reach the management cluster's API servers, after the Service's address was translated. */
export async function readApiPort(client: KubeClient, call: CallOptions): Promise<Outcome<number>> {
  const found = await client.get({ apiVersion: "v1", kind: "Service", namespace: "default", name: "kubernetes" }, call);
  if (!found.ok) return found;
  const port = specAs("Service", found.value).ports?.[0]?.targetPort;
  return ok(typeof port === "number" ? port : 6443);
}

/** Why the cluster cannot give members their volumes; null if it can. */
export async function storageProblem(client: KubeClient, wanted: string | null, call: CallOptions): Promise<Outcome<string | null>> {
  const found = await client.list("storage.k8s.io/v1", "StorageClass", call);
  if (!found.ok) return found;
  const matches = ({ metadata }: KubeObject): boolean =>
    wanted === null ? metadata.annotations?.["storageclass.kubernetes.io/is-default-class"] === "true" : metadata.name === wanted;
  if (found.value.some(matches)) return ok(null);
  const names = found.value.map(({ metadata }) => metadata.name).join(", ") || "none";
  return ok(`the management cluster has no ${wanted === null ? "default StorageClass" : `StorageClass "${wanted}"`} (it has: ${names})`);
}
