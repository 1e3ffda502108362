// honest_addon with bad input, conflicts, failing hooks, a killed apply and a dead API. The provider is the built binary.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { findHelm } from "../../../provider/clients/helm/program.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { chartServer, crd, packChart, sampleChart, sha256, writeChart } from "../../support/addons/charts.js";
import {
  type Addons,
  configMapOf,
  configurationOf,
  deploymentOf,
  jobController,
  keyAt,
  manifestOf,
  must,
  objectAt,
  setStatus,
} from "../../support/addons/cluster.js";
import { freePort } from "../../support/harness/free-port.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";

const cli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");
const soon = { timeout: 120_000, interval: 100 };

let api: ApiServer;
let dir: string;
let env: NodeJS.ProcessEnv;
beforeAll(async () => {
  api = await startApiServer();
  writeFileSync(join(api.folder, "cli.tfrc"), "");
  const helm = await findHelm({ signal: new AbortController().signal });
  env = {
    ...process.env,
    HONEST_PAAS_HELM: helm,
    HONEST_PAAS_CACHE: join(api.folder, "cache"),
    TF_CLI_CONFIG_FILE: join(api.folder, "cli.tfrc"),
  };
});
afterAll(() => api.close());
beforeEach(async () => {
  dir = mkdtempSync(join(api.folder, "project-"));
  want({});
  await runProgram(process.execPath, [cli, "provider", "install", "--plugins", join(dir, "terraform.d", "plugins")]);
  await ok("init");
});

function want(addons: Addons, server: Pick<ApiServer, "access"> = api): void {
  writeFileSync(join(dir, "main.tf.json"), JSON.stringify(configurationOf(server, addons), null, 2));
}

/** In its own process group, with the provider and Helm. The text has single spaces. */
function start(command: string, ...args: string[]) {
  const flags = ["-no-color", "-input=false", ...(["apply", "destroy"].includes(command) ? ["-auto-approve"] : [])];
  const child = spawn("terraform", [command, ...flags, ...args], { cwd: dir, env, detached: true });
  let text = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (text += chunk));
  return { pid: child.pid ?? Number.NaN, done: once(child, "close").then(([code]) => ({ code, text: text.replace(/\s+/g, " ") })) };
}
async function ending(code: number, command: string, args: readonly string[]): Promise<string> {
  const done = await start(command, ...args).done;
  expect(done.code, done.text).toBe(code);
  return done.text;
}
const ok = (command: string, ...args: string[]) => ending(0, command, args);
const fails = (command: string) => ending(1, command, []);
const emptyPlan = () => ok("plan", "-detailed-exitcode");
const dataOf = async (kind: string, path: string) => (await objectAt(api, kind, path))?.data;
const uidOf = async (kind: string, path: string) => (await objectAt(api, kind, path))?.metadata.uid;
const attributes = () => JSON.parse(readFileSync(join(dir, "terraform.tfstate"), "utf8")).resources[0].instances[0].attributes;

