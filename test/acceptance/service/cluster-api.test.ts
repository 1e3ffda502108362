// The Cluster API provider against a real API server and service. The test sets the owners that Cluster API's manager would;
// cluster-api.long.test.ts runs the manager itself.
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { type KubeObject, keyOf, node, secret } from "../../../provider/clients/kube/object.js";
import { clusterNameLabel, coreApi } from "../../../provider/service/capi/objects.js";
import { objectAt } from "../../../provider/service/core/model.js";
import { addNode, applyAll, capi, capiKey, conditionOf, startProvider, startWorkload, succeeded } from "../../support/capi/provider.js";
import type { ApiServer } from "../../support/programs/api-server.js";
import { awsEnvironment, type Eks, eksClient, newCluster, until } from "../../support/service/client.js";
import { type Lab, startLab } from "../../support/service/lab.js";

let lab: Lab;
/** Both the management cluster and the workload cluster. */
let server: ApiServer;
let provider: Awaited<ReturnType<typeof startProvider>>;
let eks: Eks;
let exported: readonly KubeObject[];

const plane = capiKey("HonestManagedControlPlane", "old-shop");
const pool = capiKey("HonestManagedMachinePool", "old-shop-web");
const group = { clusterName: "Old_Shop", nodegroupName: "Web" };
const get = async (key: typeof plane) => succeeded(await server.client.get(key));
const patch = async (key: typeof plane, change: Json) => succeeded(await server.client.patch(key, change));
const synced = (key: typeof plane, reason: string) =>
  until(`${key.name} is ${reason}`, async () => {
    const found = conditionOf(await get(key), "Synced");
    return found?.reason === reason && found;
  });

const schemaless = (kind: string): KubeObject => {
  const plural = `${kind.toLowerCase()}s`;
  const openAPIV3Schema = { type: "object", "x-kubernetes-preserve-unknown-fields": true };
  const versions = [{ name: "v1beta2", served: true, storage: true, schema: { openAPIV3Schema } }];
  const spec = { group: "cluster.x-k8s.io", scope: "Namespaced", names: { kind, plural }, versions };
  return { apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata: { name: `${plural}.${spec.group}` }, spec };
};

function owned(object: KubeObject, cluster = "old-shop"): KubeObject {
  const [kind, name] = object.kind === pool.kind ? ["MachinePool", object.metadata.name] : ["Cluster", cluster];
  const marks = { labels: { [clusterNameLabel]: cluster }, ownerReferences: [{ apiVersion: coreApi, kind, name, uid: "1" }] };
  return object.apiVersion === coreApi ? object : { ...object, metadata: { ...object.metadata, ...marks } };
}

beforeAll(async () => {
  lab = await startLab();
  const [{ keys }, { url }] = await Promise.all([lab.project("acme/web", { quota: { machines: 8 } }), lab.start("--lease", "60s")]);
  eks = eksClient(url, keys.admin);
  const release = lab.set("hold", "honest_cluster");
  await eks.call("CreateCluster", newCluster("Old_Shop"));
  server = await startWorkload(lab, "Old_Shop");
  release();
  await applyAll(server.client, ["Cluster", "MachinePool"].map(schemaless));
  provider = await startProvider(server, url, keys.admin);
  await eks.reaches("ACTIVE", "DescribeCluster", { name: "Old_Shop" });
  await eks.group("Old_Shop", "Web", { labels: { tier: "web" }, taints: [{ key: "a", value: "b", effect: "NO_EXECUTE" }] });
  exported = await capi(["export", "--cluster", "Old_Shop"], awsEnvironment(url, keys.viewer)).objects();
});
afterAll(async () => {
  await provider?.stop();
  await Promise.all([server?.close(), lab?.close()]);
});
beforeEach(({ onTestFailed }) =>
  onTestFailed(async () => console.log(JSON.stringify([await get(plane), await get(pool)].map((one) => one?.status)), provider.text.log)),
);

