// Addons in the constructs and with honest_cluster, under a real Terraform and on the fake local cloud.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { TerraformVariable } from "cdktf";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { commands } from "../../../provider/cli/commands.js";
import { main } from "../../../provider/cli/main.js";
import { configMapOf, manifestOf } from "../../support/addons/cluster.js";
import { fakeLocalCloud } from "../../support/fakes/kube/cloud.js";
import { fullSynth, type Program } from "../../support/fixtures/full-synth.js";
import { freePort } from "../../support/harness/free-port.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

afterEach(() => void vi.unstubAllEnvs());

const required = { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } } };
const manifest = (name: string, value = "1"): string => manifestOf(configMapOf(name, { value }));

async function start() {
  vi.stubEnv("HONEST_PAAS_BUNDLE_PASSPHRASE", "sixteen letters and more");
  const port = await freePort();
  const cloud = await fakeLocalCloud({ port });
  onTestFinished(() => cloud.close());
  const folder = async (): Promise<Workspace> => {
    const w = await workspace({ provider: cloud.provider });
    onTestFinished(() => w.close());
    // The provider runs in this process.
    vi.stubEnv("TF_DATA_DIR", join(w.dir, ".terraform"));
    return w;
  };
  const dataOf = (name: string) => cloud.cluster.object("api/v1/configmaps", name, "default")?.data;
  const cluster = { name: "demo", version: "1.36.3", iaas: { local: { published_port: port } }, deletion_protection: false };
  return { folder, dataOf, cluster, props: { version: "1.36.3", iaas: { local: { publishedPort: port } }, deletionProtection: false } };
}

async function cli(w: Workspace, ...words: string[]): Promise<string> {
  const lines: string[] = [];
  const say = (line: string): void => void lines.push(line);
  const env = { ...process.env, TF_CLI_CONFIG_FILE: join(w.dir, "cli.tfrc") };
  const code = await main(
    commands,
    words,
    { out: say, say, env, cwd: w.dir, signal: new AbortController().signal, terminal: false },
    "0.0.0",
  );
  expect(code, lines.join("\n")).toBe(0);
  return lines.join("\n");
}

it("keeps the addons of a protected cluster that is removed from the app, and hands them over to honest_cluster", async () => {
  const { folder, dataOf, props } = await start();
  const program: Program = {
    props: { ...props, deletionProtection: true, addons: { first: { manifest: manifest("first", "$" + "{literal}") } } },
    more(stack, cluster) {
      const word = new TerraformVariable(stack, "word", { type: "string", default: "late" });
      cluster?.addAddon("second", { manifest: manifest("second", word.stringValue), dependsOn: ["first"] });
    },
  };
  const stack = await folder();
  stack.write({ "cdk.tf.json": fullSynth(program) });
  await stack.apply();
  expect([dataOf("first"), dataOf("second")]).toEqual([{ value: "$" + "{literal}" }, { value: "late" }]);
  await stack.expectEmptyPlan();
  await cli(stack, "handover", "--out", "out");

  stack.write({ "cdk.tf.json": fullSynth({ ...program, without: true }) });
  expect((await stack.apply([], { expectFail: true })).stderr).toContain("Code: deletion-protected");
  expect(dataOf("second")).toBeDefined();

  const managed = await folder();
  const written = readFileSync(join(stack.dir, "out/new.tf"), "utf8");
  managed.write({ "new.tf": written.replaceAll("bundle:", `bundle:${stack.dir}/out/`), "versions.tf.json": required });
  expect((await managed.plan()).text).toContain("1 to import, 0 to add, 0 to change, 0 to destroy");
});

it("survives a failed addon in a new honest_cluster, and hands a separate honest_addon over to the constructs", async () => {
  const { folder, dataOf, cluster, props } = await start();
  const managed = await folder();
  const separate = { cluster: "$" + "{honest_cluster.this.handle}", addon_name: "separate", manifest: manifest("separate") };
  const want = (inline: string): void =>
    managed.write({
      "main.tf.json": {
        ...required,
        resource: { honest_cluster: { this: { ...cluster, addons: { inline: { manifest: inline } } } }, honest_addon: { separate } },
      },
    });
  want(manifestOf({ ...configMapOf("inline", {}), apiVersion: "example.org/v1" }));
  expect((await managed.apply()).stdout).toContain("Code: addon-invalid");
  want(manifest("inline"));
  expect((await managed.apply()).stdout).toMatch(/0 added, \d changed, 0 destroyed/);
  expect([dataOf("inline"), dataOf("separate")]).toEqual([{ value: "1" }, { value: "1" }]);
  await managed.expectEmptyPlan();
  expect(await cli(managed, "status")).toMatch(/inline +ACTIVE +manifest.*\n.*separate +ACTIVE +manifest/);

  await cli(managed, "handover", "--out", "out");
  expect(readFileSync(join(managed.dir, "out/old.tf"), "utf8")).toContain("honest_addon.separate");
  const stack = await folder();
  const addons = { inline: { manifest: manifest("inline") }, separate: { manifest: separate.manifest } };
  stack.write({ "cdk.tf.json": fullSynth({ props: { ...props, addons } }) });
  await cli(stack, "handover", "state", "--bundle", join(managed.dir, "out/demo.bundle"), "--out", "demo.tfstate");
  await stack.run(["state", "push", "demo.tfstate"]);
  await stack.expectEmptyPlan();
});
