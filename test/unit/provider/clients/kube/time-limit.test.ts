import { getMaxListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { withTimeLimit } from "../../../../../provider/clients/kube/time-limit.js";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

const aborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve(signal.reason);
    signal.addEventListener("abort", () => resolve(signal.reason), { once: true });
  });

it("comes also when garbage is collected before it", async () => {
  const outer = new AbortController();
  const reason = await withTimeLimit(200, outer.signal, async (signal) => {
    const end = aborted(signal);
    for (let n = 0; n < 10; n += 1) {
      await sleep(10);
      collectGarbage();
    }
    return Promise.race([end, sleep(2_000, "never")]);
  });
  expect(reason).toMatchObject({ name: "TimeoutError" });
});

it("follows the outer signal, with its reason, also one that is over already", async () => {
  const outer = new AbortController();
  const seen = withTimeLimit(60_000, outer.signal, aborted);
  outer.abort("enough");
  expect(await seen).toBe("enough");
  expect(await withTimeLimit(60_000, outer.signal, aborted)).toBe("enough");
});

it("ends with the work: nothing is aborted afterwards, and its failure is passed on", async () => {
  const outer = new AbortController();
  const signal = await withTimeLimit(5, outer.signal, async (inner) => inner);
  await sleep(20);
  outer.abort();
  expect(signal.aborted).toBe(false);
  await expect(withTimeLimit(1_000, undefined, () => Promise.reject(new Error("no")))).rejects.toThrow("no");
});

it("says nothing of a leak when one signal ends many", async () => {
  const warnings: Error[] = [];
  const warned = (warning: Error): void => void warnings.push(warning);
  process.on("warning", warned);
  const outer = new AbortController();
  await Promise.all(Array.from({ length: 64 }, () => withTimeLimit(1_000, outer.signal, () => sleep(10))));
  process.off("warning", warned);
  expect(warnings).toEqual([]);
});

it("leaves the outer signal usable for fetch", async () => {
  const { signal } = new AbortController();
  await withTimeLimit(1_000, signal, async () => undefined);
  expect(getMaxListeners(signal)).toBe(Number.POSITIVE_INFINITY);
});
