// The attribute control_plane of honest_barrier: where the control plane runs, and the refusal to change that without a migration.
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { hasUnknown, type ObjectValue } from "../../terraform/framework/value.js";
import { isObject, text, texts } from "../shared/decode.js";
import { isRestoreAhead } from "./versions.js";

export const controlPlaneAttribute: Attribute = {
  optional: true,
  description:
    "Set if the control plane is hosted or migrating. A change of shard is refused unless from names the previous place, or a snapshot is restored. Default: dedicated.",
  nested: {
    mode: "single",
    attributes: {
      shard: { type: "string", optional: true, description: "The shard that hosts the control plane. Default: it is dedicated." },
      members: { type: { list: "string" }, optional: true, description: "Names of the members in that shard." },
      from: { type: "string", optional: true, description: 'During a migration: "dedicated", "hosted" or "adopted".' },
      from_shard: { type: "string", optional: true, description: 'With from "hosted": the shard that the control plane leaves.' },
    },
  },
};

const fieldsOf = ({ control_plane: given }: ObjectValue): ObjectValue => (isObject(given) ? given : {});

export const isHosted = (barrier: ObjectValue): boolean => text(fieldsOf(barrier).shard) !== null;
export const hostedMembersOf = (barrier: ObjectValue): readonly string[] => texts(fieldsOf(barrier).members);

/** Whether machines of the cluster run etcd, and so need the keys of the CAs and of the backup target. */
export const hasControlPlaneNodes = (barrier: ObjectValue): boolean => !isHosted(barrier) || fieldsOf(barrier).from === "dedicated";

const machines = "the cluster's machines";

/** The place that the control plane runs in or migrates to, and the one that it leaves, as they read in a sentence. */
function placesOf(barrier: ObjectValue): { readonly at: string; readonly from: string | null } {
  const { shard, from, from_shard } = fieldsOf(barrier);
  const sources: Readonly<Record<string, string>> = { dedicated: machines, hosted: `shard ${from_shard}`, adopted: "the adopted machines" };
  return { at: text(shard) === null ? machines : `shard ${shard}`, from: sources[text(from) ?? ""] ?? null };
}

/** The new place would start empty, and the old one would be deleted with all data. */
export function otherPlaceRefusal(prior: ObjectValue | null, proposed: ObjectValue): readonly Diagnostic[] {
  if (prior === null || hasUnknown(proposed.control_plane ?? null)) return [];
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
