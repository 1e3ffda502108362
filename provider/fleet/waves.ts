// Decides the next step of a fleet rollout from what is observed. It keeps no state, so a caller that restarts resumes by asking again.

export interface RolloutCluster {
  /** Unique in the fleet. */
  readonly name: string;
  readonly shard: string;
  /**
   * `unchanged` needed no update. It belongs to no wave, because as a canary it would prove nothing.
   * A caller retries a `failed` cluster by reporting it as `pending` again.
   */
  readonly state: "pending" | "updating" | "updated" | "failed" | "unchanged";
  /** Preferred as its shard's canary. Otherwise clusters go in order of name. */
  readonly canary?: boolean;
  /** When its update ended, in milliseconds since the epoch. The soak counts from here; without it there is none. */
  readonly updatedAt?: number;
  /** Its maintenance window; open if absent. `opens` is in milliseconds since the epoch. */
  readonly window?: { readonly open: boolean; readonly opens?: number };
  /** Shares from 0 to 1, judged for `updated` and `unchanged` clusters. `before` defaults to 1. */
  readonly availability?: { readonly before?: number; readonly now: number };
}

export interface RolloutPolicy {
  /** Size of the second wave, in percent of a shard's clusters, rounded up. */
  readonly percent: number;
  /** The wait between the end of a wave and the start of the next. */
  readonly soakMs: number;
  /** Clusters that are updated at the same time. */
  readonly maxParallel: number;
  /** Failed or degraded clusters that are tolerated in the whole fleet. A canary is never tolerated. */
  readonly maxFailures: number;
  /** A cluster is degraded if its availability fell by more than this share. */
  readonly maxAvailabilityDrop: number;
}

export const defaultRolloutPolicy: RolloutPolicy = {
  percent: 10,
  soakMs: 600_000,
  maxParallel: 4,
  maxFailures: 0,
  maxAvailabilityDrop: 0.01,
};

export interface Wave {
  readonly shard: string;
  readonly stage: "canary" | "early" | "rest";
  readonly clusters: readonly string[];
}

export interface Rollout {
  readonly clusters: readonly RolloutCluster[];
  /** Shards in the order of the rollout, the canary shard first. Those not listed follow in order of name. */
  readonly shards: readonly string[];
  readonly policy: RolloutPolicy;
  readonly now: number;
  /** No update starts; running ones finish. */
  readonly paused?: boolean;
}

export type RolloutStep =
  /** Start these clusters, report them as `updating`, and ask again. */
  | { readonly kind: "update"; readonly wave: Wave; readonly clusters: readonly string[] }
  /** Ask again when an update ends, at `until`, or with new observations. `wave` is the first unfinished one, or the one that soaks. */
  | { readonly kind: "wait"; readonly reason: "running" | "soak" | "window" | "paused"; readonly wave: Wave; readonly until?: number }
  /** Start nothing more. Nothing is rolled back. */
  | { readonly kind: "halt"; readonly failed: readonly string[]; readonly degraded: readonly string[] }
  /** The lists hold what `maxFailures` tolerated. */
  | { readonly kind: "done"; readonly failed: readonly string[]; readonly degraded: readonly string[] };

// not localeCompare: every computer must get the same waves
const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** For each shard: one canary, `percent` of its clusters, and the rest. The waves do not change as clusters are updated. */
export function planWaves({ clusters, shards, policy }: Pick<Rollout, "clusters" | "shards" | "policy">): readonly Wave[] {
  const order = new Set([...shards, ...clusters.map(({ shard }) => shard).sort(byText)]);
  return [...order].flatMap((shard) => {
    const names = clusters
      .filter((cluster) => cluster.shard === shard && cluster.state !== "unchanged")
      .sort((a, b) => Number(b.canary === true) - Number(a.canary === true) || byText(a.name, b.name))
      .map(({ name }) => name);
    const rest = 1 + Math.ceil((names.length * policy.percent) / 100);
    const waves: Wave[] = [
      { shard, stage: "canary", clusters: names.slice(0, 1) },
      { shard, stage: "early", clusters: names.slice(1, rest) },
      { shard, stage: "rest", clusters: names.slice(rest) },
    ];
    return waves.filter((wave) => wave.clusters.length > 0);
  });
}

function isDegraded({ state, availability }: RolloutCluster, policy: RolloutPolicy): boolean {
  if (availability === undefined || (state !== "updated" && state !== "unchanged")) return false;
  // in millionths, because 1 - 0.99 is more than 0.01 in floating point
  return Math.round(((availability.before ?? 1) - availability.now) * 1e6) > Math.round(policy.maxAvailabilityDrop * 1e6);
}

function startIn(wave: Wave, members: readonly RolloutCluster[], { clusters, policy, paused }: Rollout): RolloutStep {
  if (paused) return { kind: "wait", reason: "paused", wave };
  const running = clusters.filter(({ state }) => state === "updating").length;
  const pending = members.filter(({ state }) => state === "pending");
  const start = pending.filter(({ window }) => window?.open !== false).slice(0, Math.max(0, policy.maxParallel - running));
  if (start.length > 0) return { kind: "update", wave, clusters: start.map(({ name }) => name) };
  if (running > 0) return { kind: "wait", reason: "running", wave };
  const openings = pending.flatMap(({ window }) => window?.opens ?? []);
  return { kind: "wait", reason: "window", wave, ...(openings.length > 0 ? { until: Math.min(...openings) } : {}) };
}

export function nextRolloutStep(rollout: Rollout): RolloutStep {
  const { clusters, policy, now } = rollout;
  const byName = new Map(clusters.map((cluster) => [cluster.name, cluster]));
  if (byName.size !== clusters.length) throw new TypeError("Cluster names in a rollout must be unique.");
  if (!(policy.maxParallel >= 1)) throw new RangeError(`maxParallel must be at least 1; got ${policy.maxParallel}.`);
  const waves = planWaves(rollout);
  const failed = clusters.filter(({ state }) => state === "failed").map(({ name }) => name);
  const degraded = clusters.filter((cluster) => isDegraded(cluster, policy)).map(({ name }) => name);
  const bad = new Set([...failed, ...degraded]);
  const badCanary = waves.some((wave) => wave.stage === "canary" && wave.clusters.some((name) => bad.has(name)));
  if (badCanary || bad.size > policy.maxFailures) return { kind: "halt", failed, degraded };

  let soak: { readonly wave: Wave; readonly until: number } | undefined;
  const soakAfter = (wave: Wave, members: readonly RolloutCluster[]): void => {
    const until = Math.max(...members.map(({ updatedAt }) => updatedAt ?? Number.NEGATIVE_INFINITY)) + policy.soakMs;
    if (until > (soak?.until ?? now)) soak = { wave, until };
  };
  // an earlier run may have ended during a soak
  if (waves[0])
    soakAfter(
      waves[0],
      clusters.filter(({ state }) => state === "unchanged"),
    );
  for (const wave of waves) {
    const members = wave.clusters.flatMap((name) => byName.get(name) ?? []);
    if (members.some(({ state }) => state === "pending" || state === "updating")) {
      return soak !== undefined && !rollout.paused ? { kind: "wait", reason: "soak", ...soak } : startIn(wave, members, rollout);
    }
    soakAfter(wave, members);
  }
  return { kind: "done", failed, degraded };
}
