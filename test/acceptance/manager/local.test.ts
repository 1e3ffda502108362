// The built manager.cjs as two processes against a real API server, with the permissions and configuration of its manifests.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { managerLeaseKey, managerName, managerReport } from "../../../provider/clients/kube/manager.js";
import { writeMarker } from "../../../provider/clients/kube/marker.js";
import { type KubeObject, keyOf } from "../../../provider/clients/kube/object.js";
import { localDriver } from "../../../provider/clouds/local/api/protocol.js";
import { localDriverObjects, localFeatures } from "../../../provider/cluster/components/local-cloud.js";
import { managerObjects } from "../../../provider/cluster/components/manager.js";
import { deleteServices } from "../../../provider/cluster/components/teardown-services.js";
import { awaitRelease, returnToBalancers } from "../../../provider/cluster/lifecycle/membership/release.js";
import { programText } from "../../../provider/resources/shared/programs.js";
import { webService } from "../../support/clusters/cloud-workload.js";
import { fakeLocalApi } from "../../support/fakes/docker/local-api.js";
import { must } from "../../support/fixtures/barrier-parts.js";
import { testContext } from "../../support/fixtures/context.js";
import { testClock } from "../../support/harness/clock.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";

const token = "canary-token";
const disk = "disk-csi-0123456789";
const storage = "storage.k8s.io/v1";
const signal = new AbortController().signal;

let server: ApiServer;
let cloud: Awaited<ReturnType<typeof fakeLocalApi>>;
const replicas = new Map<string, ChildProcess>();
let logs = "";

const eventually = <T>(look: () => T | Promise<T>) => expect.poll(look, { timeout: 90_000, interval: 100 });
const get = (object: KubeObject) => must(server.client.get(keyOf(object)));
const report = async () => managerReport(await must(server.client.get(managerLeaseKey(managerName))), Date.now());
const backends = () => [...cloud.balancers.values()].map((one) => one.backends);
const service = (name: string, spec: object = {}) =>
  ({ ...webService(name, spec), metadata: { name, namespace: "default" } }) as KubeObject;
const node = (name: string, address: string, labels: Record<string, string>): KubeObject => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name, labels: { "topology.kubernetes.io/region": "local", ...labels } },
  status: { addresses: [{ type: "InternalIP", address }], conditions: [{ type: "Ready", status: "True" }] },
});

async function startReplica(name: string, objects: readonly KubeObject[]): Promise<void> {
  const folder = join(server.folder, name);
  const dataOf = (kind: string) => objects.find((object) => object.kind === kind)?.data as Record<string, string>;
  const account = { apiVersion: "v1", kind: "ServiceAccount", namespace: "kube-system", name: managerName };
  const issued = await must(
    server.client.post(account, "token", { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} }),
  );
  const files = {
    ...dataOf("ConfigMap"),
    "config.json": dataOf("ConfigMap")["config.json"]?.replace("/csi/", `${folder}/`),
    "credentials.json": Buffer.from(dataOf("Secret")["credentials.json"] ?? "", "base64"),
    token: (issued as { status: { token: string } }).status.token,
    "ca.crt": server.access.ca_bundle,
  };
  mkdirSync(folder);
  for (const [file, content] of Object.entries(files)) writeFileSync(join(folder, file), content ?? "");
  const child = spawn(process.execPath, ["manager.cjs", "config.json", "credentials.json", "."], { cwd: folder, env: { POD_NAME: name } });
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (logs += chunk));
  replicas.set(name, child);
}

beforeAll(async () => {
  [server, cloud] = await Promise.all([startApiServer(), fakeLocalApi(token)]);
  const core = { cluster: "test", endpointName: "127.0.0.1", endpointPort: Number(new URL(server.access.endpoint).port) };
  const integration = { cloud: "local", loadBalancers: true, volumes: { defaultClass: true, type: null } };
  const features = localFeatures({ ...integration, settings: { api_url: cloud.url }, credentials: { token } }, core);
  const objects = managerObjects({
    name: managerName,
    core,
    program: await programText("manager", testContext()),
    controlPlaneNodes: 3,
    features,
  });
  for (const object of [...objects, ...localDriverObjects(true, "")]) await must(server.client.apply(object, { strict: true }));
  await must(server.client.create(node("cp", "192.0.2.11", { "node.kubernetes.io/exclude-from-external-load-balancers": "" })));
  await must(server.client.create(node("worker", "192.0.2.128", {})));
  cloud.balancers.set("orphan", { ports: [], backends: [], healthPort: 1, sourceRanges: [], sticky: false });
  await Promise.all(["first", "second"].map((name) => startReplica(name, objects)));
});

