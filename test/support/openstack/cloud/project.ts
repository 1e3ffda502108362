// A user's folder on the OpenStack with a data plane. It has the package from the tarball, which test/tools/e2e-openstack.ts installed.
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect } from "vitest";
import { pullState } from "../../../../provider/cli/state.js";
import type { KubeClient } from "../../../../provider/clients/kube/client.js";
import { chooseCluster, clustersIn } from "../../../../provider/cluster/access/access.js";
import { clientOf } from "../../../../provider/cluster/access/client.js";
import { type Finished, type RunOptions, run } from "../../clusters/demo-project.js";
import { must } from "../../clusters/user-project.js";
import { kubectlFolder } from "../../programs/kubectl.js";
import { mirrorConfig, openStackProvider } from "../provider.js";
import { account, type Cloud, gateway, mirrorUrl, resumed, zones } from "./control.js";

/** Long enough for a rolling update of five machines on two cores. */
export const applyMs = 3_000_000;

export type Interface = "constructs" | "honest_cluster";

export interface Project {
  readonly interface: Interface;
  readonly folder: string;
  /** The example's variables. Changes count from the next prepare(). */
  readonly env: Record<string, string>;
  /** Replaces text that must be in main.ts or main.tf. */
  edit(from: string, to: string): void;
  /** Synthesizes, or installs the provider, and runs terraform init. */
  prepare(): Promise<void>;
  terraform(args: readonly string[], options?: RunOptions): Promise<Finished>;
  /** prepare() and an apply, which may fail. */
  attempt(args?: readonly string[], options?: RunOptions): Promise<Finished>;
  /** If it fails, the error has the servers' consoles. */
  apply(...args: readonly string[]): Promise<void>;
  expectEmptyPlan(): Promise<void>;
  /** honest-paas, in Terraform's folder. */
  cli(...args: readonly string[]): Promise<Finished>;
  /** Returns standard output, and throws unless kubectl succeeds. `cluster` is needed if the state has several. */
  kubectl(args: readonly string[], options?: RunOptions & { readonly cluster?: string }): Promise<string>;
  client(cluster?: string): Promise<KubeClient>;
}

export function installedFolder(): string {
  const folder = process.env.HONEST_INSTALLED;
  if (!folder) throw new Error("These tests run inside the cloud's network. Start them with npm run e2e:openstack.");
  return folder;
}

const variables = (image: string): Record<Interface, Record<string, string>> => ({
  constructs: {
    HONEST_IMAGE: image,
    HONEST_PUBLIC_ACCESS: `${gateway}/32`,
    HONEST_MIRROR: mirrorUrl,
    HONEST_ZONES: zones.join(","),
    HONEST_DNS: gateway,
    HONEST_WEB_NODES: "1",
  },
  honest_cluster: {
    TF_VAR_image: image,
    TF_VAR_public_access: JSON.stringify([`${gateway}/32`]),
    TF_VAR_mirror: mirrorUrl,
    TF_VAR_zones: JSON.stringify(zones),
    TF_VAR_dns_nameservers: JSON.stringify([gateway]),
    TF_VAR_web_nodes: "1",
  },
});

