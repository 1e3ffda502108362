// An addon ends in the state that Helm or kubectl would give. Real Terraform, API server and Helm.

import { mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import fc from "fast-check";
import { afterAll, beforeAll, beforeEach, expect, it, vi } from "vitest";
import { findHelm } from "../../../provider/clients/helm/program.js";
import { type KubeObject, keyOf } from "../../../provider/clients/kube/object.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import { renderKubeconfig } from "../../../provider/cluster/access/render.js";
import { loadProvider } from "../../../provider/provider.js";
import { crd, packChart, writeChart } from "../../support/addons/charts.js";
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
import { wholeNumbers } from "../../support/fixtures/scalars.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

let api: ApiServer;
let w: Workspace;
let helm: (...args: string[]) => Promise<unknown>;
beforeAll(async () => {
  api = await startApiServer();
  const program = await findHelm({ signal: new AbortController().signal });
  vi.stubEnv("HONEST_PAAS_HELM", program);
  vi.stubEnv("HONEST_PAAS_CACHE", join(api.folder, "cache"));
  const { endpoint, ca_bundle: caBundle, client_ca_cert: caCert, client_ca_key: caKey, server_name } = api.access;
  const user = await issueClient({ caCert, caKey, commonName: "helm", organizations: ["system:masters"], minutes: 60 });
  const cluster = { cluster: "test", endpoint, caBundle, serverName: server_name || null, clientCaCert: caCert, clientCaKey: caKey };
  const kubeconfig = join(api.folder, "helm.kubeconfig");
  writeFileSync(kubeconfig, JSON.stringify(renderKubeconfig(cluster, "helm", user)), { mode: 0o600 });
  vi.stubEnv("KUBECACHEDIR", join(api.folder, "kube"));
  helm = (...args) => runProgram(program, [...args, `--kubeconfig=${kubeconfig}`]);
});
afterAll(() => api.close());
beforeEach(async () => {
  w = await workspace({ provider: await loadProvider() });
  return () => w.close();
});

async function apply(addons: Addons): Promise<string> {
  w.write({ "main.tf.json": configurationOf(api, addons) });
  return (await w.apply()).stdout.replace(/\s+/g, " ");
}

const crdNames = async (): Promise<string[]> =>
  must(await api.client.list("apiextensions.k8s.io/v1", "CustomResourceDefinition")).map(({ metadata }) => metadata.name);

const jobOf = (name: string, image: string) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name },
  spec: { template: { spec: { restartPolicy: "Never", containers: [{ name: "c", image }] } } },
});

const shopChart = {
  ".helmignore": "*.bak\nold/\n",
  "templates/settings.yaml.bak": "{{ fail }}",
  "templates/old/settings.yaml": "{{ fail }}",
  "values.yaml": "tag: a\ndebug: true\n",
  "crds/rooms.yaml": JSON.stringify(crd("Room")),
  "templates/job.yaml": JSON.stringify(jobOf("schema-{{ .Release.Revision }}", "shop:{{ .Values.tag }}")),
  "templates/settings.yaml": `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data:
  tag: {{ .Values.tag }}
  upgrade: "{{ .Release.IsUpgrade }}"
  {{- if .Values.debug }}
  debug: "on"
  {{- end }}
`,
  "templates/web.yaml": `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: shop:{{ .Values.tag }}
          {{- if .Values.debug }}
          livenessProbe: {tcpSocket: {port: 80}}
        - {name: debugger, image: debugger}
          {{- end }}
`,
  "charts/part/Chart.yaml": "apiVersion: v2\nname: part\nversion: 1.0.0\n",
  "charts/part/templates/deep/part.yaml": JSON.stringify(configMapOf("part", { revision: "{{ add .Release.Revision 100 }}" })),
};

