// A lost etcd disk is recreated with a new ID, but the machine's boot document still names the old one, so the machine would wait
// for it forever. The state therefore records which disk the document names. If that disk is lost, the document is rendered again
// at once with the new disk and no other change, regardless of the revision and the rollout order.
import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import type { Facts } from "../../cluster/lifecycle/rollout/facts.js";
import { canonicalRevision } from "../../cluster/lifecycle/rollout/verbatim-revision.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, Private } from "../../terraform/framework/resource.js";
import { isObject, isUnknown, known } from "../../terraform/framework/value.js";
import { isDiskGone } from "../shared/gone.js";
import { isLost } from "../shared/overrides.js";
import type { Boot, Late } from "./schema.js";
import { recordedLate, specOf } from "./schema.js";

export const diskIn = (late: Boot["late"]): Late["etcd_disk"] => (isObject(late) ? late.etcd_disk : late);

/** The disk that the boot document names. States from before the `etcd_disk` output have it in `late_seen`. */
export const namedDisk = (prior: Boot): string | null => known(prior.etcd_disk) ?? known(recordedLate(prior).etcd_disk);

/**
 * The private state that Read stores if the cloud reports the named disk as deleted, or the operator declared the node lost.
 * It is stored because Terraform plans twice and only the first plan follows a refresh.
 */
export function lostDisk(state: Boot, context: Context): Private {
  const named = namedDisk(state);
  return named !== null && (isDiskGone(context, named) || isLost(specOf(state).name)) ? { lost_disk: named } : {};
}

/**
 * Whether the machine would fail to find the disk that its document names. Only `wanted` can differ between Terraform's two plan
 * calls. If it turns out to be the disk that is already named, the values that the first call left unknown do not change.
 */
export function isDiskLost(prior: Boot, proposed: Boot, facts: Facts | null, held: Private): boolean {
  const named = namedDisk(prior);
  const wanted = diskIn(proposed.late);
  if (named === null || wanted === null || wanted === named) return false;
  if (held.lost_disk === named) return true;
  // The cluster was never read, so the member's health is unknown.
  if (facts === null) return false;
  const recorded = known(recordedLate(prior).etcd_disk);
  return hasNoVote(specOf(prior).name, facts) || (recorded !== null && recorded !== named && !isRunningMember(specOf(prior).name, facts));
}

/** Replacing the machine loses nothing: the other members report that it is not voting, or the cluster was never ready. */
function hasNoVote(name: string, { reachable, born, complete, etcd }: Facts): boolean {
  const mine = etcd[name] ?? "absent";
  if (!complete) return (reachable || !born) && mine !== "answers";
  return reachable && Object.keys(etcd).length > 0 && (mine === "dead" || mine === "absent");
}

/** A running member still has its disk, even if the ID has changed. Its next revision picks up the new ID. */
const isRunningMember = (name: string, { reachable, etcd }: Facts): boolean =>
  reachable && etcd[name] !== undefined && !["dead", "absent"].includes(etcd[name]);

/** The inputs of the new document: those that an earlier apply recorded, with the new disk. */
export const withDisk = (prior: Boot, proposed: Boot): Late => ({
  ...recordedLate(prior),
  etcd_disk: diskIn(proposed.late),
});

/** Whether the current spec still yields the machine's own revision. If so, a pending revision stays pending. */
export function isRevisionKept(prior: Boot, proposed: Boot): boolean {
  const spec = { ...specOf(proposed), authorities: generationIn(withDisk(prior, proposed).pki) };
  return revisionOf(spec) === canonicalRevision(prior.release, spec);
}

export function diskLostWarning(proposed: Boot): Diagnostic {
  const { cluster, name } = specOf(proposed);
  return warning(
    "etcd-disk-lost",
    "Control plane node gets a new etcd disk",
    `Cluster ${cluster}: the etcd disk of ${name} no longer exists. The machine is recreated with a new, empty disk and joins etcd as a new member. It never bootstraps a new cluster on its own. If most control plane nodes have lost their disks, restore a snapshot.`,
  );
}

/** Warns about a plan that may replace the disk of a healthy member, which is not handled as a loss. */
export function diskHeldWarning(prior: Boot, proposed: Boot): readonly Diagnostic[] {
  if (namedDisk(prior) === null || !isUnknown(diskIn(proposed.late))) return [];
  const { cluster, name } = specOf(proposed);
  return [
    warning(
      "etcd-disk-unknown",
      "etcd disk is unknown until apply",
      `Cluster ${cluster}: the boot document of ${name} still names disk ${namedDisk(prior)}. If this plan replaces that disk while ${name} is a running etcd member, the machine will not find the new disk until the next apply. To replace the disk of a healthy member, stop its machine first.`,
    ),
  ];
}
