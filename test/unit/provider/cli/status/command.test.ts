import { expect, it } from "vitest";
import { showStatus } from "../../../../../provider/cli/status/command.js";
import { testClock } from "../../../../support/harness/clock.js";
import { report } from "../../cluster/health/status/fixture.js";

it("waits five seconds between refreshes, and exits with the last verdict", async () => {
  const clock = testClock();
  const stop = new AbortController();
  const verdicts: string[] = [];
  const out = (line: string): void => {
    if (verdicts.push(JSON.parse(line).verdict) === 3) stop.abort();
  };
  const io = { out, say: () => {}, env: {}, cwd: "/", signal: stop.signal, terminal: false };
  const read = async () => report(verdicts.length === 2 ? { dead: ["demo-cp-a"] } : {});
  expect(await showStatus(read, { json: ["true"], watch: ["true"] }, io, clock)).toBe(2);
  expect(verdicts).toEqual(["healthy", "healthy", "trouble"]);
  expect(clock.slept).toEqual([5_000, 5_000]);
});
