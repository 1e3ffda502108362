// A cluster from constructs to managed resources and back: real terraform, this provider's resources, a cluster that stands in. No machine
// is replaced, plans are empty on both sides, and what one side forgets is not destroyed.
import { copyFileSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import type { Io } from "../../../provider/cli/command.js";
import { commands } from "../../../provider/cli/commands.js";
import { main } from "../../../provider/cli/main.js";
import { fakeLocalCloud } from "../../support/fakes/kube/cloud.js";
import { fullSynth, type Program } from "../../support/fixtures/full-synth.js";
import { freePort } from "../../support/harness/free-port.js";
import { openTofu } from "../../support/programs/open-tofu.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

const passphrase = "sixteen letters and more";
const variable = "HONEST_PAAS_BUNDLE_PASSPHRASE";
const open: (() => Promise<void>)[] = [];
afterEach(async () => {
  delete process.env[variable];
  delete process.env.TF_DATA_DIR;
  for (const close of open.splice(0).reverse()) await close();
});

async function tool(w: Workspace, program: string, ...words: string[]) {
  const lines: string[] = [];
  const io: Io = {
    out: (text) => lines.push(text),
    say: (line) => lines.push(line),
    env: { ...process.env, HONEST_PAAS_TERRAFORM: program, TF_CLI_CONFIG_FILE: join(w.dir, "cli.tfrc"), [variable]: passphrase },
    cwd: w.dir,
    signal: new AbortController().signal,
    terminal: false,
  };
  const code = await main(commands, words, io, "0.0.0");
  return { code, text: lines.join("\n") };
}

/** Which process's files: the provider lives in this one. */
const at = (w: Workspace): Workspace => {
  process.env.TF_DATA_DIR = join(w.dir, ".terraform");
  return w;
};

async function start(engine: { readonly engine?: "terraform" | "tofu"; readonly program?: string } = {}) {
  const port = await freePort();
  const cloud = await fakeLocalCloud({ port });
  open.push(() => cloud.close());
  const folder = async (): Promise<Workspace> => {
    const w = await workspace({ provider: cloud.provider, ...engine });
    open.push(() => w.close());
    return w;
  };
  const program: Program = {
    props: {
      version: "1.36.3",
      iaas: { local: { publishedPort: port } },
      deletionProtection: false,
      upgradePolicy: { releaseChannel: "stable" },
      pricing: { currency: "EUR", machines: { "local.cpu2.mem2048": 10.5 } },
      workloadIdentity: { additionalIssuers: ["https://id.example.com/next"], issuerUrl: "https://id.example.com/demo" },
    },
    groups: { workers: { scalingConfig: { desiredSize: 2 }, labels: { tier: "web" } } },
  };
  const binary = engine.program ?? "terraform";
  const machines = () => [...cloud.cluster.machines.living.keys()].sort();
  const changes = () => cloud.cluster.requests.filter((request) => !request.startsWith("GET")).length;
  return { cloud, folder, program, binary, machines, changes };
}

const required = { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } } };

async function bothWays(engine: Parameters<typeof start>[0] = {}): Promise<void> {
  const { folder, program, binary, machines, changes } = await start(engine);
  const stack = at(await folder());
  stack.write({ "cdk.tf.json": fullSynth(program) });
  await stack.init();
  await stack.apply();
  await stack.expectEmptyPlan();
  const made = machines();
  expect(made).toHaveLength(3);

  // constructs → managed
  const listed = await tool(stack, binary, "handover");
  expect(listed.code, listed.text).toBe(0);
  expect(listed.text).toContain("14 objects to migrate");
  const given = await tool(stack, binary, "handover", "--out", "out");
  expect(given.code, given.text).toBe(0);
  const out = join(stack.dir, "out");
  expect(statSync(join(out, "demo.bundle")).mode & 0o777).toBe(0o600);

  const before = changes();
  const managed = at(await folder());
  copyFileSync(join(out, "demo.bundle"), join(managed.dir, "demo.bundle"));
  // the provider lives in this process, whose folder is another
  managed.write({ "new.tf": readFileSync(join(out, "new.tf"), "utf8").replaceAll("bundle:", `bundle:${managed.dir}/`) });
  managed.write({ "versions.tf.json": required });
  await managed.init();
  const withoutPassphrase = await managed.plan([], { expectFail: true });
  expect(withoutPassphrase.text).toContain(`${variable}: is not set`);
  process.env[variable] = passphrase;
  const planned = await managed.plan();
  expect(planned.text).toContain("2 to import, 0 to add, 0 to change, 0 to destroy");
  await managed.apply();
  delete process.env[variable];
  await managed.expectEmptyPlan();

  at(stack).write({ "cdk.tf.json": fullSynth({ ...program, without: true }) });
  copyFileSync(join(out, "old.tf"), join(stack.dir, "old.tf"));
  const forgotten = await stack.apply();
  expect(forgotten.stdout).toContain("0 destroyed");
  await stack.expectEmptyPlan();
  expect(await stack.resources()).toEqual([]);
  expect(machines()).toEqual(made);
  await at(managed).expectEmptyPlan();
  expect(changes()).toBe(before);

  // managed → constructs
  const back = await tool(managed, binary, "handover", "--out", "back");
  expect(back.code, back.text).toBe(0);
  const again = at(await folder());
  again.write({ "cdk.tf.json": fullSynth(program) });
  await again.init();
  const stated = await tool(again, binary, "handover", "state", "--bundle", join(managed.dir, "back/demo.bundle"), "--out", "demo.tfstate");
  expect(stated.code, stated.text).toBe(0);
  expect(stated.text).not.toContain("the first plan will show");
  await again.run(["state", "push", "demo.tfstate"]);
  await again.expectEmptyPlan();

  at(managed).write({ "versions.tf.json": required, "new.tf": readFileSync(join(managed.dir, "back/old.tf"), "utf8") });
  const left = await managed.apply();
  expect(left.stdout).toContain("0 destroyed");
  await managed.expectEmptyPlan();
  expect(machines()).toEqual(made);
  expect(changes()).toBe(before);
  await at(again).expectEmptyPlan();
  await again.destroy();
  expect(machines()).toEqual([]);
}

