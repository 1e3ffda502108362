import { expect, it } from "vitest";
import type { Clock } from "../../../../../provider/base/clock.js";
import {
  type RolloutEvent,
  type RolloutOptions,
  rollOut,
  type Target,
  type UpdateResult,
} from "../../../../../provider/cli/fleet/rollout-loop.js";
import { defaultRolloutPolicy } from "../../../../../provider/fleet/waves.js";
import { testClock } from "../../../../support/harness/clock.js";

/** Clusters a, b and c: one for each wave. */
async function rollout(changes: (clock: Clock) => Readonly<Record<string, Partial<Target>>>, over: Partial<RolloutOptions> = {}) {
  const clock = testClock(0);
  const events: RolloutEvent[] = [];
  const startedAt: Record<string, number> = {};
  const own = changes(clock);
  const targets = ["a", "b", "c"].map((name): Target => {
    const update = async (): Promise<UpdateResult> => ({ kind: "updated" });
    return { name, shard: "one", state: "pending", window: () => ({ open: true }), probe: async () => true, update, ...own[name] };
  });
  const emit = (event: RolloutEvent): void => {
    events.push(event);
    if (event.event === "start") startedAt[event.stack] = clock.now();
  };
  const signal = new AbortController().signal;
  const code = await rollOut({ targets, shards: [], policy: defaultRolloutPolicy, awaitWindows: true, emit, clock, signal, ...over });
  return { code, startedAt, started: Object.keys(startedAt).join(), result: events.at(-1) };
}

it("soaks between waves, but not after the last", async () => {
  const { code, startedAt, result } = await rollout(() => ({}));
  expect(startedAt.b).toBeGreaterThanOrEqual(600_000);
  expect(startedAt.c).toBeGreaterThanOrEqual(1_200_000);
  expect([code, result]).toMatchObject([0, { result: "done", updated: 3, remaining: 0 }]);
});

it.each([
  ["at once", 0, "a"],
  ["during its soak", 300_000, "a"],
  ["during the next wave's soak", 900_000, "a,b"],
])("halts if the canary's API goes down %s", async (_, at, started) => {
  const outcome = await rollout((clock) => ({ a: { probe: async () => clock.now() < at } }));
  expect(outcome).toMatchObject({ code: 1, started, result: { result: "halted", problems: [{ stack: "a" }] } });
});

it("tolerates an outage that is within max_availability_drop of the soak", async () => {
  const policy = { ...defaultRolloutPolicy, maxAvailabilityDrop: 0.05 };
  expect((await rollout((clock) => ({ a: { probe: async () => clock.now() < 20_000 || clock.now() > 40_000 } }), { policy })).code).toBe(0);
});

it("does not resume past a cluster that an earlier run broke, or before its soak is over", async () => {
  expect(await rollout(() => ({ a: { state: "unchanged", probe: async () => false } }))).toMatchObject({ code: 1, started: "" });
  expect((await rollout(() => ({ a: { state: "unchanged", updatedAt: -100_000 } }))).startedAt.b).toBe(500_000);
});

it("reports a failure that it tolerated with exit code 1", async () => {
  const update = async (): Promise<UpdateResult> => ({ kind: "failed", reason: "quota" });
  expect(await rollout(() => ({ b: { update } }), { policy: { ...defaultRolloutPolicy, maxFailures: 1 } })).toMatchObject({
    code: 1,
    started: "a,b,c",
    result: { result: "done", problems: [{ stack: "b", reason: "quota" }] },
  });
});

it("waits for a window, or stops at it, and takes one that closes during an update for no failure", async () => {
  const window = (now: number) => ({ open: now >= 3_600_000, opens: 3_600_000 });
  expect((await rollout(() => ({ b: { window } }))).startedAt.b).toBe(3_600_000);
  expect(await rollout(() => ({ b: { window } }), { awaitWindows: false })).toMatchObject({ code: 2, started: "a" });
  const results: UpdateResult[] = [{ kind: "window" }];
  expect(await rollout(() => ({ a: { update: async () => results.pop() ?? { kind: "updated" } } }))).toMatchObject({
    code: 0,
    started: "a,b,c",
  });
});

it("lets the running update finish when it is paused", async () => {
  const pause = new AbortController();
  const update = async (): Promise<UpdateResult> => {
    pause.abort();
    await new Promise((resolve) => setImmediate(resolve));
    return { kind: "updated" };
  };
  expect(await rollout(() => ({ a: { update } }), { signal: pause.signal })).toMatchObject({
    code: 130,
    result: { updated: 1, remaining: 2 },
  });
});
