// The fleet with real Terraform and real clusters: health, repair, a rollout and leaving, and a hosted offering.
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Json } from "../../provider/base/json.js";
import { eksClient as capiClient, type EksCluster } from "../../provider/service/capi/eks.js";
import { withWorkload } from "../../provider/service/capi/workload.js";
import { eventually, run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { eksClient, newCluster, newGroup, type OperationName } from "../support/service/client.js";
import { clustersNamed, removeClusters } from "../support/service/docker.js";
import { outside } from "../support/service/exported.js";
import { fleetClient } from "../support/service/fleet.js";
import { builtCli, type Served, serve } from "../support/service/served.js";

const folder = mkdtempSync(join(tmpdir(), "hp-fleet-"));
const dataDir = ["--data-dir", join(folder, "data")];
let service: Served;

const cli = async (args: readonly string[], env: Record<string, string> = {}) =>
  (await must(run(process.execPath, [builtCli, "serve", ...args, ...dataDir], { cwd: folder, env }))).stdout;

async function tenantOf(name: string, settings: Json, more: Json = {}, env: Record<string, string> = {}) {
  const accounts = { admin: { role: "admin", other_roles: ["owner"] } };
  const project = { cluster: { iaas: { local: {} } }, zones: ["a"], service_accounts: accounts, ...settings };
  writeFileSync(join(folder, "all.json"), JSON.stringify({ ...more, organizations: { acme: { projects: { [name]: project } } } }));
  await cli(["apply", "--file", "all.json"], env);
  const [, id = "", secret = ""] = /= (\S+)\n.*= (\S+)/.exec(await cli(["key", "create", "--account", `acme/${name}/admin`])) ?? [];
  const key = { id, secret, sessionToken: undefined, expiresAt: null };
  const eks = eksClient(service.url, key);
  return {
    eks,
    key,
    v1: fleetClient(`${service.url}/api/v1/projects/${name}`, key),
    async reaches(status: string, operation: OperationName, input: Json): Promise<Json> {
      const ended = await eventually(`${operation} is ${status}`, 500, async () => {
        const { status: code, value } = await eks.attempt(operation, input);
        return code === 404 ? { status: "GONE" } : new RegExp(`${status}|FAILED`).test(String(value.status)) ? value : undefined;
      });
      expect(ended).toMatchObject({ status });
      return ended;
    },
  };
}

type Tenant = Awaited<ReturnType<typeof tenantOf>>;

/** Waits until the last health check has found this many nodes, all Ready, and returns their names. */
const readyNodes = ({ v1 }: Tenant, cluster: string, count: number) =>
  eventually(`${count} Ready nodes`, 300, async () => {
    const { nodes, issues } = (await v1.call("GET", `/clusters/${cluster}/health`)) as {
      nodes: { name: string; ready: boolean }[];
      issues: [];
    };
    return issues.length === 0 && nodes.filter(({ ready }) => ready).length === count ? nodes.map(({ name }) => name) : undefined;
  });

beforeAll(async () => {
  // PostgreSQL may run as another user.
  chmodSync(folder, 0o711);
  service = await serve([...dataDir, "--health-interval", "3s"]);
});
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(service.log().slice(-6_000))));
afterAll(async () => {
  await service?.end();
  rmSync(folder, { recursive: true, force: true });
});

