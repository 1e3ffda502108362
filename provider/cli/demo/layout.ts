// The files of a demo, in .honest/demo of the current folder.
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";

export interface Layout {
  readonly folder: string;
  readonly name: string;
  /** The CDKTF app writes its stacks here. */
  readonly output: string;
  readonly stack: string;
  readonly plan: string;
  readonly log: string;
  /** The provider's progress messages. */
  readonly progress: string;
  readonly pid: string;
  readonly settings: string;
  readonly kubectl: string;
  readonly kubeconfig: string;
  readonly lock: string;
}

/** HONEST_DEMO_NAME sets the cluster's name, so that demos in different folders can run side by side. */
export function layoutOf(cwd: string, env: Environment): Layout {
  const folder = join(cwd, ".honest", "demo");
  const name = env.HONEST_DEMO_NAME || "demo";
  const output = join(folder, "cdktf.out");
  return {
    folder,
    name,
    output,
    stack: join(output, "stacks", name),
    plan: join(folder, "demo.tfplan"),
    log: join(folder, "terraform.log"),
    progress: join(folder, "progress.log"),
    pid: join(folder, "terraform.pid"),
    settings: join(folder, "settings.json"),
    kubectl: join(folder, "bin", "kubectl"),
    kubeconfig: join(folder, "kubeconfig"),
    lock: join(cwd, ".honest", "demo.lock"),
  };
}
