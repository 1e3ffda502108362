// The manager's gRPC server, called by grpc-js over mutual TLS.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, it, onTestFinished } from "vitest";
import type { PoolDocument } from "../../../../../provider/cluster/autoscaling/document.js";
import { serveAutoscaler } from "../../../../../provider/manager/autoscaling/server.js";
import { createServerCertificate } from "../../../../../provider/terraform/protocol/certificate.js";
import { type AutoscalerClient, autoscalerClient } from "../../../../support/autoscaling/client.js";
import { poolDocument, revisionOf, Simulation } from "../../../../support/autoscaling/simulation.js";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("sockets");

async function served(size = 0, over: Partial<PoolDocument> = {}) {
  const world = await new Simulation().start(size, over);
  const folder = mkdtempSync(join(tmpdir(), "autoscaler-tls-"));
  const stop = new AbortController();
  const serve = () => serveAutoscaler(world.manager, folder, 0, stop.signal);
  const port = await serve();
  const [ca = "", cert = "", key = ""] = ["server.crt", "client.crt", "client.key"].map((file) => readFileSync(join(folder, file), "utf8"));
  const connect = (identity: object = { cert, key }, to = port) => {
    const client = autoscalerClient(to, { ca, ...identity });
    onTestFinished(() => client.close());
    return client;
  };
  onTestFinished(() => {
    stop.abort();
    rmSync(folder, { recursive: true });
  });
  return { world, client: connect(), connect, restart: async () => connect({ cert, key }, await serve()) };
}

it("accepts only the autoscaler's certificate, also after a restart", async () => {
  const { client, connect, restart } = await served();
  const other = createServerCertificate();
  for (const identity of [{}, { cert: other.certPem, key: other.keyPem }]) await expect(connect(identity).groups()).rejects.toThrow();
  expect(await client.groups()).toHaveLength(2);
  expect(await (await restart()).groups()).toHaveLength(2);
});

it("shows one group for each zone, which share the pool's maximum", async () => {
  const { client } = await served(2);
  await client.call("NodeGroupIncreaseSize", { id: "web/b", delta: 3 });
  expect(await client.groups()).toMatchObject([
    { id: "web/a", minSize: 0, maxSize: 3 },
    { id: "web/b", minSize: 0, maxSize: 4 },
  ]);
  expect(await client.targetSize("web/b")).toBe(3);
  await expect(client.call("NodeGroupIncreaseSize", { id: "web/a", delta: -1 })).rejects.toThrow("cannot add -1");
  await expect(client.targetSize("web/c")).rejects.toThrow("there is no node group");
  await expect(client.call("NodeGroupGetOptions", { id: "web/a" })).rejects.toMatchObject({ code: status.UNIMPLEMENTED });
});

const threeZones = Object.fromEntries(["a", "b", "c"].map((zone) => [zone, { labels: {}, template: {} }]));

/** One scale-up for more pods than fit. The autoscaler reads the maxima once, and then fills each zone that suits the pods, smallest first. */
async function burst(client: AutoscalerClient, zones: readonly string[]): Promise<readonly number[]> {
  const groups = await client.groups();
  const sizes = () => Promise.all(groups.map(({ id }) => client.targetSize(id)));
  const before = await sizes();
  const requests = groups.map(({ id, maxSize }, n) => ({ id, size: before[n] ?? 0, maxSize })).sort((a, b) => a.size - b.size);
  for (const { id, size, maxSize } of requests)
    if (maxSize > size && zones.some((zone) => id === `web/${zone}`))
      await client.call("NodeGroupIncreaseSize", { id, delta: maxSize - size });
  return sizes();
}

it.each([
  [0, 9, [3, 3, 3]],
  [0, 4, [2, 1, 1]],
  [0, 2, [1, 1, 0]],
  [1, 6, [2, 2, 2]],
  [1, 2, [1, 1, 0]],
])("spreads a burst over the zones without an error, from %i machines to a maximum of %i", async (size, maxSize, expected) => {
  const { client } = await served(size, { zones: threeZones, maxSize });
  expect(await burst(client, ["a", "b", "c"])).toEqual(expected);
});

