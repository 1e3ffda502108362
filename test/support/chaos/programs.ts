// The two programs of the chaos rounds, the provider and the slow vendor, each as terraform installs one: bundled once, in a
// mirror, with a project in which `init` has run already.
import { chmodSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { build } from "tsup";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";

const support = resolve(import.meta.dirname, "..");
const registry = "registry.terraform.io";
const platform = `${process.platform}_${process.arch === "x64" ? "amd64" : process.arch}`;

export interface Programs {
  /** A project after `terraform init`: to be copied with its links. */
  readonly template: string;
  /** For every command in a copy of it. */
  readonly env: Readonly<Record<string, string>>;
  close(): void;
}

async function program(mirror: string, source: string, version: string, entry: string): Promise<string> {
  const folder = join(mirror, registry, source, version, platform);
  const name = source.slice(source.lastIndexOf("/") + 1);
  await build({
    config: false,
    silent: true,
    clean: false,
    platform: "node",
    target: "node20",
    format: ["cjs"],
    shims: true,
    splitting: false,
    entry: { [name]: join(support, "chaos", entry) },
    outDir: join(folder, "lib"),
    outExtension: () => ({ js: ".cjs" }),
    noExternal: [/.*/],
    loader: { ".py": "text", ".sh": "text" },
    minify: true,
  });
  const file = join(folder, `terraform-provider-${name}_v${version}`);
  writeFileSync(file, `#!/bin/sh\nexec node "\${0%/*}/lib/${name}.cjs"\n`);
  chmodSync(file, 0o755);
  return folder;
}

export const requiredProviders = {
  honest: { source: "honest-paas/honest", version: "0.1.0" },
  openstack: { source: "terraform-provider-openstack/openstack", version: "3.4.0" },
};

export async function chaosPrograms(): Promise<Programs> {
  const root = mkdtempSync(join(tmpdir(), "hp-chaos-"));
  const mirror = join(root, "mirror");
  const vendor = await program(mirror, requiredProviders.openstack.source, "3.4.0", "slow-vendor-main.ts");
  for (const name of ["openstack.json", "more/openstack.json"]) cpSync(join(support, "schemas", name), join(vendor, "schemas", name));
  await program(mirror, requiredProviders.honest.source, "0.1.0", "provider-main.ts");
  const template = join(root, "template");
  mkdirSync(template);
  const config = join(root, "cli.tfrc");
  writeFileSync(config, `provider_installation {\n  filesystem_mirror {\n    path = "${mirror}"\n  }\n}\n`);
  const env = { TF_CLI_CONFIG_FILE: config, CHECKPOINT_DISABLE: "1", TF_IN_AUTOMATION: "1", TF_INPUT: "0" };
  writeFileSync(join(template, "main.tf.json"), JSON.stringify({ terraform: { required_providers: requiredProviders } }));
  await must(run("terraform", ["init", "-no-color", "-input=false"], { cwd: template, env }));
  return { template, env, close: () => rmSync(root, { recursive: true, force: true }) };
}
