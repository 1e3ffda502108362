// Kubernetes' conformance tests on the example's cluster. It has one control plane node, because three would leave the tests no CPU.
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Io } from "../../../provider/cli/command.js";
import { cacheRoot } from "../../../provider/clients/mirror/cache.js";
import { layoutOf } from "../../conformance/layout.js";
import { readOptions } from "../../conformance/options.js";
import { runConformance } from "../../conformance/run.js";
import type { Target } from "../../conformance/target.js";
import { must } from "../../support/clusters/user-project.js";
import { gateway, resumed } from "../../support/openstack/cloud/control.js";
import { kubectlFolder } from "../../support/programs/kubectl.js";
import { destruction, openStage } from "./stage.js";

const stage = openStage("constructs");

/**
 * The tests override the kubeconfig's server, which makes client-go drop tls-server-name. The certificate lacks the floating IP and has
 * 127.0.0.1, so they reach the one through the other.
 */
async function throughLoopback(endpoint: string): Promise<string> {
  const { hostname, port } = new URL(endpoint);
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: hostname, port: Number(port), noDelay: true });
    client.on("error", () => server.destroy());
    server.on("error", () => client.destroy());
    client.pipe(server).pipe(client);
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void relay.close());
  return `https://127.0.0.1:${(relay.address() as AddressInfo).port}`;
}

async function open(): Promise<Target> {
  const { cloud, project } = stage;
  const kubeconfig = join(project.folder, "kubeconfig-embedded");
  const embedded = (await must(project.cli("kubeconfig", "--embed", "--ttl", "24h"))).stdout;
  const [endpoint = ""] = /https:\/\/[\d.]+:\d+/.exec(embedded) ?? [];
  writeFileSync(kubeconfig, embedded.replace(endpoint, await throughLoopback(endpoint)), { mode: 0o600 });
  const nodes = await Promise.all((await cloud.servers()).map(async ({ name }) => ({ name, enter: await cloud.enter(name) })));
  return { kubeconfig, kubectl: join(await kubectlFolder(), "kubectl"), nodes, gateway };
}

it("creates one control plane node and two workers", async () => {
  stage.project.edit("replicas: 3", "replicas: 1");
  // the tests need two workers that take any pod
  stage.project.edit('  taint: [{ key: "batch", value: "true", effect: "NO_SCHEDULE" }],\n', "");
  await stage.project.apply();
  expect(await stage.cloud.servers()).toHaveLength(3);
});

it("passes the conformance tests", { timeout: 3 * 3_600_000 }, async ({ signal }) => {
  const options = { ...readOptions({ procs: ["10"] }), resume: resumed };
  const layout = layoutOf(cacheRoot(), options.components.kubernetes, "openstack");
  const io: Io = { out: console.log, say: console.log, env: process.env, cwd: process.cwd(), terminal: false, signal };
  // the next step destroys the cluster
  expect(await runConformance(layout, options, { open, destroy: async () => undefined }, io)).toBe(0);
});

destruction(stage);