/** What a chart has put into a namespace, without what differs between two namespaces or two tools. */
async function contentsOf(namespace: string): Promise<unknown> {
  const list = async (apiVersion: string, kind: string) => must(await api.client.list(apiVersion, kind, { namespace }));
  const podOf = ({ spec }: KubeObject): unknown => (spec as { template: { spec: unknown } }).template.spec;
  return [
    ...(await list("v1", "ConfigMap")).map(({ metadata, data }) => [metadata.name, data]),
    ...(await list("apps/v1", "Deployment")).map(({ metadata, spec }) => [metadata.name, spec]),
    ...(await list("batch/v1", "Job")).map((job) => [job.metadata.name, podOf(job)]),
  ];
}

it("installs a chart twice, as a folder and as an archive, then upgrades and removes it as Helm does", async () => {
  const folder = writeChart(api.folder, "shop", "1.0.0", shopChart);
  await packChart(folder, "shop", "1.0.0");
  const paths = { folder, archive: join(dirname(folder), "shop-1.0.0.tgz") };
  const steps = [{}, { tag: "b", debug: false }, { tag: "c" }];
  for (const [n, values] of steps.entries()) {
    const addons = Object.entries(paths).map(([namespace, path]) => [
      namespace,
      { namespace, chart: { path }, wait: false, configuration_values: JSON.stringify(values) },
    ]);
    const printed = await apply(Object.fromEntries(addons));
    if (n > 0) expect(printed).not.toContain("add CustomResourceDefinition");
    const flags = ["--create-namespace", "--namespace=helm", "--skip-crds", "--reset-values", `--set-json=${JSON.stringify(values)}`];
    await helm("upgrade", "--install", "shop", folder, ...flags);
    expect(await objectAt(api, "Job", `helm/schema-${n + 1}`)).toBeDefined();
    for (const namespace of Object.keys(paths)) expect(await contentsOf(namespace)).toEqual(await contentsOf("helm"));
  }
  await w.expectEmptyPlan();
  await w.destroy();
  await helm("uninstall", "shop", "--namespace=helm");
  for (const namespace of [...Object.keys(paths), "helm"]) expect(await contentsOf(namespace)).toEqual([]);
  expect(await crdNames()).toContain("rooms.example.org");
});

const chartKinds = [
  ["v1", "ConfigMap"],
  ["v1", "Secret"],
  ["v1", "Service"],
  ["v1", "ServiceAccount"],
  ["apps/v1", "Deployment"],
  ["apps/v1", "StatefulSet"],
  ["autoscaling/v2", "HorizontalPodAutoscaler"],
  ["networking.k8s.io/v1", "Ingress"],
  ["rbac.authorization.k8s.io/v1", "RoleBinding"],
] as const;

/** Whole objects, without what the server allocates and what each tool adds to find its own. */
async function objectsIn(namespace: string): Promise<unknown> {
  const lists = await Promise.all(chartKinds.map(async ([version, kind]) => must(await api.client.list(version, kind, { namespace }))));
  const objects = lists.flat().filter(({ type }) => type !== "helm.sh/release.v1");
  const own = /^(uid|resourceVersion|creationTimestamp|managedFields|clusterIPs?|meta\.helm\.sh\/.*|honest-paas\.dev\/.*|.*\/managed-by)$/;
  const isEmpty = (key: string, value: object): boolean => /^(labels|annotations)$/.test(key) && Object.keys(value).length === 0;
  return JSON.parse(JSON.stringify(objects).replaceAll(namespace, "NAMESPACE"), (key, value) =>
    own.test(key) || isEmpty(key, value) ? undefined : value,
  );
}

const storeChart = {
  "values.yaml": "users: {ann: 1, bob: 2}\nports: [80, 81]\nlarge: 10000000\nquota: {cpu: 0.5, memory: 1Gi}\n",
  "files/app.conf": "a = 1\r\nb = \u00e4\n",
  "templates/all.yaml": `{{- range $user, $id := .Values.users }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{ $user }}, annotations: {id: "{{ $id }}"}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: {{ $user }}, namespace: {{ $.Release.Namespace }}}]
{{- end }}
---
apiVersion: v1
kind: Secret
metadata: {name: kept, annotations: {helm.sh/resource-policy: keep}}
data: {{ (.Files.Glob "files/*").AsSecrets | nindent 2 }}
stringData: {large: "{{ .Values.large }}"}
---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata: {name: store}
    spec:
      ports: [{{ range .Values.ports }}{name: p{{ . }}, port: {{ . }}}, {{ end }}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  selector: {matchLabels: &labels {app: store}}
  template:
    metadata: {labels: *labels}
    spec:
      containers: [{name: c, image: store, resources: {limits: {{ toJson .Values.quota }}}}]
      volumes: [{name: v, secret: {secretName: kept, defaultMode: 0440}}]
`,
};

