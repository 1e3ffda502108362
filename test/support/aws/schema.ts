// Extracts test/support/schemas/aws.json from the provider's binary: names, types and flags of the resource types that the mapping uses.
// After a change of the pinned version or of those types: npx tsx test/support/aws/schema.ts

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";
import { ec2 } from "../fixtures/ec2-cluster.js";
import { poolOn } from "../machines/pool.js";
import { awsInstallation, awsProvider } from "./provider.js";

interface ProviderSchemas {
  readonly provider_schemas: Readonly<Record<string, { readonly resource_schemas: Readonly<Record<string, object>> }>>;
}

export const awsSchemaFile = fileURLToPath(new URL("../schemas/aws.json", import.meta.url));
const address = `registry.terraform.io/${awsProvider.source}`;

/** Keeps arguments that are named "description": an attribute is an object, and in an object type it is the word "string". */
const withoutProse = (key: string, value: unknown): unknown =>
  ["description", "description_kind", "deprecation_message"].includes(key) && typeof value === "string" && value !== "string"
    ? undefined
    : value;

/** The text of the file. Reading a schema does not configure the provider, so nothing is sent anywhere. */
export async function extractAwsSchema(): Promise<string> {
  const cwd = mkdtempSync(join(tmpdir(), "hp-aws-schema-"));
  try {
    const env = { TF_CLI_CONFIG_FILE: join(cwd, "cli.tfrc"), CHECKPOINT_DISABLE: "1", AWS_EC2_METADATA_DISABLED: "true" };
    mkdirSync(join(cwd, "plugins"));
    writeFileSync(env.TF_CLI_CONFIG_FILE, await awsInstallation(join(cwd, "plugins")));
    writeFileSync(join(cwd, "main.tf.json"), JSON.stringify({ terraform: { required_providers: { aws: awsProvider } } }));
    await must(run("terraform", ["init", "-no-color", "-input=false"], { cwd, env }));
    const { stdout } = await must(run("terraform", ["providers", "schema", "-json"], { cwd, env }));
    const all = (JSON.parse(stdout) as ProviderSchemas).provider_schemas[address]?.resource_schemas ?? {};
    const withIssuer = ec2("aws", { workload_identity: { issuer_url: "https://id.example.com", bucket: "issuer" } }).all;
    const used = [...new Set([...withIssuer, ...poolOn("aws").resources].map(({ type }) => type))]
      .filter((type) => type.startsWith("aws_"))
      .sort();
    return [
      "{",
      ' "origin": "terraform providers schema -json of the provider\'s binary, reduced by test/support/aws/schema.ts",',
      ` "provider": "${address}",`,
      ` "provider_version": "${awsProvider.version}",`,
      ' "resources": {',
      used.map((type) => `  "${type}": ${JSON.stringify(all[type], withoutProse)}`).join(",\n"),
      " }",
      "}\n",
    ].join("\n");
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(awsSchemaFile, await extractAwsSchema());
