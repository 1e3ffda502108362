// A fake cluster with a client of it, for tests of what is said to the Kubernetes API.
import { connect, type KubeClient } from "../../../../provider/clients/kube/client.js";
import { issueTestClient } from "./certificates.js";
import { type FakeCluster, fakeCluster } from "./cluster.js";

export interface Connected {
  readonly cluster: FakeCluster;
  readonly client: KubeClient;
  close(): Promise<void>;
}

export async function connectedCluster(): Promise<Connected> {
  const cluster = await fakeCluster();
  const client = connect(cluster.access, { issue: issueTestClient });
  return {
    cluster,
    client,
    async close() {
      await client.close();
      await cluster.close();
    },
  };
}
