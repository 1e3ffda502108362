// The loop of converge: plan, show, confirm, apply, repeat. Terraform, the user and the clock are injected.
import type { Clock } from "../../base/clock.js";
import { afterWait, type History, noHistory } from "../../composite/decide.js";
import type { WaitReason } from "../../composite/wait-reason.js";
import type { ConvergeEvent, Result } from "./event.js";
import { afterPlanApplied, isRefusal, nextStep, type Rules } from "./next-step.js";
import { type PlanView, unexpected } from "./plan-view.js";

export interface Planned {
  readonly view: PlanView;
  /** Terraform's warnings, without duplicates. */
  readonly warnings: readonly string[];
  /** Why machines wait, taken from the warnings. */
  readonly reasons: readonly WaitReason[];
}
export type RunResult<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      /** The text of each error. */
      readonly errors: readonly string[];
      /** The code of each error diagnostic; undefined for one that has none. */
      readonly codes: readonly (string | undefined)[];
    };

export interface TerraformRunner {
  /** Creates and saves a plan. Ctrl-C interrupts it immediately. */
  plan(): Promise<RunResult<Planned>>;
  /** Applies the saved plan. Only the second Ctrl-C interrupts Terraform. */
  apply(): Promise<RunResult<undefined>>;
}

export interface ConvergeOptions {
  readonly runner: TerraformRunner;
  readonly rules: Rules;
  readonly emit: (event: ConvergeEvent) => void;
  /** Resolves to undefined if the session is not interactive. */
  readonly ask: (question: string) => Promise<string | undefined>;
  /** Aborted by the first Ctrl-C. */
  readonly signal: AbortSignal;
  /** Milliseconds to wait before planning again when the rolling update is blocked. */
  readonly pauseMs: number;
  readonly clock: Clock;
}

/** Returns the exit code: 0 done, 1 error, 2 stopped with changes remaining, 130 interrupted. */
export async function converge(options: ConvergeOptions): Promise<number> {
  const begun = options.clock.now();
  const run = new Run(options);
  const result = await run.runToCompletion();
  options.emit({ event: "result", ...result, applies: run.history.applies, seconds: secondsSince(begun, options) });
  return result.exit_code;
}

const secondsSince = (begun: number, { clock }: Pick<ConvergeOptions, "clock">): number => Math.round((clock.now() - begun) / 100) / 10;

const done: Result = { result: "done", exit_code: 0 };
const interrupted: Result = { result: "interrupted", exit_code: 130 };
const stopped = (reason: string): Result => ({ result: "stopped", exit_code: 2, reason });
const failed = (reason: string): Result => ({ result: "failed", exit_code: 1, reason });

class Run {
  history: History = noHistory;
  private round = 0;

  constructor(private readonly options: ConvergeOptions) {}

  async runToCompletion(): Promise<Result> {
    for (;;) {
      const result = await this.once();
      if (result) return result;
      if (this.options.signal.aborted) return interrupted;
    }
  }

  private async once(): Promise<Result | undefined> {
    const { runner, rules, emit, signal, pauseMs, clock } = this.options;
    this.round += 1;
    const begun = this.options.clock.now();
    const planned = await runner.plan();
    if (signal.aborted) return interrupted;
    if (!planned.ok) return failed(`the plan failed:\n${planned.errors.join("\n\n")}`);
    const { view, warnings, reasons } = planned.value;
    emit({ event: "plan", round: this.round, seconds: secondsSince(begun, this.options), warnings, ...view });

    const next = nextStep(view, reasons, this.history, rules);
    switch (next.kind) {
      case "done":
        return done;
      case "stop":
        return stopped(next.reason);
      case "wait":
        emit({ event: "wait", seconds: pauseMs / 1000, reason: next.reason });
        this.history = afterWait(this.history);
        await clock.sleep(pauseMs, signal);
        return undefined;
      case "ask":
        return (await this.consent(view)) ?? this.apply(view);
      case "apply":
        return this.apply(view);
      default:
        return next satisfies never;
    }
  }

  /** Returns undefined if the user confirms. */
  private async consent(view: PlanView): Promise<Result | undefined> {
    const { ask, emit, rules, signal } = this.options;
    const destroys = rules.allowDestroy ? [] : unexpected(view);
    const what = destroys.map(({ action, address }) => `${action === "delete" ? "destroys" : "replaces"} ${address}`).join(", ");
    emit({ event: "question", destroys: destroys.map(({ address, action }) => ({ address, action })) });
    let answer: string | undefined;
    try {
      answer = await ask(`Apply this plan? Only "yes" is accepted: `);
    } catch (cause) {
      if (signal.aborted) return interrupted;
      throw cause;
    }
    if (signal.aborted) return interrupted;
    if (answer?.trim() === "yes") return undefined;
    if (answer !== undefined) return stopped(`the answer was ${JSON.stringify(answer.trim())}, so this plan was not applied`);
    return stopped(
      destroys.length > 0
        ? `this plan ${what}, which is not part of a rolling update and needs confirmation. Run converge in a terminal, or pass --allow-destroy if this is intended`
        : "the plan needs confirmation, but the session is not interactive. Run converge in a terminal, or pass --yes",
    );
  }

  private async apply(view: PlanView): Promise<Result | undefined> {
    const { runner, emit, signal } = this.options;
    const stopping = (): void => emit({ event: "stopping" });
    signal.addEventListener("abort", stopping, { once: true });
    const begun = this.options.clock.now();
    try {
      const applied = await runner.apply();
      emit({ event: "apply", round: this.round, seconds: secondsSince(begun, this.options), ok: applied.ok });
      if (applied.ok) {
        this.history = afterPlanApplied(this.history, view);
        return undefined;
      }
      if (signal.aborted) return { ...interrupted, reason: applied.errors.join("\n\n") };
      const reason = `the apply failed:\n${applied.errors.join("\n\n")}`;
      return isRefusal(applied.codes) ? stopped(reason) : failed(reason);
    } finally {
      signal.removeEventListener("abort", stopping);
    }
  }
}
