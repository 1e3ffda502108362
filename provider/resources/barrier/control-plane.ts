// The attribute control_plane of honest_barrier: where the control plane runs, and the refusal to change that without a move.

import { decodeValue } from "../../terraform/framework/decode.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown } from "../../terraform/framework/value.js";
import type { Described } from "./cluster-attributes.js";
import { clusterAttributes } from "./cluster-attributes.js";

type Placed = Pick<Described, "control_plane">;

export const placeOf = ({ control_plane }: Placed) => decodeValue(clusterAttributes.control_plane, control_plane);

export const isHosted = (barrier: Placed): boolean => placeOf(barrier).shard !== null;

/** Whether machines of the cluster run etcd, and so need the keys of the CAs and of the backup target. */
export const hasControlPlaneNodes = (barrier: Placed): boolean => !isHosted(barrier) || placeOf(barrier).from === "dedicated";

const restoreNumberOf = ({ restore_number }: Described): number => decodeValue(clusterAttributes.restore_number, restore_number);

/** Whether the configuration requests a restore that has not completed yet. */
export const isRestoreAhead = (prior: Described, proposed: Described): boolean => restoreNumberOf(proposed) > restoreNumberOf(prior);

const machines = "the cluster's machines";

/** The place that the control plane runs in or moves to, and the one that it leaves, as they read in a sentence. */
function placesOf(barrier: Placed): { readonly at: string; readonly from: string | null } {
  const { shard, from, from_shard } = placeOf(barrier);
  const sources: Readonly<Record<string, string>> = { dedicated: machines, hosted: `shard ${from_shard}`, adopted: "the adopted machines" };
  return { at: shard === null ? machines : `shard ${shard}`, from: sources[from ?? ""] ?? null };
}

/** The new place would start empty, and the old one would be deleted with all data. */
export function otherPlaceRefusal(prior: Described | null, proposed: Described): readonly Diagnostic[] {
  if (prior === null || hasUnknown(proposed.control_plane)) return [];
  const before = placesOf(prior);
  const now = placesOf(proposed);
  if (now.from === null && isRestoreAhead(prior, proposed)) return [];
  if (before.from !== null && now.from !== null && ![before.at, before.from].every((place) => [now.at, now.from].includes(place)))
    return [
      error(
        "move-unfinished",
        `Cluster ${prior.cluster} is still migrating`,
        `Its control plane is migrating from ${before.from} to ${before.at}. Nothing was changed. Remove control_plane.move and apply, then start the next migration.`,
      ),
    ];
  if ([now.at, now.from].includes(before.at)) return [];
  const from = isHosted(prior) ? `{ from = "hosted"${isHosted(proposed) ? ", shard = THE_OLD_SHARD" : ""} }` : '{ from = "dedicated" }';
  return [
    error(
      "move-required",
      `Refusing to replace the control plane of cluster ${prior.cluster}`,
      `It runs in ${before.at}, and the configuration puts it in ${now.at}, which would delete its data. Nothing was changed. ` +
        `To migrate it, also set control_plane.move = ${from}. Otherwise set control_plane.mode and control_plane.hosted back.`,
    ),
  ];
}