it("refuses bad sources and values at plan", async () => {
  const server = await chartServer();
  const archive = await packChart(writeChart(dir, "sample", "1.0.0", sampleChart), "sample", "1.0.0");
  server.publish("sample", "1.0.0", archive);
  const manifest = manifestOf(configMapOf("fetched", { a: "1" }));
  server.serve("/a.yaml?token=presigned", manifest);
  const chart = { repository: `http://${server.host}/charts`, name: "sample", version: "1.0.0" };
  const source = { url: `http://${server.host}/a.yaml?token=presigned`, sha256: sha256(manifest) };
  const nowhere = `127.0.0.1:${await freePort("127.0.0.1")}`;
  const cases: readonly (readonly [Addons[string], string])[] = [
    [{ chart: { ...chart, digest: "a".repeat(64) } }, `is sha256:${sha256(archive)}; expected sha256:aaaa`],
    [{ chart: { ...chart, version: "2.0.0" } }, 'chart "sample" matching 2.0.0 not found'],
    [{ chart: { ...chart, repository: `http://${nowhere}` } }, `index.yaml": dial tcp ${nowhere}`],
    [{ chart: { ...chart, repository: `oci://${nowhere}` } }, `manifests/1.0.0": dial tcp ${nowhere}`],
    [{ chart: { path: "missing" } }, "missing does not exist"],
    [{ chart, configuration_values: "greeting: 1" }, "'/greeting': got number, want string"],
    [{ chart, configuration_values: "a: [" }, "In configuration_values, line 1 is not valid YAML"],
    [{ source: { ...source, sha256: "b".repeat(64) } }, `a.yaml: checksum mismatch: sha256 is ${source.sha256}`],
    [{ manifest: "apiVersion: v1\nkind: ConfigMap" }, "the document at line 1 needs metadata.name"],
    [{ manifest: manifestOf(configMapOf("a", { a: "1" }), configMapOf("a", { a: "2" })) }, "ConfigMap default/a is defined twice"],
    [{ addon_name: "metrics-server", configuration_values: "replicsa: 2" }, "replicsa"],
  ];
  want(Object.fromEntries(cases.map(([addon], n) => [`case-${n}`, addon])));
  const text = await fails("plan");
  for (const [, message] of cases) expect(text).toContain(message);
  expect(text).not.toContain("provider-bug");

  want({ fetched: { source } });
  await ok("apply");
  await server.close();
  await emptyPlan();
  expect(await dataOf("ConfigMap", "default/fetched")).toEqual({ a: "1" });
});

it("reports an unknown kind and an unknown field at once, and continues when they are corrected", async () => {
  const first = configMapOf("first", {});
  want({ typo: { manifest: manifestOf(first, { ...configMapOf("x", {}), kind: "ConfigMop" }) } });
  expect(await fails("apply")).toMatch(/does not serve ConfigMop of v1.*Nothing was changed/);
  expect(await objectAt(api, "ConfigMap", "default/first")).toBeUndefined();
  want({ typo: { wait: false, manifest: manifestOf(first, deploymentOf("typo", { replica: 2 })) } });
  expect(await fails("apply")).toMatch(/could not apply Deployment default\/typo.*spec.replica/);
  const uid = await uidOf("ConfigMap", "default/first");
  want({ typo: { wait: false, manifest: manifestOf(first, deploymentOf("typo")) } });
  await ok("apply");
  expect([await uidOf("ConfigMap", "default/first")]).toEqual([uid ?? "created"]);
  await emptyPlan();
});

it("follows the conflict modes", async () => {
  must(await api.client.apply(configMapOf("shared", { a: "theirs" }, { namespace: "default" }), { fieldManager: "someone" }));
  const addon = { wait: false, manifest: manifestOf(configMapOf("shared", { a: "ours" }), deploymentOf("scaled")) };
  want({ modes: addon });
  expect(await fails("apply")).toContain('ConfigMap default/shared .data.a: conflict with "someone"');
  want({});
  await emptyPlan();
  want({ modes: { ...addon, resolve_conflicts_on_create: "OVERWRITE", resolve_conflicts_on_update: "NONE" } });
  await ok("apply");
  expect(await dataOf("ConfigMap", "default/shared")).toEqual({ a: "ours" });

  const containers = [{ name: "scaled", image: "example.org/patched:2" }];
  const edit = {
    ...deploymentOf("scaled"),
    metadata: { name: "scaled", namespace: "default" },
    spec: { replicas: 3, template: { spec: { containers } } },
  };
  must(await api.client.apply(edit, { fieldManager: "someone" }));
  expect(await fails("apply")).toContain('Deployment default/scaled .spec.replicas: conflict with "someone"');
  const changed = manifestOf(configMapOf("shared", { a: "new" }), deploymentOf("scaled", { minReadySeconds: 5 }));
  want({ modes: { ...addon, manifest: changed, resolve_conflicts_on_update: "PRESERVE" } });
  await ok("apply");
  expect((await objectAt(api, "Deployment", "default/scaled"))?.spec).toMatchObject({ ...edit.spec, minReadySeconds: 5 });
  await emptyPlan();
});

