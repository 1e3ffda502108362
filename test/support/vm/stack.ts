// An OpenStack cluster, synthesized by the built package and reduced to its honest_* resources: QEMU plays the cloud's part,
// and what the cloud would assign becomes a fixed value. Nothing that goes into the user-data is changed otherwise.
import { appendFileSync, existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { type Finished, run } from "../clusters/demo-project.js";
import { kubectlFolder } from "../programs/kubectl.js";
import { clusterName, controlPlane, etcdVolumeId, kubernetesVersion, type Machine, network, worker } from "./layout.js";

const root = resolve(import.meta.dirname, "../../..");
/** Terraform's defaults of 20 and 30 minutes are for real hardware. */
export const applyMinutes = 90;

interface Resource {
  depends_on?: string[];
  name_check?: unknown;
  timeouts?: Record<string, string>;
}
interface StackJson {
  resource: Record<string, Record<string, Resource>>;
  data?: unknown;
  provider: Record<string, unknown>;
  terraform: { required_providers: Record<string, unknown> };
}
interface State {
  resources: { type: string; instances: { attributes: { spec: { pool: string }; user_data: string } }[] }[];
}

function clusterProps(componentFlags: Readonly<Record<string, string>>): object {
  const image = "11111111-1111-1111-1111-111111111111";
  return {
    version: kubernetesVersion,
    iaas: { openstack: { externalNetwork: "public" } },
    vpcConfig: { cidr: network.cidr, egress: "nat", publicAccessCidrs: ["203.0.113.0/24"] },
    controlPlane: { replicas: 1, zones: ["nova"], instanceType: "m1.medium", image, componentFlags },
    nodeGroups: { [worker.pool]: { instanceTypes: ["m1.small"], image, zones: ["nova"], scalingConfig: { desiredSize: 1 } } },
    deletionProtection: false,
  };
}

function withoutCloud(synthesized: string, apiPort: number): string {
  const stack = JSON.parse(synthesized) as StackJson;
  const own = (name: string): boolean => name.startsWith("honest_");
  stack.resource = Object.fromEntries(Object.entries(stack.resource).filter(([type]) => own(type)));
  for (const [type, resources] of Object.entries(stack.resource)) {
    for (const resource of Object.values(resources)) {
      if (resource.depends_on) resource.depends_on = resource.depends_on.filter(own);
      // it compares lists from the cloud's API
      delete resource.name_check;
      if (type === "honest_node" || type === "honest_barrier") resource.timeouts = { create: `${applyMinutes}m` };
    }
  }
  delete stack.data;
  delete stack.provider.openstack;
  delete stack.terraform.required_providers.openstack;

  const reference = /\$\{((?:data\.)?openstack_\w+)\.([\w-]+)\.([^}]+)\}(:6443)?/g;
  return JSON.stringify(stack, null, 2).replace(reference, (all, type: string, name: string, attribute: string, port = "") => {
    const machine = name.startsWith(`${clusterName}_${controlPlane.pool}`) ? controlPlane : worker;
    const values: Record<string, string> = {
      "openstack_networking_floatingip_v2.address": port ? `127.0.0.1:${apiPort}` : "127.0.0.1",
      "openstack_blockstorage_volume_v3.id": etcdVolumeId,
      "openstack_compute_instance_v2.id": machine.id,
      "openstack_compute_instance_v2.access_ip_v4": machine.address,
    };
    const value = values[`${type}.${attribute}`];
    if (value === undefined) throw new Error(`The stack refers to ${all}, which has no fixed value. Add one in ${import.meta.filename}.`);
    return value;
  });
}

function succeeded(what: string, finished: Finished): string {
  if (finished.code !== 0) throw new Error(`${what} exited with ${finished.code}:\n${finished.stdout.slice(-3000)}\n${finished.stderr}`);
  return finished.stdout;
}

export class Stack {
  readonly folder: string;
  private hasKubeconfig = false;

  constructor(private readonly parent: string) {
    this.folder = join(parent, "cdktf.out", "stacks", clusterName);
  }

