import type { Clock } from "../../../provider/base/clock.js";

export interface TestClock extends Clock {
  /** The duration of every sleep, in order. */
  readonly slept: readonly number[];
  readonly advance: (ms: number) => void;
}

/** Time passes only by sleeping or by `advance`, so a busy computer cannot make a deadline expire. */
export function testClock(start: number = Date.now()): TestClock {
  let now = start;
  const slept: number[] = [];
  return {
    slept,
    now: () => now,
    advance: (ms) => {
      now += ms;
    },
    sleep: async (ms, signal) => {
      if (signal?.aborted) return;
      slept.push(ms);
      const until = now + ms;
      // fake servers and concurrent waits get a turn
      await new Promise((resolve) => setImmediate(resolve));
      now = Math.max(now, until);
    },
  };
}