describe("a cluster is handed over", () => {
  it("from constructs to honest_cluster and back, with nothing replaced", () => bothWays(), 240_000);

  it("the same on OpenTofu", async (context) => {
    const { missing, path } = await openTofu();
    context.skip(missing !== null, missing ?? "");
    await bothWays({ engine: "tofu", program: path });
  }, 240_000);
});

it("is imported by the commands that the tool prints, without import blocks, and the next plan is empty", async () => {
  const { folder, program, binary, machines } = await start();
  const stack = at(await folder());
  stack.write({ "cdk.tf.json": fullSynth(program) });
  await stack.init();
  await stack.apply();
  const made = machines();
  const { text } = await tool(stack, binary, "handover", "--out", "out");
  const commands = [...text.matchAll(/^ *terraform (import \S+) "?bundle:([^\s"]+)"?$/gm)];
  expect(commands.map(([, command, bundle]) => `${command} ${bundle}`)).toEqual([
    "import honest_cluster.demo demo.bundle",
    "import honest_node_group.workers demo.bundle#workers",
  ]);

  const managed = at(await folder());
  const blocks = /^import \{\n[^}]*\}\n/gm;
  managed.write({
    "new.tf": readFileSync(join(stack.dir, "out/new.tf"), "utf8").replaceAll(blocks, ""),
    "versions.tf.json": required,
  });
  await managed.init();
  process.env[variable] = passphrase;
  // the provider lives in this process, whose folder is another
  for (const [, command = "", bundle] of commands)
    await managed.run([...command.split(" "), `bundle:${join(stack.dir, "out", bundle ?? "")}`]);
  delete process.env[variable];
  await managed.expectEmptyPlan();
  expect(machines()).toEqual(made);
});

describe("what is imported wrongly", () => {
  const cluster = { name: "demo", version: "1.36.3", iaas: { local: {} }, deletion_protection: false };
  const importing = (id: string, over: object = {}) => ({
    ...required,
    import: [{ to: "honest_cluster.this", id }],
    resource: { honest_cluster: { this: { ...cluster, ...over } } },
  });

  it("says what a name alone does not hold, and refuses a bundle of another cluster", async () => {
    const { folder, program, binary, machines } = await start();
    const stack = at(await folder());
    stack.write({ "cdk.tf.json": fullSynth(program) });
    await stack.init();
    await stack.apply();
    const made = machines();
    expect((await tool(stack, binary, "handover", "--out", "out")).code).toBe(0);
    const again = await tool(stack, binary, "handover", "--out", "out");
    expect(again.text).toContain("already exists and will not be overwritten");
    process.env[variable] = passphrase;
    const managed = at(await folder());
    const refusal = async (config: object): Promise<string> => {
      managed.write({ "main.tf.json": config });
      const { text } = await managed.plan([], { expectFail: true });
      return text.replace(/[\s│]+/g, " ");
    };
    managed.write({ "main.tf.json": importing("demo") });
    await managed.init();
    expect(await refusal(importing("demo"))).toContain("A name is not enough, because the import needs the cluster's keys and boot data");
    const bundle = join(stack.dir, "out/demo.bundle");
    expect(await refusal(importing(`bundle:${bundle}`, { name: "staging" }))).toContain(
      "Imported cluster does not match the configuration",
    );
    process.env[variable] = "another one, long enough";
    expect(await refusal(importing(`bundle:${bundle}`))).toContain("the passphrase is wrong");
    expect(machines()).toEqual(made);
  });
});
