// estimated_monthly_cost of the managed resources. It follows from the inputs alone, so it is known at plan time.
import { estimateCost, estimateNodeGroupCost } from "../../../constructs/iaas/cost/estimate.js";
import type { MonthlyCost } from "../../../constructs/spec/cost.js";
import type { Json } from "../../base/json.js";
import { parsePartly, partlyKnown } from "../../composite/unknown-inputs.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";
import { isUnknown, unknown } from "../../terraform/framework/value.js";

export const costAttribute = (of: string) =>
  ({
    computed: true,
    description: `Estimated cost of ${of} for a month of 730 hours, at the prices in the cluster's \`pricing\`; null without them. Known at plan time.`,
    nested: {
      mode: "single",
      attributes: {
        currency: { type: "string", computed: true, description: "The currency of `pricing`." },
        min: {
          type: "number",
          computed: true,
          description: "Cost at the desired size, without unpriced items; null if nothing has a price.",
        },
        max: { type: "number", computed: true, description: "Cost at the maximum size of autoscaling; null if anything is unpriced." },
        unpriced: { type: { list: "string" }, computed: true, description: "The prices that the estimate lacks, as fields of `pricing`." },
      },
    },
  }) as const satisfies Attribute;

/** Fields that are often known only after apply and cannot change the estimate. */
const free: readonly unknown[] = ["image", "backup", "tags", "labels", "taint", "user_data_parts", "mirror", "access_config", "addons"];

export type Cost = ValueOf<ReturnType<typeof costAttribute>>;

const asValue = (cost: MonthlyCost | null): Cost =>
  cost && { currency: cost.currency, min: cost.min, max: cost.max, unpriced: [...cost.unpriced] };

/** `group`: null for the cluster itself. */
export function costOf(input: Json, group: string | null): Cost {
  if (input.pricing === undefined) return null;
  const partly = partlyKnown(input);
  const fieldOf = (path: readonly unknown[]): unknown => path[path[0] === "node_groups" ? 2 : path[0] === "control_plane" ? 1 : 0];
  if (!partly.unknowns.every((path) => free.includes(fieldOf(path)))) return unknown;
  const { spec } = parsePartly(partly);
  if (!spec) return unknown;
  return asValue(group === null ? estimateCost(spec) : estimateNodeGroupCost(spec, group));
}

export function withCost<V extends { readonly estimated_monthly_cost: Cost }>(
  resource: Resource<V>,
  estimate: (value: V) => Cost,
): Resource<V> {
  return {
    ...resource,
    async plan(request, context) {
      const response = (await resource.plan?.(request, context)) ?? { planned: request.proposed };
      const { planned } = response;
      if (planned === null || !isUnknown(planned.estimated_monthly_cost)) return response;
      return { ...response, planned: { ...planned, estimated_monthly_cost: estimate(planned) } };
    },
    // An imported state lacks the attribute.
    async read(request, context) {
      const response = await resource.read(request, context);
      const { state } = response;
      if (state === null || state.estimated_monthly_cost !== null) return response;
      const cost = estimate(state);
      return { ...response, state: { ...state, estimated_monthly_cost: isUnknown(cost) ? null : cost } };
    },
  };
}
