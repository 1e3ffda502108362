// The overhead of a managed cluster on a plan without changes: honest_cluster with two node groups on a real OpenStack API,
// compared with the same objects as plain resources in a separate state. The runs alternate on one deployment.
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Arg, isRef, isText, type VendorResource } from "../../constructs/iaas/resource.js";
import { evaluateCluster, evaluateGroup } from "../../provider/composite/evaluate.js";
import { parseSpec } from "../../provider/composite/input.js";
import type { Inventory, InventoryEntry } from "../../provider/composite/instance.js";
import { attributeAt } from "../../provider/composite/resolve.js";
import { type ManagedStage, managedStage } from "../acceptance/openstack/managed-fixture.js";
import { mirrorConfig, openStackProvider } from "../support/openstack/provider.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import type { Section } from "./section.js";

export interface ManagedOpenStack {
  /** Number of cloud resources. */
  readonly resources: number;
  /** Seconds of a plan that changes nothing. */
  readonly managed: Figures;
  readonly plain: Figures;
  readonly ratio: Figures;
  /** How often a command starts the cloud's provider. */
  readonly starts: { readonly plan: number; readonly apply: number };
}

const groups = { web: { scaling_config: { desired_size: 1 } }, batch: { zones: ["c"], scaling_config: { desired_size: 1 } } };
const source = "terraform-provider-openstack/openstack";

/** The objects that the managed resources hold, by their names. */
async function objectsOf(stage: ManagedStage): Promise<Inventory> {
  const all = ["honest_cluster.this", ...Object.keys(groups).map((name) => `honest_node_group.${name}`)];
  const states = await Promise.all(all.map((address) => stage.state(address)));
  return Object.assign(
    {},
    ...states.map(({ inventory }) => (JSON.parse(String(inventory)) as { objects: Inventory }).objects),
  ) as Inventory;
}

/** The cloud resources of the managed cluster, as its mapping defines them. */
function resourcesOf(stage: ManagedStage): readonly VendorResource[] {
  const { resource } = JSON.parse(readFileSync(join(stage.dir, "main.tf.json"), "utf8")) as {
    resource: { honest_cluster: { this: object }; honest_node_group: Record<string, Record<string, unknown>> };
  };
  const { timeouts: _, ...cluster } = resource.honest_cluster.this as Record<string, unknown>;
  const node_groups = Object.fromEntries(
    Object.entries(resource.honest_node_group).map(([name, { cluster: _c, timeouts: _t, name: _n, ...group }]) => [name, group]),
  );
  const { spec, problems } = parseSpec({ ...cluster, node_groups });
  if (!spec) throw new Error(JSON.stringify(problems));
  const found = [
    evaluateCluster({ ...spec, node_groups: {} }),
    ...Object.entries(spec.node_groups).map(([name, group]) => evaluateGroup({ ...spec, node_groups: { [name]: group } }, name)),
  ].flatMap(({ resources }) => resources);
  return [...new Map(found.map((one) => [one.name, one])).values()].filter(({ type }) => type.startsWith("openstack_"));
}

const named = (name: string): string => name.replaceAll(/[^\w-]/g, "_");

/** Plain Terraform configuration and state for the objects. References to honest_* resources are replaced by their values. */
export function plainFiles(resources: readonly VendorResource[], objects: Inventory) {
  const byName = new Map(resources.map((one) => [one.name, one]));
  const value = (arg: Arg): unknown => {
    if (isText(arg)) return arg.parts.map((part) => (typeof part === "string" ? part : value(part as Arg))).join("");
    if (isRef(arg)) {
      const other = byName.get(arg.resource);
      if (other) return `\${${other.data ? "data." : ""}${other.type}.${named(other.name)}.${arg.attribute}}`;
      return attributeAt(objects[arg.resource]?.current?.attributes ?? {}, arg.attribute);
    }
    if (Array.isArray(arg)) return arg.map(value);
    return typeof arg === "object" && arg !== null ? Object.fromEntries(Object.entries(arg).map(([key, one]) => [key, value(one)])) : arg;
  };
  const block = ({ args, lifecycle, dependsOn = [] }: VendorResource): object => {
    const before = dependsOn.flatMap((name) => (byName.has(name) ? [`${byName.get(name)?.type}.${named(name)}`] : []));
    const ignored = lifecycle?.ignoreChanges ?? [];
    return {
      ...Object.fromEntries(Object.entries(args).map(([key, arg]) => [key, value(arg)])),
      ...(before.length > 0 ? { depends_on: before } : {}),
      ...(ignored.length > 0 ? { lifecycle: { ignore_changes: ignored } } : {}),
    };
  };
  const kind = (data: boolean): object => {
    const out: Record<string, Record<string, object>> = {};
    for (const one of resources.filter((each) => (each.data ?? false) === data)) {
      out[one.type] = { ...out[one.type], [named(one.name)]: block(one) };
    }
    return out;
  };
  const instance = (name: string, { current }: InventoryEntry): object | null =>
    current && byName.has(name)
      ? {
          mode: "managed",
          type: current.type,
          name: named(name),
          provider: `provider["registry.terraform.io/${source}"]`,
          instances: [{ schema_version: current.schema_version, attributes: current.attributes, private: current.private }],
        }
      : null;
  return {
    "main.tf.json": { terraform: { required_providers: { openstack: { source } } }, resource: kind(false), data: kind(true) },
    "terraform.tfstate": {
      version: 4,
      terraform_version: "1.8.0",
      serial: 1,
      lineage: "00000000-0000-4000-8000-000000000001",
      outputs: {},
      resources: Object.entries(objects).flatMap(([name, held]) => instance(name, held) ?? []),
    },
  };
}

