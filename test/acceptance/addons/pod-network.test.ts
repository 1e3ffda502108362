// Cilium's own chart, from its Go module, goes from a fake upstream through a mirror into a real API server. No pod runs there.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { systemClock } from "../../../provider/base/clock.js";
import { extrasFrom, mirrorExtras } from "../../../provider/cli/mirror-addons.js";
import { helmArchiveOf } from "../../../provider/clients/helm/program.js";
import { configMap } from "../../../provider/clients/kube/object.js";
import { hostArchitecture } from "../../../provider/clients/mirror/artefact.js";
import { readContents } from "../../../provider/clients/mirror/contents.js";
import { writeLayer } from "../../../provider/clients/mirror/layer.js";
import { writeImage } from "../../../provider/clients/mirror/oci.js";
import { type ServedMirror, serveMirror } from "../../../provider/clients/mirror/serve.js";
import { tarOf } from "../../../provider/clients/mirror/tar.js";
import { verifyMirror } from "../../../provider/clients/mirror/verify.js";
import { applyParts, removeParts } from "../../../provider/cluster/components/install-parts.js";
import { coreOf } from "../../../provider/resources/barrier/core.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { sha256 } from "../../support/addons/charts.js";
import { must } from "../../support/addons/cluster.js";
import { writeCiliumChart } from "../../support/clusters/cilium.js";
import { planBarrier } from "../../support/fixtures/barrier.js";
import { testContext } from "../../support/fixtures/context.js";
import { partial } from "../../support/fixtures/values.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";

const { signal } = new AbortController();
const scratch = mkdtempSync(join(tmpdir(), "pod-network-"));
const upstreamFolder = join(scratch, "upstream");
const folder = join(scratch, "mirror");
const extras = extrasFrom({ addon: ["Cilium"] }, ["1.36.3"]);
const requests: string[] = [];
let api: ApiServer;
let mirror: ServedMirror;

async function fillUpstream(): Promise<void> {
  await writeCiliumChart(upstreamFolder, signal);
  const archive = join(upstreamFolder, helmArchiveOf(`${process.platform}-${hostArchitecture()}`));
  mkdirSync(dirname(archive));
  writeFileSync(archive, "helm");
  writeFileSync(`${archive}.sha256sum`, `${sha256("helm")}\n`);
  const layer = await writeLayer(join(scratch, "layers"), "image", () => tarOf([{ to: "/file", text: "image" }]));
  for (const image of extras.images) await writeImage(upstreamFolder, image, hostArchitecture(), [layer], {});
}

beforeAll(async () => {
  [api] = await Promise.all([startApiServer(["--allow-privileged=true"]), fillUpstream()]);
  mirror = await serveMirror({ folder, port: 0, log: (line) => requests.push(line) });
});
afterAll(async () => {
  await Promise.all([api?.close(), mirror?.close()]);
  rmSync(scratch, { recursive: true, force: true });
});

const cilium = (more: ObjectValue = {}): ObjectValue => ({ cni: "cilium", cni_mirror: { url: mirror.url, ca: null }, ...more });
let state: ObjectValue | null = null;

/** Plans, and applies the system parts in another process. Returns the number of charts that both downloaded. */
async function apply(config: ObjectValue, reinstall = false): Promise<number> {
  requests.length = 0;
  const { planned, diagnostics = [] } = await planBarrier(state, config);
  expect(diagnostics).toEqual([]);
  state = planned;
  const parts = (await (await coreOf(partial(planned ?? {}), "1.36.3", testContext()))?.parts()) ?? [];
  const options = { clock: systemClock, deadline: Date.now() + 120_000, signal, log: () => undefined, reinstall };
  must(await applyParts(api.client, parts, "before-nodes", options));
  must(await removeParts(api.client, parts, options));
  return requests.filter((line) => line.includes(".tgz")).length;
}

const agent = { apiVersion: "apps/v1", kind: "DaemonSet", namespace: "kube-system", name: "cilium" };
const settings = async () => must(await api.client.get(configMap("cilium-config")))?.data;

it("mirrors the chart, its images and Helm, and needs no upstream the second time", async () => {
  const upstream = await serveMirror({ folder: upstreamFolder, port: 0 });
  const options = {
    folder,
    root: join(scratch, "cache"),
    source: "upstream",
    upstreamBase: upstream.url,
    log: () => undefined,
    signal,
  } as const;
  await mirrorExtras(extras, options).finally(() => upstream.close());
  await mirrorExtras(extras, options);
  expect(await verifyMirror({ folder, signal })).toMatchObject({ faults: [], images: 2, files: 4 });
  const checksum = `${helmArchiveOf(`${process.platform}-${hostArchitecture()}`)}.sha256sum`;
  expect(readFileSync(join(folder, checksum), "utf8")).toBe(`${sha256("helm")}\n`);
});

it("fails the plan for values that the chart rejects, and for a chart that the mirror lacks", async () => {
  const detail = async (more: ObjectValue) => (await planBarrier(null, cilium(more))).diagnostics?.[0]?.detail;
  expect(await detail({ cni_values: "operator: { replicas: many }" })).toMatch(/operator.replicas/);
  expect(await detail({ cni_version: "1.20.1" })).toContain("Could not pull chart cilium 1.20.1");
});

it("installs Cilium with the mirror's images, the cluster's endpoint and the kernel's routing", async () => {
  await apply(cilium());
  expect(state?.cni_version).toBe("1.20.2");
  expect(await settings()).toMatchObject({ "enable-host-legacy-routing": "true", "enable-l7-proxy": "false", ipam: "kubernetes" });
  expect(await settings()).toMatchObject({ "cni-chaining-mode": "portmap", "dnsproxy-enable-transparent-mode": "true" });
  const workloads = JSON.stringify([
    must(await api.client.list("apps/v1", "DaemonSet")),
    must(await api.client.list("apps/v1", "Deployment")),
  ]);
  const images = new Set([...workloads.matchAll(/"image":"([^"]+)"/g)].map(([, image]) => image));
  expect([...images].sort()).toEqual(Object.keys((await readContents(folder)).images));
  expect(workloads).toContain('"name":"KUBERNETES_SERVICE_HOST","value":"api.demo.honest.internal"');
});

it("needs no chart for another change, but applies new values", async () => {
  expect(await apply(cilium({ self_heal: false }))).toBe(0);
  await apply(cilium({ cni_values: '{ "debug": { "enabled": true } }' }));
  expect(await settings()).toMatchObject({ debug: "true" });
});

it("restores a deleted object when the barrier is recreated", async () => {
  must(await api.client.delete(agent));
  await apply(cilium({ cni_values: '{ "debug": { "enabled": true } }' }), true);
  expect(must(await api.client.get(agent))).toBeDefined();
});

it('removes Cilium and its inventory with cni = "none"', async () => {
  await apply({ cni: "none" });
  expect(must(await api.client.get(agent))).toBeUndefined();
  const left = must(await api.client.list("v1", "ConfigMap", { namespace: "kube-system" })).map(({ metadata }) => metadata.name);
  expect(left.filter((name) => /cilium|honest/.test(name))).toEqual([]);
});
