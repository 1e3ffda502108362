// The monthly cost of a spec at the user's prices. Pure: honest-paas has no prices of its own and asks no cloud for them.
import { addCosts, costOf, type MonthlyCost, type Sum, total } from "../../spec/cost.js";
import type { ClusterSpec, NodeGroupSpec } from "../../spec/gen/spec.js";
import { hasMachines } from "../../spec/hosted.js";
import { hasReference, holdsReference } from "../../spec/reference.js";
import { type Charge, controlPlaneNodeCharges, networkCharges, workerCharges } from "./charges.js";

/** The estimate for a whole cluster, and its parts. */
export interface ClusterCost extends MonthlyCost {
  /** Control plane nodes, load balancers, gateways and addresses. */
  readonly controlPlane: MonthlyCost;
  /** By name. */
  readonly nodeGroups: Readonly<Record<string, MonthlyCost>>;
}

type Pricing = NonNullable<ClusterSpec["pricing"]>;

const hoursPerMonth = 730;

const missing = (what: string): Sum => ({ min: 0, max: 0, priced: false, unpriced: [what] });

const times = (sum: Sum, count: number): Sum => (count === 0 ? total([]) : { ...sum, min: sum.min * count, max: sum.max * count });

/** Instance and volume types are case-insensitive on most clouds, so an exact key wins and any other case is accepted. */
function priceIn(prices: Readonly<Record<string, number>>, type: string): number | null {
  const entries = Object.entries(prices);
  return (entries.find(([key]) => key === type) ?? entries.find(([key]) => key.toLowerCase() === type.toLowerCase()))?.[1] ?? null;
}

function priceOf(charge: Charge, pricing: Pricing): Sum {
  if (holdsReference(charge)) return missing(`${charge.price} of a type or size that is known only after apply`);
  const price = "type" in charge ? priceIn(pricing[charge.price], charge.type) : pricing[charge.price];
  if (price === null) return missing("type" in charge ? `${charge.price}[${JSON.stringify(charge.type)}]` : charge.price);
  // Clouds list volumes by the month, whatever period they list the rest by.
  const monthly = price * charge.count * (pricing.period === "hour" && charge.price !== "disks" ? hoursPerMonth : 1);
  return { min: monthly, max: monthly, priced: true, unpriced: [] };
}

const sumOf = (charges: readonly Charge[], pricing: Pricing): Sum => total(charges.map((charge) => priceOf(charge, pricing)));

function controlPlaneSum(spec: ClusterSpec, pricing: Pricing): Sum {
  const { control_plane: wanted } = spec;
  const nodes = times(sumOf(controlPlaneNodeCharges(spec), pricing), hasMachines(wanted) ? wanted.replicas : 0);
  const hosted = wanted.hosted ? [missing("the hosted control plane, which its shard bills by use")] : [];
  return total([nodes, ...hosted, sumOf(networkCharges(spec), pricing)]);
}

function groupSum(spec: ClusterSpec, group: NodeGroupSpec, pricing: Pricing): Sum {
  const { desired_size, max_size } = group.scaling_config;
  const byType = group.instance_types.map((type) => sumOf(workerCharges(spec, group, type), pricing));
  const fixed = times(total(byType.slice(0, 1)), desired_size);
  if (!group.autoscaling?.enabled) return fixed;
  if (hasReference(max_size)) return total([fixed, missing("a max_size that is known only after apply")]);
  const dearest: Sum = { min: 0, max: Math.max(...byType.map(({ max }) => max)), priced: false, unpriced: total(byType).unpriced };
  // An empty group costs nothing, which is known without a price.
  return total([{ ...fixed, priced: fixed.priced || desired_size === 0 }, times(dearest, max_size - desired_size)]);
}

/** The estimate for one node group. null if the spec has no `pricing` or no such group. */
export function estimateNodeGroupCost(spec: ClusterSpec, name: string): MonthlyCost | null {
  const pricing = spec.pricing;
  const group = Object.hasOwn(spec.node_groups, name) ? spec.node_groups[name] : undefined;
  return pricing && group ? costOf(groupSum(spec, group, pricing), pricing) : null;
}

/**
 * The estimated monthly cost of a cluster with its node groups, from a spec that `parse` returned. null if the spec has no `pricing`.
 * It leaves out traffic, IOPS, backups, taxes, and the volumes and load balancers that Kubernetes creates.
 */
export function estimateCost(spec: ClusterSpec): ClusterCost | null {
  const { pricing } = spec;
  if (pricing === null) return null;
  const controlPlane = costOf(controlPlaneSum(spec, pricing), pricing);
  const groups = Object.entries(spec.node_groups).map(([name, group]) => [name, costOf(groupSum(spec, group, pricing), pricing)] as const);
  return { ...addCosts([controlPlane, ...groups.map(([, cost]) => cost)]), controlPlane, nodeGroups: Object.fromEntries(groups) };
}
