// A rollout's rows as the wave planner sees them.
import { nextRolloutStep, type Rollout, type RolloutCluster, type RolloutStep } from "../../fleet/waves.js";

export interface Member {
  readonly position: number;
  readonly shard: string;
  readonly state: "pending" | "updating" | "updated" | "failed" | "skipped";
  readonly finished_at: Date | null;
  /** The health checks since then. */
  readonly checks: number;
  readonly failed_checks: number;
}

/** The planner orders clusters by name. */
export const memberName = ({ position }: Member): string => String(position).padStart(7, "0");

export function plannerCluster(member: Member, now: number): RolloutCluster {
  const { shard, state, finished_at: finished, checks, failed_checks: failed } = member;
  const known = { name: memberName(member), shard, state: state === "skipped" ? "unchanged" : state } as const;
  if (state !== "updated") return known;
  // Even without a soak, the next wave waits for the first health check.
  return checks === 0
    ? { ...known, updatedAt: now + 1 }
    : { ...known, updatedAt: Number(finished), availability: { now: 1 - failed / checks } };
}

/**
 * The planner's step, except that a runner group's last wave does not hold up the next group while it only waits for windows. Otherwise
 * weekly windows would cost a week for each group.
 */
export function nextStep(rollout: Rollout): RolloutStep {
  const step = nextRolloutStep(rollout);
  if (step.kind !== "wait" || step.reason !== "window" || step.wave.stage !== "rest") return step;
  const clusters = rollout.clusters.map((one) =>
    one.shard === step.wave.shard && one.state === "pending" ? { ...one, state: "updated" as const } : one,
  );
  const later = nextStep({ ...rollout, clusters });
  return later.kind === "done" ? step : later;
}
