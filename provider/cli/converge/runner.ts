// Runs Terraform for converge: in the user's stack, under the supervisor, always with a saved plan.
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { outputOf } from "../../base/exec.js";
import { withLock } from "../../base/lock.js";
import { waitReasons } from "../../composite/wait-reason.js";
import { terraformEnvironment } from "../../terraform/runner/environment.js";
import { awaitOrphan, type RunFiles, terraform } from "../../terraform/runner/terraform.js";
import { dataFolder } from "../../terraform/runner/workspace.js";
import type { Planned, RunResult, TerraformRunner } from "./loop.js";
import { type PlanJson, readPlan } from "./plan-view.js";

/** Node agents report every 15 s, so a late report has arrived after this pause. */
export const pauseMs = 20_000;
export const defaultLimit = 100;

export interface Files extends RunFiles {
  readonly folder: string;
  readonly plan: string;
  readonly lock: string;
}

/** The files are in Terraform's data directory, which is specific to the stack and not committed. */
export function filesOf(stack: string, env: Environment): Files {
  const folder = join(dataFolder(stack, env), "honest-paas");
  const at = (name: string): string => join(folder, name);
  return {
    stack,
    folder,
    plan: at("converge.tfplan"),
    log: at("converge.log"),
    progress: at("converge.progress"),
    pid: at("converge.pid"),
    lock: at("converge.lock"),
  };
}

export interface RunnerOptions {
  /** Path of terraform or tofu. */
  readonly program: string;
  readonly files: Files;
  readonly env: Environment;
  /** Extra arguments for every plan (variables). */
  readonly planArgs: readonly string[];
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
  readonly insist: AbortSignal;
}

/** Runs `work` alone in the stack, after any Terraform that an earlier run left behind has ended. */
export function withRunner<T>(options: RunnerOptions, work: (runner: TerraformRunner) => Promise<T>): Promise<T> {
  const { files, note, signal } = options;
  mkdirSync(files.folder, { recursive: true, mode: 0o700 });
  return withLock(
    files.lock,
    () => note("another converge is running in this stack; waiting for it to finish"),
    signal,
    async () => {
      await awaitOrphan(files, note, signal);
      try {
        return await work(createRunner(options));
      } finally {
        // The last, unapplied plan contains the same secrets as the state.
        rmSync(files.plan, { force: true });
      }
    },
  );
}

export function createRunner(options: RunnerOptions): TerraformRunner {
  const { program, files, env, planArgs, note } = options;
  /** An apply repeats the warnings of its plan; they are shown only once. */
  let warned: readonly string[] = [];

  const run = async (args: readonly string[], signal: AbortSignal) => {
    mkdirSync(files.folder, { recursive: true, mode: 0o700 });
    // Every machine of a pool reports the same warning, so they are keyed by text.
    const warnings = new Map<string, string | undefined>();
    const warned = ({ text, code }: { readonly text: string; readonly code?: string | undefined }): unknown => warnings.set(text, code);
    const ran = await terraform({ program, layout: files, env, stackOf: "user", note, warned, signal }, args);
    const codes = ran.diagnostics.filter(({ severity }) => severity === "error").map(({ code }) => code);
    const reasons = waitReasons([...warnings].map(([text, code]) => ({ text, code })));
    return { ...ran, codes, reasons, warnings: [...warnings.keys()] };
  };

  return {
    async plan(): Promise<RunResult<Planned>> {
      const args = ["plan", "-json", "-input=false", "-detailed-exitcode", "-lock-timeout=10m", `-out=${files.plan}`, ...planArgs];
      const { code, errors, codes, warnings, reasons } = await run(args, options.signal);
      if (code !== 0 && code !== 2) return { ok: false, errors, codes };
      warned = warnings;
      const view = readPlan(await showPlan());
      if (code === 0) rmSync(files.plan, { force: true });
      return { ok: true, value: { view, warnings, reasons } };
    },
    async apply(): Promise<RunResult<undefined>> {
      try {
        const { code, errors, codes, warnings } = await run(
          ["apply", "-json", "-input=false", "-lock-timeout=10m", files.plan],
          options.insist,
        );
        for (const text of warnings.filter((one) => !warned.includes(one))) note(`warning: ${text}`);
        return code === 0 ? { ok: true, value: undefined } : { ok: false, errors, codes };
      } finally {
        // A saved plan contains the same secrets as the state.
        rmSync(files.plan, { force: true });
      }
    },
  };

  async function showPlan(): Promise<PlanJson> {
    const shown = await outputOf(program, ["show", "-json", files.plan], {
      cwd: files.stack,
      env: terraformEnvironment(env, "user"),
      signal: options.signal,
    });
    return JSON.parse(shown) as PlanJson;
  }
}
