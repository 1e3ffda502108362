// Runners that die or freeze in the middle of a real apply, with their disks gone. Another one finishes, and nothing is made twice.
import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { eventually, run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Eks, eksClient, newCluster, newGroup, type OperationName } from "../support/service/client.js";
import { clustersNamed, removeClusters } from "../support/service/docker.js";
import { type Lab, startLab } from "../support/service/lab.js";
import { type Served, serve } from "../support/service/served.js";

const name = "e2e-takeover";
const all: Served[] = [];
let lab: Lab;
let eks: Eks;
let runner: Served & { readonly disk: string };

async function start(role: string) {
  const disk = join(lab.root, `disk-${all.length}`);
  mkdirSync(disk);
  const flags = ["--role", role, "--database-url", lab.databaseUrl, "--key-file", lab.keyFile, "--lease", "20s"];
  const served = await serve(flags, { env: { TMPDIR: disk } });
  all.push(served);
  return { ...served, disk };
}

/** As if its host had lost power. Terraform has a process group of its own, which includes the provider. */
async function powerOff(): Promise<void> {
  const pidFile = readdirSync(runner.disk, { recursive: true, encoding: "utf8" }).find((path) => /job-\w+\/pid$/.test(path));
  const terraform = Number(readFileSync(join(runner.disk, String(pidFile)), "utf8"));
  process.kill(-terraform, "SIGKILL");
  await runner.end("SIGKILL");
  rmSync(runner.disk, { recursive: true, force: true });
}

async function machines(): Promise<readonly string[]> {
  const [cluster = "none"] = await clustersNamed(name);
  const filters = [`label=honest-paas.dev/cluster=${cluster}`, "label=honest-paas.dev/kind=machine"].flatMap((one) => ["--filter", one]);
  return (await must(run("docker", ["ps", "-aq", ...filters]))).stdout.split("\n").filter(Boolean).sort();
}

const machinesAre = (count: number) =>
  eventually(`${count} machines`, 300, async () => machines().then((ids) => (ids.length === count ? ids : undefined)));

async function ends(operation: OperationName, input: Record<string, string>): Promise<unknown> {
  const { status, value } = await eventually(`${operation} ends`, 500, async () => {
    const answer = await eks.attempt(operation, input);
    return String(answer.value.status).endsWith("ING") ? undefined : answer;
  });
  return status === 404 ? "GONE" : value.status === "ACTIVE" ? "ACTIVE" : value;
}

beforeAll(async () => {
  await must(run(process.execPath, ["test/tools/setup.mjs"]));
  lab = await startLab();
  eks = eksClient((await start("api")).url, (await lab.project("acme/web")).keys.admin);
  runner = await start("runner");
});

afterAll(async () => {
  for (const { child } of all) child.kill("SIGCONT");
  await Promise.all(all.map((one) => one.end()));
  await removeClusters(name);
  await lab?.close();
});

it("finishes a cluster whose runner was killed while its machine booted", async () => {
  await eks.call("CreateCluster", newCluster(name));
  await eventually("the machine exists", 300, async () => (/create cp\/a\/node.* begins/.test(runner.log()) ? true : undefined));
  const first = await machinesAre(1);
  await powerOff();
  runner = await start("runner");
  expect(await ends("DescribeCluster", { name })).toBe("ACTIVE");
  expect(await machines()).toEqual(first);
});

it("finishes a node group whose runner froze, and the runner changes nothing when it wakes", async () => {
  await eks.call("CreateNodegroup", newGroup(name, "frozen", { scalingConfig: { desiredSize: 1 } }));
  const both = await machinesAre(2);
  const frozen = runner;
  frozen.child.kill("SIGSTOP");
  runner = await start("runner");
  expect(await ends("DescribeNodegroup", { clusterName: name, nodegroupName: "frozen" })).toBe("ACTIVE");
  const states = async () => (await lab.db.selectFrom("states").select("version").execute()).length;
  const before = await states();
  frozen.child.kill("SIGCONT");
  await eventually("the frozen run ends", 200, async () => (frozen.log().includes("run interrupted") ? true : undefined));
  await frozen.end();
  expect([await machines(), await states()]).toEqual([both, before]);
});

it("deletes a node group whose create was killed, and then the cluster, without an orphan", async () => {
  await eks.call("CreateNodegroup", newGroup(name, "killed", { scalingConfig: { desiredSize: 1 } }));
  await machinesAre(3);
  await powerOff();
  for (const nodegroupName of ["killed", "frozen"]) await eks.call("DeleteNodegroup", { clusterName: name, nodegroupName });
  runner = await start("runner");
  for (const nodegroupName of ["killed", "frozen"])
    expect(await ends("DescribeNodegroup", { clusterName: name, nodegroupName })).toBe("GONE");
  expect(await machines()).toHaveLength(1);
  await eks.call("DeleteCluster", { name });
  expect(await ends("DescribeCluster", { name })).toBe("GONE");
  expect(await clustersNamed(name)).toEqual([]);
});
