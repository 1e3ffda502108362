// The loop of fleet rollout: observe, ask the wave planner, act. Terraform, the clusters and the clock are injected.
import type { Clock } from "../../base/clock.js";
import { inParallel } from "../../base/parallel.js";
import { nextRolloutStep, planWaves, type RolloutCluster, type RolloutPolicy, type RolloutStep, type Wave } from "../../fleet/waves.js";

export type UpdateResult =
  | { readonly kind: "updated" }
  /** The maintenance window closed before the update was complete. */
  | { readonly kind: "window" }
  | { readonly kind: "interrupted" }
  | { readonly kind: "failed"; readonly reason: string };

/** A stack, as the first plan found it. */
export interface Target extends Pick<RolloutCluster, "name" | "shard" | "canary" | "updatedAt"> {
  readonly state: "pending" | "unchanged" | "failed";
  /** Why its plan failed. */
  readonly reason?: string;
  readonly window: (now: number) => NonNullable<RolloutCluster["window"]>;
  /** Whether its clusters' APIs are ready. */
  readonly probe: () => Promise<boolean>;
  /** Never rejects. */
  readonly update: () => Promise<UpdateResult>;
}

/** The lines of --json. Fields may be added, but never renamed or redefined. */
export type RolloutEvent =
  | { readonly event: "waves"; readonly waves: readonly Wave[]; readonly unchanged: readonly string[] }
  | { readonly event: "start"; readonly stack: string; readonly shard: string; readonly stage: Wave["stage"] }
  | { readonly event: "end"; readonly stack: string; readonly result: UpdateResult["kind"]; readonly reason?: string }
  | { readonly event: "wait"; readonly reason: "soak" | "window"; readonly until: string | null }
  | {
      readonly event: "result";
      readonly result: "done" | "halted" | "waiting" | "interrupted";
      readonly exit_code: number;
      readonly updated: number;
      readonly remaining: number;
      readonly problems: readonly { readonly stack: string; readonly reason: string }[];
    };

export interface RolloutOptions {
  readonly targets: readonly Target[];
  readonly shards: readonly string[];
  readonly policy: RolloutPolicy;
  /** Otherwise the rollout ends when only a closed window is in its way. */
  readonly awaitWindows: boolean;
  readonly emit: (event: RolloutEvent) => void;
  readonly clock: Clock;
  /** Pauses the rollout. */
  readonly signal: AbortSignal;
}

const probeMs = 10_000;
/** A window that the configuration changes is not in the state yet, so it can be closed where the state says that it is open. */
const windowRetryMs = 900_000;

interface Progress {
  readonly target: Target;
  state: RolloutCluster["state"];
  reason: string | undefined;
  updatedAt: number | undefined;
  notBefore: number;
  probes: number;
  failedProbes: number;
}

export const wavesEvent = (options: Pick<RolloutOptions, "targets" | "shards" | "policy">): Extract<RolloutEvent, { event: "waves" }> => ({
  event: "waves",
  waves: planWaves({ ...options, clusters: options.targets.map(({ window: _, ...cluster }) => cluster) }),
  unchanged: options.targets.filter(({ state }) => state === "unchanged").map(({ name }) => name),
});

class Run {
  private readonly all: ReadonlyMap<string, Progress>;
  private readonly running = new Set<Promise<void>>();
  /** Probed until the end: every canary, and the newest wave. */
  private watched: readonly Progress[] = [];
  private wake = new AbortController();

  constructor(private readonly options: RolloutOptions) {
    const start = { notBefore: 0, probes: 0, failedProbes: 0 };
    const progress = (target: Target): Progress => ({
      target,
      state: target.state,
      reason: target.reason,
      updatedAt: target.updatedAt,
      ...start,
    });
    this.all = new Map(options.targets.map((target) => [target.name, progress(target)]));
  }

  async toCompletion(): Promise<RolloutEvent & { event: "result" }> {
    const { clock, signal, emit, awaitWindows } = this.options;
    signal.addEventListener("abort", () => this.wake.abort(), { once: true });
    this.watched = [...this.all.values()].filter(({ state, updatedAt }) => state === "unchanged" && updatedAt !== undefined);
    // A canary that an earlier run broke has an empty plan, and must still halt this one.
    await inParallel(
      [...this.all.values()].filter(({ state }) => state === "unchanged"),
      32,
      (one) => this.probeOnce(one),
    );
    let probeAt = clock.now() + probeMs;
    let announced = "";
    while (!signal.aborted) {
      this.wake = new AbortController();
      if (clock.now() >= probeAt) {
        probeAt = clock.now() + probeMs;
        await inParallel(
          this.watched.filter(({ state }) => state === "updated" || state === "unchanged"),
          32,
          (one) => this.probe(one),
        );
        continue;
      }
      const step = this.next();
      if (step.kind === "halt" || step.kind === "done") return this.end(step.kind === "halt" ? "halted" : "done");
      if (step.kind === "update") {
        this.start(step);
        continue;
      }
      if (step.reason === "soak" || step.reason === "window") {
        const wait = {
          event: "wait",
          reason: step.reason,
          until: step.until === undefined ? null : new Date(step.until).toISOString(),
        } as const;
        if (announced !== JSON.stringify(wait)) emit(wait);
        announced = JSON.stringify(wait);
        if (step.reason === "window" && !awaitWindows) return this.end("waiting");
      }
      await clock.sleep(Math.max(1, Math.min(probeAt, step.until ?? probeAt) - clock.now()), this.wake.signal);
    }
    return this.end("interrupted");
  }

