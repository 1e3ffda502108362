// honest_addon under a real Terraform, with a real API server and Helm. faults.long.test.ts has the failures.
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { findHelm } from "../../../provider/clients/helm/program.js";
import { loadProvider } from "../../../provider/provider.js";
import { chartServer, crd, packChart, sampleChart, sha256, writeChart } from "../../support/addons/charts.js";
import {
  type Addons,
  configMapOf,
  configurationOf,
  deploymentOf,
  keyAt,
  manifestOf,
  must,
  objectAt,
} from "../../support/addons/cluster.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

let api: ApiServer;
let w: Workspace;
beforeAll(async () => {
  api = await startApiServer();
  vi.stubEnv("HONEST_PAAS_HELM", await findHelm({ signal: new AbortController().signal }));
  vi.stubEnv("HONEST_PAAS_CACHE", join(api.folder, "cache"));
});
afterAll(() => api.close());
beforeEach(async () => {
  w = await workspace({ provider: await loadProvider() });
  return () => w.close();
});

const want = (addons: Addons): void => w.write({ "main.tf.json": configurationOf(api, addons) });
const dataOf = async (kind: string, path: string) => (await objectAt(api, kind, path))?.data as Record<string, string> | undefined;
const oneLine = (text: string): string => text.replace(/\s+/g, " ");

it("applies a manifest in order, repairs drift, prunes, and keeps what holds data", async () => {
  const widget = (version: string) => ({
    apiVersion: `example.org/${version}`,
    kind: "Widget",
    metadata: { name: "one" },
    spec: { size: 1 },
  });
  const common = [deploymentOf("web"), configMapOf("settings", { a: "1" })];
  const app = { namespace: "shop", wait: false };
  want({ app: { ...app, manifest: manifestOf(widget("v1"), crd("Widget"), ...common, configMapOf("old", {})) } });
  await w.apply();
  const uid = must(await api.client.get({ ...keyAt("Widget", "shop/one"), apiVersion: "example.org/v1" }))?.metadata.uid;

  must(await api.client.patch(keyAt("ConfigMap", "shop/settings"), { data: { theirs: "x" } }));
  await w.expectEmptyPlan();

  must(await api.client.patch(keyAt("Deployment", "shop/web"), { spec: { replicas: 5 } }));
  must(await api.client.delete(keyAt("ConfigMap", "shop/old")));
  const repair = oneLine((await w.apply()).stdout);
  expect(repair).toContain("Deployment shop/web: spec.replicas");
  expect(repair).toContain("ConfigMap shop/old: deleted");
  expect((await objectAt(api, "Deployment", "shop/web"))?.spec).toMatchObject({ replicas: 1 });
  expect(await objectAt(api, "ConfigMap", "shop/old")).toBeDefined();

  want({ app: { ...app, manifest: manifestOf(widget("v2"), crd("Widget", { v1: false, v2: true }), ...common) } });
  expect(oneLine((await w.apply()).stdout)).toContain("delete ConfigMap shop/old");
  expect(await objectAt(api, "ConfigMap", "shop/old")).toBeUndefined();
  expect(must(await api.client.get({ ...keyAt("Widget", "shop/one"), apiVersion: "example.org/v2" }))?.metadata.uid).toBe(uid);
  expect(await dataOf("ConfigMap", "shop/settings")).toEqual({ a: "1", theirs: "x" });
  await w.expectEmptyPlan();

  expect(oneLine((await w.destroy()).stdout)).toContain("were kept CustomResourceDefinition widgets.example.org");
  expect(await objectAt(api, "Deployment", "shop/web")).toBeUndefined();
  expect(must(await api.client.list("example.org/v2", "Widget"))).toEqual([]);
  expect(must(await api.client.list("v1", "Secret"))).toEqual([]);
});

it("installs a chart from a repository and a registry, renders it only when an input changes, and shows no secret", async () => {
  const password = randomUUID();
  const canary = randomUUID();
  const server = await chartServer(`me:${password}`);
  const archive = await packChart(writeChart(api.folder, "sample", "1.0.0", sampleChart), "sample", "1.0.0");
  const manifestDigest = server.publish("sample", "1.0.0", archive);
  const chart = { repository: `http://${server.host}/charts`, name: "sample", version: "1.0.0", username: "me", password };
  const sample = { chart, namespace: "charts", sensitive_values: `password: ${canary}` };
  want({ sample });
  const printed = [(await w.apply()).stdout];
  const first = await dataOf("Secret", "charts/sample");
  expect(atob(first?.password ?? "")).toBe(canary);
  expect(await dataOf("ConfigMap", "charts/sample")).toEqual({ greeting: "hello", upgrade: "false" });

  server.requests.length = 0;
  await w.expectEmptyPlan();
  must(await api.client.patch(keyAt("Secret", "charts/sample"), { data: { password: btoa("other") } }));
  printed.push((await w.apply()).stdout);
  expect(await dataOf("Secret", "charts/sample")).toEqual(first);
  expect(server.requests).toEqual([]);

  const oci = { ...chart, repository: `oci://${server.host}/charts`, digest: `sha256:${manifestDigest}` };
  want({ sample: { ...sample, chart: oci, configuration_values: "greeting: hi" } });
  printed.push((await w.apply()).stdout);
  expect(oneLine(printed.at(-1) ?? "")).toContain("change ConfigMap charts/sample: data.greeting, data.upgrade");
  const second = await dataOf("Secret", "charts/sample");
  expect([second?.kept === first?.kept, second?.random === first?.random]).toEqual([true, false]);
  expect((await w.resources())[0]?.values).toMatchObject({
    id: "test:sample",
    status: "ACTIVE",
    chart_digest: `sha256:${sha256(archive)}`,
  });
  await server.close();
  await w.expectEmptyPlan();

  want({ sample: { ...sample, chart: oci, sensitive_values: `password: ${canary}!` } });
  const refused = await w.plan([], { expectFail: true });
  expect(oneLine(refused.text)).toContain("'(sensitive value)' does not match pattern");
  const everything = [...printed, refused.text, w.log()].join("").replace(/\s/g, "");
  for (const secret of [password, canary, btoa(canary), api.access.client_ca_key.split("\n")[1]]) expect(everything).not.toContain(secret);
});