afterAll(async () => {
  for (const child of replicas.values()) child.kill("SIGKILL");
  cloud?.close();
  await server?.close();
});

it("gives a Service a load balancer on the workers, and deletes one without a Service", async () => {
  await must(server.client.create(service("theirs", { loadBalancerClass: "example.org/other" })));
  await must(server.client.create(service("web")));
  await eventually(async () => (await get(service("web")))?.status).toEqual({
    loadBalancer: { ingress: [{ ip: "192.0.2.253", ipMode: "Proxy" }] },
  });
  await eventually(backends).toEqual([["192.0.2.128"]]);
});

it("takes a drained node out of the load balancer, and back in after a rollback", async () => {
  const clock = testClock();
  await must(
    awaitRelease({ ...server.client, now: clock.now }, "worker", { clock, deadline: clock.now() + 60_000, signal, log: () => undefined }),
  );
  await eventually(backends).toEqual([[]]);
  await must(returnToBalancers(server.client, "worker", signal));
  await eventually(backends).toEqual([["192.0.2.128"]]);
});

it("reports a Service that it cannot serve, in an event and in its health", async () => {
  const dns = service("dns", { ports: [{ port: 53, protocol: "UDP" }] });
  await must(server.client.create(dns));
  await eventually(async () => (await report()).problems["load-balancers"]).toEqual([
    expect.stringContaining("default/dns: port 53 has protocol UDP"),
  ]);
  expect(await must(server.client.list("v1", "Event", { fieldSelector: "involvedObject.name=dns" }))).toHaveLength(1);
  await must(server.client.delete(keyOf(dns)));
});

it("hands the Lease to the other replica when the leader stops", async () => {
  const leader = (await report()).leader ?? "";
  const child = replicas.get(leader) as ChildProcess;
  child.kill("SIGTERM");
  expect(await once(child, "exit")).toEqual([0, null]);
  await eventually(async () => (await report()).leader).toBe(leader === "first" ? "second" : "first");
});

it("attaches a disk, moves it to a node's new machine, and detaches it after the node is gone", async () => {
  const csiNode = (nodeID: string): KubeObject => ({
    apiVersion: storage,
    kind: "CSINode",
    metadata: { name: "cp" },
    spec: { drivers: [{ name: localDriver, nodeID }] },
  });
  const volume = { capacity: { storage: "1Gi" }, accessModes: ["ReadWriteOnce"], csi: { driver: localDriver, volumeHandle: disk } };
  const bound = { persistentVolumeReclaimPolicy: "Delete", claimRef: { name: "data", namespace: "default", uid: "1" } };
  const spec = { attacher: localDriver, nodeName: "cp", source: { persistentVolumeName: "data" } };
  const attachment: KubeObject = { apiVersion: storage, kind: "VolumeAttachment", metadata: { name: "data-on-cp" }, spec };
  await must(
    server.client.create({ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "data" }, spec: { ...volume, ...bound } }),
  );
  await must(server.client.create(attachment));
  await eventually(async () => (await get(attachment))?.status).toMatchObject({
    attachError: { message: expect.stringContaining("has not registered") },
  });

  for (const machine of ["i-old", "i-new"]) {
    await must(server.client.create(csiNode(machine)));
    await eventually(() => cloud.attached.get(disk)).toBe(machine);
    await eventually(async () => (await get(attachment))?.status).toEqual({ attached: true });
    await must(server.client.delete(keyOf(csiNode(machine))));
  }
  await must(server.client.delete(keyOf(attachment)));
  await eventually(() => get(attachment)).toBeUndefined();
  expect(cloud.attached.size).toBe(0);
  await eventually(() => cloud.state.disposable).toEqual({ ids: [disk] });
});

it("deletes the load balancers in a teardown, which then refuses new ones", async () => {
  await must(writeMarker(server.client, { complete: true, tornDown: true, uid: null, cni: null }));
  const clock = { ...testClock(), now: () => 0 };
  await must(deleteServices(server.client, { clock, deadline: Number.POSITIVE_INFINITY, signal, log: () => undefined }));
  expect(backends()).toEqual([]);
  await eventually(() => server.client.apply(service("again"), { dryRun: true })).toMatchObject({ failure: { status: 403 } });
  await must(server.client.create(service("inside", { type: "ClusterIP" })));
  expect(logs).not.toMatch(/canary|forbidden/i);
});
