// estimated_monthly_cost of the managed resources. It follows from the inputs alone, so it is known at plan time.
import { estimateCost, estimateNodeGroupCost } from "../../../constructs/iaas/cost/estimate.js";
import type { MonthlyCost } from "../../../constructs/spec/cost.js";
import type { Json } from "../../base/json.js";
import { clusterInputs, nodeGroupInputs } from "../../composite/attributes.js";
import { plainInputs } from "../../composite/input.js";
import { clusterType } from "../../composite/resource-types.js";
import { parsePartly, partlyKnown } from "../../composite/unknown-inputs.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { isUnknown, type ObjectValue, unknown, type Value } from "../../terraform/framework/value.js";
import { text } from "../shared/decode.js";
import { readHandle } from "./handle.js";

export const costAttribute = (of: string): Attribute => ({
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
});

/** Fields that are often known only after apply and cannot change the estimate. */
const free: readonly unknown[] = ["image", "backup", "tags", "labels", "taint", "user_data_parts", "mirror", "access_config", "addons"];

const asValue = (cost: MonthlyCost | null): Value =>
  cost && { currency: cost.currency, min: cost.min, max: cost.max, unpriced: [...cost.unpriced] };

/** `group`: null for the cluster itself. */
function costOf(input: Json, group: string | null): Value {
  if (input.pricing === undefined) return null;
  const partly = partlyKnown(input);
  const fieldOf = (path: readonly unknown[]): unknown => path[path[0] === "node_groups" ? 2 : path[0] === "control_plane" ? 1 : 0];
  if (!partly.unknowns.every((path) => free.includes(fieldOf(path)))) return unknown;
  const { spec } = parsePartly(partly);
  if (!spec) return unknown;
  return asValue(group === null ? estimateCost(spec) : estimateNodeGroupCost(spec, group));
}

function groupCost(value: ObjectValue): Value {
  const cluster = readHandle(value.cluster)?.spec;
  const name = text(value.name);
  if (cluster === undefined || name === null) return unknown;
  return costOf({ ...cluster, node_groups: { [name]: plainInputs(nodeGroupInputs, value) } }, name);
}

export function withCost(resource: Resource): Resource {
  const estimate = resource.name === clusterType ? (value: ObjectValue) => costOf(plainInputs(clusterInputs, value), null) : groupCost;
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
      if (state === null || (state.estimated_monthly_cost ?? null) !== null) return response;
      const cost = estimate(state);
      return { ...response, state: { ...state, estimated_monthly_cost: isUnknown(cost) ? null : cost } };
    },
  };
}