/** A wrapper that logs each start and then runs the real provider. */
function countedPlugin(folder: string, program: string): { readonly config: string; starts(): number } {
  mkdirSync(folder, { recursive: true });
  const notes = join(folder, "starts");
  writeFileSync(notes, "");
  const script = join(folder, "terraform-provider-openstack");
  writeFileSync(script, `#!/bin/sh\necho "$$" >> '${notes}'\nexec '${program}' "$@"\n`);
  chmodSync(script, 0o755);
  const starts = (): number => {
    const count = readFileSync(notes, "utf8").split("\n").length - 1;
    writeFileSync(notes, "");
    return count;
  };
  return { config: `dev_overrides {\n    "${source}" = "${folder}"\n  }\n`, starts };
}

const byTerraform = "one of them by Terraform itself";

export const managedOpenStack: Section<ManagedOpenStack> = {
  title: "A managed cluster on OpenStack",

  async measure({ rounds = 7, say, signal }) {
    const managed: number[] = [];
    const plain: number[] = [];
    const stage = await managedStage({ first: { groups } });
    const dir = mkdtempSync(join(tmpdir(), "honest-bench-"));
    try {
      await stage.apply();
      const resources = resourcesOf(stage);
      const files = plainFiles(resources, await objectsOf(stage));
      const { mirror } = await openStackProvider();
      const env = { ...process.env, ...stage.lab.environment, TF_CLI_CONFIG_FILE: join(dir, "cli.tfrc"), CHECKPOINT_DISABLE: "1" };
      writeFileSync(env.TF_CLI_CONFIG_FILE, mirrorConfig(mirror));
      for (const [name, content] of Object.entries(files)) writeFileSync(join(dir, name), JSON.stringify(content));
      await output("terraform", ["init", "-input=false"], { cwd: dir, env, signal });
      // both fail if the plan has changes
      const plan = ["plan", "-input=false", "-detailed-exitcode", "-no-color"];
      const timed = async (run: () => Promise<unknown>): Promise<number> => {
        const begun = performance.now();
        await run();
        return (performance.now() - begun) / 1000;
      };
      const empty = async (): Promise<void> => {
        const { code, stdout, stderr } = await stage.engine(plan.slice(0, -1));
        if (code !== 0) throw new Error(`the plan of the managed cluster is not empty:\n${stdout}\n${stderr}`);
      };
      for (let round = 0; round < rounds; round += 1) {
        managed.push(await timed(empty));
        plain.push(await timed(() => output("terraform", plan, { cwd: dir, env, signal })));
        say(`plan that changes nothing: managed ${managed.at(-1)?.toFixed(1)} s, plain ${plain.at(-1)?.toFixed(1)} s`);
      }
      const counted = countedPlugin(join(dir, "counted"), stage.program);
      const own = join(stage.dir, "counted.tfrc");
      writeFileSync(own, readFileSync(join(stage.dir, "cli.tfrc"), "utf8").replace("{\n", `{\n  ${counted.config}`));
      const count = async (args: readonly string[]): Promise<number> => {
        const { code, stdout, stderr } = await stage.engine(args, { TF_CLI_CONFIG_FILE: own });
        if (code !== 0) throw new Error(`${args[0]} ended with ${code}:\n${stdout}\n${stderr}`);
        return counted.starts();
      };
      const plans = await count(["plan", "-input=false"]);
      stage.want({ groups: { ...groups, web: { ...groups.web, labels: { tier: "web" } } } });
      const starts = { plan: plans, apply: await count(["apply", "-input=false", "-auto-approve"]) };
      say(`starts of the cloud's provider: plan ${starts.plan}, apply ${starts.apply}`);
      return {
        resources: resources.filter(({ data }) => !data).length,
        managed: figures(managed),
        plain: figures(plain),
        ratio: ratios(managed, plain),
        starts,
      };
    } finally {
      await stage.close();
      rmSync(dir, { recursive: true, force: true });
    }
  },

  limits: ({ ratio, starts }) => [
    {
      what: "empty plan of honest_cluster, 3 control plane nodes and 2 workers ÷ the same objects as plain resources",
      figure: word(ratio, 2),
      value: ratio.median,
      most: 1.2,
      unit: "",
    },
    // Terraform starts each provider that a configuration requires once, to read its schema; the others are ours: one, and two
    {
      what: `cloud provider starts in a plan, ${byTerraform}`,
      figure: String(starts.plan),
      value: starts.plan,
      most: 2,
      unit: "",
    },
    {
      what: `cloud provider starts in an apply, ${byTerraform}`,
      figure: String(starts.apply),
      value: starts.apply,
      most: 3,
      unit: "",
    },
  ],

  page: ({ resources, managed, plain, ratio }) =>
    `${ratio.runs} pairs on the [test deployment](../../test/openstack/README.md), with ${resources} cloud resources. \`terraform plan\` takes ${word(managed, 1, " s")}
for \`honest_cluster\` with two groups, and ${word(plain, 1, " s")} for the same objects as plain resources. Both refresh every object;
\`honest_cluster\` also reads the cluster's status from a fake Kubernetes API. It takes more CPU time on the client, and less in Keystone:
it sends the first request to each service alone, so that each verifies the token once.`,
};
