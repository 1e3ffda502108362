// Project networks and floating addresses with real Terraform and real clusters: two in one project, and one in another.
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { eventually, run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Eks, eksClient, newCluster } from "../support/service/client.js";
import { clustersNamed, removeClusters } from "../support/service/docker.js";
import { builtCli, type Served, serve } from "../support/service/served.js";
import { type V1, v1Client } from "../support/service/v1.js";

const folder = mkdtempSync(join(tmpdir(), "hp-networks-"));
const dataDir = ["--data-dir", join(folder, "data")];
const ranges = { "tenancy-red": "10.97.201", "tenancy-blue": "10.97.202" };
const red = "/projects/tenancy-red";
const blue = "/projects/tenancy-blue";
const first = "tenancy-one";
const second = "tenancy-two";
const foreign = "tenancy-far";
let service: Served;
let inRed: { eks: Eks; v1: V1 };
let inBlue: { eks: Eks; v1: V1 };
let address: string;

const cli = async (...args: readonly string[]) => (await must(run(process.execPath, [builtCli, ...args, ...dataDir]))).stdout;

async function reaches(status: string, eks: Eks, name: string) {
  const ended = await eventually(`${name} is ${status}`, 500, async () => {
    await new Promise((wake) => setTimeout(wake, 1_000));
    const { status: code, value } = await eks.attempt("DescribeCluster", { name });
    return code === 404 ? { status: "GONE" } : [status, "FAILED"].includes(String(value.status)) ? value : undefined;
  });
  expect(ended).toMatchObject({ status });
  return ended;
}

async function inMachine(cluster: string, script: string) {
  const [slug] = await clustersNamed(cluster);
  const filters = ["--filter", `label=honest-paas.dev/cluster=${slug}`, "--filter", "name=cp-a"];
  return run("docker", ["exec", (await must(run("docker", ["ps", "-q", ...filters]))).stdout.trim(), "sh", "-c", script]);
}

const connects = async (from: string, host: string): Promise<boolean> =>
  (await inMachine(from, `python3 -c "import socket; socket.create_connection(('${host}', 6443), 5); print('open')"`)).stdout.includes(
    "open",
  );

beforeAll(async () => {
  // PostgreSQL may run as another user.
  chmodSync(folder, 0o711);
  service = await serve(dataDir);
  const projects = Object.entries(ranges).map(([name, range]) => [
    name,
    { cluster: { iaas: { local: {} } }, zones: ["a"], network: { cidr: `${range}.0/24` }, service_accounts: { admin: { role: "admin" } } },
  ]);
  const prices = { "machine_hour/local.cpu2.mem2048": "1", volume_gib_hour: "0.01", balancer_hour: "0.5", address_hour: "0.25" };
  const billing = { provider: "Test", prices: [{ valid_from: "2020-01-01", currency: "EUR", ...prices }] };
  writeFileSync(join(folder, "all.json"), JSON.stringify({ billing, organizations: { acme: { projects: Object.fromEntries(projects) } } }));
  await cli("serve", "apply", "--file", join(folder, "all.json"));
  const clients = async (project: string) => {
    const [, id = "", secret = ""] =
      /= (\S+)\n.*= (\S+)/.exec(await cli("serve", "key", "create", "--account", `acme/${project}/admin`)) ?? [];
    return {
      eks: eksClient(service.url, { id, secret, sessionToken: undefined, expiresAt: null }),
      v1: v1Client(service.url, { id, secret }),
    };
  };
  inRed = await clients("tenancy-red");
  inBlue = await clients("tenancy-blue");
});

beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(service.log().match(/^.*run failed.*$/gm))));

afterAll(async () => {
  await service?.end();
  for (const name of [first, second, foreign, ...Object.keys(ranges)]) await removeClusters(name);
  rmSync(folder, { recursive: true, force: true });
});

