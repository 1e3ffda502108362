// The text of a file in test/support/schemas, from `terraform providers schema -json` of a pinned provider's binary. Tests
// compare it with the file through toMatchFileSnapshot, so `vitest -u` on them rewrites the file.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";
import { cliConfigFor, type PinnedProvider, providerBinary } from "./provider-binary.js";

type Table = Readonly<Record<string, unknown>>;

interface ProviderSchema {
  readonly provider: unknown;
  readonly resource_schemas: Table;
  readonly data_source_schemas: Table;
}

export const schemaFile = (cloud: string): string => fileURLToPath(new URL(`../schemas/${cloud}.json`, import.meta.url));

/** A released binary, which init finds with `cliConfig`. */
interface ReleasedProvider extends Omit<PinnedProvider, "module"> {
  readonly cliConfig: string;
}

async function cliConfigOf(pinned: PinnedProvider | ReleasedProvider): Promise<string> {
  if ("cliConfig" in pinned) return pinned.cliConfig;
  const { missing, mirror } = await providerBinary(pinned, () => undefined);
  if (missing !== null) throw new Error(missing);
  return cliConfigFor(pinned.source, mirror);
}

async function schemaOf(pinned: PinnedProvider | ReleasedProvider): Promise<ProviderSchema> {
  const { source, version } = pinned;
  const cliConfig = await cliConfigOf(pinned);
  const cwd = mkdtempSync(join(tmpdir(), "hp-schema-"));
  try {
    const env = { TF_CLI_CONFIG_FILE: join(cwd, "cli.tfrc"), CHECKPOINT_DISABLE: "1" };
    writeFileSync(env.TF_CLI_CONFIG_FILE, cliConfig);
    writeFileSync(join(cwd, "main.tf.json"), JSON.stringify({ terraform: { required_providers: { cloud: { source, version } } } }));
    await must(run("terraform", ["init", "-no-color", "-input=false"], { cwd, env }));
    const { stdout } = await must(run("terraform", ["providers", "schema", "-json"], { cwd, env }));
    const { provider_schemas } = JSON.parse(stdout) as { readonly provider_schemas: Readonly<Record<string, ProviderSchema>> };
    const schema = provider_schemas[`registry.terraform.io/${source}`];
    if (!schema) throw new Error(`terraform printed no schema of ${source}`);
    return schema;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/** Names, types and flags only. An attribute that is itself called "description" is an object in `attributes`, and stays. */
function withoutProse(schema: unknown): string {
  const prose = ["description", "description_kind", "deprecation_message"];
  return JSON.stringify(schema, function (this: Table, key, value: unknown) {
    return "description_kind" in this && prose.includes(key) ? undefined : value;
  });
}

function table(all: Table, wanted: Table): string {
  const lines = Object.keys(wanted).map((type) => {
    if (all[type] === undefined) throw new Error(`the provider has no ${type}`);
    return `  ${JSON.stringify(type)}: ${withoutProse(all[type])}`;
  });
  return `{\n${lines.join(",\n")}\n }`;
}

/** Of the types that the file already names; to add one, add its key. */
export async function extractSchema(cloud: string, pinned: PinnedProvider | ReleasedProvider): Promise<string> {
  const known = JSON.parse(readFileSync(schemaFile(cloud), "utf8")) as { readonly resources: Table; readonly data_sources: Table };
  const schema = await schemaOf(pinned);
  const fields = [
    `"provider": "registry.terraform.io/${pinned.source}"`,
    `"version": "${pinned.version}"`,
    `"origin": "terraform providers schema -json of the binary${"module" in pinned ? ` built from ${pinned.module}` : ""}, by test/support/programs/schema-extract.ts"`,
    `"config": ${withoutProse(schema.provider)}`,
    `"data_sources": ${table(schema.data_source_schemas, known.data_sources)}`,
    `"resources": ${table(schema.resource_schemas, known.resources)}`,
  ];
  return `{\n ${fields.join(",\n ")}\n}\n`;
}
