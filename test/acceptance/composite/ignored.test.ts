// Nothing in a configuration is ignored silently, under Terraform and OpenTofu: unknown keys, EKS arguments, and what only several
// resources together show.
import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { splitCode } from "../../../provider/terraform/framework/diagnostic.js";
import { eksCluster, eksNodeGroup, withValue } from "../../support/fixtures/eks-arguments.js";
import { indirectKeys, unusualSyntax } from "../../support/fixtures/hcl-samples.js";
import { openTofu } from "../../support/programs/open-tofu.js";
import { type Managed, managed } from "./fixture.js";

interface Reported {
  readonly severity: string;
  readonly summary: string;
  readonly detail: string;
  readonly address?: string;
}

const header = 'terraform {\n required_providers {\n honest = { source = "honest-paas/honest" }\n }\n}\n';
const cluster = (name: string, body = ""): string =>
  `resource "honest_cluster" "${name}" {\n name = "${name}"\n version = "1.36.3"\n iaas = { local = {} }\n${body}\n}\n`;
const group = (label: string, of: string, name: string, size = 1, body = ""): string =>
  `resource "honest_node_group" "${label}" {\n cluster = honest_cluster.${of}.handle\n name = "${name}"\n scaling_config = { desired_size = ${size} }\n${body}\n}\n`;

const tofu = await openTofu();