it("lets one zone take all of the pool's room in a few scale-ups, for pods that are tied to it", async () => {
  const { client } = await served(0, { zones: threeZones, maxSize: 9 });
  for (let n = 0; n < 7; n++) await burst(client, ["c"]);
  expect(await client.groups()).toMatchObject([{ maxSize: 0 }, { maxSize: 0 }, { maxSize: 9 }]);
  expect(await client.targetSize("web/c")).toBe(9);
});

it("follows a machine from its request to its removal", async () => {
  const { world, client } = await served();
  await client.call("NodeGroupIncreaseSize", { id: "web/a", delta: 1 });
  expect(await client.instances("web/a")).toMatchObject([{ status: { instanceState: 2, errorInfo: null } }]);
  await world.run(3);
  expect(await client.instances("web/a")).toMatchObject([{ id: "honest://i-1", status: { instanceState: 1 } }]);
  const node = { name: world.nodes[0]?.metadata.name, providerID: "honest://i-1", labels: { tier: "web" }, annotations: { a: "b" } };
  expect(await client.call("NodeGroupForNode", { node })).toMatchObject({ nodeGroup: { id: "web/a" } });
  await expect(client.call("NodeGroupDecreaseTargetSize", { id: "web/a", delta: -1 })).rejects.toThrow("0 of its machines have no Node");
  await client.call("NodeGroupDeleteNodes", { id: "web/a", nodes: [node] });
  expect([await client.targetSize("web/a"), await client.instances("web/a")]).toMatchObject([0, [{ status: { instanceState: 3 } }]]);
  await world.run(4);
  expect([await client.instances("web/a"), world.cloud.existing]).toEqual([[], []]);
});

it("puts Terraform's workers in no group, and refuses to delete them", async () => {
  const { client } = await served(1);
  const node = { name: "demo-web-a-0-1a2b3", providerID: "honest://i-9" };
  expect(await client.call("NodeGroupForNode", { node })).toEqual({ nodeGroup: null });
  await expect(client.call("NodeGroupDeleteNodes", { id: "web/a", nodes: [node] })).rejects.toThrow("is not an elastic machine");
});

it("cancels a request that has no Node yet", async () => {
  const { world, client } = await served(1);
  await client.call("NodeGroupIncreaseSize", { id: "web/a", delta: 2 });
  await client.call("NodeGroupDecreaseTargetSize", { id: "web/a", delta: -1 });
  await world.run(3);
  expect(world.cloud.created).toHaveLength(2);
});

it.each([false, true])("tries the instance types in order, then reports no capacity (reported late: %s)", async (failsLate) => {
  const { world, client } = await served(0, { revision: revisionOf("r1", { instanceTypes: ["2x4096", "4x8192"] }) });
  world.cloud.failsLate = failsLate;
  world.cloud.soldOut.add("2x4096");
  await client.call("NodeGroupIncreaseSize", { id: "web/a", delta: 1 });
  await world.run(6);
  expect(world.cloud.existing).toMatchObject([{ instanceType: "4x8192", state: "running" }]);

  world.cloud.soldOut.add("4x8192");
  await client.call("NodeGroupIncreaseSize", { id: "web/b", delta: 1 });
  await world.run(6);
  const [failed] = await client.instances("web/b");
  expect(failed?.status).toMatchObject({ instanceState: 2, errorInfo: { errorCode: "no-capacity", instanceErrorClass: 1 } });
  expect(world.problems).toEqual([expect.stringMatching(/a new machine failed \(no-capacity\): .*sold out/)]);
  await client.call("NodeGroupDeleteNodes", { id: "web/b", nodes: [{ name: failed?.id, providerID: failed?.id }] });
  await world.run(4, 30_000);
  expect([await client.instances("web/b"), world.cloud.existing.length]).toEqual([[], 1]);
});

