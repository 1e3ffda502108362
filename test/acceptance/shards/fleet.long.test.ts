// The fleet commands and usage with real Terraform, the real provider and a real API server. A cluster's stack is its slot alone.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { listClaims } from "../../../provider/cluster/hosted/shard/slots.js";
import { meterKey } from "../../../provider/cluster/hosted/usage/deploy.js";
import { closedObject } from "../../../provider/cluster/hosted/usage/records.js";
import { loadProvider } from "../../../provider/provider.js";
import { type Finished, run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { type ServedProvider, serveProvider } from "../../support/fakes/providers/served-provider.js";
import { addNode, bareShardFlags, succeeded } from "../../support/hosted/bare-shard.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";
import { validateFocus } from "../../support/programs/focus-validator.js";

const cli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");
const dir = mkdtempSync(join(tmpdir(), "hp-fleet-"));
let api: ApiServer;
let served: ServedProvider;

const env = () => ({ ...served.env, TF_CLI_CONFIG_FILE: join(dir, "none.tfrc") });
const tool = (...args: string[]): Promise<Finished> => run(process.execPath, [cli, ...args], { cwd: dir, env: env() });
const terraform = (stack: string, ...args: string[]): Promise<Finished> =>
  run("terraform", [...args, "-no-color"], { cwd: join(dir, stack), env: env() });

function write(stack: string, resource: object): void {
  mkdirSync(join(dir, stack), { recursive: true });
  const terraform = { required_providers: { honest: { source: "honest-paas/honest" } } };
  writeFileSync(join(dir, stack, "main.tf.json"), JSON.stringify({ terraform, resource }), { mode: 0o600 });
}

const prices = { currency: "EUR", base_hour: "0.01", cpu_core_hour: 0.03, memory_gib_hour: "0.004", disk_gib_hour: "0.0001" };
const shard = (name: string, settings: object): object => ({
  name,
  access: api.access,
  gateway: { addresses: ["10.97.0.11"], cidr: "10.97.0.0/24" },
  ...settings,
  pricing: [{ valid_from: "2026-01-01", ...prices, dedicated_member_hour: "0.02" }],
});
const shards = (old: object): void =>
  write("management", { honest_shard: { old: shard("old", { capacity: 5, ...old }), new: shard("new", { versions: ["1.36"] }) } });

const stacks = { a: "old", b: "old", c: "new" };
/** The apply of a stack fails while the file `broken` exists. */
function clusters(version: string): void {
  for (const [cluster, shard] of Object.entries(stacks))
    write(`clusters/${cluster}`, {
      terraform_data: { check: { triggers_replace: version, provisioner: [{ "local-exec": { command: "test ! -e ../../broken" } }] } },
      honest_hosted_slot: {
        this: { cluster, uid: cluster, shard, access: api.access, replicas: 1, version, depends_on: ["terraform_data.check"] },
      },
    });
}
const versions = async (): Promise<readonly string[]> =>
  (await succeeded(listClaims(api.client, null))).map(({ cluster, version }) => `${cluster} ${version}`).sort();

beforeAll(async () => {
  [api, served] = await Promise.all([startApiServer(bareShardFlags), serveProvider(await loadProvider(), join(dir, "provider.sock"))]);
  writeFileSync(join(dir, "none.tfrc"), "");
  writeFileSync(
    join(dir, "fleet.yaml"),
    "shards: management\nclusters: [{ stack: clusters/b, canary: true }, clusters/*]\nrollout: { soak: 1s }\n",
  );
  for (const name of ["one", "two", "three"]) await addNode(api.client, name);
  shards({ versions: ["1.35", "1.36"] });
  clusters("1.36.3");
  await must(terraform("management", "apply", "-auto-approve"));
  await Promise.all(Object.keys(stacks).map((name) => must(terraform(`clusters/${name}`, "apply", "-auto-approve"))));
});

afterAll(async () => {
  await Promise.all([api?.close(), served?.close()]);
  rmSync(dir, { recursive: true, force: true });
});

it("places a cluster in the shard with its version and the most room, and does not overwrite an earlier choice", async () => {
  const placed = await must(tool("fleet", "place", "--json", "--out", "shard.auto.tfvars.json"));
  // two nodes of 16 GiB hold 64 members; one is promised
  expect(JSON.parse(placed.stdout).candidates).toEqual([
    { shard: "new", room: 21, limited_by: "memory", refusal: null },
    { shard: "old", room: 3, limited_by: "slots", refusal: null },
  ]);
  expect((await must(tool("fleet", "place", "--version", "v1.35"))).stdout).toBe("old\n");
  expect(await tool("fleet", "place", "--out", "shard.auto.tfvars.json")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("--replace"),
  });
});

