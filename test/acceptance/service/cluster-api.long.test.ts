// Cluster API's real manager drives the provider through a cluster's life. The service is real, its Terraform a fake, and the workload
// cluster an API server whose Nodes the test registers.
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { parseManifest } from "../../../provider/clients/kube/manifest.js";
import { node } from "../../../provider/clients/kube/object.js";
import { objectAt } from "../../../provider/service/core/model.js";
import { startCoreManager } from "../../support/capi/manager.js";
import { addNode, applyAll, capi, capiKey, conditionOf, startProvider, startWorkload, succeeded } from "../../support/capi/provider.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";
import { awsEnvironment, type Eks, eksClient, until } from "../../support/service/client.js";
import { type Lab, startLab } from "../../support/service/lab.js";

let lab: Lab;
let management: ApiServer;
let workload: ApiServer;
let manager: Awaited<ReturnType<typeof startCoreManager>>;
let provider: Awaited<ReturnType<typeof startProvider>>;
let eks: Eks;
let env: Record<string, string>;

const group = { clusterName: "shop", nodegroupName: "web" };
const get = async (kind: string, name: string) => succeeded(await management.client.get(capiKey(kind, name)));
const statusOf = async (kind: string, name: string): Promise<Json> => objectAt((await get(kind, name)) ?? {}, "status");
const change = async (kind: string, name: string, spec: Json) => succeeded(await management.client.patch(capiKey(kind, name), { spec }));
const poolRuns = (replicas: number) =>
  until(`the MachinePool runs ${replicas}`, async () => {
    const status = await statusOf("MachinePool", "shop-web");
    return status.phase === "Running" && status.replicas === replicas && (status.nodeRefs as unknown[] | undefined)?.length === replicas;
  });

beforeAll(async () => {
  [lab, management] = await Promise.all([startLab(), startApiServer()]);
  const [{ keys }, { url }] = await Promise.all([lab.project("acme/web"), lab.start("--lease", "60s")]);
  eks = eksClient(url, keys.admin);
  env = awsEnvironment(url, keys.admin);
  manager = await startCoreManager(management);
  provider = await startProvider(management, url, keys.admin);
}, 900_000);
afterAll(async () => {
  await Promise.all([provider?.stop(), manager?.stop()]);
  await Promise.all([management?.close(), workload?.close(), lab?.close()]);
});
beforeEach(({ onTestFailed }) =>
  onTestFailed(async () => {
    const statuses = [await statusOf("HonestManagedControlPlane", "shop"), await statusOf("HonestManagedMachinePool", "shop-web")];
    console.log(JSON.stringify([...statuses, await statusOf("MachinePool", "shop-web")]), provider.text.log, manager.log().slice(-4_000));
  }),
);

it("provisions the example", async () => {
  const release = lab.set("hold", "honest_cluster");
  await applyAll(management.client, parseManifest(readFileSync("examples/cluster-api/cluster.yaml", "utf8")), "default");
  workload = await startWorkload(lab, "shop");
  release();
  await eks.reaches("ACTIVE", "DescribeNodegroup", group);
  await addNode(workload, "web", "web-1");
  await poolRuns(1);
  const cluster = await until("the Cluster is available", async () => {
    const found = await get("Cluster", "shop");
    // The manager has used the kubeconfig Secret, whose token the service has reviewed.
    return (
      ["RemoteConnectionProbe", "ControlPlaneAvailable", "InfrastructureReady"].every(
        (type) => conditionOf(found, type)?.status === "True",
      ) && found
    );
  });
  expect(cluster).toMatchObject({
    spec: { controlPlaneEndpoint: { host: "127.0.0.1", port: Number(new URL(workload.access.endpoint).port) } },
    status: { phase: "Provisioned", initialization: { infrastructureProvisioned: true, controlPlaneInitialized: true } },
  });
  expect(await eks.call("DescribeNodegroup", group)).toMatchObject({ instanceTypes: ["t3.small"], labels: { tier: "web" } });
});

it("scales up and down, but not while the Cluster is paused", async () => {
  const size = async () => objectAt(await eks.call("DescribeNodegroup", group), "scalingConfig").desiredSize;
  await change("Cluster", "shop", { paused: true });
  await until("paused", async () => conditionOf(await get("HonestManagedMachinePool", "shop-web"), "Paused")?.status === "True");
  await change("MachinePool", "shop-web", { replicas: 2 });
  // A pass that has seen the new size answers this.
  const { metadata } = await change("HonestManagedMachinePool", "shop-web", { labels: { tier: "front" } });
  await until(
    "a pass",
    async () => conditionOf(await get("HonestManagedMachinePool", "shop-web"), "Paused")?.observedGeneration === metadata.generation,
  );
  expect((await eks.call("ListUpdates", { name: "shop", nodegroupName: "web" })).updateIds).toEqual([]);

  await change("Cluster", "shop", { paused: false });
  await until("two", async () => (await size()) === 2);
  await addNode(workload, "web", "web-2");
  await poolRuns(2);
  await change("MachinePool", "shop-web", { replicas: 1 });
  await until("one", async () => (await size()) === 1);
  succeeded(await workload.client.delete(node("web-2")));
  await poolRuns(1);
});

it("upgrades the control plane before the pool", async () => {
  const release = lab.set("hold", "honest_cluster");
  await change("MachinePool", "shop-web", { template: { spec: { version: "v1.37.2" } } });
  await change("HonestManagedControlPlane", "shop", { version: "v1.37.2" });
  await until("the Cluster rolls", async () => conditionOf(await get("Cluster", "shop"), "RollingOut")?.status === "True");
  expect(await eks.call("DescribeNodegroup", group)).toMatchObject({ status: "ACTIVE", version: "1.36" });
  release();
  await until("the group is upgraded", async () => (await eks.call("DescribeNodegroup", group)).version === "1.37");
  await until("the Cluster shows it", async () =>
    JSON.stringify((await statusOf("Cluster", "shop")).controlPlane ?? "").includes("v1.37.2"),
  );
});

it("accepts the objects of capi export", async () => {
  for (const object of await capi(["export", "--cluster", "shop"], env).objects()) {
    const placed = { ...object, metadata: { ...object.metadata, namespace: "kube-public" } };
    expect(await management.client.apply(placed, { dryRun: true, strict: true })).toMatchObject({ ok: true });
  }
});

it("deletes the pool, then the cluster, then its objects", async () => {
  succeeded(await management.client.delete(capiKey("Cluster", "shop")));
  await until("the Cluster is gone", async () => (await get("Cluster", "shop")) === undefined);
  for (const kind of ["HonestManagedCluster", "HonestManagedControlPlane"]) expect(await get(kind, "shop")).toBeUndefined();
  expect(await get("HonestManagedMachinePool", "shop-web")).toBeUndefined();
  expect((await eks.call("ListClusters")).clusters).toEqual([]);
  expect(
    lab
      .cloudCalls("shop")
      .join(", ")
      .replaceAll(/honest_\w+\./g, ""),
  ).toBe("create this, create web, update web, update web, update this, update web, delete web, delete this");
});
