// Runs Helm in a private temporary folder, so that it reads neither the user's repositories and plugins nor the user's kubeconfig.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { endOf, execute } from "../../base/exec.js";
import { HelmFailed, type HelmFailure } from "./error.js";
import { findHelm, type HelmOptions } from "./program.js";

export interface HelmRun {
  readonly folder: string;
  /** Secrets reach Helm in these files or on standard input: arguments are visible to other users. */
  write(file: "registry.json" | "kubeconfig" | "ca.pem", text: string): Promise<void>;
  /** @throws HelmFailed with `failure`, followed by Helm's own message */
  run(args: readonly string[], failure: Failure, input?: string): Promise<{ readonly out: string; readonly err: string }>;
}
interface Failure {
  readonly code: HelmFailure;
  readonly what: string;
}

const limitMs = 10 * 60_000;

function environmentOf(folder: string, env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return {
    ...Object.fromEntries(Object.entries(env).filter(([name]) => !/^(HELM_|KUBERNETES_)/.test(name))),
    HELM_CACHE_HOME: join(folder, "cache"),
    HELM_CONFIG_HOME: folder,
    HELM_DATA_HOME: join(folder, "data"),
    HELM_REGISTRY_CONFIG: join(folder, "registry.json"),
    KUBECONFIG: join(folder, "kubeconfig"),
    KUBECACHEDIR: join(folder, "kube"),
  };
}

const helmMessage = (err: string): string =>
  err
    .replace(/^(level=|Use --debug flag).*$/gm, "")
    .replace(/^Error: /m, "")
    .trim();

export async function withHelm<T>(options: HelmOptions, work: (helm: HelmRun) => Promise<T>): Promise<T> {
  const program = await findHelm(options);
  const folder = await mkdtemp(join(tmpdir(), "honest-paas-helm-"));
  const env = environmentOf(folder, options.env ?? process.env);
  const run: HelmRun["run"] = async (args, { code, what }, input = "") => {
    const { signal } = options;
    const finished = await execute(program, args, { cwd: folder, env, signal, timeoutMs: limitMs, input }).catch((cause: Error) => {
      throw signal.aborted ? cause : new HelmFailed("helm-missing", `${program}: ${cause.message}`);
    });
    if (finished.status !== 0)
      throw new HelmFailed(code, `${what}: ${helmMessage(finished.stderr) || `Helm ended with ${endOf(finished)}`}`);
    return { out: finished.stdout, err: finished.stderr };
  };
  try {
    return await work({ folder, run, write: (file, text) => writeFile(join(folder, file), text, { mode: 0o600 }) });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