  private next(): RolloutStep {
    const { clock, shards, policy } = this.options;
    const now = clock.now();
    return nextRolloutStep({ clusters: [...this.all.values()].map((one) => this.observed(one, now)), shards, policy, now });
  }

  private observed({ target, state, updatedAt, notBefore, probes, failedProbes }: Progress, now: number): RolloutCluster {
    const window = () => (now < notBefore ? { open: false, opens: notBefore } : target.window(now));
    return {
      name: target.name,
      shard: target.shard,
      canary: target.canary === true,
      state,
      ...(updatedAt !== undefined && { updatedAt }),
      ...(state === "pending" && { window: window() }),
      ...(probes > 0 && { availability: { now: 1 - failedProbes / probes } }),
    };
  }

  /** Probes that are still to come in the soak count as passed, so one lost request at its start is no availability of 0. */
  private async probe(one: Progress): Promise<void> {
    if (!(await one.target.probe())) one.failedProbes += 1;
    const since = this.options.clock.now() - (one.updatedAt ?? this.options.clock.now());
    one.probes = Math.max(one.failedProbes, 1, Math.ceil(Math.max(since, this.options.policy.soakMs) / probeMs));
  }

  /** For a verdict without a soak: an API that is not ready in three tries is down. */
  private async probeOnce(one: Progress): Promise<void> {
    if (await this.isReady(one)) return;
    one.probes = 1;
    one.failedProbes = 1;
  }

  private async isReady({ target }: Progress): Promise<boolean> {
    const { clock, signal } = this.options;
    for (let left = 2; !(await target.probe()); left -= 1) {
      if (left === 0) return signal.aborted;
      await clock.sleep(2_000, signal);
    }
    return true;
  }

  private start({ wave, clusters }: Extract<RolloutStep, { kind: "update" }>): void {
    const canaries = planWaves({ ...this.options, clusters: [...this.all.values()].map((one) => this.observed(one, 0)) })
      .filter(({ stage }) => stage === "canary")
      .flatMap((one) => one.clusters);
    this.watched = [...new Set([...canaries, ...wave.clusters])].flatMap((name) => this.all.get(name) ?? []);
    for (const one of clusters.flatMap((name) => this.all.get(name) ?? [])) {
      one.state = "updating";
      this.options.emit({ event: "start", stack: one.target.name, shard: wave.shard, stage: wave.stage });
      const update: Promise<void> = this.update(one).finally(() => {
        this.running.delete(update);
        this.wake.abort();
      });
      this.running.add(update);
    }
  }

  private async update(one: Progress): Promise<void> {
    const { clock, emit } = this.options;
    const result = await one.target.update();
    if (result.kind === "updated") await this.probeOnce(one);
    if (result.kind === "window") one.notBefore = clock.now() + windowRetryMs;
    if (result.kind === "failed") one.reason = result.reason;
    if (result.kind === "updated") one.updatedAt = clock.now();
    one.state = result.kind === "updated" || result.kind === "failed" ? result.kind : "pending";
    emit({ event: "end", stack: one.target.name, result: result.kind, ...(result.kind === "failed" && { reason: result.reason }) });
  }

  private async end(result: "done" | "halted" | "waiting" | "interrupted"): Promise<RolloutEvent & { event: "result" }> {
    await Promise.all(this.running);
    const step = this.next();
    const degraded = step.kind === "halt" || step.kind === "done" ? step.degraded : [];
    const all = [...this.all.values()];
    const problems = all.flatMap(({ target, state, reason = "", probes, failedProbes }) => {
      const down = probes === 1 ? "its API is not ready" : `its API failed ${failedProbes} readiness probes since the update`;
      return state === "failed" || degraded.includes(target.name)
        ? [{ stack: target.name, reason: state === "failed" ? reason : down }]
        : [];
    });
    const count = (state: Progress["state"]): number => all.filter((one) => one.state === state).length;
    const exit_code = { done: problems.length > 0 ? 1 : 0, halted: 1, waiting: 2, interrupted: 130 }[result];
    return { event: "result", result, exit_code, updated: count("updated"), remaining: count("pending") + count("failed"), problems };
  }
}

/** Returns the exit code. */
export async function rollOut(options: RolloutOptions): Promise<number> {
  const result = await new Run(options).toCompletion();
  options.emit(result);
  return result.exit_code;
}
