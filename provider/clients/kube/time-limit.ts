// A timeout combined with an abort signal. AbortSignal.any holds its sources only weakly, so garbage collection can discard an
// AbortSignal.timeout before it fires (Node.js 20.19 and 20.20; not 22.23 and 24.21). A call that hangs would then never end.

import { setMaxListeners } from "node:events";

/** The maximum delay of setTimeout, about 24 days. */
const longestMs = 2 ** 31 - 1;

/**
 * Runs `work` with a signal that aborts with `outer`, or after `ms` milliseconds with a DOMException named TimeoutError. The timer is
 * cleared when the work ends, and does not keep the process alive.
 */
export async function withTimeLimit<T>(ms: number, outer: AbortSignal | undefined, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const follow = (): void => controller.abort(outer?.reason);
  const late = (): void => controller.abort(new DOMException(`not done within ${ms} ms`, "TimeoutError"));
  const timer = setTimeout(late, Math.min(ms, longestMs)).unref();
  // Dozens of calls may share one signal, and each removes its listener, so Node's leak warning would be false.
  // Not 0: getMaxListeners, which fetch calls, then throws on Node.js 20.
  if (outer) setMaxListeners(Number.POSITIVE_INFINITY, outer);
  if (outer?.aborted) follow();
  else outer?.addEventListener("abort", follow, { once: true });
  try {
    return await work(controller.signal);
  } finally {
    clearTimeout(timer);
    outer?.removeEventListener("abort", follow);
  }
}
