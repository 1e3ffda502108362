// Runs Helm in a private temporary folder, so that it reads neither the user's repositories and plugins nor the user's kubeconfig.
import { spawn } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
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

const messageOf = (err: string): string =>
  err
    .replace(/^(level=|Use --debug flag).*$/gm, "")
    .replace(/^Error: /m, "")
    .trim();

export async function withHelm<T>(options: HelmOptions, work: (helm: HelmRun) => Promise<T>): Promise<T> {
  const program = await findHelm(options);
  const folder = await mkdtemp(join(tmpdir(), "honest-paas-helm-"));
  const env = environmentOf(folder, options.env ?? process.env);
  const run: HelmRun["run"] = (args, { code, what }, input = "") =>
    new Promise((resolve, reject) => {
      const child = spawn(program, args, { cwd: folder, env, signal: options.signal, timeout: limitMs });
      const out: Buffer[] = [];
      const err: Buffer[] = [];
      child.stdout.on("data", (chunk: Buffer) => out.push(chunk));
      child.stderr.on("data", (chunk: Buffer) => err.push(chunk));
      // Helm may exit before it reads its input; the exit code tells why.
      child.stdin.on("error", () => undefined).end(input);
      child.on("error", (cause) => reject(options.signal.aborted ? cause : new HelmFailed("helm-missing", `${program}: ${cause.message}`)));
      child.on("close", (status, signal) => {
        const text = { out: Buffer.concat(out).toString(), err: Buffer.concat(err).toString() };
        if (status === 0) resolve(text);
        else reject(new HelmFailed(code, `${what}: ${messageOf(text.err) || `Helm ended with ${signal ?? `code ${status}`}`}`));
      });
    });
  try {
    return await work({ folder, run, write: (file, text) => writeFile(join(folder, file), text, { mode: 0o600 }) });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
