// Shards on a bare API server. Claims come from the provider's own functions; nodes, pods and volumes are only objects.
import { hostedNamespace, memberLetters, memberSelector } from "../../../constructs/spec/hosted-names.js";
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import { type KubeObject, keyOf } from "../../../provider/clients/kube/object.js";
import { describeFailure, type Outcome } from "../../../provider/clients/kube/outcome.js";
import { claimSlot } from "../../../provider/cluster/hosted/shard/occupy.js";
import type { Claim, Tenant } from "../../../provider/cluster/hosted/shard/slots.js";
import { version } from "../../../provider/version.js";

/** No controller creates ServiceAccounts or removes the taint of a new Node, and the pods are sketches. */
export const bareShardFlags = ["--disable-admission-plugins=ServiceAccount,PodSecurity,TaintNodesByCondition"];

export async function succeeded<T>(call: Promise<Outcome<T>>): Promise<T> {
  const outcome = await call;
  if (!outcome.ok) throw new Error(describeFailure(outcome.failure));
  return outcome.value;
}

async function withStatus(client: KubeClient, object: KubeObject, status: object): Promise<KubeObject> {
  await succeeded(client.create(object));
  return succeeded(client.patch(keyOf(object), { status }, { subresource: "status" }));
}

export const addNode = (
  client: KubeClient,
  name: string,
  { memory = "16Gi", kubeletPort = 10_250, labels = {} } = {},
): Promise<KubeObject> =>
  withStatus(
    client,
    { apiVersion: "v1", kind: "Node", metadata: { name, labels } },
    {
      allocatable: { cpu: "32", memory, pods: "110" },
      conditions: [{ type: "Ready", status: "True" }],
      addresses: [{ type: "InternalIP", address: "127.0.0.1" }],
      daemonEndpoints: { kubeletEndpoint: { Port: kubeletPort } },
    },
  );

export const tenantOf = (shard: string, cluster: string, over: Partial<Tenant> = {}): Tenant => ({
  cluster,
  uid: `uid-${cluster}`,
  namespace: hostedNamespace(shard, cluster),
  account: cluster,
  size: "small",
  replicas: 1,
  version: "1.36.3",
  moving: false,
  portSet: 0,
  ...over,
});

export async function claim(client: KubeClient, shard: string, tenant: Tenant): Promise<Claim> {
  const claimed = await succeeded(claimSlot(client, shard, tenant, version, {}));
  if (claimed.refusal) throw new Error(`${tenant.cluster} was refused: ${claimed.refusal.kind}`);
  return claimed.claim;
}

export const apiServerStatus = (ready: boolean): object => ({
  containerStatuses: [{ name: "kube-apiserver", ready, restartCount: 0, image: "kube-apiserver", imageID: "" }],
});

/** Serving members with a volume of 2 GiB each. Returns their pods. */
export async function addMembers(client: KubeClient, { namespace, replicas }: Tenant, nodeName: string): Promise<readonly KubeObject[]> {
  const pods: KubeObject[] = [];
  for (const letter of memberLetters.slice(0, replicas)) {
    const volume = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { namespace, name: `etcd-member-${letter}-0` } };
    const size = { storage: "2Gi" };
    await withStatus(client, { ...volume, spec: { accessModes: ["ReadWriteOnce"], resources: { requests: size } } }, { capacity: size });
    const containers = [{ name: "kube-apiserver", image: "kube-apiserver", resources: { requests: { cpu: "100m", memory: "512Mi" } } }];
    const metadata = { namespace, name: `member-${letter}-0`, labels: memberSelector };
    pods.push(await withStatus(client, { apiVersion: "v1", kind: "Pod", metadata, spec: { nodeName, containers } }, apiServerStatus(true)));
  }
  return pods;
}