it("creates clusters in their projects' networks, one at a floating address", async () => {
  const { network_id: id } = await inRed.v1.reaches("ACTIVE", `${red}/network`);
  await inBlue.v1.reaches("ACTIVE", `${blue}/network`);
  await inRed.v1.call(`POST ${red}/addresses`, { name: "api" });
  address = String((await inRed.v1.reaches("ACTIVE", `${red}/addresses`, "api")).addresses);
  await inRed.eks.call("CreateCluster", newCluster(first, { tags: { "honest-paas/address": "api" } }));
  await inRed.eks.call("CreateCluster", newCluster(second));
  await inBlue.eks.call("CreateCluster", newCluster(foreign));
  expect(await reaches("ACTIVE", inRed.eks, first)).toMatchObject({ endpoint: `https://${address}` });
  await reaches("ACTIVE", inRed.eks, second);
  await reaches("ACTIVE", inBlue.eks, foreign);
  const attached = await must(
    run("docker", ["network", "inspect", String(id), "--format", "{{range .Containers}}{{.IPv4Address}} {{end}}"]),
  );
  expect(attached.stdout.trim().split(" ").sort()).toEqual([10, 11, 18, 19].map((host) => `10.97.201.${host}/24`));
});

it("connects the clusters of a project, and not those of two projects", async () => {
  expect(await connects(first, "10.97.201.19")).toBe(true);
  expect(await connects(foreign, "10.97.202.11")).toBe(true);
  // Machines have no route out of their network, but a tenant can add one.
  await must(inMachine(first, "ip route add 10.97.202.0/24 via 10.97.201.1"));
  await must(inMachine(foreign, "ip route add 10.97.201.0/24 via 10.97.202.1"));
  const across = [connects(first, "10.97.202.11"), connects(first, "10.97.202.10"), connects(foreign, "10.97.201.11")];
  expect(await Promise.all([...across, connects(foreign, "10.97.201.10")])).toEqual([false, false, false, false]);
});

it("keeps the address and the network when their clusters go, and bills what existed", async () => {
  expect((await inRed.v1.attempt(`DELETE ${red}/addresses/api`)).status).toBe(409);
  await inRed.eks.call("DeleteCluster", { name: first });
  await inBlue.eks.call("DeleteCluster", { name: foreign });
  await reaches("GONE", inRed.eks, first);
  expect((await inRed.v1.call(`GET ${red}/addresses`)).items).toMatchObject([{ status: "ACTIVE", addresses: [address], cluster: null }]);
  expect(await connects(second, "10.97.201.18")).toBe(true);
  await inRed.eks.call("DeleteCluster", { name: second });
  await reaches("GONE", inRed.eks, second);
  await reaches("GONE", inBlue.eks, foreign);

  await inRed.v1.call(`DELETE ${red}/addresses/api`);
  await inRed.v1.reaches("GONE", `${red}/addresses`, "api");
  const usage = await inRed.v1.call(`GET ${red}/usage`);
  const meters = ["balancer_hour", "machine_hour/local.cpu2.mem2048", "volume_gib_hour"];
  const expected = ["null address_hour", ...[first, second].flatMap((name) => meters.map((meter) => `${name} ${meter}`))];
  expect(new Set(usage.items.filter(({ cost }) => Number(cost) > 0).map(({ cluster, meter }) => `${cluster} ${meter}`))).toEqual(
    new Set(expected),
  );

  await inRed.v1.call(`DELETE ${red}/network`);
  await inBlue.v1.call(`DELETE ${blue}/network`);
  await inRed.v1.reaches("GONE", `${red}/network`);
  await inBlue.v1.reaches("GONE", `${blue}/network`);
  for (const name of [first, second, foreign, ...Object.keys(ranges)]) expect(await clustersNamed(name)).toEqual([]);
  expect((await inRed.v1.call(`GET ${red}/usage`)).total).toBe(usage.total);
  expect(service.log()).not.toContain("run failed");
});