async function scaffold(): Promise<string> {
  const folder = join(mkdtempSync(join(api.folder, "chart-")), "scaffold");
  await helm("create", folder);
  return folder;
}

it.each([
  {
    name: "scaffold",
    write: scaffold,
    steps: [
      { ingress: { enabled: true }, podAnnotations: { a: "b" } },
      { autoscaling: { enabled: true }, serviceAccount: { create: false }, livenessProbe: null, service: { port: 8080 } },
    ],
    left: 0,
  },
  {
    name: "store",
    write: async () => writeChart(api.folder, "store", "1.0.0", storeChart),
    steps: [{}, { users: { ann: null, cy: 3 }, ports: [81, 82], quota: { cpu: null } }],
    left: 1,
  },
])("gives the objects that Helm gives at each step of the chart $name", async ({ name, write, steps, left }) => {
  const path = await write();
  const ours = `${name}-ours`;
  const theirs = `${name}-theirs`;
  for (const values of steps.map((step) => JSON.stringify(step))) {
    await apply({ [name]: { namespace: ours, chart: { path }, wait: false, configuration_values: values } });
    writeFileSync(join(api.folder, "values.json"), values);
    await helm("upgrade", "--install", name, path, "--create-namespace", `--namespace=${theirs}`, `--values=${api.folder}/values.json`);
    expect(await objectsIn(ours)).not.toEqual([]);
    expect(await objectsIn(ours)).toEqual(await objectsIn(theirs));
  }
  await w.destroy();
  await helm("uninstall", name, `--namespace=${theirs}`);
  expect(await objectsIn(ours)).toHaveLength(left);
  expect(await objectsIn(ours)).toEqual(await objectsIn(theirs));
});

