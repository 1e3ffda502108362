// What a runner does without a request.
import { enqueueDriftChecks } from "./drift-checks.js";
import { forgetOldAvailability, healthChecks, pollSeconds, type Schedules } from "./health-checks.js";
import { collectHostedUsage } from "./hosted-usage.js";
import { adoptRollouts, continuePatches, followChannels } from "./rollout.js";

type Duty = readonly [seconds: number, what: string, work: () => Promise<void>];

export function dutiesOf(schedules: Schedules): readonly Duty[] {
  const { db, leaseSeconds, healthSeconds } = schedules;
  return [
    [pollSeconds(schedules), "health checks", healthChecks(schedules)],
    [pollSeconds(schedules), "drift checks", () => enqueueDriftChecks(schedules)],
    [leaseSeconds / 12, "patches", () => continuePatches(schedules)],
    [leaseSeconds, "rollout takeover", () => adoptRollouts(schedules)],
    [healthSeconds * 10, "release channels", () => followChannels(schedules)],
    [healthSeconds, "hosted usage", () => collectHostedUsage(schedules)],
    [3_600, "availability history", () => forgetOldAvailability(db)],
  ];
}
