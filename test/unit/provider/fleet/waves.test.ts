import fc from "fast-check";
import { expect, it } from "vitest";
import { defaultRolloutPolicy, nextRolloutStep, planWaves, type Rollout, type RolloutCluster } from "../../../../provider/fleet/waves.js";

const shard = (name: string, count: number): RolloutCluster[] =>
  Array.from({ length: count }, (_, n) => ({ name: `${name}${String(n).padStart(3, "0")}`, shard: name, state: "pending" }));

/** Twenty clusters a000 to a019, of which the first have these changes. */
const step = (changes: readonly Partial<RolloutCluster>[], over: Partial<Rollout> = {}) =>
  nextRolloutStep({
    clusters: shard("a", 20).map((one, n) => ({ ...one, ...changes[n] })),
    shards: [],
    policy: defaultRolloutPolicy,
    now: 1_000_000,
    ...over,
  });
const updated = { state: "updated", updatedAt: 0 } as const;
const tolerant = { policy: { ...defaultRolloutPolicy, maxFailures: 1 } };

it("plans a canary, a tenth and the rest for each shard, in the given order of shards", () => {
  const waves = planWaves({
    clusters: [...shard("a", 2), ...shard("b", 500), ...shard("c", 1)],
    shards: ["b", "gone"],
    policy: defaultRolloutPolicy,
  });
  expect(waves.map(({ shard, stage, clusters }) => `${shard} ${stage} ${clusters.length}`).join()).toBe(
    "b canary 1,b early 50,b rest 449,a canary 1,a early 1,c canary 1",
  );
});

it("takes the marked canary, but none that needs no update", () => {
  expect(step([{}, { canary: true }])).toMatchObject({ kind: "update", clusters: ["a001"] });
  expect(step([{ canary: true, state: "unchanged" }])).toMatchObject({ kind: "update", clusters: ["a001"] });
});

it("waits for a running wave, then for its soak, also that of an earlier run", () => {
  expect(step([{ state: "updating" }])).toMatchObject({ kind: "wait", reason: "running" });
  for (const state of ["updated", "unchanged"] as const)
    expect(step([{ state, updatedAt: 900_000 }])).toMatchObject({ kind: "wait", reason: "soak", until: 1_500_000 });
  expect(step([updated])).toMatchObject({ kind: "update", clusters: ["a001", "a002"] });
});

it("starts only clusters whose window is open, and nothing while paused", () => {
  const closed = (opens: number) => ({ window: { open: false, opens } });
  expect(step([updated, closed(9e6)])).toMatchObject({ kind: "update", clusters: ["a002"] });
  expect(step([updated, closed(9e6), closed(8e6)])).toMatchObject({ kind: "wait", reason: "window", until: 8e6 });
  expect(step([], { paused: true })).toMatchObject({ kind: "wait", reason: "paused" });
});

it("halts at a bad canary whatever is tolerated, and at the first failure beyond that", () => {
  expect(step([{ state: "failed" }], tolerant)).toEqual({ kind: "halt", failed: ["a000"], degraded: [] });
  expect(step([{ ...updated, availability: { now: 0.9 } }], tolerant)).toEqual({ kind: "halt", failed: [], degraded: ["a000"] });
  expect(step([updated, { state: "failed" }], tolerant).kind).toBe("update");
  expect(step([updated, { state: "failed" }, { ...updated, availability: { now: 0 } }], tolerant).kind).toBe("halt");
});

it("judges the fall of availability, not its level", () => {
  for (const availability of [{ now: 0.99 }, { before: 0.5, now: 0.5 }]) expect(step([{ ...updated, availability }]).kind).toBe("update");
});

it("updates every cluster once, wave after wave and within max_parallel, in whatever order updates end", () => {
  const histories = fc.property(fc.array(fc.nat(25), { maxLength: 3 }), fc.infiniteStream(fc.nat()), (sizes, choices) => {
    let clusters = sizes.flatMap((size, n) => shard(`s${n}-`, size));
    const rules = { shards: [], policy: defaultRolloutPolicy };
    const waves = planWaves({ ...rules, clusters });
    const waveOf = (name: string): number => waves.findIndex((wave) => wave.clusters.includes(name));
    const change = (names: readonly string[], to: Partial<RolloutCluster>) =>
      clusters.map((one) => (names.includes(one.name) ? { ...one, ...to } : one));
    const started: string[] = [];
    for (
      let now = 0, next = nextRolloutStep({ ...rules, clusters, now });
      next.kind !== "done";
      next = nextRolloutStep({ ...rules, clusters, now })
    ) {
      const running = clusters.filter(({ state }) => state === "updating").map(({ name }) => name);
      if (next.kind === "update") {
        const wave = waveOf(next.clusters[0] ?? "");
        const soaked = clusters
          .filter(({ name }) => waveOf(name) < wave)
          .every(({ updatedAt = now }) => now - updatedAt >= rules.policy.soakMs);
        expect([soaked, running.length + next.clusters.length <= rules.policy.maxParallel]).toEqual([true, true]);
        started.push(...next.clusters);
        clusters = change(next.clusters, { state: "updating" });
      } else if (next.kind === "wait" && next.until !== undefined) now = next.until;
      else
        clusters = change([running[choices.next().value % running.length] ?? expect.fail("stuck")], { state: "updated", updatedAt: ++now });
    }
    expect(started.sort()).toEqual(clusters.map(({ name }) => name).sort());
  });
  fc.assert(histories, { numRuns: 25 });
});
