// A machine that rejoins during a CA rotation, against a fake API.
import { afterEach, beforeEach, expect, it } from "vitest";
import { connect, type KubeClient } from "../../../../../../provider/clients/kube/client.js";
import { awaitRotationSync } from "../../../../../../provider/cluster/lifecycle/membership/rotation-sync.js";
import { issueTestClient } from "../../../../../support/fakes/kube/certificates.js";
import { type FakeCluster, fakeCluster } from "../../../../../support/fakes/kube/cluster.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";
import { testClock } from "../../../../../support/harness/clock.js";

const name = "demo-cp-c";
let cluster: FakeCluster;
let client: KubeClient;

beforeEach(async () => {
  cluster = await fakeCluster();
  client = connect(cluster.access, { issue: issueTestClient });
});
afterEach(async () => {
  await client.close();
  await cluster.close();
});

const says = (trust: object | null): void => {
  const annotations = trust === null ? {} : { "honest-paas.dev/trust": JSON.stringify(trust) };
  cluster.store.put({ collection: "api/v1/nodes", apiVersion: "v1", kind: "Node", name }, kubeNode(name, { annotations }));
};
const rotation = { number: 1, state: "promote", document: true };
const waiting = (log: string[], ms = 10_000) => ({
  clock: testClock(0),
  deadline: ms,
  signal: new AbortController().signal,
  everyMs: 20,
  log: (text: string) => void log.push(text),
});

it("goes on at once where nothing ever rotated, and where the node is there", async () => {
  const log: string[] = [];
  for (const trust of [null, { ...rotation, waits: null }]) {
    says(trust);
    expect(await awaitRotationSync(client, name, waiting(log))).toMatchObject({ ok: true });
  }
  expect(log).toEqual([]);
});

it("waits for a kubelet that is restarting, so that it does not block the next rotation step", async () => {
  const told: string[] = [];
  says({ ...rotation, waits: "kubelet to be renewed or started anew" });
  // it is there a moment after it was found not to be
  const progress = (text: string) => {
    told.push(text);
    says({ ...rotation, waits: null });
  };
  expect(await awaitRotationSync(client, name, { ...waiting([]), log: progress })).toMatchObject({ ok: true });
  expect(told).toEqual(["waiting for demo-cp-c to catch up with the CA rotation: kubelet to be renewed or started anew"]);
});

it("does not fail a join for it: the node serves", async () => {
  says({ ...rotation, waits: "kubelet to be renewed or started anew" });
  expect(await awaitRotationSync(client, name, waiting([], 60))).toMatchObject({ ok: true });
});