describe("a dedicated cluster in its project's network", () => {
  const project = "fleet-network";
  const name = "fleet-own";
  const group = { clusterName: name, nodegroupName: "web" };
  let tenant: Tenant;

  beforeAll(async () => {
    tenant = await tenantOf(project, { network: { cidr: "10.97.211.0/24" } });
    await eventually("the network is ready", 200, () => tenant.eks.call("CreateCluster", newCluster(name)));
    await tenant.reaches("ACTIVE", "DescribeCluster", { name });
    await tenant.eks.call("CreateNodegroup", newGroup(name, "web", { scalingConfig: { desiredSize: 1 } }));
    await tenant.reaches("ACTIVE", "DescribeNodegroup", group);
  });
  afterAll(async () => {
    for (const one of [name, project]) await removeClusters(one);
  });

  it("is DEGRADED after its worker was deleted, and gets a new one", async () => {
    const before = await readyNodes(tenant, name, 2);
    const [slug] = await clustersNamed(name);
    const worker = await must(run("docker", ["ps", "-q", "--filter", `label=honest-paas.dev/cluster=${slug}`, "--filter", "name=-web-"]));
    await must(run("docker", ["rm", "-f", worker.stdout.trim()]));
    await tenant.reaches("DEGRADED", "DescribeNodegroup", group);
    expect(await readyNodes(tenant, name, 2)).not.toEqual(before);
    expect(await tenant.eks.call("DescribeNodegroup", group)).toMatchObject({ status: "ACTIVE", health: { issues: [] } });
  });

  it("takes part in a rollout of the release", async () => {
    await eventually("the repair has ended", 200, () => tenant.v1.call("POST", `/clusters/${name}/export`));
    await cli(["rollout", "start", "--release", "--soak", "0"]);
    await eventually("the rollout has ended", 200, async () => (/rollout (finished|halted)/.test(service.log()) ? true : undefined));
    expect(JSON.parse(await cli(["status", "--json"]))).toMatchObject({
      shards: [{ clusters: 1, unhealthy: 0, drifted: 0 }],
      issues: [],
      rollouts: [{ status: "finished", waves: [{ stage: "canary", updated: 1 }] }],
    });
  });

  it("leaves with empty plans for itself and the network", async () => {
    await cli(["detach", "--cluster", `acme/${project}/${name}`, "--out", "mine"]);
    const cluster = await outside(builtCli, join(folder, "mine"));
    const network = await outside(builtCli, join(folder, "mine/network"));
    expect(await Promise.all([cluster.changes(), network.changes()])).toEqual(["", ""]);
    await tenant.eks.call("DeleteCluster", { name });
    await cluster.destroy();
    expect(await clustersNamed(name)).toEqual([]);
    expect(service.log()).not.toContain("run failed");
  });
});

describe("a hosted offering", () => {
  const name = "fleet-hosted";
  const group = { clusterName: name, nodegroupName: "web" };
  let management: Management;
  let shard: TestShard;
  let tenant: Tenant;

  beforeAll(async () => {
    management = await managementCluster();
    shard = await shardIn(management, "fleet");
    const offerings = { hosted: { cluster: { control_plane: { mode: "hosted", hosted: { shard: "first" } } } } };
    const declared = { management_clusters: { first: { handle_from_env: "HANDLE" } } };
    tenant = await tenantOf("hosting", { offerings }, declared, { HANDLE: JSON.stringify(shard.input) });
  });
  afterAll(async () => {
    await removeClusters(name);
    await shard?.close();
    await management?.close();
  });

  it("gives a cluster whose API server asks the service about tokens", async () => {
    await tenant.eks.call("CreateCluster", newCluster(name, { tags: { "honest-paas/offering": "hosted" } }));
    const cluster = (await tenant.reaches("ACTIVE", "DescribeCluster", { name })) as unknown as EksCluster;
    await tenant.eks.call("CreateNodegroup", newGroup(name, "web", { scalingConfig: { desiredSize: 1 } }));
    await tenant.reaches("ACTIVE", "DescribeNodegroup", group);
    const account = { endpoint: service.url, region: "us-east-1", accessKeyId: tenant.key.id, secretAccessKey: tenant.key.secret };
    const nodes = await eventually("a token is accepted", 120, async () => {
      const listed = await withWorkload(capiClient(account, new AbortController().signal), cluster, (client) => client.list("v1", "Node"));
      if (!listed.ok) throw new Error(listed.failure.message);
      return listed.value;
    });
    expect(nodes).toMatchObject([{ metadata: { name: expect.stringContaining("-web-") } }]);
    // The member and the worker.
    await readyNodes(tenant, name, 2);
  });

  it("shows its tenant nothing of the management cluster's access", async () => {
    const paths = ["", "/health", "/hcl", "/blocks", "/history"].map((path) => tenant.v1.call("GET", `/clusters/${name}${path}`));
    const readable = JSON.stringify([await Promise.all(paths), await tenant.v1.call("POST", `/clusters/${name}/export`), service.log()]);
    const { clientCaKey, clientCaCert } = shard.handle.access;
    for (const pem of [clientCaKey, clientCaCert]) expect(readable.includes(String(pem.split("\n")[2]))).toBe(false);
    expect(await tenant.v1.attempt("POST", `/clusters/${name}/detach`)).toMatchObject({ status: 409 });
  });

  it("is deleted with its slot", async () => {
    await tenant.eks.call("DeleteNodegroup", group);
    await tenant.reaches("GONE", "DescribeNodegroup", group);
    await tenant.eks.call("DeleteCluster", { name });
    await tenant.reaches("GONE", "DescribeCluster", { name });
    expect(await management.cluster.kubectl("get", "statefulsets", "-A", "-o", "jsonpath={..namespace}")).not.toContain(name);
    expect(service.log()).not.toMatch(/run failed|cannot read hosted usage/);
  });
});
