// What the state of an honest_node_group adds to its configuration, so that a change keeps its workers: the name under which the group
// was created, and how many workers each zone has.
import { countsPerZone, isPlacedExactly, type ZoneCounts } from "../../constructs/blueprint/spread.js";
import type { NodeGroupSpec } from "../../constructs/spec/gen/spec.js";
import type { Json } from "../base/json.js";
import type { ObjectValue } from "../terraform/framework/value.js";
import { storedInventoryOf } from "./state/checkpoint.js";

/** The ID is "CLUSTER:POOL", and stays when the group is renamed. */
export const poolOf = ({ id, name }: ObjectValue): string => (typeof id === "string" ? id.slice(id.indexOf(":") + 1) : String(name));

/** The input `original_name` for a group that is now called `name`; null if it is not needed. */
export function rememberedName(name: string, state: ObjectValue | null): Json | null {
  return state === null || poolOf(state) === name ? null : { original_name: poolOf(state) };
}

/** The input `workers_per_zone` that keeps the existing workers; null if `group` keeps them, or moves them on purpose. */
export function rememberedPlacement(group: NodeGroupSpec, state: ObjectValue): Json | null {
  const existing = workersIn(state);
  if (isPlacedExactly(group) || Object.keys(existing).length === 0) return null;
  const zones = group.zones;
  const size = group.scaling_config.desired_size;
  const configured = countsPerZone(zones, size, group.workers_per_zone ?? {});
  const kept = countsPerZone(zones, size, existing);
  return zones.every((zone) => configured.get(zone) === kept.get(zone)) ? null : { workers_per_zone: Object.fromEntries(kept) };
}

/** Counts up to the highest ordinal, so that a worker that a failed apply left out is created in its place. */
function workersIn(state: ObjectValue): ZoneCounts {
  const counts = new Map<string, number>();
  for (const name of Object.keys(storedInventoryOf(state).objects)) {
    const [, zone, ordinal] = /^group\/[^/]+\/([^/]+)\/(\d+)\//.exec(name) ?? [];
    if (zone !== undefined) counts.set(zone, Math.max(counts.get(zone) ?? 0, Number(ordinal) + 1));
  }
  return Object.fromEntries(counts);
}
