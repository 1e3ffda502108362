// honest_move against a fake API, which serves as the cluster and as its management cluster. The test plays the agents.
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import { readLease } from "../../../../../provider/clients/kube/lease.js";
import { configMap, type ObjectKey } from "../../../../../provider/clients/kube/object.js";
import { moveConfigMap, setKeys, withdrawFromNodes } from "../../../../../provider/cluster/hosted/move/request.js";
import { honestMove } from "../../../../../provider/resources/move/resource.js";
import { fillDefaults } from "../../../../../provider/terraform/framework/plan.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { connectTo } from "../../../../support/clusters/skew-watcher.js";
import { type FakeCluster, fakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { kubeNode } from "../../../../support/fixtures/kube-node.js";
import { testClock } from "../../../../support/harness/clock.js";

const namespace = "hcp-eu-demo";
let api: FakeCluster;
let client: KubeClient;
/** What the agents do: whether a node connects, why the snapshot fails, and the last step that the new member reports. */
let agents: { connects: boolean; snapshotProblem: string | null; step: string };
let states: string[];

beforeAll(async () => {
  api = await fakeCluster();
  client = connectTo(api.access);
  await client.create({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
});
beforeEach(async () => {
  agents = { connects: true, snapshotProblem: null, step: "done" };
  states = [];
  await withdrawFromNodes(client, {});
});
afterAll(async () => {
  await client.close();
  await api.close();
});

const dataOf = ({ name, namespace }: ObjectKey) => (api.object("api/v1/configmaps", name, namespace)?.data ?? {}) as Record<string, string>;
const requests = () => [dataOf(configMap("honest-paas-policy")).move, dataOf(configMap(moveConfigMap, namespace)).request];
const holder = () => readLease(client).then((lease) => (lease.ok ? (lease.value?.holder ?? null) : lease));

async function report(): Promise<void> {
  const { serial, state } = JSON.parse(requests()[0] ?? "{}");
  if (state && states.at(-1) !== state) states.push(state);
  const move = {
    "honest-paas.dev/move": JSON.stringify({ serial, step: state === "moving" ? agents.step : state, why: "the learner is slow" }),
  };
  const { at } = JSON.parse(dataOf(configMap("honest-paas-requests"))._snapshot ?? "{}");
  const annotations = {
    "honest-paas.dev/move": JSON.stringify({ serial, step: state }),
    "honest-paas.dev/konnectivity": JSON.stringify({ 8132: agents.connects }),
    "honest-paas.dev/snapshots": JSON.stringify({ asked: { at, problem: agents.snapshotProblem } }),
  };
  const node = kubeNode("demo-cp-a", { annotations, etcd: { at: Date.now(), members: [{ name: "demo-cp-a", answers: true }] } });
  await client.delete({ apiVersion: "v1", kind: "Node", name: "demo-cp-a" });
  await client.create(node);
  await setKeys(client, configMap("reports", namespace), { "demo-eu-a": JSON.stringify({ annotations: move }) }, {});
}

const config = (over: ObjectValue = {}): ObjectValue =>
  fillDefaults(honestMove.schema.attributes, {
    cluster: "demo",
    version: "1.36.3",
    endpoint_name: "api.demo.honest.internal",
    endpoint_address: "10.98.0.10",
    access: { ...api.access },
    timeouts: { create: "8s" },
    from: { kind: "dedicated", addresses: { "demo-cp-a": "10.98.0.11" } },
    to: { kind: "hosted", shard: "eu", replicas: 1, port_set: 0, access: { ...api.access } },
    ...over,
  });

async function create() {
  const clock = testClock();
  const context = testContext({ clock: { ...clock, sleep: (ms, signal) => report().then(() => clock.sleep(ms, signal)) } });
  const { planned } = (await honestMove.plan?.({ prior: null, config: config(), proposed: config(), private: {} }, context)) ?? {};
  const response = await honestMove.create({ prior: null, config: config(), planned: planned ?? {}, private: {} }, context);
  return { ...response, planned, said: (response.diagnostics ?? []).map(({ code, detail }) => `${code}: ${detail}`).join() };
}

const remove = (prior: ObjectValue | null) => honestMove.delete({ prior: prior ?? {}, private: { how: "leave" } }, testContext());

it("prepares, moves and ends as planned, and its delete withdraws the request", async () => {
  const { state, planned, said } = await create();
  expect([said, state, states]).toEqual(["", planned, ["preparing", "moving"]]);
  expect(requests().map((text) => JSON.parse(text ?? ""))).toMatchObject(
    Array(2).fill({ state: "done", to: [{ name: "demo-eu-a", peer_url: `https://member-a.${namespace}.svc:2390` }] }),
  );
  expect(await holder()).toBe("migrated/shard/eu");
  expect(await remove(state)).toMatchObject({ state: null, diagnostics: [] });
  expect([...requests(), await holder()]).toEqual([undefined, undefined, null]);
});

it.each([
  [{ connects: false }, "no node's konnectivity agent is connected to port 8132"],
  [{ snapshotProblem: "the disk is full" }, "cannot take an etcd snapshot: the disk is full"],
])("leaves nothing behind after %j", async (fault, words) => {
  Object.assign(agents, fault);
  const { state, said } = await create();
  expect(said).toMatch(new RegExp(`^move-refused: .*${words}`));
  expect([state, ...requests(), await holder()]).toEqual([null, undefined, undefined, null]);
});

it("refuses its delete while the move is unfinished, and the next create continues without the checks", async () => {
  agents.step = "wait";
  const { state, said } = await create();
  expect(said).toMatch(/^move-unfinished: .*the learner is slow/);
  expect(await remove(state)).toMatchObject({ state, diagnostics: [{ code: "move-unfinished" }] });
  api.reachable = false;
  expect(await remove(state)).toMatchObject({ state, diagnostics: [{ code: "move-unfinished" }] });
  api.reachable = true;
  Object.assign(agents, { step: "done", connects: false });
  expect((await create()).said).toBe("");
  expect(states).toEqual(["preparing", "moving"]);
});

it.each<[ObjectValue, string]>([
  [{ to: { kind: "adopted" } }, 'to.kind is "adopted"; it must be one of dedicated, hosted.'],
  [{ to: { kind: "hosted", shard: "eu" } }, 'to.replicas is required if to.kind is "hosted".'],
  [{ to: { kind: "dedicated", addresses: {} } }, "One of the two places must be hosted"],
  [{ from: { kind: "hosted", shard: "eu" } }, 'from.shard and to.shard are both "eu"'],
])("rejects %j", async (over, words) => {
  const problems = (await honestMove.validate?.({ config: config(over) }, testContext())) ?? [];
  expect(problems.map(({ detail }) => detail).join(" ")).toContain(words);
});
