import { beforeEach, expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import {
  type NodeRequest,
  requestOfAgents,
  requestSnapshot,
  shutdownReply,
  withdrawRequest,
  withdrawSnapshotRequest,
} from "../../../../../provider/clients/kube/requests.js";
import type { FakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { connectedCluster } from "../../../../support/fakes/kube/connected-cluster.js";
import { kubeNode } from "../../../../support/fixtures/kube-node.js";

let cluster: FakeCluster;
let client: KubeClient;
beforeEach(async () => {
  const made = await connectedCluster();
  ({ cluster, client } = made);
  return made.close;
});

const request = (over: Partial<NodeRequest> = {}): NodeRequest => ({ do: "retire", machineId: "i-1", memberId: "a1", at: "t1", ...over });
const data = () => cluster.object("api/v1/configmaps", "honest-paas-requests", "kube-system")?.data;

it("stands beside those about other nodes, and goes alone", async () => {
  expect(
    (await Promise.all([requestOfAgents(client, "a", request()), requestOfAgents(client, "b", request({ do: "leave" }))])).map((o) => o.ok),
  ).toEqual([true, true]);
  expect(data()).toEqual({
    a: '{"do":"retire","machine_id":"i-1","member_id":"a1","at":"t1"}',
    b: '{"do":"leave","machine_id":"i-1","member_id":"a1","at":"t1"}',
  });
  await requestOfAgents(client, "a", request({ at: "t2" }));
  expect(await withdrawRequest(client, "b")).toMatchObject({ ok: true });
  expect(data()).toEqual({ a: '{"do":"retire","machine_id":"i-1","member_id":"a1","at":"t2"}' });
});

it("one for a snapshot stands beside them under no node's name", async () => {
  await requestOfAgents(client, "a", request());
  await requestSnapshot(client, "a", "t2");
  expect(data()).toMatchObject({ _snapshot: '{"do":"snapshot","node":"a","at":"t2"}' });
  await withdrawSnapshotRequest(client);
  expect(Object.keys(data() as object)).toEqual(["a"]);
});

it("is withdrawn even if it was never made", async () => {
  expect(await withdrawRequest(client, "a")).toEqual({ ok: true, value: undefined });
});

it("tells an API that does not answer from one that has none", async () => {
  cluster.reachable = false;
  expect(await withdrawRequest(client, "a")).toMatchObject({ ok: false, failure: { kind: "unreachable" } });
});

it.each([
  [undefined, null],
  ["no json", null],
  ["null", null],
  ['{"at":7}', null],
  ['{"at":"t1"}', { at: "t1", problems: [] }],
  ['{"at":"t1","problems":["umount: busy",7]}', { at: "t1", problems: ["umount: busy"] }],
])("reads the answer %j as %j", (text, answer) => {
  expect(shutdownReply(kubeNode("a", text === undefined ? {} : { annotations: { "honest-paas.dev/retired": text } }))).toEqual(answer);
});
