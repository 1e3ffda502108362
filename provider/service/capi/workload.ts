// Access to a workload cluster: the kubeconfig Secret that Cluster API reads, and the provider's own client.
import { createHash } from "node:crypto";
import { clientOver, type KubeClient } from "../../clients/kube/client.js";
import { secret } from "../../clients/kube/object.js";
import { credentialTransport } from "../../manager/account.js";
import type { Eks, EksCluster } from "./eks.js";
import { type ControlPlane, clusterNameLabel } from "./objects.js";
import { must, type Pass } from "./pass.js";

/** Every API server's certificate has this name, but not an address that the cloud assigned. */
const serverName = "kubernetes";
const issuedAnnotation = "honest-paas.dev/issued";
const serverAnnotation = "honest-paas.dev/server";
/** A third of the token's validity. */
const renewMs = 300_000;

export async function withWorkload<T>(eks: Eks, cluster: EksCluster, work: (client: KubeClient) => Promise<T>): Promise<T> {
  const credentials = { ca: atob(cluster.certificateAuthority?.data ?? ""), servername: serverName, token: await eks.token(cluster.name) };
  const endpoint = String(cluster.endpoint);
  const client = clientOver(
    credentialTransport(endpoint, () => credentials),
    endpoint,
  );
  return work(client).finally(() => client.close());
}

/** `name`: that of Cluster API's Cluster. The garbage collector deletes the Secret with the control plane. */
export async function renewKubeconfig(
  { client, signal, now }: Pass,
  eks: Eks,
  plane: ControlPlane,
  name: string,
  found: EksCluster,
): Promise<void> {
  const key = secret(`${name}-kubeconfig`, plane.metadata.namespace);
  const cluster = { server: found.endpoint, "tls-server-name": serverName, "certificate-authority-data": found.certificateAuthority?.data };
  const server = createHash("sha256").update(JSON.stringify(cluster)).digest("hex").slice(0, 16);
  const noted = must(await client.get(key, { signal }), `read the Secret ${key.name}`)?.metadata.annotations ?? {};
  if (noted[serverAnnotation] === server && Math.abs(now - Date.parse(noted[issuedAnnotation] ?? "")) < renewMs) return;
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": name,
    clusters: [{ name, cluster }],
    users: [{ name, user: { token: await eks.token(found.name) } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  };
  const owner = { apiVersion: plane.apiVersion, kind: plane.kind, name: plane.metadata.name, uid: plane.metadata.uid, controller: true };
  const metadata = {
    name: key.name,
    namespace: String(key.namespace),
    labels: { [clusterNameLabel]: name },
    ownerReferences: [owner],
    annotations: { [issuedAnnotation]: new Date(now).toISOString(), [serverAnnotation]: server },
  };
  const data = { value: Buffer.from(JSON.stringify(kubeconfig)).toString("base64") };
  must(
    await client.apply({ apiVersion: "v1", kind: "Secret", type: "cluster.x-k8s.io/secret", metadata, data }, { signal }),
    `write the Secret ${key.name}`,
  );
}
