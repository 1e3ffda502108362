// The example as a user runs it: the CDKTF app synthesizes, and the real provider validates every argument.
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { mirrorConfig, openStackProvider } from "../../support/openstack/provider.js";

const root = resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "hp-openstack-example-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const variables = { HONEST_IMAGE: "11111111-2222-4333-8444-555555555555", HONEST_PUBLIC_ACCESS: "192.0.2.0/24", HONEST_ZONES: "a,b,c" };

it("is valid for the OpenStack provider", async () => {
  const { missing, mirror } = await openStackProvider();
  expect(missing).toBeNull();
  await must(run(process.execPath, ["test/tools/setup.mjs"], { cwd: root }));
  const env = { TF_CLI_CONFIG_FILE: join(folder, "cli.tfrc") };
  const program = ["--import", "tsx", join(root, "examples/openstack/main.ts")];
  const out = join(folder, "cdktf.out");
  await must(run(process.execPath, program, { cwd: root, env: { ...variables, CDKTF_OUTDIR: out } }));
  const stack = join(out, "stacks/openstack");
  // the kit's own provider comes with the stack; a configuration that names mirrors has to name this one too
  writeFileSync(env.TF_CLI_CONFIG_FILE, mirrorConfig(mirror, join(stack, "terraform.d/plugins")));
  await must(run("terraform", ["init", "-no-color", "-input=false"], { cwd: stack, env }));
  await must(run("terraform", ["validate", "-no-color"], { cwd: stack, env }));
});

describe("the example in HCL", () => {
  const project = join(folder, "hcl");
  const env = {
    TF_CLI_CONFIG_FILE: join(folder, "hcl.tfrc"),
    TF_VAR_image: variables.HONEST_IMAGE,
    TF_VAR_public_access: '["192.0.2.0/24"]',
  };
  const terraform = (...args: readonly string[]) => run("terraform", [...args, "-no-color"], { cwd: project, env });

  it("is valid for both providers", async () => {
    const { mirror } = await openStackProvider();
    mkdirSync(project);
    cpSync(join(root, "examples/hcl-openstack/main.tf"), join(project, "main.tf"));
    const plugins = join(project, "terraform.d/plugins");
    await must(run(process.execPath, [join(root, "dist/cli/honest-paas.js"), "provider", "install", "--plugins", plugins]));
    writeFileSync(env.TF_CLI_CONFIG_FILE, mirrorConfig(mirror, plugins));
    await must(terraform("init", "-input=false"));
    await must(terraform("validate"));
  });

  it("prints the missing lines when the OpenStack provider is not required", async () => {
    const main = readFileSync(join(project, "main.tf"), "utf8");
    const without = main.replace(/^ {4}openstack = \{\n[\s\S]*?^ {4}\}\n/m, "");
    expect(without).not.toBe(main);
    writeFileSync(join(project, "main.tf"), without);
    rmSync(join(project, ".terraform"), { recursive: true });
    rmSync(join(project, ".terraform.lock.hcl"));
    await must(terraform("init", "-input=false"));
    const planned = await terraform("plan", "-input=false");
    expect(planned.code).toBe(1);
    const said = entryIn(planned.stderr.replace(/^[│╷╵]/gm, ""));
    expect(said).toContain('version = ">= 3.4.0, < 4.0.0"');
    // they are the ones that are missing
    writeFileSync(join(project, "main.tf"), without.replace("required_providers {", `required_providers {\n${said}`));
    await must(terraform("init", "-input=false"));
    await must(terraform("validate"));
  });
});

/** The entry of required_providers as a person would copy it from the message. */
function entryIn(said: string): string {
  const lines = said.split("\n").map((line) => line.trim());
  const from = lines.indexOf("openstack = {");
  const entry = from < 0 ? [said] : lines.slice(from, from + 4);
  expect(entry.at(-1)).toBe("}");
  return entry.join("\n");
}

it("fails when a variable is missing, and says where to read about it", async () => {
  const program = ["--import", "tsx", join(root, "examples/openstack/main.ts")];
  const done = await run(process.execPath, program, { cwd: root, env: { CDKTF_OUTDIR: join(folder, "none") } });
  expect(done.code).not.toBe(0);
  expect(done.stdout + done.stderr).toContain("set HONEST_IMAGE: see README.md");
});
