// The local cluster under test, which `honest-paas demo` creates and deletes.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { UserError } from "../../provider/base/user-error.js";
import { layoutOf as demoLayoutOf } from "../../provider/cli/demo/layout.js";
import { readSettings } from "../../provider/cli/demo/settings.js";
import { runProgram } from "../../provider/clients/mirror/program.js";
import { clusterLabel, kindLabel } from "../../provider/clouds/local/labels.js";
import type { Layout } from "./layout.js";
import type { Options } from "./options.js";
import type { Target, TestCluster } from "./target.js";

const name = "conformance";
const demoEnv = { HONEST_DEMO_NAME: name };
const cli = resolve(import.meta.dirname, "../../dist/cli/honest-paas.js");

async function demo(layout: Layout, args: readonly string[], signal?: AbortSignal): Promise<void> {
  signal?.throwIfAborted();
  await mkdir(layout.cluster, { recursive: true });
  const env = { ...process.env, ...demoEnv };
  const child = spawn(process.execPath, [cli, "demo", ...args], { cwd: layout.cluster, env, stdio: ["ignore", "inherit", "inherit"] });
  // not spawn's own `signal`, which would return before the demo has stopped Terraform
  const interrupt = (): boolean => child.kill("SIGINT");
  signal?.addEventListener("abort", interrupt);
  await once(child, "exit").finally(() => signal?.removeEventListener("abort", interrupt));
  if (child.exitCode !== 0) throw new UserError(`honest-paas demo ${args.join(" ")} failed in ${layout.cluster}; see its output above.`);
}

async function ensureCluster(layout: Layout, { components, hosted }: Options, signal: AbortSignal): Promise<Target> {
  const { stack, folder, kubectl, settings } = demoLayoutOf(layout.cluster, demoEnv);
  const kept = readSettings(settings);
  if (kept && Boolean(kept.hosted) !== hosted)
    throw new UserError(`The kept cluster is ${hosted ? "dedicated" : "hosted"}. Delete it first: npm run conformance -- --destroy`);
  const shape = ["--control-planes", "1", "--workers", "2", ...(hosted ? ["--hosted"] : [])];
  await demo(layout, [...shape, "--version", components.kubernetes], signal);
  const text = await runProgram(process.execPath, [cli, "kubeconfig", "--cluster", name, "--embed", "--ttl", "24h"], {
    cwd: stack,
    signal,
  });
  const kubeconfig = resolve(folder, "kubeconfig-embedded");
  await writeFile(kubeconfig, text, { mode: 0o600 });
  const machines = await listMachines(signal);
  const nodes = machines.map((machine) => ({ name: machine, enter: ["docker", "exec", "-i", machine] }));
  return { kubeconfig, kubectl, nodes, gateway: await gatewayOf(machines, signal) };
}

async function listMachines(signal: AbortSignal): Promise<readonly string[]> {
  const filters = [`--filter=label=${clusterLabel}=${name}`, `--filter=label=${kindLabel}=machine`];
  const nodes = (await runProgram("docker", ["ps", "--format={{.Names}}", ...filters], { signal })).split("\n").filter(Boolean);
  if (nodes.length === 0) throw new UserError(`docker ps shows no machine of cluster "${name}". Check DOCKER_HOST and the Docker context.`);
  return nodes;
}

async function gatewayOf(machines: readonly string[], signal: AbortSignal): Promise<string> {
  const format = "--format={{range .NetworkSettings.Networks}}{{println .Gateway}}{{end}}";
  const [address] = (await runProgram("docker", ["inspect", format, ...machines], { signal })).split("\n").filter(Boolean);
  if (!address) throw new UserError(`docker inspect shows no gateway for ${machines.join(", ")}, so the test images cannot be served.`);
  return address;
}

export const localCluster = (layout: Layout, options: Options, signal: AbortSignal): TestCluster => ({
  open: () => ensureCluster(layout, options, signal),
  destroy: () => demo(layout, ["destroy"]),
});
