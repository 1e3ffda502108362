// The cost estimate of the last apply: an output of a CDKTF stack, or the sum over honest_cluster and its node groups. Pure.
import { addCosts, type MonthlyCost } from "../../../../constructs/spec/cost.js";
import type { State } from "../../../terraform/runner/state.js";

type Values = Readonly<Record<string, unknown>>;
const values = (value: unknown): Values => (value !== null && typeof value === "object" ? (value as Values) : {});

function costIn(value: unknown): readonly MonthlyCost[] {
  const { currency, min, max, unpriced } = values(value);
  const amount = (given: unknown): number | null => (typeof given === "number" ? given : null);
  if (typeof currency !== "string" || !Array.isArray(unpriced)) return [];
  return [{ currency, min: amount(min), max: amount(max), unpriced: unpriced.map(String) }];
}

export function storedCost({ resources, outputs = {} }: State, cluster: string): MonthlyCost | null {
  const managed = resources
    .flatMap(({ type, instances }) => instances.map(({ attributes = {}, deposed }) => ({ type, attributes, deposed })))
    .filter(
      ({ type, attributes, deposed }) =>
        deposed === undefined && attributes[type === "honest_cluster" ? "name" : "cluster_name"] === cluster,
    )
    .flatMap(({ attributes }) => costIn(attributes.estimated_monthly_cost));
  // The outputs of one cluster share a suffix.
  const access = Object.keys(outputs).find((name) => name.startsWith("honest_access") && values(outputs[name]?.value).cluster === cluster);
  const output = access === undefined ? undefined : outputs[access.replace("access", "estimated_monthly_cost")];
  const [first, ...others] = managed.length > 0 ? managed : costIn(output?.value);
  return first === undefined ? null : addCosts([first, ...others]);
}

/** "412.30 to 980.00 USD a month" */
export function costText({ currency, min, max, unpriced }: MonthlyCost): string {
  const lacking = `no price for ${unpriced.join(", ")}`;
  if (min === null) return `unknown: ${lacking}`;
  if (max === null) return `at least ${min.toFixed(2)} ${currency} a month; ${lacking}`;
  return `${min.toFixed(2)}${max === min ? "" : ` to ${max.toFixed(2)}`} ${currency} a month`;
}
