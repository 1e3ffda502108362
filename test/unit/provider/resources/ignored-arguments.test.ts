import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { clusterResourceSchema } from "../../../../provider/resources/cluster/schema.js";
import { ignoredArguments } from "../../../../provider/resources/shared/ignored-arguments.js";
import { parentArguments } from "../../../../provider/terraform/configuration/command-line.js";
import type { Diagnostic } from "../../../../provider/terraform/framework/diagnostic.js";
import { type ObjectValue, unknown } from "../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../support/fixtures/context.js";
import { indirectKeys, unusualSyntax } from "../../../support/fixtures/hcl-samples.js";

vi.mock("../../../../provider/terraform/configuration/command-line.js", { spy: true });

const resource = { name: "honest_cluster", schema: clusterResourceSchema };
afterEach(() => vi.unstubAllEnvs());

function validated(files: Readonly<Record<string, string>>, config: ObjectValue = {}): readonly Diagnostic[] {
  const root = mkdtempSync(join(tmpdir(), "hp-hcl-"));
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text);
    }
    return ignoredArguments(resource, config, testContext({ configurationDirectory: root }));
  } finally {
    rmSync(root, { recursive: true });
  }
}

const cluster = (body: string, label = "c"): string => `resource "honest_cluster" "${label}" {\n${body}\n}\n`;
const found = (...args: Parameters<typeof validated>): readonly string[] =>
  validated(...args).map(({ severity, summary }) => `${severity} ${summary.split('"')[1]}`);
const misspelt = "control_plane = { replica = 3 }";

