// Version 0.1.0 hashed certificates and scripts as they were written, with CRLF or comments. Its machines report that verbatim revision,
// which stands for the revision of the canonical texts. docs/decisions/0050-canonical-texts.md has the reasons.
import { type MachineSpec, revisionOf, verbatimRevisionOf } from "../../../../constructs/blueprint/machine-spec.js";
import { withCanonicalTexts } from "../../../../constructs/blueprint/machine-texts.js";
import type { Facts } from "./facts.js";
import { perObject } from "./memo.js";
import { nodeNamesOf } from "./order.js";

const isCanonical = (spec: MachineSpec): boolean => withCanonicalTexts(spec) === spec;

/** The revision of `spec` if `revision` is its verbatim one; otherwise `revision`. */
export const canonicalRevision = <T>(revision: T, spec: MachineSpec): T | string =>
  !isCanonical(spec) && revision === verbatimRevisionOf(spec) ? revisionOf(spec) : revision;

/** Equal for the machines of a pool that have the same spelling; empty for the canonical one. */
export const spellingOf = (spec: MachineSpec): string => (isCanonical(spec) ? "" : verbatimRevisionOf({ ...spec, name: "" }));

const translated = perObject((_: Facts) => new Map<string, Facts>());

/** The facts with canonical revisions for the Nodes of a pool. Its machines get the same object, on which further answers are cached. */
export function withCanonicalRevisions(facts: Facts, spec: MachineSpec, machines: () => readonly string[]): Facts {
  const spelling = spellingOf(spec);
  const known = spelling === "" ? facts : translated(facts).get(spelling);
  if (known) return known;
  const nodes = { ...facts.nodes };
  for (const name of machines())
    for (const nodeName of nodeNamesOf(facts, spec.role, name)) {
      const node = nodes[nodeName];
      if (node) nodes[nodeName] = { ...node, release: canonicalRevision(node.release, { ...spec, name }) };
    }
  const made = { ...facts, nodes };
  translated(facts).set(spelling, made);
  return made;
}
