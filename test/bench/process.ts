// Runs a section's subprocesses, each in its own process group. Ctrl-C reaches only the benchmark, which forwards it and waits
// for the subprocess to clean up.
import { spawn } from "node:child_process";

export interface RunOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly input?: string;
  readonly signal?: AbortSignal;
  /** Each line of the program's output as it comes. */
  readonly line?: (line: string) => void;
}

/** Returns the output. If the subprocess fails, the error includes the end of its output. */
export async function output(program: string, args: readonly string[], options: RunOptions = {}): Promise<string> {
  const { cwd, env = process.env, input = "", signal, line } = options;
  signal?.throwIfAborted();
  const child = spawn(program, args, { ...(cwd === undefined ? {} : { cwd }), env, stdio: ["pipe", "pipe", "pipe"], detached: true });
  // signal the whole group: a shell script handles a signal only after its foreground command exits
  const interrupt = (): void => {
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid, "SIGINT");
  };
  signal?.addEventListener("abort", interrupt, { once: true });
  let said = "";
  let complained = "";
  let rest = "";
  child.stdout.on("data", (chunk: Buffer) => {
    said += chunk;
    const lines = (rest + chunk).split("\n");
    rest = lines.pop() ?? "";
    for (const one of lines) line?.(one);
  });
  child.stderr.on("data", (chunk: Buffer) => {
    complained += chunk;
  });
  // if the subprocess stops reading early, its exit code reports why
  child.stdin.on("error", (cause) => {
    complained += `its input was not read: ${cause.message}\n`;
  });
  child.stdin.end(input);
  try {
    const ended = await new Promise<number | string | null>((done, fail) => {
      child.on("error", fail);
      child.on("close", (code, by) => done(code ?? by));
    });
    signal?.throwIfAborted();
    if (ended !== 0)
      throw new Error(`${program} ${args.join(" ")} ended with ${ended}:\n${said.slice(-3000)}\n${complained.slice(-3000)}`.trim());
    return said;
  } finally {
    signal?.removeEventListener("abort", interrupt);
  }
}
