import { expect, it } from "vitest";
import { runController } from "../../../../provider/manager/loop.js";
import { testClock } from "../../../support/harness/clock.js";

/** Runs the passes in order. Returns when each began, and what was reported. */
async function run(passes: readonly ((changed: () => void) => readonly string[])[]) {
  const clock = testClock(0);
  const stop = new AbortController();
  const began = [] as number[];
  const reported = [] as (readonly string[])[];
  let changed = (): void => undefined;
  const watch = (_: string, notify: () => void, signal: AbortSignal) => {
    changed = notify;
    return new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve()));
  };
  const reconcile = async () => {
    const pass = passes[began.push(clock.now()) - 1];
    if (!pass) stop.abort();
    return pass?.(changed) ?? [];
  };
  await runController(
    { name: "c", watches: ["/x"], everyMs: 10_000, reconcile },
    { clock, watch, report: (one) => reported.push(one) },
    stop.signal,
  );
  return { began, reported };
}

it("does not miss a change that arrives during a pass", async () => {
  const changing = (changed: () => void) => {
    changed();
    return [];
  };
  expect((await run([changing, () => []])).began).toEqual([0, 500, 10_500]);
});

it("reports an exception as a problem, and retries with backoff up to the interval", async () => {
  const failing = (): never => {
    throw new Error("no answer");
  };
  const { began, reported } = await run([failing, failing, failing, failing, () => []]);
  expect(began).toEqual([0, 2_000, 6_000, 14_000, 24_000, 34_000]);
  expect(reported.slice(-2)).toEqual([["no answer"], []]);
});