it("neither adopts nor deletes a cluster that only has the same name", async () => {
  const spec = { clusterName: "Old_Shop", version: "v1.37.2", credentialsSecretName: "honest-paas", subnets: ["subnet-a"] };
  const other = { apiVersion: plane.apiVersion, kind: plane.kind, metadata: { name: "other", namespace: "default" }, spec };
  await applyAll(server.client, [{ apiVersion: coreApi, kind: "Cluster", metadata: { name: "other" } }, owned(other, "other")], "default");
  expect((await synced(keyOf(other), "NameTaken")).message).toContain("honest-paas.dev/adopt");
  succeeded(await server.client.delete(keyOf(other)));
  await until("it is gone", async () => (await get(keyOf(other))) === undefined);
  expect(await eks.call("DescribeCluster", { name: "Old_Shop" })).toMatchObject({ status: "ACTIVE", version: "1.36" });
});

it("adopts what capi export prints, and changes only a label", async () => {
  await addNode(server, "Web", "web-1");
  const before = await eks.call("DescribeNodegroup", group);
  await applyAll(
    server.client,
    exported.map((one) => owned(one)),
    "default",
  );
  await synced(pool, "Synced");
  const { labels, tags: _tags, modifiedAt: _at, ...same } = before;
  expect(await eks.call("DescribeNodegroup", group)).toMatchObject({
    ...same,
    labels: { ...(labels as Json), "eks.amazonaws.com/nodegroup": "Web" },
  });
  expect(await get(pool)).toMatchObject({ spec: { providerIDList: ["honest://web-1"] }, status: { replicas: 1, ready: true } });
  expect(await get(plane)).toMatchObject({ status: { version: "v1.36.3", externalManagedControlPlane: true } });
  expect(await get(capiKey("HonestManagedCluster", "old-shop"))).toMatchObject({ status: { initialization: { provisioned: true } } });
});

it("renews the kubeconfig before its token expires", async () => {
  const key = secret("old-shop-kubeconfig", "default");
  const stale = {
    metadata: { annotations: { "honest-paas.dev/issued": new Date(Date.now() - 301_000).toISOString() } },
    data: { value: "" },
  };
  await patch(key, stale);
  const value = await until(
    "a new kubeconfig",
    async () => atob(String(objectAt((await get(key)) ?? {}, "data").value ?? "")) || undefined,
  );
  const review = {
    apiVersion: "authentication.k8s.io/v1",
    kind: "TokenReview",
    metadata: { name: "" },
    spec: JSON.parse(value).users[0].user,
  };
  expect(succeeded(await server.client.create(review)).status).toMatchObject({ authenticated: true });
  expect(await get(key)).toMatchObject({ type: "cluster.x-k8s.io/secret", metadata: { ownerReferences: [{ kind: plane.kind }] } });
});

it("reports what the service refuses, rejects an immutable change, and keeps a Node that lost its label", async () => {
  await patch(node("web-1"), { metadata: { labels: null } });
  await patch(capiKey("MachinePool", pool.name), { spec: { replicas: 20 } });
  expect((await synced(pool, "ResourceLimitExceededException")).message).toContain("Quota exceeded");
  await patch(capiKey("MachinePool", pool.name), { spec: { replicas: 3 } });
  await synced(pool, "Synced");
  expect((await eks.call("DescribeNodegroup", group)).scalingConfig).toEqual({ minSize: 1, maxSize: 3, desiredSize: 3 });
  expect(await get(pool)).toMatchObject({ spec: { providerIDList: ["honest://web-1"] } });
  await expect(patch(plane, { spec: { clusterName: null } })).rejects.toThrow("clusterName cannot be changed");
});

it("deletes nothing while paused, and then the group and the cluster", async () => {
  await patch(pool, { metadata: { annotations: { "cluster.x-k8s.io/paused": "" } } });
  for (const key of [pool, plane]) succeeded(await server.client.delete(key));
  await synced(plane, "ResourceInUseException");
  expect(conditionOf(await get(pool), "Paused")).toMatchObject({ status: "True" });
  expect(await eks.call("DescribeNodegroup", group)).toMatchObject({ status: "ACTIVE" });
  await patch(pool, { metadata: { annotations: null } });
  await until("the control plane is gone", async () => (await get(plane)) === undefined);
  expect([await get(pool), (await eks.call("ListClusters")).clusters]).toEqual([undefined, []]);
});