it("refuses an object of another addon, also in the same apply, and adopts a preserved one", async () => {
  const addon = { manifest: manifestOf(configMapOf("contested", { a: "1" })), resolve_conflicts_on_create: "OVERWRITE", preserve: true };
  want({ one: addon, two: addon });
  expect(await fails("apply")).toMatch(/ConfigMap default\/contested belongs to addon (one|two)/);
  const uid = await uidOf("ConfigMap", "default/contested");
  await ok("destroy");
  want({ three: { manifest: addon.manifest } });
  await ok("apply");
  expect([await uidOf("ConfigMap", "default/contested")]).toEqual([uid ?? "created"]);
});

it("imports an addon, and refuses to create it again with other settings", async () => {
  const addon = { chart: { path: writeChart(dir, "sample", "1.0.0", sampleChart) }, namespace: "imported" };
  want({ imported: addon });
  await ok("apply");
  const secret = await dataOf("Secret", "imported/imported");
  rmSync(join(dir, "terraform.tfstate"));
  want({ imported: { ...addon, configuration_values: "greeting: other" } });
  expect(await fails("apply")).toContain("Code: addon-exists");
  want({ imported: addon });
  await ok("import", "honest_addon.imported", "test:imported");
  expect(await ok("apply")).toContain("0 added, 1 changed, 0 destroyed");
  expect(await dataOf("Secret", "imported/imported")).toEqual(secret);
  await emptyPlan();
  await ok("destroy");
  await ok("import", "honest_addon.imported", "test:imported");
  expect(await fails("plan")).toContain("Cluster test has no addon imported");
});

it("runs hooks by weight, and resumes after a failed hook and after a kill", async () => {
  const jobs = jobController(api, "hooks");
  const addon = {
    chart: { path: writeChart(dir, "sample", "1.0.0", sampleChart) },
    namespace: "hooks",
    configuration_values: "hooks: true",
  };
  want({ hooked: addon });
  jobs.outcomes.set("a-second", "fails");
  expect(await fails("apply")).toContain("pre-install hook Job hooks/a-second failed. See why with: kubectl -n hooks logs job/a-second");
  expect(await objectAt(api, "ConfigMap", "hooks/hooked")).toBeUndefined();

  jobs.outcomes.delete("a-second");
  jobs.outcomes.set("after", "hangs");
  const killed = start("apply");
  await vi.waitFor(() => expect(jobs.started).toContain("after"), soon);
  process.kill(-killed.pid, "SIGKILL");
  await killed.done;
  const secret = await dataOf("Secret", "hooks/hooked");
  jobs.outcomes.clear();
  await ok("apply");
  expect(jobs.started.splice(0)).toEqual(["z-first", "a-second", "a-second", "after"]);
  expect([await dataOf("Secret", "hooks/hooked"), await objectAt(api, "Job", "hooks/after")]).toEqual([secret ?? "created", undefined]);
  await emptyPlan();

  jobs.outcomes.set("z-first", "fails");
  want({ hooked: { ...addon, configuration_values: "hooks: true\ngreeting: hi" } });
  await fails("apply");
  expect([attributes().status, await dataOf("ConfigMap", "hooks/hooked")]).toMatchObject(["UPDATE_FAILED", { greeting: "hello" }]);
  jobs.outcomes.clear();
  await ok("apply");
  await emptyPlan();
  await ok("destroy");
  await jobs.stop();
  expect(jobs.started).toEqual(["z-first", "z-first", "leave"]);
  expect(must(await api.client.list("batch/v1", "Job"))).toEqual([]);
});