describe.each(["terraform", ...(tofu.missing === null ? (["tofu"] as const) : [])] as const)("%s", (engine) => {
  let m: Managed;
  beforeAll(async () => {
    m = await managed({ engine, ...(engine === "tofu" ? { program: tofu.path } : {}) });
  });
  afterAll(() => m.close());

  function only(files: Readonly<Record<string, string | object>>): void {
    for (const name of readdirSync(m.w.dir)) if (/\.(tf|tf\.json|tfvars)$/.test(name)) rmSync(join(m.w.dir, name));
    m.w.write(files);
  }

  async function reported(command: "validate" | "plan"): Promise<readonly (Reported & { readonly code?: string })[]> {
    const { stdout } = await m.w.attempt([command, "-json"]);
    const all: readonly Reported[] =
      command === "validate"
        ? JSON.parse(stdout).diagnostics
        : stdout.split("\n").flatMap((line) => (line.startsWith("{") ? (JSON.parse(line).diagnostic ?? []) : []));
    return all.map((one) => ({ ...one, ...splitCode(one.detail) }));
  }

  it("rejects unknown keys in every resource, however they get there", async () => {
    const samples = Object.values(indirectKeys("replica"));
    mkdirSync(join(m.w.dir, "child"));
    only({
      "main.tf": [
        header + unusualSyntax,
        cluster("plain", "control_plane = { replica = 3 }"),
        cluster("right", "control_plane = { replicas = 1 }"),
        cluster("computed", 'endpoint = "https://api.example.com"'),
        ...samples.map(({ body }, n) => cluster(`c${n}`, body)),
        group("g", "right", "web", 1, 'taint = [{ key = "a", effect = "NO_SCHEDULE", vaule = "b" }]'),
        'resource "honest_pki" "p" {\n cluster = "aa"\n endpoint = "https://a:1"\n rotation = { number = 1, state = "create", days = 2 }\n}\n',
        'module "child" {\n source = "./child"\n cp = { replica = 3 }\n}\n',
      ].join(""),
      "child/main.tf": `${header}variable "cp" { type = any }\n${cluster("inner", "control_plane = var.cp")}`,
      ...Object.assign({}, ...samples.map(({ files }) => files)),
    });
    await m.w.init();
    const all = await reported("validate");
    expect(all.map(({ severity, address, summary }) => `${severity} ${address} ${summary}`).sort()).toEqual(
      [
        ...["plain", ...samples.map((_, n) => `c${n}`)].map((name) => `error honest_cluster.${name} Unknown attribute "replica"`),
        'error honest_cluster.computed Read-only attribute "endpoint"',
        'error honest_node_group.g Unknown attribute "vaule"',
        'error honest_pki.p Unknown attribute "days"',
        'error module.child.honest_cluster.inner Unknown attribute "replica"',
      ].sort(),
    );
  });

  it("rejects each EKS argument that does not work, with its equivalent", async () => {
    const [ofCluster, ofGroup] = [eksCluster, eksNodeGroup].map((all) => all.filter(({ fix }) => fix !== undefined));
    const blocks = (all: typeof eksCluster = [], base: Readonly<Record<string, unknown>>) =>
      Object.fromEntries(all.map(({ path, value }, n) => [`r${n}`, withValue(base, path, value)]));
    const resource = {
      honest_cluster: blocks(ofCluster, { name: "aa", version: "1.36.3", iaas: { local: {} } }),
      honest_node_group: blocks(ofGroup, { name: "a", cluster: "$" + "{honest_cluster.cc.handle}", scaling_config: { desired_size: 1 } }),
    };
    only({ "main.tf": header + cluster("cc"), "eks.tf.json": { resource } });
    const all = await reported("validate");
    for (const [type, rows = []] of [["honest_cluster", ofCluster] as const, ["honest_node_group", ofGroup] as const])
      for (const [n, { path, fix = "" }] of rows.entries()) {
        const own = all.filter(({ address }) => address === `${type}.r${n}`).map(({ detail }) => detail);
        expect(own, path).toEqual([expect.stringContaining(`${path}: not supported`)]);
        expect(own[0]?.split("Fix: ")[1], path).toContain(fix);
      }
  });

  it("rejects an EKS argument whose value is unknown", async () => {
    const late = 'resource "terraform_data" "x" {}\n';
    only({
      "main.tf":
        header + late + cluster("cc", 'role_arn = terraform_data.x.id\nvpc_config = { subnet_ids = split(",", terraform_data.x.id) }'),
    });
    const text = (await reported("plan")).map(({ detail }) => detail).join("\n");
    expect(text).toContain("role_arn: not supported");
    expect(text).toContain("vpc_config.subnet_ids: not supported");
  });

  it("reports what only several resources together show", async () => {
    only({
      "main.tf": [
        header,
        cluster("aa", 'kubernetes_network_config = { pod_ipv4_cidr = "10.244.0.0/21" }'),
        cluster("aa-b"),
        cluster("off", "count = 0").replace('name = "off"', 'name = "aa"'),
        group("one", "aa", "b-c", 3),
        group("two", "aa", "other", 3, 'component_flags = { "kubelet.max-pods" = "300" }'),
        group("three", "aa-b", "c"),
        group("four", "aa-b", "d"),
        group("five", "aa-b", "d"),
        group("six", "aa-b", "e", 1, 'cluster_name = "aa-b"'),
        group("seven", "aa-b", "f", 1, 'cluster_name = "a"'),
      ].join(""),
    });
    const all = (await reported("plan")).map(({ severity, code, detail }) => `${severity} ${code} ${detail}`).sort();
    expect(all).toEqual([
      expect.stringMatching(/^error invalid-configuration cluster_name: is not the name of the group's cluster/),
      expect.stringMatching(/^error invalid-configuration name: is also the name of another node group of the cluster "aa-b"/),
      expect.stringMatching(/^warning cluster-collision .*"aa-b-c-a-0"/),
      expect.stringMatching(/^warning node-groups-too-large .*room for 8 nodes .* can have 9/),
      expect.stringMatching(/^warning risky-configuration component_flags.kubelet.max-pods: allows 300 pods/),
    ]);
  });

  it("applies a saved plan whatever the files say by then, and takes a replacement for no duplicate", async () => {
    only({});
    m.want({ groups: { web: { scaling_config: { desired_size: 0 } } } });
    await m.w.run(["plan", "-out=saved"]);
    m.want({ cluster: { control_plane: { replica: 3 } } });
    await m.w.run(["apply", "saved"]);
    m.want({ groups: { web: { name: "other", scaling_config: { desired_size: 0 } } } });
    const { stdout } = await m.w.run(["apply", "-auto-approve", "-no-color", "-replace=honest_node_group.web"]);
    expect(stdout).toContain("1 added, 0 changed, 1 destroyed");
  });
});
