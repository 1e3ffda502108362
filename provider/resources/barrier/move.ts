// What honest_barrier refuses because of a move. It is in every plan, also when honest_move never reached the state.
import { describeTarget, moveOf } from "../../cluster/lifecycle/rollout/move-lease.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Private } from "../../terraform/framework/resource.js";
import { hasUnknown } from "../../terraform/framework/value.js";
import { isRestoreAhead, placeOf } from "./control-plane.js";
import type { Barrier } from "./schema.js";

export const isMoving = (barrier: Barrier): boolean => placeOf(barrier).from !== null;

/** The private state in which Read keeps the rollout lease's holder for the plan. */
export const seenMove = (holder: unknown): Private => (typeof holder === "string" && moveOf(holder) ? { migration: holder } : {});

export function moveRefusals(prior: Barrier | null, proposed: Barrier, seen: Private): readonly Diagnostic[] {
  if (prior === null || hasUnknown(proposed.control_plane)) return [];
  const refuse = (code: string, summary: string, detail: string) => [error(code, summary, `${detail} Nothing was changed.`)];
  const restores = isRestoreAhead(prior, proposed);
  if (isMoving(proposed) && (restores || (typeof proposed.version === "string" && proposed.version !== prior.version)))
    return refuse(
      "move-combined",
      `Cluster ${prior.cluster} cannot ${restores ? "be restored" : "be upgraded"} while it migrates`,
      restores
        ? "A restore needs no migration: remove control_plane.move, and the snapshot is restored in the place that control_plane names."
        : `version is "${proposed.version}" and was "${prior.version}", while control_plane.move is set. Finish the migration and remove control_plane.move, then upgrade.`,
    );
  const lease = moveOf(seen.migration);
  if (lease === null || restores) return [];
  const { shard, from, from_shard } = placeOf(proposed);
  const staysAt = lease.shard === shard;
  const keeps = staysAt || (lease.shard === null ? from === "dedicated" : lease.shard === from_shard);
  if (lease.finished ? keeps : keeps && isMoving(proposed)) return [];
  return refuse(
    "move-unfinished",
    `Refusing to delete etcd members of cluster ${prior.cluster}`,
    `Its control plane ${lease.finished ? "has migrated" : "is migrating"} to ${describeTarget(lease)}, and this configuration would delete a place that holds etcd's votes. ` +
      "Apply the configuration with control_plane.move again to finish the migration. To go back, exchange the two places in it (docs/guides/move-control-plane.md).",
  );
}
