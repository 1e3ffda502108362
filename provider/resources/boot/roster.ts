// The `roster` attribute of honest_boot.
import type { Roster } from "../../../constructs/blueprint/roster.js";
import { desiredRevisions } from "../../cluster/lifecycle/rollout/roster.js";
import { equalValues } from "../../terraform/framework/equal.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { textMap } from "../shared/decode.js";
import { specOf } from "./render.js";

/** The desired revision of each machine of the pool, by name. */
export const rosterOf = (value: ObjectValue): Roster => desiredRevisions(textMap(value.roster), specOf(value));

/** Keeps the prior roster if the configured one is another spelling of it, so that a state with written-out revisions has an empty plan. */
export function plannedRoster(prior: ObjectValue, proposed: ObjectValue): Value {
  const before = prior.roster ?? null;
  const wanted = proposed.roster ?? null;
  if (equalValues(before, wanted)) return wanted;
  return equalValues(rosterOf({ ...proposed, roster: before }), rosterOf(proposed)) ? before : wanted;
}
