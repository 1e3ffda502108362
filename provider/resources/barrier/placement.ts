// Refuses a plan that removes workers only to create them in another zone. The constructs have no state, so they spread a group evenly
// over its zones; honest_barrier sees the workers before and after.
import { workerName } from "../../../constructs/blueprint/names.js";
import { countsPerZone, type ZoneCounts } from "../../../constructs/blueprint/spread.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { isObject } from "../../terraform/framework/value.js";
import type { Barrier } from "./schema.js";
import { decodeBarrier } from "./schema.js";

export function movedWorkerRefusals(prior: Barrier | null, proposed: Barrier): readonly Diagnostic[] {
  if (prior === null || !isObject(proposed.worker_zones) || !isObject(proposed.workers)) return [];
  const { cluster } = decodeBarrier(prior);
  return Object.entries(decodeBarrier(proposed).worker_zones).flatMap(([group, zones]) => {
    const countsIn = (workers: Barrier["workers"]): ZoneCounts =>
      Object.fromEntries(zones.map((zone) => [zone, countOf(workers, (ordinal) => workerName(cluster, group, zone, ordinal))]));
    const before = countsIn(prior.workers);
    const after = countsIn(proposed.workers);
    const growth = (zone: string): number => (after[zone] ?? 0) - (before[zone] ?? 0);
    const shrinking = zones.filter((zone) => growth(zone) < 0);
    if (shrinking.length === 0 || !zones.some((zone) => growth(zone) > 0)) return [];
    const total = Object.values(after).reduce((a, b) => a + b, 0);
    const kept = Object.fromEntries(countsPerZone(zones, total, before));
    return [
      error(
        "worker-move-refused",
        "This plan would move workers to another zone",
        `Cluster ${cluster}, node group ${group}: the workers per zone would change from ${shown(before)} to ${shown(after)}, ` +
          `which drains and deletes workers in ${shrinking.join(", ")}. Nothing was changed.\n\n` +
          `To keep them, add this to the group:\n  workersPerZone: ${shown(kept)}\n` +
          `To move them, add this:\n  workersPerZone: ${shown(after)}`,
        ["worker_zones"],
      ),
    ];
  });
}

/** The ordinals in a zone have no gaps. */
function countOf(workers: Barrier["workers"], nameOf: (ordinal: number) => string): number {
  let count = 0;
  while (isObject(workers) && Object.hasOwn(workers, nameOf(count))) count += 1;
  return count;
}

const shown = (counts: ZoneCounts): string =>
  `{ ${Object.entries(counts)
    .map(([zone, count]) => `${JSON.stringify(zone)}: ${count}`)
    .join(", ")} }`;
