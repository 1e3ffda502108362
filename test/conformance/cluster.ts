// The cluster under test: created and deleted by `honest-paas demo`, with the substitute images on every node.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { UserError } from "../../provider/base/user-error.js";
import type { Io } from "../../provider/cli/command.js";
import { layoutOf as demoLayoutOf } from "../../provider/cli/demo/layout.js";
import { readSettings } from "../../provider/cli/demo/settings.js";
import { clusterLabel, kindLabel } from "../../provider/clouds/local/labels.js";
import { imageArchive } from "../../provider/mirror/image-archive.js";
import type { MirroredImage } from "../../provider/mirror/oci.js";
import { runProgram } from "../../provider/mirror/program.js";
import { type ServedMirror, serveMirror } from "../../provider/mirror/serve.js";
import { registryHost } from "./images.js";
import type { Layout } from "./layout.js";
import type { Options } from "./options.js";

const name = "conformance";
const demoEnv = { HONEST_DEMO_NAME: name };
const cli = resolve(import.meta.dirname, "../../dist/cli/honest-paas.js");

export interface Access {
  readonly kubeconfig: string;
  readonly kubectl: string;
}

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

/** Creates the cluster, or checks the one that an earlier run kept. */
export async function ensureCluster(layout: Layout, { components, hosted }: Options, signal: AbortSignal): Promise<Access> {
  const { stack, folder, kubectl, settings } = demoLayoutOf(layout.cluster, demoEnv);
  const kept = readSettings(settings);
  if (kept && Boolean(kept.hosted) !== hosted)
    throw new UserError(`The kept cluster is ${hosted ? "dedicated" : "hosted"}. Delete it first: npm run conformance -- --destroy`);
  const shape = ["--control-planes", "1", "--workers", "2", ...(hosted ? ["--hosted"] : [])];
  await demo(layout, [...shape, "--version", components.kubernetes], signal);
  // The default kubeconfig reads the Terraform state for every kubectl call, and the tests make thousands.
  const text = await runProgram(process.execPath, [cli, "kubeconfig", "--cluster", name, "--embed", "--ttl", "24h"], {
    cwd: stack,
    signal,
  });
  const kubeconfig = resolve(folder, "kubeconfig-embedded");
  await writeFile(kubeconfig, text, { mode: 0o600 });
  // left by an interrupted run; their pods would take the room that the scheduling tests count on
  await runProgram(kubectl, ["--kubeconfig", kubeconfig, "delete", "namespaces", "--selector=e2e-framework", "--timeout=5m"], { signal });
  return { kubeconfig, kubectl };
}

export const destroyCluster = (layout: Layout): Promise<void> => demo(layout, ["destroy"]);

export async function listNodes(signal: AbortSignal): Promise<readonly string[]> {
  const filters = [`--filter=label=${clusterLabel}=${name}`, `--filter=label=${kindLabel}=machine`];
  const nodes = (await runProgram("docker", ["ps", "--format={{.Names}}", ...filters], { signal })).split("\n").filter(Boolean);
  if (nodes.length === 0) throw new UserError(`docker ps shows no machine of cluster "${name}". Check DOCKER_HOST and the Docker context.`);
  return nodes;
}

export async function importImages(node: string, images: readonly MirroredImage[], io: Io): Promise<void> {
  const args = ["exec", "-i", node, "ctr", "--namespace=k8s.io", "images", "import", "-"];
  const child = spawn("docker", args, { stdio: ["pipe", "ignore", "inherit"], signal: io.signal });
  // ctr may stop reading before the archive's padding, so its exit code decides
  const [, exit] = await Promise.allSettled([pipeline(imageArchive(images), child.stdin), once(child, "exit")]);
  if (exit.status === "rejected") throw exit.reason;
  if (child.exitCode !== 0) throw new UserError(`Importing the test images into ${node} failed; see the output of ctr above.`);
  io.say(`imported ${images.length} images into ${node}`);
}

/** The image volume test sets imagePullPolicy Always, so the nodes also need a registry: one on their network's gateway. */
export async function serveImages(layout: Layout, nodes: readonly string[], signal: AbortSignal): Promise<ServedMirror> {
  const format = "--format={{range .NetworkSettings.Networks}}{{println .Gateway}}{{end}}";
  const [address] = (await runProgram("docker", ["inspect", format, ...nodes], { signal })).split("\n").filter(Boolean);
  if (!address) throw new UserError(`docker inspect shows no gateway for ${nodes.join(", ")}, so the test images cannot be served.`);
  const registry = await serveMirror({ folder: layout.registry, port: 0, address });
  const script = `mkdir -p "$1" && printf 'server = "%s"\\n' "$2" >"$1/hosts.toml"`;
  const command = ["sh", "-c", script, "sh", `/etc/containerd/certs.d/${registryHost}`, registry.url];
  try {
    for (const node of nodes) await runProgram("docker", ["exec", node, ...command], { signal });
  } catch (cause) {
    await registry.close();
    throw cause;
  }
  return registry;
}
