// The outputs for a machine that is created or replaced: its boot document, if known, and the attributes that change with it.
import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, unknown } from "../../terraform/framework/value.js";
import type { StoredFacts } from "./facts.js";
import { budgetProblem, inputProblems, render, stageOutput } from "./render.js";
import { etcdNumberOf, sourceFor } from "./restore.js";
import type { Boot, Late } from "./schema.js";
import { specOf } from "./schema.js";

/** The outputs that change with the revision. */
export const newOutputs = (value: Boot, authorities: number): Partial<Boot> => ({
  ...specOf(value).shape,
  authorities,
  release: revisionOf({ ...specOf(value), authorities }),
  version: specOf(value).version,
  etcd_number: etcdNumberOf(value),
  boot_stage: stageOutput(value),
});

/** Whether the cluster was ever seen running. If so, no machine may bootstrap it again. */
export const hasBootstrapped = (prior: Boot, proposed: Boot, facts: StoredFacts | null): boolean =>
  prior.born === true || proposed.born === true || facts?.born === true || facts?.complete === true;

export interface NewDocument {
  readonly values: Partial<Boot>;
  readonly diagnostics: readonly Diagnostic[];
}

/** `late` holds the inputs of the document. For an existing machine they come from an earlier apply, except for a lost disk. */
export function newDocument(prior: Boot, proposed: Boot, late: Late, facts: StoredFacts | null): NewDocument {
  const values = { ...newOutputs(proposed, generationIn(late.pki)), etcd_disk: late.etcd_disk };
  if (hasUnknown(late))
    return {
      values: { ...values, user_data: unknown, user_data_bytes: unknown, boot_stage: unknown },
      diagnostics: inputProblems(proposed),
    };
  const data = render({ ...proposed, repairs: prior.repairs }, late, hasBootstrapped(prior, proposed, facts), sourceFor(proposed, facts));
  return { values: { ...values, user_data: data.text, user_data_bytes: data.bytes }, diagnostics: budgetProblem(proposed, data) };
}