it("delivers random numbers and texts as they were typed", async () => {
  const random = { seed: Number(process.env.HONEST_SEED ?? 1), numRuns: 300 };
  const numbers = fc.sample(wholeNumbers, random).filter((number) => BigInt.asIntN(64, number) === number);
  const unit = fc.oneof(
    fc.constantFrom("$", "%", "{", "}", "\\", '"', "\n", "\r", "\u0085", "\u007f", "\u2028", "\uffff", "\0", "\ufeff"),
    fc.string({ unit: "binary", maxLength: 1 }),
  );
  const texts = fc.sample(fc.string({ unit }), random);
  // Terraform composes text that is not escaped.
  const escaped = JSON.stringify(texts).replace(/[^ -~]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`);
  const object = `{"apiVersion": "example.org/v1", "kind": "Sample", "metadata": {"name": "a"}, "spec": {"n": [${numbers}], "t": ${escaped}}}`;
  await apply({ samples: { manifest: `${JSON.stringify(crd("Sample"))}\n${object}` } });
  const stored = must(await api.client.raw("/apis/example.org/v1/namespaces/default/samples/a"));
  expect(stored).toContain(`"n":[${numbers}]`);
  expect(JSON.parse(stored).spec.t).toEqual(texts);
  await w.expectEmptyPlan();
});

it("recreates an immutable Secret, and classes whose fields cannot change", async () => {
  const objects = (n: number) => [
    { apiVersion: "v1", kind: "Secret", metadata: { name: "fixed", namespace: "default" }, immutable: true, data: { n: btoa(`${n}`) } },
    { apiVersion: "networking.k8s.io/v1", kind: "IngressClass", metadata: { name: "a" }, spec: { controller: `example.org/v${n}` } },
    { apiVersion: "scheduling.k8s.io/v1", kind: "PriorityClass", metadata: { name: "a" }, value: n },
    { apiVersion: "node.k8s.io/v1", kind: "RuntimeClass", metadata: { name: "a" }, handler: `v${n}` },
  ];
  for (const n of [1, 2]) await apply({ classes: { manifest: manifestOf(...objects(n)) } });
  for (const object of objects(2)) expect(must(await api.client.get(keyOf(object)))).toMatchObject(object);
});

it.each(["true", "false"])("removes a field of a release that it has adopted from helm install --server-side=%s", async (serverSide) => {
  const namespace = `adopted-${serverSide}`;
  const path = writeChart(api.folder, "shop", "1.0.0", { ...shopChart, "crds/rooms.yaml": JSON.stringify(crd("Skipped")) });
  await helm("install", "shop", path, "--create-namespace", `--namespace=${namespace}`, "--skip-crds", `--server-side=${serverSide}`);
  const addon = { namespace, chart: { path, skip_crds: true }, wait: false, resolve_conflicts_on_update: "NONE" };
  await apply({ [namespace]: addon });
  must(await api.client.patch(keyAt("ConfigMap", `${namespace}/settings`), { data: { theirs: "x" } }));
  await apply({ [namespace]: { ...addon, configuration_values: "debug: false" } });
  expect((await objectAt(api, "ConfigMap", `${namespace}/settings`))?.data).toEqual({ tag: "a", upgrade: "true", theirs: "x" });
  expect(JSON.stringify((await objectAt(api, "Deployment", `${namespace}/web`))?.spec)).not.toMatch(/debugger|livenessProbe/);
  expect(await crdNames()).not.toContain("skippeds.example.org");
});

it("keeps a text of many lines, which reaches Terraform in quoted pieces", async () => {
  const text = `${"line\n".repeat(2500)}$\{a} $$\{b} %{c} "\\ \t$\n{end}$\n`;
  const manifest = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: long}\ndata:\n  text: |\n${text.replace(/^(?=.)/gm, "    ")}`;
  await apply({ long: { manifest } });
  expect((await objectAt(api, "ConfigMap", "default/long"))?.data).toEqual({ text });
});

it("changes strategies, recreates immutable objects, and removes a field whose ownership is still shared", async () => {
  const objects = (tag: string, strategies: boolean) => ({
    wait: false,
    manifest: manifestOf(
      deploymentOf("web", strategies ? { strategy: { type: "Recreate" } } : {}),
      { ...deploymentOf("db", strategies ? { updateStrategy: { type: "OnDelete" } } : {}), kind: "StatefulSet" },
      jobOf("once", `shop:${tag}`),
      { ...configMapOf("fixed", { tag }), immutable: true },
      configMapOf("shared", { [tag]: "1" }),
    ),
  });
  const specOf = async (kind: string, name: string) => (await objectAt(api, kind, `default/${name}`))?.spec as Record<string, unknown>;
  await apply({ plain: objects("a", false) });
  const uid = (await objectAt(api, "Deployment", "default/web"))?.metadata.uid;
  must(await api.client.apply(configMapOf("shared", { a: "1" }, { namespace: "default" }), { fieldManager: "helm" }));

  await apply({ plain: objects("b", true) });
  expect((await specOf("Deployment", "web")).strategy).toEqual({ type: "Recreate" });
  expect((await specOf("StatefulSet", "db")).updateStrategy).toEqual({ type: "OnDelete" });
  expect((await objectAt(api, "Deployment", "default/web"))?.metadata.uid).toBe(uid);
  expect(JSON.stringify(await specOf("Job", "once"))).toContain("shop:b");
  expect((await objectAt(api, "ConfigMap", "default/fixed"))?.data).toEqual({ tag: "b" });
  expect((await objectAt(api, "ConfigMap", "default/shared"))?.data).toEqual({ b: "1" });
  await w.expectEmptyPlan();

  await apply({ plain: objects("b", false) });
  expect((await specOf("Deployment", "web")).strategy).toMatchObject({ type: "RollingUpdate" });
});