it("waits for pods, and keeps the objects when the wait times out", async () => {
  const addon = { manifest: manifestOf(deploymentOf("slow")) };
  want({ slow: { ...addon, timeouts: { create: "2s" } } });
  expect(await fails("apply")).toContain("Deployment default/slow: 0 of 1 pods are available");
  const uid = await uidOf("Deployment", "default/slow");
  const serving = (n: number) => ({ observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: n, availableReplicas: n });
  await setStatus(api, "/apis/apps/v1/namespaces/default/deployments/slow", serving(1));
  want({ slow: addon });
  await ok("apply");
  expect([attributes().status, await uidOf("Deployment", "default/slow")]).toEqual(["ACTIVE", uid]);
  await setStatus(api, "/apis/apps/v1/namespaces/default/deployments/slow", serving(0));
  await emptyPlan();
  await ok("apply");
  expect(attributes()).toMatchObject({ status: "DEGRADED", health_issues: ["Deployment default/slow: 0 of 1 pods are available"] });
});

it("deletes load balancers and custom resources before their controller", async () => {
  const finalizers = ["example.org/cleanup"];
  const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "front", finalizers },
    spec: { type: "LoadBalancer", ports: [{ port: 80 }] },
  };
  const gadget = { apiVersion: "example.org/v1", kind: "Pipe", metadata: { name: "pipe", finalizers } };
  const claim = {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name: "data" },
    spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
  };
  const manifest = manifestOf(service, gadget, crd("Pipe"), claim, deploymentOf("controller"));
  want({ operator: { manifest, wait: false, timeouts: { delete: "2s" } } });
  await ok("apply");
  expect(await fails("destroy")).toContain("Service default/front has the finalizers example.org/cleanup");
  expect(await objectAt(api, "Deployment", "default/controller")).toBeDefined();
  for (const key of [keyAt("Service", "default/front"), { ...keyAt("Pipe", "default/pipe"), apiVersion: "example.org/v1" }])
    must(await api.client.patch(key, { metadata: { finalizers: null } }));
  await ok("destroy");
  expect(await objectAt(api, "Deployment", "default/controller")).toBeUndefined();
  expect((await objectAt(api, "PersistentVolumeClaim", "default/data"))?.metadata).not.toHaveProperty("deletionTimestamp");
});

it("stores objects that exceed one Secret, and recreates a StorageClass only if the new one is valid", async () => {
  const big = [1, 2, 3, 4, 5, 6].map((n) =>
    configMapOf(`big-${n}`, { a: Array.from({ length: 12_000 }, (_, m) => sha256(`${n}/${m}`)).join("") }),
  );
  const storage = (more: object) => ({
    apiVersion: "storage.k8s.io/v1",
    kind: "StorageClass",
    metadata: { name: "fast" },
    provisioner: "example.org/a",
    ...more,
  });
  const stored = async () => must(await api.client.get({ apiVersion: "storage.k8s.io/v1", kind: "StorageClass", name: "fast" }));
  want({ big: { manifest: manifestOf(...big, storage({})) } });
  await ok("apply");
  must(await api.client.delete(keyAt("ConfigMap", "default/big-3")));
  await ok("apply");
  expect(await dataOf("ConfigMap", "default/big-3")).toEqual(big[2]?.data);
  want({ big: { manifest: manifestOf(storage({ reclaimPolicy: "Sometimes" })) } });
  await fails("apply");
  expect(await stored()).toMatchObject({ reclaimPolicy: "Delete" });
  want({ big: { manifest: manifestOf(storage({ reclaimPolicy: "Retain" })) } });
  await ok("apply");
  expect(await stored()).toMatchObject({ reclaimPolicy: "Retain" });
});

it("warns at plan, fails an update and lets a destroy through while the API is dead", async () => {
  const dying = await startApiServer();
  want({ doomed: { manifest: manifestOf(configMapOf("a", {})) } }, dying);
  await ok("apply");
  await dying.close();
  expect(await emptyPlan()).toContain("Cluster test could not be read");
  want({ doomed: { manifest: manifestOf(configMapOf("b", {})) } }, dying);
  expect(await fails("apply")).toMatch(/does not answer.*Nothing was changed/);
  expect(await ok("destroy")).toContain("Addon doomed was removed only from the state");
});
