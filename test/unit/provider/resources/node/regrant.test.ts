// A worker whose kubelet certificate expired while it was off, against a fake API.

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { writeMarker } from "../../../../../provider/clients/kube/marker.js";
import { join } from "../../../../../provider/cluster/lifecycle/membership/join.js";
import { readNode } from "../../../../../provider/resources/node/read.js";
import { nodeInput } from "../../../../../provider/resources/node/schema.js";
import { clusterClient } from "../../../../../provider/resources/shared/session.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { type FakeCluster, fakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { kubeNode } from "../../../../support/fixtures/kube-node.js";
import { partial } from "../../../../support/fixtures/values.js";
import { testClock } from "../../../../support/harness/clock.js";

let cluster: FakeCluster;
let state: ObjectValue;

beforeEach(async () => {
  cluster = await fakeCluster();
  state = {
    cluster: "demo",
    name: "demo-w-a-0",
    role: "worker",
    pool: "w",
    vm_id: "i-1",
    release: "r1",
    token_seed: "00",
    membership: "member",
    gen: "abcd",
    access: { ...cluster.access },
  };
  const client = clusterClient(testContext(), cluster.access);
  await writeMarker(client, { complete: true, tornDown: false, uid: "u", cni: "kube-router" }, {});
  await client.close();
});
afterEach(() => cluster.close());

const place = (ready: boolean, endsInSec: number, machineId = "i-1"): void => {
  const { nodeName } = nodeInput(partial(state));
  const items = { "kubelet-client": { not_after: new Date(Date.now() + endsInSec * 1000).toISOString() } };
  const look = {
    ready,
    machineId,
    agentAt: Date.now() - 600_000,
    annotations: { "honest-paas.dev/certificates": JSON.stringify({ items }) },
  };
  cluster.store.put({ collection: "api/v1/nodes", apiVersion: "v1", kind: "Node", name: nodeName }, kubeNode(nodeName, look));
};
const grants = () => cluster.store.list("api/v1/secrets", "kube-system").map(({ metadata }) => metadata.annotations);

describe("a membership", () => {
  it.each([
    ["locked out", false, -60, "i-1"],
    ["member", true, -60, "i-1"],
    ["member", false, 60, "i-1"],
    // the Node belongs to a replacement machine: the plan replaces it
    ["member", false, -60, "i-2"],
  ])("is %s (Ready %s, certificate expires in %d s, machine %s)", async (membership, ready, endsInSec, machineId) => {
    place(ready, endsInSec, machineId);
    const context = testContext();
    const read = await readNode(partial({ state, private: {} }), context);
    expect(read.state?.membership).toBe(membership);
    await clusterClient(context, cluster.access).close();
  });
});

describe("joining", () => {
  it.each([
    ["issues a new bootstrap token to a worker that is locked out", false, -60, 1],
    ["issues none to a worker whose certificate is valid", false, 60, 0],
  ])("%s", async (_, ready, endsInSec, count) => {
    place(ready, endsInSec);
    const client = clusterClient(testContext(), cluster.access);
    const clock = testClock();
    const options = { clock, deadline: clock.now() + 700, signal: new AbortController().signal, log: () => undefined, everyMs: 100 };
    const joined = await join(client, nodeInput(partial(state)), "abcd", options);
    expect(joined.ok).toBe(false);
    expect(grants()).toHaveLength(count);
    if (count)
      expect(grants()[0]).toMatchObject({
        "honest-paas.dev/node": nodeInput(partial(state)).nodeName,
        "honest-paas.dev/machine-id": "i-1",
      });
    await client.close();
  });
});
