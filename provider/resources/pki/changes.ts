// Changes to the arguments of honest_pki that apply only when the CAs are created.
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import { equalValues } from "../../terraform/framework/equal.js";
import { isUnknown, type Value } from "../../terraform/framework/value.js";
import { caReplacementRefusal } from "./replacement.js";
import type { PkiValues } from "./schema.js";
import { decodePki } from "./schema.js";

const differs = (prior: PkiValues, proposed: PkiValues, name: keyof PkiValues): boolean => !equalValues(prior[name], proposed[name]);

const shown = (value: Value | undefined): string => (isUnknown(value ?? null) ? "unknown until apply" : JSON.stringify(value));

/** The changed arguments that replace the resource, and so every CA. */
export const replacingChanges = (prior: PkiValues, proposed: PkiValues): readonly (keyof PkiValues)[] =>
  (["cluster", "ca_hours"] as const).filter((name) => differs(prior, proposed, name));

/** Errors if the replacement would lock the nodes of a bootstrapped cluster out; otherwise warnings. */
export function replacementDiagnostics(prior: PkiValues, proposed: PkiValues): readonly Diagnostic[] {
  return replacingChanges(prior, proposed).flatMap((name) => {
    const change = `${name} is ${shown(proposed[name])} and was ${shown(prior[name])}.`;
    const cause = `${change} Set ${name} back to ${shown(prior[name])}.`;
    const refused = prior.born === true ? caReplacementRefusal(decodePki(prior).cluster, cause, [name]) : [];
    if (refused.length > 0) return refused;
    return [
      warning(
        "ca-replacement-planned",
        "The cluster's certificate authorities will be replaced",
        `${change} This plan discards every CA and key of cluster ${shown(prior.cluster)}. Its existing nodes, etcd disks and kubeconfigs stop working. To keep them, set ${name} back.`,
        [name],
      ),
    ];
  });
}

/** The deadline is in the boot documents of existing machines, and a later one could let empty disks bootstrap a second cluster. */
export function fixedDeadlineWarning(prior: PkiValues, proposed: PkiValues): readonly Diagnostic[] {
  if (prior.born === true || !differs(prior, proposed, "ticket_minutes")) return [];
  return [
    warning(
      "bootstrap-deadline-fixed",
      "The bootstrap deadline does not change",
      `ticket_minutes is ${shown(proposed.ticket_minutes)} and was ${shown(prior.ticket_minutes)}, but the first apply fixed the deadline of cluster ${shown(prior.cluster)} at ${prior.ticket_not_after}. ` +
        "If its control plane never started and needs more time, run terraform destroy and apply again.",
      ["ticket_minutes"],
    ),
  ];
}
