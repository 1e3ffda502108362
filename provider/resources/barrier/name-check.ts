// Refuses a plan of the constructs if another Terraform state has a cluster of this name in the account. The cloud's controllers know a
// cluster only by its name, so the two would take each other's load balancers. A destroy is refused too, by the plan that precedes it.

import { sameNameAdvice, supersededAdvice } from "../../base/same-name.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";
import { hasUnknown, known } from "../../terraform/framework/value.js";

const lists = { list: { list: "string" } } as const;

export const nameCheckAttribute = {
  optional: true,
  description:
    "Cloud objects with the cluster's name, which the plan checks for those of another state. Only a change of `own` is an update.",
  nested: {
    mode: "single",
    attributes: {
      found: { type: lists, required: true, description: "The IDs that each lookup has found." },
      tagged: { type: lists, required: true, description: "Those of them that are tagged with `state`." },
      own: { type: { list: "string" }, required: true, description: "The IDs of this cluster's objects of these kinds." },
      state: { type: "string", required: true, description: "honest_state's id." },
    },
  },
} as const satisfies Attribute;

interface Checked {
  readonly cluster: ValueOf<{ readonly type: "string"; readonly required: true; readonly description: "" }>;
  readonly name_check: ValueOf<typeof nameCheckAttribute>;
}

const idsIn = (ids: unknown): readonly string[] => (Array.isArray(ids) ? ids.flat().filter((id) => typeof id === "string") : []);

/** An error, or a warning if this cluster has objects too: earlier releases allowed that, and both clusters must stay manageable. */
export function sameNameProblems(prior: Checked | null, proposed: Checked): readonly Diagnostic[] {
  const check = known(proposed.name_check);
  if (check === null || hasUnknown([check.found, check.tagged])) return [];
  const before = known(prior?.name_check);
  const own = idsIn(check.own);
  // An object that is about to be replaced is only in the prior list.
  const ours = new Set([...own, ...idsIn(before?.own), ...idsIn(check.tagged)]);
  const others = idsIn(check.found).filter((id) => !ours.has(id));
  if (others.length === 0) return [];

  const summary = `Another Terraform state has a cluster with this name: ${known(proposed.cluster)}`;
  const seen = `These objects have the cluster's name, but are not in this state (${known(check.state)}): ${others.join(", ")}.`;
  const isNew = prior === null && own.length === 0;
  const isSuperseded = before !== null && own.length === 0 && hasUnknown(check.own);
  if (isNew || isSuperseded) return [error("name-conflict", summary, `${seen} Nothing was changed. ${sameNameAdvice} ${supersededAdvice}`)];
  const risk = "Two clusters with one name can take each other's load balancers. Remove one of them; see docs/guides/same-name.md.";
  return [warning("names-in-use", summary, `${seen} ${risk}`)];
}

/** The lookups also find what the last apply created, which must not show as a change. */
export function plannedNameCheck(prior: Checked | null, proposed: Checked): Checked["name_check"] {
  const before = known(prior?.name_check);
  const check = known(proposed.name_check);
  return before && check ? { ...before, own: check.own } : proposed.name_check;
}
