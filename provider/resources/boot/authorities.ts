// How a CA rotation affects boot documents: which CAs a document contains, and which updates must wait for the new ones.
import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import type { Wait } from "../../cluster/lifecycle/rollout/group.js";
import type { UpdateDecision } from "../../cluster/lifecycle/rollout/order.js";
import { canonicalRevision } from "../../cluster/lifecycle/rollout/verbatim-revision.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Private } from "../../terraform/framework/resource.js";
import { hasUnknown, isObject } from "../../terraform/framework/value.js";
import type { Boot } from "./schema.js";
import { decodeBoot, recordedLate, specOf } from "./schema.js";

const desiredGeneration = (proposed: Boot): number => specOf(proposed).authorities ?? 0;
const recordedGeneration = (prior: Boot): number => generationIn(recordedLate(prior).pki);

/**
 * The rules under which a replacement risks nothing, so a fix to the spec does not wait for the rotation. That matters most for
 * a restore (rule 0): if the cluster is lost, no node is left to report that it uses the new CAs.
 */
const riskFreeRules = [0, 5, 8];

/**
 * A document contains the CAs that an earlier apply recorded. An update waits until those are the CAs that the revision asks
 * for. Otherwise the machine would be created with the old CAs and be outdated at once.
 */
export function deferForRotation(decision: UpdateDecision, prior: Boot, proposed: Boot): UpdateDecision {
  if (decision.action !== "take" || recordedGeneration(prior) >= desiredGeneration(proposed)) return decision;
  const unrotated = { ...specOf(proposed), authorities: recordedGeneration(prior) };
  const correction = revisionOf(unrotated) !== canonicalRevision(prior.release, unrotated);
  if (correction && riskFreeRules.includes(decision.rule)) return decision;
  return { action: "wait", rule: decision.rule, cause: "boot-documents-pending", reason: "" };
}

/** The state that the machine will have when it is updated. A forecast runs before this apply has recorded the CAs. */
export function stateAtUpdate(prior: Boot, { late }: Boot, held: Private): Boot {
  if (held.foreseen !== true || !isObject(late) || hasUnknown(late.pki)) return prior;
  return { ...prior, late_seen: { ...recordedLate(prior), pki: late.pki } };
}

/** null unless updates wait for the new CAs to be recorded. The text is the same for every machine of the cluster. */
export function documentsWait(prior: Boot, proposed: Boot): Wait | null {
  if (recordedGeneration(prior) >= desiredGeneration(proposed)) return null;
  const text = `no machine can be updated now: boot documents get the CAs of rotation ${desiredGeneration(proposed)} only after every node uses them and an apply has recorded that`;
  return { cause: "boot-documents-pending", text };
}

/** Refuses to retire the old CAs while this machine's boot document depends on them: the machine could not rejoin. */
export function olderThanRetired(prior: Boot, proposed: Boot): Diagnostic | null {
  const retired = decodeBoot(proposed).retired;
  const carries = decodeBoot(prior).authorities ?? 0;
  if (carries >= retired) return null;
  const { cluster, name } = specOf(proposed);
  return error(
    "ca-rotation-refused",
    "Cannot continue the CA rotation",
    `Cluster ${cluster}: the boot document of ${name} was created before rotation ${retired} was promoted, so the machine could not rejoin with it. Set certificates.rotation back to { number = ${retired}, state = "promote" }, apply until no update is pending (honest-paas converge), then retire. Nothing was changed.`,
    ["retired"],
  );
}
