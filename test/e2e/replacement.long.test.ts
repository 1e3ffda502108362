// Three control planes that lose machines and disks in every way a terminal offers, with a client at work all the time.
// three-control-planes.test.ts has the loss of one machine whose disk stays.
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Access } from "../../provider/clients/kube/access.js";
import { connect, type KubeClient } from "../../provider/clients/kube/client.js";
import { issueClient } from "../../provider/clients/pki/issue.js";
import { startWriter } from "../support/clusters/api-writer.js";
import { demoProject, eventually, leftovers, run } from "../support/clusters/demo-project.js";
import { identityOf, markCluster } from "../support/clusters/identity.js";

const name = "e2e-replace";
const project = demoProject(name);
const letters = ["a", "b", "c"];
let client: KubeClient;
let writer: ReturnType<typeof startWriter> | undefined;
let identity = "";

const must = async (finished: ReturnType<typeof run>) => {
  const done = await finished;
  expect(done.code, `${done.stdout}\n${done.stderr}`).toBe(0);
  return done;
};
const terraform = (...args: string[]) => project.terraform([...args, "-no-color", "-input=false"]);
const apply = (...args: string[]) => must(terraform("apply", "-auto-approve", ...args));
const machine = (letter: string) => `${name}-cp-${letter}`;
const machineAddress = async (letter: string) => {
  const [found] = await project.addresses(new RegExp(`honest_local_machine\\..*cp_${letter}_machine`));
  if (!found) throw new Error(`no machine ${letter} in the state`);
  return found;
};

async function whole(): Promise<void> {
  await eventually("4 nodes Ready, 3 members that answer", 240, async () => {
    const nodes = await project.nodes();
    if (nodes.length !== 4 || !nodes.every((node) => node.ready)) return undefined;
    const pki = "/etc/kubernetes/pki/etcd";
    const health = await run("docker", [
      ...["exec", machine("a"), "etcdctl", `--cacert=${pki}/ca.crt`, `--cert=${pki}/healthcheck-client.crt`],
      ...[`--key=${pki}/healthcheck-client.key`, "endpoint", "health", "--cluster", "-w", "json"],
    ]);
    if (health.code !== 0) return undefined;
    const members = JSON.parse(health.stdout) as { health: boolean }[];
    return members.length === 3 && members.every((member) => member.health) ? true : undefined;
  });
  const plan = await terraform("plan", "-detailed-exitcode");
  expect(plan.code, plan.stdout + plan.stderr).toBe(0);
  expect(await identityOf(client)).toBe(identity);
}

beforeAll(async () => {
  await must(project.demo(["--control-planes", "3", "--workers", "1"]));
  const output = await must(project.terraform(["output", "-json", "honest_access"]));
  client = connect(JSON.parse(output.stdout) as Access, {
    issue: issueClient,
  });
  identity = await markCluster(client);
}, 900_000);

afterAll(async () => {
  await project.destroy();
  expect(await leftovers(name)).toEqual([]);
}, 300_000);

beforeEach(() => {
  writer = startWriter(client);
});

afterEach(async ({ task }) => {
  const said = await writer?.stop();
  console.log(`${task.name}: ${JSON.stringify(said)}`);
  expect(said?.lost).toEqual([]);
  expect(said?.writes).toBeGreaterThan(10);
  // quorum was lost on purpose only where two machines or more were taken away at once
  if (!task.name.includes("are gone")) expect(said?.failedTwice).toBe(0);
}, 60_000);

describe("a control plane of three", () => {
  it("gets a machine and its etcd disk back: the empty replacement joins under its own name", async () => {
    await must(run("docker", ["rm", "-f", machine("c")]));
    const [disk] = (await must(run("docker", ["volume", "ls", "-q", "--filter", `label=honest-paas.dev/cluster=${name}`]))).stdout
      .split("\n")
      // not its claim, a volume whose name ends the same way and comes first
      .filter((volume) => volume === `${name}.disk.${name}-cp-c-etcd`);
    expect(disk).toBeDefined();
    await must(run("docker", ["volume", "rm", disk ?? ""]));
    await apply();
    await whole();
  });

  it("heals by one apply when two of three machines are gone and their disks are not", async () => {
    await must(run("docker", ["rm", "-f", machine("a"), machine("b")]));
    await apply();
    await whole();
  });

  it("heals by one apply when all three machines are gone and their disks are not", async () => {
    await must(run("docker", ["rm", "-f", ...letters.map(machine)]));
    await apply();
    await whole();
  });

  it("goes one by one when one apply replaces two tainted machines and a third on request", async () => {
    for (const letter of ["a", "c"]) await must(project.terraform(["taint", await machineAddress(letter)]));
    await apply(`-replace=${await machineAddress("b")}`);
    await whole();
  });
});
