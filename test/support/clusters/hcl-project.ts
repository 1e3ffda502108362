// examples/hcl-local as a user has it: a folder of its own with its main.tf, the provider as the kit's command installs it,
// terraform or tofu, kubectl. Changes are made to the text, as a person makes them.
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { expect } from "vitest";
import { doneBetween, type Listed, listedIn, logsIn } from "../checks/listed-and-done.js";
import { kubectlFolder } from "../programs/kubectl.js";
import type { PlanJson, StateResource } from "../programs/terraform.js";
import { type Finished, type KubeNode, leftovers, run } from "./demo-project.js";
import { must } from "./user-project.js";

const root = resolve(import.meta.dirname, "../../..");

export interface HclProject {
  readonly dir: string;
  /** `command`: "plan", and what it is given. */
  terraform(command: string, ...args: string[]): Promise<Finished>;
  /** Writes another text in the place of one that is there. */
  change(from: string, to: string): void;
  /** Plans, applies what was planned, plans again: the apply did what the plan had listed, and nothing is left to do. */
  go(): Promise<Listed>;
  kubectl(...args: string[]): Promise<string>;
  nodes(): Promise<readonly KubeNode[]>;
  /** Attributes of a resource, "honest_cluster.this", with everything that is secret. */
  state(address: string): Promise<Readonly<Record<string, unknown>>>;
  emptyPlan(): Promise<void>;
  /** Destroys the cluster, once; nothing of it may be left. */
  close(): Promise<void>;
}

/** `name`: the cluster's. `engine`: @default terraform of PATH */
export async function hclProject(name: string, engine = "terraform"): Promise<HclProject> {
  const dir = mkdtempSync(join(tmpdir(), "hp-managed-"));
  const main = join(dir, "main.tf");
  const kubeconfig = join(dir, "kubeconfig");
  const path = [await kubectlFolder(), process.env.PATH].join(delimiter);
  const env = { PATH: path, TF_VAR_name: name, TF_CLI_CONFIG_FILE: join(dir, "none.tfrc"), HONEST_PAAS_TERRAFORM: engine };
  const terraform = (command: string, ...args: string[]): Promise<Finished> =>
    run(engine, [command, "-no-color", ...args], { cwd: dir, env, timeoutMs: 1_800_000 });
  const tool = (...args: string[]): Promise<Finished> =>
    must(run(process.execPath, [join(root, "dist/cli/honest-paas.js"), ...args], { cwd: dir, env }));
  const show = async (...args: string[]): Promise<unknown> => JSON.parse((await must(terraform("show", "-json", ...args))).stdout);

  await must(run(process.execPath, ["test/tools/setup.mjs"], { cwd: root }));
  cpSync(join(root, "examples/hcl-local/main.tf"), main);
  writeFileSync(env.TF_CLI_CONFIG_FILE, "");
  await tool("provider", "install", "--plugins", join(dir, "terraform.d", "plugins"));
  await must(terraform("init", "-input=false"));

  const project: HclProject = {
    dir,
    terraform,
    change(from, to) {
      const text = readFileSync(main, "utf8");
      expect(text).toContain(from);
      writeFileSync(main, text.replace(from, to));
    },
    async go() {
      const planned = await terraform("plan", "-input=false", "-detailed-exitcode", "-out=plan.bin");
      expect(planned.code, planned.stdout + planned.stderr).toBe(2);
      const listed = listedIn((await show("plan.bin")) as PlanJson);
      const before = logsIn(dir);
      const made = await must(terraform("apply", "-input=false", "plan.bin"));
      expect(made.stdout).not.toContain("Apply differed from the plan");
      expect(doneBetween(before, logsIn(dir))).toEqual(listed.blocks);
      await project.emptyPlan();
      return listed;
    },
    async kubectl(...args) {
      writeFileSync(kubeconfig, (await tool("kubeconfig")).stdout, { mode: 0o600 });
      return (await must(run("kubectl", ["--kubeconfig", kubeconfig, ...args], { cwd: dir, env }))).stdout;
    },
    nodes: async () => (JSON.parse(await project.kubectl("get", "nodes", "-o", "json")) as { items: KubeNode[] }).items,
    async state(address) {
      const { values } = (await show()) as { values?: { root_module: { resources: readonly StateResource[] } } };
      const found = values?.root_module.resources.find((one) => one.address === address);
      if (!found) throw new Error(`no ${address} in the state`);
      return found.values;
    },
    async emptyPlan() {
      const again = await terraform("plan", "-input=false", "-detailed-exitcode");
      expect(again.code, again.stdout + again.stderr).toBe(0);
    },
    async close() {
      if (!existsSync(dir)) return;
      const gone = await terraform("destroy", "-input=false", "-auto-approve");
      expect(gone.code, gone.stdout + gone.stderr).toBe(0);
      expect(await leftovers(name)).toEqual([]);
      rmSync(dir, { recursive: true, force: true });
    },
  };
  return project;
}
