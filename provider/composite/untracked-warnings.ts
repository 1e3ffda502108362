// Warnings about untracked objects. They are never errors, because only the user can tell who owns such an object. Each summary names its
// subject, because Terraform shows only one of several warnings with the same summary.
import { sameNameAdvice } from "../base/same-name.js";
import { type Diagnostic, warning } from "../terraform/framework/diagnostic.js";

export interface Untracked {
  /** Name of the inventory object whose lookup found it. */
  readonly name: string;
  readonly type: string;
  /** Its name in the cloud; null if unknown. */
  readonly called: string | null;
  /** null: it exists, but the cloud did not return its ID. */
  readonly id: string | null;
}

/** `none`: the text to show for a missing ID. */
function lines(untracked: readonly Untracked[], none: string): string {
  const line = ({ name, type, called, id }: Untracked): string => `${name}: ${type}${called === null ? "" : ` "${called}"`}, ${id ?? none}`;
  return [...new Set(untracked.map(line))].sort().join("; ");
}

const about = (code: string, summary: string, cluster: string, untracked: readonly Untracked[], advice: string): readonly Diagnostic[] =>
  untracked.length === 0
    ? []
    : [warning(code, `${summary}: ${cluster}`, `${lines(untracked, "several matches, IDs not reported")}. ${advice}`)];

/** Found next to existing objects. */
export const untrackedWarning = (cluster: string, untracked: readonly Untracked[]): readonly Diagnostic[] =>
  about(
    "untracked-objects",
    "Untracked objects found",
    cluster,
    untracked,
    "They have the same names as this cluster's objects, or are attached to them, but are not in the state. They were not changed. If an interrupted apply left them, delete them in the cloud. If they belong to another cluster with the same name, rename one of the clusters.",
  );

export const namesInUse = "names-in-use";

/** Found under the names of objects that the plan creates. */
export const nameConflictWarning = (cluster: string, untracked: readonly Untracked[]): readonly Diagnostic[] =>
  about(
    namesInUse,
    "Objects with these names already exist",
    cluster,
    untracked,
    `They are in neither the state nor the journal of this cluster. An apply leaves them as they are and refuses to create duplicates. ${sameNameAdvice} If this cluster is being replaced and they belong to it, they are destroyed first (a plan with -refresh=false cannot detect this).`,
  );

export const interruptedCreatesWarning = (cluster: string, untracked: readonly Untracked[]): readonly Diagnostic[] =>
  about(
    "interrupted-creates",
    "An interrupted apply already created some objects",
    cluster,
    untracked,
    "They are in the journal but not in the state. The next apply adopts them and creates no duplicates. Until then, a destroy deletes them only if the cluster is in the state.",
  );

/** `id` is null if the cloud's provider never responded. */
export const possibleOrphansWarning = (cluster: string, untracked: readonly Untracked[]): readonly Diagnostic[] =>
  untracked.length === 0
    ? []
    : [
        warning(
          "possible-orphans",
          `An interrupted apply may have left untracked objects: ${cluster}`,
          `The journal lists ${lines(untracked, "ID unknown")}. If they belong to a node group, its next apply adopts them. If that group is no longer in the configuration, find them in the cloud by the cluster's name and delete them.`,
        ),
      ];

export const lookupFailedWarning = (name: string, type: string, diagnostics: readonly Diagnostic[]): Diagnostic =>
  warning(
    "lookup-failed",
    `Cannot check for objects with the same name: ${name}`,
    `${type}: ${diagnostics.map(({ summary, detail }) => `${summary} ${detail}`.trim()).join("; ")}`,
  );
