// Runs one Terraform command under the supervisor (run.ts), reports its progress and returns a typed result.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { type Clock, systemClock } from "../../base/clock.js";
import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import { progressVariable } from "../protocol/progress.js";
import { type Changes, describeResourceEvent, parseEvent, type ResourceEvent, type RunDiagnostic } from "./events.js";
import { processFolder } from "./process-folder.js";
import { createProgressFilter } from "./provider-progress.js";
import { runTerraform } from "./run.js";
import { followLines } from "./tail.js";

export interface RunFiles {
  /** Terraform's working directory. */
  readonly stack: string;
  /** Receives Terraform's output. */
  readonly log: string;
  /** Holds Terraform's process id while it runs. */
  readonly pid: string;
  /** Receives the provider's progress messages. */
  readonly progress: string;
}

export interface RunWarning {
  readonly code?: string;
  readonly summary: string;
  /** Summary and detail on one line, without the code. */
  readonly text: string;
}

export interface TerraformRun {
  /** Path of terraform or tofu. */
  readonly program: string;
  readonly layout: RunFiles;
  readonly env: Environment;
  /** See `SupervisorOptions`. */
  readonly stackOf?: "kit" | "user";
  /** Receives messages for the user. */
  readonly note: (line: string) => void;
  /** Receives log lines about single resources, and the provider's progress messages. @default note */
  readonly detail?: (line: string) => void;
  /** Called when an operation on a resource starts, continues or ends. */
  readonly resource?: (event: ResourceEvent) => void;
  /** Called for every warning, including repeated ones. @default one note for each distinct summary */
  readonly warned?: (warning: RunWarning) => void;
  readonly signal: AbortSignal;
}

export interface TerraformResult {
  /** Terraform's exit code. */
  readonly code: number;
  /** Set by a plan. */
  readonly changes?: Changes;
  /** Formatted for display. Never empty if the exit code is not 0. */
  readonly errors: readonly string[];
  /** All errors and warnings, in order. Only commands run with -json report them. */
  readonly diagnostics: readonly RunDiagnostic[];
}

const pollMs = 200;
/** How long an interrupted Terraform may take to exit before it is killed. */
const gracePeriodMs = 90_000;

export async function terraform(run: TerraformRun, args: readonly string[]): Promise<TerraformResult> {
  const errors: string[] = [];
  const diagnostics: RunDiagnostic[] = [];
  const plain: string[] = [];
  const warned = run.warned ?? noteOncePerSummary(run.note);
  let changes: TerraformResult["changes"];
  mkdirSync(dirname(run.layout.progress), { recursive: true, mode: 0o700 });
  writeFileSync(run.layout.progress, "", { mode: 0o600 });
  const log = progressLog(run.detail ?? run.note);
  const progress = followLines(run.layout.progress, log.provider);
  const code = await runTerraform({
    program: run.program,
    folder: run.layout.stack,
    args,
    env: { ...run.env, [progressVariable]: run.layout.progress },
    ...(run.stackOf ? { stackOf: run.stackOf } : {}),
    logFile: run.layout.log,
    say: run.note,
    signal: run.signal,
    started: (pid) => writeFileSync(run.layout.pid, String(pid)),
    line(text) {
      const event = parseEvent(text);
      if (event?.kind === "changes") changes = event.changes;
      else if (event?.kind === "plain") plain.push(event.text);
      else if (event?.kind === "resource") {
        run.resource?.(event);
        log.resource(event);
      } else if (event) {
        const { severity, code, summary } = event.diagnostic;
        diagnostics.push(event.diagnostic);
        if (severity === "error") errors.push(event.text);
        else warned({ ...(code ? { code } : {}), summary, text: event.text });
      }
    },
  }).finally(() => progress.stop());
  rmSync(run.layout.pid, { force: true });
  if (code !== 0 && errors.length === 0) errors.push(plain.slice(-25).join("\n") || `terraform ${args[0]} exited with code ${code}`);
  return { code, errors, diagnostics, ...(changes ? { changes } : {}) };
}

/** Every machine of a node group reports the same warning. */
function noteOncePerSummary(note: (line: string) => void): (warning: RunWarning) => void {
  const seen = new Set<string>();
  return ({ summary, text }) => {
    if (!seen.has(summary)) note(`warning: ${text}`);
    seen.add(summary);
  };
}

/** Merges the provider's progress messages and Terraform's resource events into one log. */
function progressLog(print: (line: string) => void): { provider(text: string): void; resource(event: ResourceEvent): void } {
  const filter = createProgressFilter();
  return {
    provider(text) {
      const line = filter.format(text);
      if (line !== undefined) print(line);
    },
    resource(event) {
      // "still waiting" adds nothing if the provider has just reported what it waits for
      if (event.phase === "running" && filter.reportedWithin(30_000)) return;
      const line = describeResourceEvent(event);
      if (line !== undefined) print(line);
    },
  };
}

/** Throws a UserError with Terraform's errors unless the exit code is one of `allowed`. */
export function check(ran: TerraformResult, what: string, allowed: readonly number[] = [0]): void {
  if (allowed.includes(ran.code)) return;
  throw new UserError(`terraform ${what} failed with exit code ${ran.code}:\n${ran.errors.join("\n\n")}`);
}

/** The id of a Terraform process that outlived the command that started it in this stack. */
export function orphan(layout: RunFiles): number | undefined {
  try {
    const pid = Number(readFileSync(layout.pid, "utf8"));
    return pid > 0 && processFolder(pid) === layout.stack ? pid : undefined;
  } catch {
    // no pid file: Terraform's state lock still prevents concurrent runs
    return undefined;
  }
}

export interface OrphanOptions {
  /** As in `TerraformRun`. */
  readonly detail?: (line: string) => void;
  readonly clock?: Clock;
}

/** Waits for an orphaned Terraform process to finish. Interrupting it would only leave more work for this run. */
export async function awaitOrphan(
  layout: RunFiles,
  note: (line: string) => void,
  signal: AbortSignal,
  { detail = note, clock = systemClock }: OrphanOptions = {},
): Promise<void> {
  const pid = orphan(layout);
  if (pid === undefined) return;
  note(`waiting for Terraform from an earlier run to finish (process ${pid})`);
  const log = progressLog(detail);
  const output = followLines(layout.log, (text) => {
    const event = parseEvent(text);
    if (event?.kind === "resource") log.resource(event);
  });
  const progress = existsSync(layout.progress) ? followLines(layout.progress, log.provider) : undefined;
  try {
    while (orphan(layout) === pid) {
      signal.throwIfAborted();
      await clock.sleep(pollMs, signal);
    }
  } finally {
    await output.stop();
    await progress?.stop();
  }
}

/** Stops an orphaned Terraform process before a destroy: one SIGINT, then SIGKILL after the grace period. */
export async function stopOrphan(layout: RunFiles, note: (line: string) => void, clock: Clock = systemClock): Promise<void> {
  const pid = orphan(layout);
  if (pid === undefined) return;
  note(`interrupting Terraform from an earlier run (process ${pid})`);
  process.kill(pid, "SIGINT");
  for (const deadline = clock.now() + gracePeriodMs; orphan(layout) === pid; ) {
    if (clock.now() > deadline) {
      process.kill(pid, "SIGKILL");
      return;
    }
    await clock.sleep(pollMs);
  }
}
