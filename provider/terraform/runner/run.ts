// The Terraform supervisor: runs Terraform so that Ctrl-C, a closed terminal and kill -9 do not lose its state.
//  - Terraform gets its own process group, so the terminal's Ctrl-C does not reach it. Exactly one SIGINT is forwarded,
//    because a second one makes Terraform abort without writing its state.
//  - Output goes to a file, not a pipe. If the supervisor dies, Terraform finishes instead of dying of SIGPIPE.
//  - Every valid state is backed up, and restored before a run if the state file was lost.
import { spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { dirname } from "node:path";
import type { Environment } from "../../base/environment.js";
import { terraformEnvironment } from "./environment.js";
import { restoreState } from "./state-file.js";
import { localStatePath } from "./state-path.js";
import { followLines } from "./tail.js";
import { watchState } from "./watch.js";
import { workspaceOf } from "./workspace.js";

export interface SupervisorOptions {
  /** Path of terraform or tofu. */
  readonly program: string;
  /** Folder of the stack: terraform's working directory. */
  readonly folder: string;
  readonly args: readonly string[];
  readonly env: Environment;
  /** "user" passes on the variables that select the workspace, data directory and arguments. @default "kit" */
  readonly stackOf?: "kit" | "user";
  /** Where terraform's output goes. */
  readonly logFile: string;
  readonly line: (line: string) => void;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
  /** Called with terraform's process id. */
  readonly started?: (pid: number) => void;
}

/** Returns Terraform's exit code, or 137 (SIGKILL) or 143 (any other signal) if it was killed. */
export async function runTerraform(options: SupervisorOptions): Promise<number> {
  options.signal.throwIfAborted();
  const env = terraformEnvironment(options.env, options.stackOf);
  const stateFile = localStatePath(options.folder, workspaceOf(options.folder, env));
  const restored = stateFile === undefined ? undefined : restoreState(stateFile);
  if (restored) options.say(`restored the Terraform state from its backup (serial ${restored.serial}): ${restored.reason}`);
  mkdirSync(dirname(options.logFile), { recursive: true });
  const log = openSync(options.logFile, "w", 0o600);
  const follow = followLines(options.logFile, options.line);
  const backups = stateFile === undefined ? undefined : watchState(stateFile, options.say);
  try {
    return await new Promise<number>((done, fail) => {
      const child = spawn(options.program, options.args, {
        cwd: options.folder,
        env,
        stdio: ["ignore", log, log],
        detached: true,
      });
      const interrupt = (): void => {
        options.say("stopping: waiting for Terraform to finish its running operations and save the state");
        child.kill("SIGINT");
      };
      options.signal.addEventListener("abort", interrupt, { once: true });
      child.on("error", (cause) => {
        options.signal.removeEventListener("abort", interrupt);
        fail(cause);
      });
      child.on("exit", (code, by) => {
        options.signal.removeEventListener("abort", interrupt);
        done(code ?? 128 + (by === "SIGKILL" ? 9 : 15));
      });
      if (child.pid !== undefined) options.started?.(child.pid);
    });
  } finally {
    backups?.stop();
    closeSync(log);
    await follow.stop();
  }
}
