import { setTimeout as delay } from "node:timers/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import { connect, type KubeClient } from "../../../../../../provider/clients/kube/client.js";
import { cordon, type DrainOptions, drain } from "../../../../../../provider/cluster/lifecycle/membership/drain.js";
import { issueTestClient } from "../../../../../support/fakes/kube/certificates.js";
import { type FakeCluster, fakeCluster } from "../../../../../support/fakes/kube/cluster.js";
import { testClock } from "../../../../../support/harness/clock.js";

let cluster: FakeCluster;
let client: KubeClient;
beforeEach(async () => {
  cluster = await fakeCluster();
  client = connect(cluster.access, { issue: issueTestClient });
  for (const name of ["n1", "n2"])
    cluster.store.put({ collection: "api/v1/nodes", apiVersion: "v1", kind: "Node", name }, { metadata: {}, spec: {} });
});
afterEach(async () => {
  await client.close();
  await cluster.close();
});

const run = (ms: number, over: Partial<DrainOptions> = {}) =>
  drain(client, {
    node: "n1",
    clock: testClock(0),
    deadline: ms,
    signal: new AbortController().signal,
    log: () => undefined,
    everyMs: 20,
    ...over,
  });
/** Evicted pods are replaced after a real delay, so the test clock must not reach the deadline first. */
const never = Number.POSITIVE_INFINITY;

it("moves pods and leaves those of daemon sets, mirrors and finished ones", async () => {
  cluster.workloads.pod("plain", "n1");
  cluster.workloads.pod("daemon", "n1", { ownerReferences: [{ kind: "DaemonSet", name: "d", controller: true }] });
  cluster.workloads.pod("mirror", "n1", { annotations: { "kubernetes.io/config.mirror": "x" } });
  cluster.workloads.pod("elsewhere", "n2");
  await cordon(client, "n1", true);
  expect(await run(never)).toEqual({ ok: true, value: { evicted: 1, left: [] } });
  expect(cluster.workloads.podsOn("n1").sort()).toEqual(["daemon", "mirror"]);
  expect(cluster.workloads.podsOn("n2")).toEqual(["elsewhere"]);
});

it.each([
  ["leaves CoreDNS on the only node", true, 1],
  ["moves CoreDNS if there is another node", false, 2],
])("%s", async (_, alone, evicted) => {
  if (alone) await client.delete({ apiVersion: "v1", kind: "Node", name: "n2" });
  cluster.workloads.pod("plain", "n1");
  cluster.store.put(
    { collection: "api/v1/pods", apiVersion: "v1", kind: "Pod", namespace: "kube-system", name: "coredns-1" },
    { metadata: { labels: { "k8s-app": "kube-dns" } }, spec: { nodeName: "n1" }, status: { phase: "Running" } },
  );
  expect(await run(never)).toEqual({ ok: true, value: { evicted, left: [] } });
});

it("never takes more than a budget allows, and waits for the replacement", async () => {
  cluster.workloads.deploy("web", 4);
  cluster.workloads.budget("web", "web", 3);
  // The first pods are ready; a replacement is not, until the drain has met the budget.
  for (const pod of cluster.store.list("api/v1/pods")) pod.status = { phase: "Running", startedAt: 0 };
  cluster.workloads.readyAfterMs = 3_600_000;
  await cordon(client, "n1", true);
  let leftWhenBlocked: number | undefined;
  const log = (message: string): void => {
    if (!message.includes("PodDisruptionBudget")) return;
    leftWhenBlocked ??= cluster.workloads.podsOn("n1").length;
    cluster.workloads.readyAfterMs = 0;
  };
  expect(await run(never, { log })).toMatchObject({ ok: true, value: { evicted: 2, left: [] } });
  expect(leftWhenBlocked).toBe(1);
  expect(cluster.workloads.podsOn("n2")).toHaveLength(4);
});

it("does not wait for an unreachable kubelet when its pods are overdue, and waits for one that reports", async () => {
  const now = new Date().toISOString();
  const status = (ready: string) => ({
    metadata: { annotations: { "honest-paas.dev/status": JSON.stringify({ at: now }) } },
    status: { conditions: [{ type: "Ready", status: ready }] },
  });
  const node = { collection: "api/v1/nodes", apiVersion: "v1", kind: "Node", name: "n1" };
  const pod = (secondsAgo: number) =>
    cluster.workloads.pod("stuck", "n1", { deletionTimestamp: new Date(Date.now() - secondsAgo * 1000).toISOString() });
  pod(120);
  cluster.store.put(node, status("False"));
  expect(await run(150)).toMatchObject({ ok: true, value: { left: ["default/stuck is shutting down"] } });
  cluster.store.put(node, status("Unknown"));
  expect(await run(never)).toEqual({ ok: true, value: { evicted: 0, left: [] } });
  pod(10);
  expect(await run(150)).toMatchObject({ ok: true, value: { left: ["default/stuck is shutting down"] } });
});

it("gives up in time and says which pods are left and why", async () => {
  cluster.workloads.deploy("web", 2);
  cluster.workloads.budget("web", "web", 2);
  await cordon(client, "n1", true);
  const outcome = await run(150);
  expect(outcome).toMatchObject({
    ok: true,
    value: { evicted: 0, left: [expect.stringMatching(/^default\/web-1 is kept by a PodDisruptionBudget/)] },
  });
});

it("reports once, before the deadline, that a budget blocks pods", async () => {
  cluster.workloads.deploy("web", 2);
  cluster.workloads.budget("web", "web", 2);
  await cordon(client, "n1", true);
  const told: string[] = [];
  const clock = testClock();
  const begun = clock.now();
  let after = 0;
  const onBlocked = async (pods: string) => {
    after = clock.now() - begun;
    told.push(pods);
  };
  await run(begun + 400, { clock, blockedMs: 100, onBlocked });
  expect(told).toEqual([expect.stringMatching(/^default\/web-1 is kept by a PodDisruptionBudget/)]);
  expect(after).toBe(100);
});

it("does not report a budget that blocks only briefly", async () => {
  cluster.workloads.deploy("web", 4);
  cluster.workloads.budget("web", "web", 3);
  cluster.workloads.readyAfterMs = 30;
  await cordon(client, "n1", true);
  const told: string[] = [];
  // Each poll advances the clock by 20 ms and lasts long enough for the replacement to become Ready.
  const clock = testClock();
  const sleep = async (ms: number) => {
    await delay(40);
    clock.advance(ms);
  };
  await run(never, { clock: { ...clock, sleep }, blockedMs: 1_000, onBlocked: async (pods) => void told.push(pods) });
  expect(told).toEqual([]);
});

it("fails when the API goes away for good", async () => {
  cluster.reachable = false;
  expect(await run(100)).toMatchObject({ ok: false, failure: { kind: "timeout", message: expect.stringContaining("draining n1") } });
});
