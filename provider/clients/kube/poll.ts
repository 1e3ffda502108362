// The polling loop of every wait. It stops at its deadline, on abort or on a permanent error, and retries transient errors.
import { type Clock, systemClock } from "../../base/clock.js";
import { type Failure, failed, type Outcome, ok, stopped, timedOut } from "./outcome.js";

export interface PollOptions {
  /** For messages: "waiting for demo-cp-a". */
  readonly what: string;
  readonly deadline: number;
  readonly clock?: Clock;
  readonly signal: AbortSignal;
  /** @default 1000 */
  readonly everyMs?: number;
  /** Called when the reason for waiting changes, and at least every 15 seconds. */
  readonly progress?: (reason: string) => void;
}
/** The result of one poll: done, or the reason to keep waiting. */
export type PollResult<T> = { readonly done: true; readonly value: T } | { readonly done: false; readonly reason: string };

export const done = <T>(value: T): PollResult<T> => ({ done: true, value });
export const notYet = (reason: string): { readonly done: false; readonly reason: string } => ({ done: false, reason });

/** Whether a retry may succeed: the API is unreachable, overloaded or starting, or a write conflicted. */
export const isTransient = (failure: Failure): boolean =>
  failure.kind === "unreachable" ||
  (failure.kind === "status" && (failure.status >= 500 || failure.status === 429 || failure.status === 409));

/** The message of a timeout or an abort ends with the last reason for waiting. */
export async function poll<T>(look: () => Promise<Outcome<PollResult<T>>>, options: PollOptions): Promise<Outcome<T>> {
  const { clock = systemClock } = options;
  let lastReason = "";
  let reportedAt = 0;
  // After Ctrl-C, the message says what the wait was for.
  const ended = () => stopped(lastReason ? `${options.what}: ${lastReason}` : options.what);
  for (;;) {
    if (options.signal.aborted) return ended();
    const seen = await look();
    if (!seen.ok && seen.failure.kind === "stopped") return ended();
    if (seen.ok && seen.value.done) return ok(seen.value.value);
    if (!seen.ok && !isTransient(seen.failure)) return failed(seen.failure);
    const reason = seen.ok ? (seen.value as { reason: string }).reason : seen.failure.message;
    if (reason !== lastReason || clock.now() - reportedAt > 15_000) {
      options.progress?.(`${options.what}: ${reason}`);
      lastReason = reason;
      reportedAt = clock.now();
    }
    if (clock.now() + (options.everyMs ?? 1_000) > options.deadline) return timedOut(`timed out ${options.what}: ${reason}`);
    await clock.sleep(options.everyMs ?? 1_000, options.signal);
  }
}
