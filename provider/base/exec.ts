// Runs a subprocess to its end and collects its output. Those that outlive a call (Terraform, plugins, daemons) use spawn themselves.
import { execFile } from "node:child_process";
import type { Environment } from "./environment.js";

export interface ExecOptions {
  readonly cwd?: string | undefined;
  /** The whole environment. @default process.env */
  readonly env?: Environment | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Milliseconds after which it gets SIGTERM. @default no limit */
  readonly timeoutMs?: number;
  /** Its standard input. @default empty */
  readonly input?: string;
  /** The user and group that it runs as, which only root may choose. @default this process's */
  readonly account?: { readonly uid: number; readonly gid: number } | undefined;
}

export interface Finished {
  /** null if a signal ended it. */
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Resolves for any exit status. Rejects only if the program cannot be started, or `signal` is aborted. */
export function execute(program: string, args: readonly string[], options: ExecOptions = {}): Promise<Finished> {
  const { cwd, env, signal, timeoutMs: timeout, input = "", account } = options;
  const settings = { cwd, env, signal, timeout, maxBuffer: Number.POSITIVE_INFINITY, ...account };
  return new Promise((resolve, reject) => {
    const child = execFile(program, args, settings, (error, stdout, stderr) => {
      if (typeof error?.code === "string") reject(error);
      else resolve({ status: child.exitCode, signal: child.signalCode, stdout, stderr });
    });
    // It may exit before it reads its input; the exit status tells why.
    child.stdin?.on("error", () => undefined).end(input);
  });
}

/** "code 2", "SIGKILL" */
export const endOf = ({ status, signal }: Finished): string => signal ?? `code ${status}`;

/** Its standard output. Any other exit status than 0 rejects, with its standard error as the message. */
export async function outputOf(program: string, args: readonly string[], options: ExecOptions = {}): Promise<string> {
  const finished = await execute(program, args, options);
  if (finished.status !== 0) throw new Error(finished.stderr.trim() || `${program} ended with ${endOf(finished)}`);
  return finished.stdout;
}

export const lastLines = (output: string, count: number): string => output.slice(-4000).trim().split("\n").slice(-count).join("\n");