  /** Synthesizes and initialises, which also installs the provider as it is built now. Then applies as far as the user-data. */
  async prepare(apiPort: number, componentFlags: Readonly<Record<string, string>>): Promise<void> {
    const url = (path: string): string => JSON.stringify(pathToFileURL(join(root, path)).href);
    const name = JSON.stringify(clusterName);
    const app = [
      `import cdktf from ${url("node_modules/cdktf/lib/index.js")};`,
      `import { Cluster } from ${url("dist/index.js")};`,
      "const app = new cdktf.App();",
      `new Cluster(new cdktf.TerraformStack(app, ${name}), ${name}, ${JSON.stringify(clusterProps(componentFlags), null, 2)});`,
      "app.synth();\n",
    ];
    await writeFile(join(this.parent, "main.mjs"), app.join("\n"));
    succeeded("The CDKTF app", await run(process.execPath, ["main.mjs"], { cwd: this.parent }));
    const file = join(this.folder, "cdk.tf.json");
    const text = withoutCloud(await readFile(file, "utf8"), apiPort);
    await writeFile(file, text);
    await this.terraform("init");
    if (existsSync(this.stateFile())) return;
    const boots = Object.keys((JSON.parse(text) as StackJson).resource.honest_boot ?? {});
    await this.terraform("apply", "-auto-approve", ...boots.map((boot) => `-target=honest_boot.${boot}`));
  }

  private stateFile(): string {
    return join(this.parent, `terraform.${clusterName}.tfstate`);
  }

  /** As Nova puts it on the config drive. */
  async userData(machine: Machine): Promise<Buffer> {
    const state = JSON.parse(await readFile(this.stateFile(), "utf8")) as State;
    const boots = state.resources.filter(({ type }) => type === "honest_boot").flatMap(({ instances }) => instances);
    const boot = boots.find(({ attributes }) => attributes.spec.pool === machine.pool);
    if (!boot) throw new Error(`${this.stateFile()} has no honest_boot of the pool "${machine.pool}".`);
    return Buffer.from(boot.attributes.user_data, "base64");
  }

  /** Throws unless it exits with 0. The output is also appended to terraform.log as it comes. */
  async terraform(command: string, ...args: readonly string[]): Promise<string> {
    const log = (chunk: Buffer): void => appendFileSync(join(this.parent, "terraform.log"), chunk);
    const finished = await run("terraform", [command, "-no-color", "-input=false", ...args], {
      cwd: this.folder,
      timeoutMs: applyMinutes * 60_000,
      started: (child) => {
        child.stdout?.on("data", log);
        child.stderr?.on("data", log);
      },
    });
    return succeeded(`terraform ${command}`, finished);
  }

  /** The standard output of the CLI, whatever its exit code. */
  async cli(...args: readonly string[]): Promise<string> {
    const options = { cwd: this.folder, timeoutMs: applyMinutes * 60_000 };
    return (await run(process.execPath, [join(root, "dist/cli/honest-paas.js"), ...args], options)).stdout;
  }

  async kubectl(args: readonly string[], input?: string): Promise<string> {
    const kubeconfig = join(this.parent, "kubeconfig");
    if (!this.hasKubeconfig) {
      const printed = await run(process.execPath, [join(root, "dist/cli/honest-paas.js"), "kubeconfig"], { cwd: this.folder });
      await writeFile(kubeconfig, succeeded("honest-paas kubeconfig", printed), { mode: 0o600 });
      this.hasKubeconfig = true;
    }
    const kubectl = join(await kubectlFolder(kubernetesVersion), "kubectl");
    const flags = [`--kubeconfig=${kubeconfig}`, `--cache-dir=${join(this.parent, "kubectl-cache")}`];
    const finished = await run(kubectl, [...flags, ...args], { timeoutMs: 90_000, ...(input === undefined ? {} : { input }) });
    return succeeded(`kubectl ${args.join(" ")}`, finished).trim();
  }
}
