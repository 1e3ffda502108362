// Runs a build subprocess and returns its output. A failure includes the last lines of output.
import { execute, lastLines } from "../../base/exec.js";

export class ProgramFailed extends Error {
  constructor(
    readonly program: string,
    readonly code: number | null,
    readonly tail: string,
    signal: NodeJS.Signals | null = null,
  ) {
    const hint = signal === "SIGKILL" ? " (probably out of memory: building Kubernetes needs about 4 GB)" : "";
    super(`${program} ${code === null ? `was killed by ${signal ?? "a signal"}${hint}` : `exited with code ${code}`}: ${tail}`);
  }
}

export interface ProgramOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
}

export async function runProgram(program: string, args: readonly string[], options: ProgramOptions = {}): Promise<string> {
  const { status, signal, stdout, stderr } = await execute(program, args, { ...options, env: { ...process.env, ...options.env } }).catch(
    (cause: NodeJS.ErrnoException) => {
      throw cause.code === "ENOENT" ? new ProgramFailed(program, 127, "it is not installed") : cause;
    },
  );
  if (status !== 0) throw new ProgramFailed(program, status, lastLines(stderr || stdout, 6), signal);
  return stdout;
}