it.each([0, 20_000])("treats a machine that vanishes before it joins as a lack of capacity (listed %i ms late)", async (lagMs) => {
  const { world, client } = await served(0, { revision: revisionOf("r1", { instanceTypes: ["2x4096", "4x8192"], image: "broken" }) });
  world.cloud.lagMs = lagMs;
  await client.call("NodeGroupIncreaseSize", { id: "web/a", delta: 1 });
  await world.run(2);
  world.cloud.terminate("i-1");
  await world.run(16);
  expect(world.cloud.existing).toMatchObject([{ id: "i-2", instanceType: "4x8192" }]);

  world.cloud.terminate("i-2");
  await world.run(16);
  expect(await client.instances("web/a")).toMatchObject([
    { status: { instanceState: 2, errorInfo: { errorCode: "no-capacity", instanceErrorClass: 1 } } },
  ]);
  expect(world.problems).toEqual([expect.stringMatching(/\(i-2, 4x8192 in zone a\) was deleted in the cloud before it joined/)]);
  await world.run(6, 30_000);
  expect([await client.instances("web/a"), world.tokens, world.addresses]).toEqual([[], [], []]);
});

it("reports no failure for a machine that is deleted after it has joined", async () => {
  const { world, client } = await served(1, { revision: revisionOf("r1", { instanceTypes: ["2x4096", "4x8192"] }) });
  world.cloud.terminate("i-1");
  await world.run(4, 30_000);
  expect([await client.instances("web/a"), world.cloud.existing, world.problems]).toEqual([[], [], []]);
});

// The keys are those of the CreateVolume response of each pinned driver. AWS's older versions used the key of K2's fork.
it.each([
  ["hcloud", "csi.hetzner.cloud/location"],
  ["openstack", "topology.cinder.csi.openstack.org/zone"],
  ["k2", "topology.ebs.csi.aws.com/zone"],
  ["aws", "topology.ebs.csi.aws.com/zone"],
])("describes a Node on %s that satisfies a volume's node affinity on %s", async (cloud, key) => {
  const { world, client } = await served(1, { cloud: { ...poolDocument().cloud, cloud } });
  const labelOf = async (id: string) => (await client.template(id)).node.metadata.labels[key];
  expect([await labelOf("web/a"), await labelOf("web/b")]).toEqual(["a", "b"]);
  // On a real Node the label says that the driver has registered.
  expect(world.nodes.map(({ metadata }) => metadata.labels?.[key])).toEqual([undefined]);
});

it("describes a Node of an empty group by the least of its instance types", async () => {
  const { client } = await served(0, {
    revision: revisionOf("r1", { instanceTypes: ["8x16000x2", "4x32000x4"], maxPods: 50 }),
    accelerator: { resource: "nvidia.com/gpu", unitsPerDevice: 3 },
    taints: ["nvidia.com/gpu=present:NoSchedule"],
  });
  const { metadata, spec, status } = (await client.template("web/a")).node;
  const { label } = await client.call<{ label: string }>("GPULabel");
  expect(metadata.labels).toMatchObject({ tier: "web", "kubernetes.io/arch": "amd64", "honest-paas.dev/pool": "web", [label]: "nvidia" });
  expect(await client.call("GetAvailableGPUTypes")).toEqual({ gpuTypes: { nvidia: {} } });
  expect(spec.taints).toEqual([{ key: "nvidia.com/gpu", value: "present", effect: "NoSchedule" }]);
  expect(Object.fromEntries(Object.entries(status.allocatable).map(([name, { string }]) => [name, string]))).toEqual({
    cpu: "3910m",
    memory: "13036Mi",
    "ephemeral-storage": "17408Mi",
    pods: "50",
    "nvidia.com/gpu": "6",
  });
});

it("refuses to answer from old data", async () => {
  const { world, client } = await served(1);
  world.apiDown = true;
  await world.run(3, 30_000);
  await expect(client.call("Refresh")).rejects.toThrow("has not read the cluster lately");
});
