// The `roster` attribute of honest_boot.
import type { Roster } from "../../../constructs/blueprint/roster.js";
import { desiredRevisions } from "../../cluster/lifecycle/rollout/roster.js";
import { equalValues } from "../../terraform/framework/equal.js";
import type { Boot } from "./schema.js";
import { decodeBoot, specOf } from "./schema.js";

/** The desired revision of each machine of the pool, by name. */
export const rosterOf = (value: Boot): Roster => desiredRevisions(decodeBoot(value).roster, specOf(value));

/** Keeps the prior roster if the configured one is another spelling of it, so that a state with written-out revisions has an empty plan. */
export function plannedRoster(prior: Boot, proposed: Boot): Boot["roster"] {
  const before = prior.roster;
  const wanted = proposed.roster;
  if (equalValues(before, wanted)) return wanted;
  return equalValues(rosterOf({ ...proposed, roster: before }), rosterOf(proposed)) ? before : wanted;
}