describe("an unknown key of an object", () => {
  it("is an error with its place and the likely name", () => {
    expect(validated({ "main.tf": cluster(`name = "a"\n${misspelt}`) })).toEqual([
      {
        severity: "error",
        code: "attribute-unknown",
        summary: 'Unknown attribute "replica"',
        detail: expect.stringMatching(
          /^honest_cluster.c: control_plane has no attribute "replica" \(main.tf line 3\).* Did you mean "replicas"\? Allowed: .*replicas, /,
        ),
        path: ["control_plane"],
      },
    ]);
  });

  it.each([
    ["backup = { target = { s3 = { buckett = 1 } } }", ["error buckett"]],
    ["vpc_config = { subnets = { a = { cidr = 1 }, b = { cdir = 1 } } }", ["error cdir"]],
    ['iaas = { "local" : { colour = 1, constructor = 2 } }', ["error colour", "error constructor"]],
    ["control_plane = { etcdVolume = {} }\ntimeouts = { creat = 1 }", ["error etcdVolume", "error creat"]],
    ["tags = { anything = 1 }\ncontrol_plane = { component_flags = { any = 1 }, (var.key) = 1 }", []],
  ])("in %j gives %j", (body, all) => expect(found({ "main.tf": cluster(body) })).toEqual(all));

  it.each(Object.entries(indirectKeys("replica")))("is found through %s", (_, { body, files }) => {
    expect(found({ "main.tf": cluster(body), ...files })).toEqual(["error replica"]);
  });

  it.each(Object.entries(indirectKeys("replicas")))("is not invented through %s", (_, { body, files }) => {
    expect(found({ "main.tf": cluster(body), ...files })).toEqual([]);
  });

  it("is found in an environment variable", () => {
    vi.stubEnv("TF_VAR_cp", "{ replica = 3 }");
    expect(found({ "main.tf": `variable "cp" {}\n${cluster("control_plane = var.cp")}` })).toEqual(["error replica"]);
  });

  it.each([[["-var", "cp={ replica = 3 }"]], [["--var=cp={ replica = 3 }"]], [["-var-file=prod.tfvars"]], [["-var-file", "prod.tfvars"]]])(
    "is found through the command line %j",
    (args) => {
      vi.mocked(parentArguments).mockReturnValueOnce(["plan", ...args]);
      const files = { "main.tf": `variable "cp" {}\n${cluster("control_plane = var.cp")}`, "prod.tfvars": "cp = { replica = 3 }" };
      expect(found({ ...files, "terraform.tfvars": "cp = { overridden = 1 }" })).toEqual(["error replica"]);
    },
  );

  it("that a variable's type drops is a warning if it looks like a misspelling", () => {
    const main = `variable "cp" { type = object({ replicas = optional(number) }) }\n${cluster("control_plane = var.cp")}`;
    expect(found({ "main.tf": main, "terraform.tfvars": 'cp = { replica = 3, owner = "me" }' })).toEqual(["warning replica"]);
  });

  it("is found in a module, through its variable and in another module's output", () => {
    const Modules = [
      { Key: "a", Dir: "cluster" },
      { Key: "b", Dir: "settings" },
    ];
    const all = validated({
      ".terraform/modules/modules.json": JSON.stringify({ Modules }),
      "main.tf": 'module "a" {\n cp = module.b.cp\n}\nmodule "b" {}',
      "cluster/main.tf": `variable "cp" {}\n${cluster("control_plane = var.cp")}`,
      "settings/main.tf": 'output "cp" { value = { replica = 3 } }',
    });
    expect(all.map(({ detail }) => detail)).toEqual([expect.stringMatching(/^module.a.honest_cluster.c: .*settings\/main.tf line 1/)]);
  });

  it("is found in JSON syntax, where // is a comment", () => {
    const json = { resource: [{ honest_cluster: { c: { control_plane: { replica: 3, "//": "why" } } } }] };
    expect(found({ "main.tf.json": JSON.stringify(json) })).toEqual(["error replica"]);
  });

  it.each(["\n", "\r\n"])("is found after unusual syntax, with %j line ends", (end) => {
    expect(found({ "main.tf": `\uFEFF${unusualSyntax}${cluster(misspelt)}`.replaceAll("\n", end) })).toEqual(["error replica"]);
  });

  it("is only a warning in a shared object, unless it looks like a misspelling", () => {
    const shared = (keys: string) => ({ "main.tf": `locals { all = { ${keys} } }\n${cluster("control_plane = local.all")}` });
    expect(found(shared('owner = "me"'))).toEqual(["warning owner"]);
    expect(found(shared('zone = "a", zones = ["a"]'))).toEqual(["warning zone"]);
  });

  it("is reported for its own resource only", () => {
    const files = { "main.tf": cluster(`name = "a"\n${misspelt}`) + cluster('name = "b"\ncontrol_plane = {}', "d") };
    expect(found(files, { name: "a", control_plane: {}, tags: null })).toEqual(["error replica"]);
    expect(found(files, { name: unknown, control_plane: unknown })).toEqual(["error replica"]);
    expect(found(files, { name: "b", control_plane: {} })).toEqual([]);
    expect(found(files, { name: "a", control_plane: {}, tags: {} })).toEqual([]);
  });

  it.each([
    ["an override file replaces it", { "main.tf": cluster(misspelt), "a_override.tf": cluster("control_plane = {}") }],
    [
      "Terraform does not read its file",
      { ".main.tf": cluster(misspelt), "main.tf.bak": cluster(misspelt), "old/main.tf": cluster(misspelt) },
    ],
    ["it is in a comment", { "main.tf": cluster(`# ${misspelt}\n/* \n${misspelt} */`) }],
    ["its file cannot be parsed", { "main.tf": cluster(misspelt).slice(0, -2) }],
    ["locals refer to each other", { "main.tf": `locals {\n a = local.b\n b = merge(local.a)\n}\n${cluster("control_plane = local.a")}` }],
  ])("is not reported if %s", (_, files) => expect(found(files)).toEqual([]));
});

it("a value for a read-only attribute is an error", () => {
  expect(found({}, { endpoint: "https://api.example.com", id: null, deletion_protection: true })).toEqual(["error endpoint"]);
});
