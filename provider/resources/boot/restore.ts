// Restoring a control plane node from a snapshot: plan-time checks, the warning, and the restore source for the boot document.
import { etcdNumber } from "../../../constructs/blueprint/machine-spec.js";
import type { RestoreSource } from "../../cluster/lifecycle/boot/document.js";
import type { Facts } from "../../cluster/lifecycle/rollout/facts.js";
import { list } from "../../cluster/lifecycle/rollout/name-list.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, isObject } from "../../terraform/framework/value.js";
import { namedDisk } from "./etcd-disk.js";
import { sourceOf } from "./render.js";
import { longestDays } from "./restore-schema.js";
import type { Boot } from "./schema.js";
import { decodeBoot, specOf } from "./schema.js";

const dayMs = 86_400_000;

/** The restore number that the machine was created with. */
const createdWith = (prior: Boot | null): number => (prior && decodeBoot(prior).etcd_number) ?? 0;

/** The spec has a restore that the existing machine was not created for. */
export const isRestoring = (prior: Boot | null, proposed: Boot): boolean => etcdNumber(specOf(proposed)) > createdWith(prior);

/** null before the first restore, so that clusters that never had one have nothing new in their state. */
export const etcdNumberOf = (value: Boot): number | null => etcdNumber(specOf(value)) || null;

/** The restore source for the boot document; null once the cluster has reported that restore number. */
export const sourceFor = (value: Boot, facts: Facts | null): RestoreSource | null =>
  (facts?.number ?? 0) >= etcdNumber(specOf(value)) ? null : sourceOf(value);

/**
 * With an empty disk, the machine would restore the same snapshot as its predecessor. That is required during a restore, but
 * afterwards it would discard all later writes without notice. honest_barrier decides in this plan which case applies.
 */
export const isRestoredAgain = (prior: Boot, proposed: Boot, planned: Boot, facts: Facts | null): boolean =>
  !isRestoring(prior, proposed) && sourceFor(proposed, facts) !== null && planned.etcd_disk !== namedDisk(prior);

export function restoreProblems(prior: Boot, proposed: Boot, facts: Facts | null, now: number): readonly Diagnostic[] {
  const { cluster, name } = specOf(proposed);
  const wanted = etcdNumber(specOf(proposed));
  const made = createdWith(prior);
  const refuse = (detail: string, path: readonly string[]): readonly Diagnostic[] => [
    error("restore-refused", "Cannot restore this snapshot", `Cluster ${cluster}: ${detail}. Nothing was changed.`, path),
  ];
  if (wanted < made)
    return refuse(
      `restore.number is ${wanted === 0 ? "not set" : wanted}, but machine ${name} was created with number ${made}. The number must never decrease: keep restore with number ${made} and its sha256`,
      ["spec", "restore"],
    );
  if (wanted === made) return [];
  const { members, restore_source: source } = decodeBoot(proposed);
  if (source === null)
    return refuse(
      "restore.number was increased, but restore.url and restore.not_after are missing. Run honest-paas snapshot restore to get them",
      ["restore_source"],
    );
  const until = Date.parse(source.not_after);
  if (!(until > now))
    return refuse(`restore.not_after ${source.not_after} is in the past. Set a later deadline`, ["restore_source", "not_after"]);
  if (until > now + longestDays * dayMs)
    return refuse(`restore.not_after ${source.not_after} is more than ${longestDays} days in the future. Set an earlier deadline`, [
      "restore_source",
      "not_after",
    ]);
  // If `late` is unknown as a whole, so are the keys.
  const { late = null } = proposed;
  if (hasUnknown(isObject(late) ? late.pki : late))
    return refuse("the CAs also change in this apply. Restore the snapshot and rotate the CAs in separate applies", ["late", "pki"]);
  const unconfigured = Object.keys(facts?.etcd ?? {}).filter((member) => members.length > 0 && !members.includes(member));
  if (unconfigured.length > 0)
    return refuse(
      `etcd has members that are no longer in the configuration: ${list(unconfigured)}. Restore the snapshot and remove control plane nodes in separate applies`,
      ["members"],
    );
  return [];
}

/** Every control plane node returns the same text, so Terraform folds the warnings into one. */
export function restoreWarning(proposed: Boot, facts: Facts | null): Diagnostic {
  const { cluster, restore } = specOf(proposed);
  const { members, restore_source: source } = decodeBoot(proposed);
  const url = source?.url ?? "";
  // Ignore the query string: its timestamp is the signing time, not the snapshot's.
  const stamp = /(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z/.exec(url.replace(/\?[^#]*/, ""));
  const taken = stamp ? ` from ${stamp[1]}-${stamp[2]}-${stamp[3]} ${stamp[4]}:${stamp[5]}:${stamp[6]} UTC` : "";
  const alive = facts?.reachable ? " The cluster is currently running and will be taken out of service." : "";
  return warning(
    "restore-planned",
    `Cluster ${cluster} will be restored from a snapshot`,
    `Control plane nodes ${list(members)} are replaced at once and start from the snapshot${taken} with sha256 ${restore?.sha256.slice(0, 12)}… (restore number ${restore?.number}). ` +
      `All writes made after the snapshot are lost, and the API is unavailable until all of these nodes are up.${alive} The current data on their etcd disks is moved aside, not deleted.`,
  );
}
