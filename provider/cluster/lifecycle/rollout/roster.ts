// Reads the roster of a machine's honest_boot. See constructs/blueprint/roster.ts for its format.
import { type MachineSpec, revisionOf } from "../../../../constructs/blueprint/machine-spec.js";
import { expandRoster, type Roster, sameSpec } from "../../../../constructs/blueprint/roster.js";
import { recentAnswers } from "./memo.js";
import { canonicalRevision, spellingOf } from "./verbatim-revision.js";

/** Equal for machines whose specs differ only in the name. */
export const poolRevisionOf = (spec: MachineSpec): string => revisionOf({ ...spec, name: "" });

/** No revision is written out, so the roster's size does not depend on the pool's. */
export const isCompact = (roster: Roster): boolean => Object.values(roster).every((revision) => revision === sameSpec);

const expanded = recentAnswers<Roster>();

/** The desired revision of each machine by name. The machines of a pool get the same object, on which further answers are cached. */
export const desiredRevisions = (roster: Roster, spec: MachineSpec): Roster =>
  expanded(JSON.stringify([poolRevisionOf(spec), spellingOf(spec), roster]), () =>
    Object.fromEntries(
      Object.entries(expandRoster(roster, spec)).map(([name, revision]) => [name, canonicalRevision(revision, { ...spec, name })]),
    ),
  );

/** The revision that a machine's roster asks of the machine itself, from the attributes of its honest_boot in a plan or state. */
export function ownDesiredRevision({ roster, spec, release }: Readonly<Record<string, unknown>>): string | undefined {
  if (typeof roster !== "object" || roster === null || typeof spec !== "object" || spec === null) return undefined;
  const machine = spec as MachineSpec;
  const written = (roster as Roster)[machine.name];
  const desired =
    written !== undefined && written !== sameSpec
      ? canonicalRevision(written, machine)
      : desiredRevisions(roster as Roster, machine)[machine.name];
  // A machine that is up to date keeps the name that its revision had when it was created.
  return typeof release === "string" && canonicalRevision(release, machine) === desired ? release : desired;
}
