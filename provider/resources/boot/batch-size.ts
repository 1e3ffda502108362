import type { Boot } from "./schema.js";
import { decodeBoot } from "./schema.js";

/** Not used for control plane nodes, which are replaced one at a time. */
export function batchSizeOf(value: Boot): number {
  const { max_surge, max_unavailable } = decodeBoot(value);
  return Math.max(max_unavailable, max_surge, 1);
}

/** Whether a worker is deleted before its replacement is created, so that the group never exceeds its desired size. */
export const deletesFirst = (value: Boot): boolean => decodeBoot(value).max_surge === 0;
