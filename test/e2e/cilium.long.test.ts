// Cilium as the pod network of a real cluster: its own chart, from a mirror, and its own programs. The steps build on each other.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { imageNames } from "../../provider/clients/mirror/images.js";
import { type ServedMirror, serveMirror } from "../../provider/clients/mirror/serve.js";
import { componentsOf, defaultVersion } from "../../provider/clients/mirror/versions.js";
import { createEngine } from "../../provider/clouds/local/engine.js";
import type { SmokeReport } from "../../provider/cluster/health/smoke/result.js";
import { loadIntoEngine } from "../../provider/resources/local/node-image.js";
import { ciliumValues, writeCiliumChart, writeCiliumImages } from "../support/clusters/cilium.js";
import { run } from "../support/clusters/demo-project.js";
import { baseProps, workloadCluster } from "./workloads/cluster.js";

const cluster = workloadCluster("e2e-cilium");
const folder = mkdtempSync(join(tmpdir(), "honest-cilium-"));
const components = componentsOf(defaultVersion);
const agnhost = components && imageNames(components).agnhost;
const engine = createEngine();
const loaded: string[] = [];
let charts: ServedMirror;

const soon = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 120_000, interval: 2_000 });

function pod(name: string, nodeName: string, port: object = {}): object {
  const containers = [{ name, image: agnhost, args: ["netexec"], ports: [{ containerPort: 8080, ...port }] }];
  const spec = { nodeName, containers, terminationGracePeriodSeconds: 0, tolerations: [{ operator: "Exists" }] };
  return { apiVersion: "v1", kind: "Pod", metadata: { name, labels: { app: name } }, spec };
}

/** "connected", or agnhost's word for the failure, such as "TIMEOUT". */
async function connect(from: string, target: string): Promise<string> {
  const { code, stderr } = await cluster.project.kubectl(["exec", from, "--", "/agnhost", "connect", "--timeout=3s", target]);
  return code === 0 ? "connected" : (stderr.split("\n")[0] ?? "");
}

const ofServer = (field: "podIP" | "hostIP"): Promise<string> => cluster.kubectl("get", "pod/server", "-o", `jsonpath={.status.${field}}`);

beforeAll(async () => {
  const signal = AbortSignal.timeout(3_600_000);
  await writeCiliumChart(folder, signal);
  charts = await serveMirror({ folder, port: 0 });
  // The local cloud takes its nodes' images from the Docker Engine.
  for (const image of await writeCiliumImages(folder, console.log, signal)) {
    if (await engine.imageExists(image.reference)) continue;
    await loadIntoEngine(engine, [image], image.reference);
    loaded.push(image.reference);
  }
}, 3_600_000);

afterAll(async () => {
  await cluster.destroy();
  for (const reference of loaded) await run("docker", ["rmi", reference]);
  await Promise.all([charts?.close(), engine.close()]);
  rmSync(folder, { recursive: true, force: true });
});

it("makes the nodes Ready in the first apply", { timeout: 1_200_000 }, async () => {
  // Only the provider downloads from this address: the nodes' image has every program.
  await cluster.change({
    ...baseProps,
    kubernetesNetworkConfig: { cni: "cilium", cniValues: JSON.stringify(await ciliumValues()) },
    mirror: { binaries: charts.url },
  });
  await cluster.kubectl("-n", "kube-system", "rollout", "status", "daemonset/cilium", "--timeout=300s");
  expect(await cluster.kubectl("-n", "kube-system", "get", "daemonsets", "-o", "name")).not.toContain("kube-router");
  await cluster.expectEmptyPlan();
});

it("passes the smoke test", async () => {
  const { code, stdout, stderr } = await cluster.project.tool(["smoke", "--json", "--timeout", "8m"]);
  expect(code, stdout + stderr).toBe(0);
  const { checks } = JSON.parse(stdout) as SmokeReport;
  // The cluster has neither egress nor a backup target.
  expect(checks.filter(({ status }) => status !== "passed").map(({ name }) => name)).toEqual(["outside-dns", "snapshot"]);
});

it("connects pods across nodes, also through a host port", async () => {
  const [first = "", second = ""] = (await cluster.kubectl("get", "nodes", "-o", "jsonpath={.items[*].metadata.name}")).split(" ");
  await cluster.create(pod("server", second, { hostPort: 8099 }), pod("friend", first), pod("stranger", first));
  await cluster.kubectl("wait", "--for=condition=Ready", "pods", "--all", "--timeout=180s");
  const direct = `${await ofServer("podIP")}:8080`;
  const throughHost = `${await ofServer("hostIP")}:8099`;
  await soon(async () => expect(await connect("stranger", direct)).toBe("connected"));
  await soon(async () => expect(await connect("stranger", throughHost)).toBe("connected"));
});

it("enforces a NetworkPolicy until it is deleted", async () => {
  const target = `${await ofServer("podIP")}:8080`;
  await cluster.create({
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "friends" },
    spec: { podSelector: { matchLabels: { app: "server" } }, ingress: [{ from: [{ podSelector: { matchLabels: { app: "friend" } } }] }] },
  });
  await soon(async () => expect(await connect("stranger", target)).toBe("TIMEOUT"));
  expect(await connect("friend", target)).toBe("connected");
  await cluster.kubectl("delete", "networkpolicy/friends");
  await soon(async () => expect(await connect("stranger", target)).toBe("connected"));
});
