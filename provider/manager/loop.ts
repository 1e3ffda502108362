// Runs one controller: a pass after every change of what it watches, at its interval, and sooner after a problem.
import type { Clock } from "../base/clock.js";
import { messageOf } from "../base/error-message.js";
import type { Controller } from "./feature.js";

export interface LoopOptions {
  readonly clock: Clock;
  readonly watch: (path: string, changed: () => void, signal: AbortSignal) => Promise<void>;
  /** Receives the problems of each pass. */
  readonly report: (problems: readonly string[]) => void;
}

/** Between two passes, so that a burst of changes causes one. */
const pauseMs = 500;
const firstRetryMs = 2_000;
const rewatchMs = 2_000;

/** Resolves when `signal` is aborted and the last pass has ended. */
export async function runController(controller: Controller, { clock, watch, report }: LoopOptions, signal: AbortSignal): Promise<void> {
  let wake = new AbortController();
  const changed = (): void => wake.abort();
  signal.addEventListener("abort", changed, { once: true });
  const watching = (controller.watches ?? []).map(async (path) => {
    while (!signal.aborted) {
      await watch(path, changed, signal);
      await clock.sleep(rewatchMs, signal);
    }
  });
  for (let failures = 0; !signal.aborted; ) {
    wake = new AbortController();
    const problems = await controller.reconcile(signal).catch((cause: unknown) => [messageOf(cause)]);
    if (signal.aborted) break;
    report(problems);
    failures = problems.length === 0 ? 0 : failures + 1;
    const waitMs = failures === 0 ? controller.everyMs : Math.min(controller.everyMs, firstRetryMs * 2 ** (failures - 1));
    await clock.sleep(Math.min(pauseMs, waitMs), signal);
    await clock.sleep(Math.max(0, waitMs - pauseMs), wake.signal);
  }
  await Promise.all(watching);
}
