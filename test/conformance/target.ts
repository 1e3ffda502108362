// What the tests need of a cluster, wherever it runs: credentials, and the substitute images on every node.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { pipeline } from "node:stream/promises";
import { UserError } from "../../provider/base/user-error.js";
import type { Io } from "../../provider/cli/command.js";
import { imageArchive } from "../../provider/clients/mirror/image-archive.js";
import type { MirroredImage } from "../../provider/clients/mirror/oci.js";
import { runProgram } from "../../provider/clients/mirror/program.js";
import { type ServedMirror, serveMirror } from "../../provider/clients/mirror/serve.js";
import { registryHost } from "./images.js";
import type { Layout } from "./layout.js";

export interface Node {
  readonly name: string;
  /** The start of a command that runs as root on the node, with this process's standard input. */
  readonly enter: readonly string[];
}

export interface Target {
  /** With embedded credentials: the default kubeconfig reads the Terraform state for every call, and the tests make thousands. */
  readonly kubeconfig: string;
  readonly kubectl: string;
  readonly nodes: readonly Node[];
  /** An address of this computer that the nodes reach. */
  readonly gateway: string;
}

export interface TestCluster {
  /** Creates the cluster, or checks the one that an earlier run kept. */
  open(): Promise<Target>;
  destroy(): Promise<void>;
}

/** The pods of an interrupted run would take the room that the scheduling tests count on. */
export async function deleteEarlierNamespaces({ kubectl, kubeconfig }: Target, signal: AbortSignal): Promise<void> {
  await runProgram(kubectl, ["--kubeconfig", kubeconfig, "delete", "namespaces", "--selector=e2e-framework", "--timeout=5m"], { signal });
}

export async function importImages({ name, enter }: Node, images: readonly MirroredImage[], io: Io): Promise<void> {
  const [program = "", ...args] = [...enter, "ctr", "--namespace=k8s.io", "images", "import", "-"];
  const child = spawn(program, args, { stdio: ["pipe", "ignore", "inherit"], signal: io.signal });
  // ctr may stop reading before the archive's padding, so its exit code decides
  const [, exit] = await Promise.allSettled([pipeline(imageArchive(images), child.stdin), once(child, "exit")]);
  if (exit.status === "rejected") throw exit.reason;
  if (child.exitCode !== 0) throw new UserError(`Importing the test images into ${name} failed; see the output of ctr above.`);
  io.say(`imported ${images.length} images into ${name}`);
}

/** The image volume test sets imagePullPolicy Always, so the nodes also need a registry. */
export async function serveImages(layout: Layout, { nodes, gateway }: Target, signal: AbortSignal): Promise<ServedMirror> {
  const registry = await serveMirror({ folder: layout.registry, port: 0, address: gateway });
  const script = `mkdir -p "$1" && printf 'server = "%s"\\n' "$2" >"$1/hosts.toml"`;
  const command = ["sh", "-c", script, "sh", `/etc/containerd/certs.d/${registryHost}`, registry.url];
  try {
    for (const { enter } of nodes) {
      const [program = "", ...args] = [...enter, ...command];
      await runProgram(program, args, { signal });
    }
  } catch (cause) {
    await registry.close();
    throw cause;
  }
  return registry;
}