it("halts a rollout at a bad canary, and resumes when the cause is fixed", async () => {
  const rollout = async (): Promise<{ code: number; events: readonly string[]; stdout: string }> => {
    const { code, stdout } = await tool("fleet", "rollout", "--yes", "--json", "--allow-destroy");
    const events = stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as Readonly<Record<string, string>>);
    return { code, stdout, events: events.filter(({ event }) => event === "end").map(({ stack, result }) => `${stack} ${result}`) };
  };
  clusters("1.36.4");
  writeFileSync(join(dir, "broken"), "");
  expect(await rollout()).toEqual({
    code: 1,
    events: ["clusters/c failed"],
    stdout: expect.stringContaining("local-exec provisioner error"),
  });
  expect(await versions()).toEqual(["a 1.36.3", "b 1.36.3", "c 1.36.3"]);
  rmSync(join(dir, "broken"));
  expect(await rollout()).toMatchObject({ code: 0, events: ["clusters/c updated", "clusters/b updated", "clusters/a updated"] });
  expect(await versions()).toEqual(["a 1.36.4", "b 1.36.4", "c 1.36.4"]);
  expect(await tool("fleet", "rollout", "--dry-run")).toMatchObject({ code: 0, stdout: "Up to date: 3\n" });
});

it("shows the clusters that must leave a draining shard, and deploys a deleted meter again", async () => {
  await succeeded(api.client.delete(meterKey("new")));
  shards({ state: "draining" });
  expect((await must(terraform("management", "apply", "-auto-approve"))).stdout).toContain("0 added, 2 changed");
  expect(await succeeded(api.client.get(meterKey("new")))).toBeDefined();
  await must(terraform("management", "plan", "-detailed-exitcode"));
  const { code, stdout } = await tool("fleet", "status");
  expect(stdout).toMatch(/^old +draining +\S+ +2\/5 +3 \(slots\) +any +1\.36\.4 \(2\)$/m);
  expect(stdout).toMatch(/^a +old +1\.36\.4 +small +0\/1 +a +must migrate$/m);
  expect(stdout).toContain("! 0 of 1 members of c serve");
  expect(code).toBe(2);
});

it("caps a cluster over two shards, in the table and in a CSV that passes the FOCUS validator", async () => {
  const hour = { seconds: 3600, free_seconds: 0, gap_seconds: 0, member_seconds: 3600, memory_byte_seconds: 3600 * 2 ** 30 };
  const account = '=HYPERLINK("x"), Miller\n& Sons';
  for (const [shard, day, cores] of [
    ["old", "2026-11-01", 100],
    ["new", "2026-11-30", 0],
  ] as const) {
    const used = { ...hour, cpu_milliseconds: cores * 3_600_000, disk_mib_seconds: 3600 * 1024 * 100 };
    await succeeded(
      api.client.create(closedObject(day, { shard, uid: "a", cluster: "a", account, hours: { [`${day}T23:00:00Z`]: used } })),
    );
  }
  // 3 for CPU, 0.02 base and 0.008 memory are capped at 2 × 0.02; disks add 0.02
  const table = await must(tool("usage", "--month", "2026-11"));
  expect(table.stdout).toMatch(
    /\\u000a& Sons +a +2\.00 +0\.00 +0\.00 +100\.00 +2\.00 +200\.00 +-2\.99 EUR +0\.06 EUR\n\nTotal: 0\.06 EUR\n$/,
  );
  const { stdout: csv } = await must(tool("usage", "--month", "2026-11", "--format", "focus", "--stack", "management"));
  expect(csv).toContain(`-2.988,"'=HYPERLINK(""x""), Miller\n& Sons"`);
  const { failed, passed } = await validateFocus(csv);
  expect(failed).toEqual([]);
  expect(passed).toBeGreaterThan(250);
});
