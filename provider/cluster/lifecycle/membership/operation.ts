// Options of every cluster operation that waits.
import type { Clock } from "../../../base/clock.js";
import type { PollOptions } from "../../../clients/kube/poll.js";

export interface OperationOptions {
  /** Milliseconds since the epoch, by `clock`. */
  readonly deadline: number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Receives progress messages. */
  readonly log: (message: string) => void;
  /** Poll interval in milliseconds. @default 1000, unless the operation documents another */
  readonly everyMs?: number;
}

/** Options for one wait of an operation. `limitMs` ends the wait before the operation's deadline. */
export const waitOptions = (
  { deadline, clock, signal, log, everyMs = 1_000 }: OperationOptions,
  what: string,
  limitMs = Number.POSITIVE_INFINITY,
): PollOptions => ({ what, deadline: Math.min(deadline, clock.now() + limitMs), clock, signal, progress: log, everyMs });