/** A copy of the tarball's OpenStack example for that interface, with one worker in each of its two groups. */
export async function exampleProject(cloud: Cloud, kind: Interface): Promise<Project> {
  const installed = installedFolder();
  const constructs = kind === "constructs";
  const folder = join(installed, kind);
  if (!resumed) {
    rmSync(folder, { recursive: true, force: true });
    cpSync(join(installed, "node_modules/honest-paas/examples", constructs ? "openstack" : "hcl-openstack"), folder, { recursive: true });
  }
  const source = join(folder, constructs ? "main.ts" : "main.tf");
  const stack = constructs ? join(folder, "cdktf.out/stacks/openstack") : folder;
  const plugins = join(stack, "terraform.d/plugins");
  const env: Record<string, string> = {
    ...account,
    ...variables(cloud.image)[kind],
    PATH: [join(installed, "node_modules/.bin"), await kubectlFolder(), process.env.PATH].join(delimiter),
    // no registry can be reached from here
    TF_CLI_CONFIG_FILE: join(folder, "cli.tfrc"),
    TF_CLI_ARGS: "-no-color",
    TF_INPUT: "0",
  };
  writeFileSync(join(folder, "cli.tfrc"), mirrorConfig((await openStackProvider()).mirror, plugins));
  const inStack = (program: string, args: readonly string[], options: RunOptions = {}): Promise<Finished> =>
    run(program, args, { cwd: stack, timeoutMs: applyMs, ...options, env: { ...env, ...options.env } });
  const kubeconfigs = new Map<string, string>();

  const project: Project = {
    interface: kind,
    folder,
    env,
    edit(from, to) {
      const text = readFileSync(source, "utf8");
      expect(text).toContain(from);
      writeFileSync(source, text.split(from).join(to));
    },
    async prepare() {
      await must(constructs ? run("tsx", ["main.ts"], { cwd: folder, env }) : project.cli("provider", "install", "--plugins", plugins));
      await must(project.terraform(["init"]));
    },
    terraform: (args, options) => inStack("terraform", args, options),
    async attempt(args = [], options = {}) {
      await project.prepare();
      return project.terraform(["apply", "-auto-approve", ...args], options);
    },
    async apply(...args) {
      const { code, stdout, stderr } = await project.attempt(args);
      writeFileSync(join(folder, "apply.log"), stdout + stderr, { flag: "a" });
      if (code !== 0) throw new Error(`terraform apply exited with ${code}:\n${stdout.slice(-3000)}\n${stderr}\n${await cloud.consoles()}`);
    },
    async expectEmptyPlan() {
      const { code, stdout, stderr } = await project.terraform(["plan", "-detailed-exitcode"]);
      expect(code, stdout.slice(-6000) + stderr).toBe(0);
    },
    cli: (...args) => inStack("honest-paas", args),
    async kubectl(args, { cluster = "", ...options } = {}) {
      if (!kubeconfigs.has(cluster)) {
        const path = join(folder, `kubeconfig-${cluster}`);
        writeFileSync(path, (await must(project.cli("kubeconfig", ...(cluster ? ["--cluster", cluster] : [])))).stdout, { mode: 0o600 });
        kubeconfigs.set(cluster, path);
      }
      return (await must(inStack("kubectl", [`--kubeconfig=${kubeconfigs.get(cluster)}`, ...args], options))).stdout;
    },
    client: async (cluster) => clientOf(chooseCluster(clustersIn(await pullState(stack, { ...process.env, ...env })), cluster, stack)),
  };
  return project;
}

/** Adds an argument to the example's cluster, in the spelling of each interface. */
export function addToCluster(project: Project, text: Readonly<Record<Interface, string>>): void {
  const last = project.interface === "constructs" ? '  tags: { owner: "platform" },' : '  tags   = { owner = "platform" }';
  project.edit(last, `  ${text[project.interface]}\n${last}`);
}

/** Adds resources to the example, and returns a function that removes them again. */
export function addResources(project: Project, text: Readonly<Record<Interface, string>>): () => void {
  const last = project.interface === "constructs" ? "app.synth();" : 'output "endpoint" {';
  project.edit(last, `${text[project.interface]}\n${last}`);
  return () => project.edit(`${text[project.interface]}\n`, "");
}

/** Applies until no machine is outdated. honest_cluster needs one apply for that. */
export async function converge(project: Project): Promise<void> {
  if (project.interface === "honest_cluster") return project.apply();
  await project.prepare();
  await must(project.cli("converge", "--yes"));
}

/** As the examples' READMEs say: deletion protection off, apply, destroy. */
export async function destroy(project: Project): Promise<void> {
  addToCluster(project, { constructs: "deletionProtection: false,", honest_cluster: "deletion_protection = false" });
  await project.apply();
  await must(project.terraform(["destroy", "-auto-approve"]));
}
