// Counts how often each function runs, with V8's coverage counters. Unlike time, the counts do not depend on the machine or its load.
import { Session } from "node:inspector/promises";
import { setFlagsFromString } from "node:v8";

// Optimized code counts no calls. Precise coverage discards it, but a function that was marked for optimization just before still gets it.
setFlagsFromString("--no-opt");
setFlagsFromString("--no-maglev");

/** By "FILE NAME OFFSET". Node's own functions are left out. */
export async function callCounts(run: () => unknown): Promise<ReadonlyMap<string, number>> {
  const session = new Session();
  session.connect();
  try {
    await session.post("Profiler.enable");
    await session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: false });
    await run();
    const { result } = await session.post("Profiler.takePreciseCoverage");
    const files = result.filter(({ url }) => !url.startsWith("node:"));
    return new Map(
      files.flatMap(({ url, functions }) =>
        functions.flatMap(({ functionName, ranges: [whole] }) =>
          whole ? [[`${url} ${functionName} ${whole.startOffset}`, whole.count] as const] : [],
        ),
      ),
    );
  } finally {
    session.disconnect();
  }
}

/**
 * The functions that run more than eight times as often for four times the size. Linear code has a factor of 4, sorting about 6 and
 * quadratic code 16. `prepare` returns what to count.
 */
export async function superlinearCalls(size: number, prepare: (size: number) => Promise<() => unknown>): Promise<readonly string[]> {
  const few = await callCounts(await prepare(size));
  const many = await callCounts(await prepare(4 * size));
  // A function that hardly runs may cross the factor by chance.
  const least = (4 * size) ** 2 / 4;
  return [...many].flatMap(([name, count]) =>
    count > least && count > 8 * (few.get(name) ?? 0) ? [`${name}: ${few.get(name) ?? 0} calls, then ${count}`] : [],
  );
}
