// Price lists that are valid, but would leave usage unpriced.
import { quote } from "../../../constructs/spec/excerpt.js";
import { hasMachines } from "../../../constructs/spec/hosted.js";
import { parsePricing } from "../../fleet/billing/prices.js";
import { machineMeter, spotMeter } from "../billing/metered.js";
import type { BillingDeclaration } from "../billing/prices.js";
import type { ProjectSettings } from "../core/project.js";
import { sampleSpec } from "./sample-spec.js";

/** The cloud's own types, as they are metered. */
function typesOf(settings: ProjectSettings): readonly string[] {
  const clusters = [
    settings.cluster,
    ...Object.values(settings.offerings ?? {}).map(({ cluster }) => ({ ...settings.cluster, ...cluster })),
  ];
  const choices = [settings.instance_types ?? {}, ...(settings.node_group?.instance_types ? [{}] : [])];
  return clusters
    .flatMap((cluster) => choices.flatMap((instance_types) => sampleSpec({ ...settings, cluster, instance_types }).spec ?? []))
    .flatMap(({ control_plane, node_groups }) => [
      ...(hasMachines(control_plane) ? [control_plane.instance_type] : []),
      ...Object.values(node_groups).flatMap(({ instance_types }) => instance_types),
    ]);
}

/** What a valid list shows by itself. */
export const listWarnings = ({ prices }: BillingDeclaration): readonly string[] =>
  prices.flatMap((list, n) => {
    const isKnown = Intl.supportedValuesOf("currency").includes(String(list.currency).trim().toUpperCase());
    return [
      ...(isKnown ? [] : [`billing.prices[${n}].currency: ${quote(list.currency)} is not an ISO 4217 currency, such as "EUR".`]),
      ...Object.keys(list)
        .filter((meter) => list[meter] === null)
        .map((meter) => `billing.prices[${n}].${meter}: is empty, so invoices that use it stay open. Give a price; "0" makes it free.`),
    ];
  });

/** Only for the newest list: older ones may price types that are no longer offered. */
export function typeWarnings({ prices }: BillingDeclaration, projects: readonly ProjectSettings[]): readonly string[] {
  const newest = parsePricing(prices).at(-1);
  if (!newest || projects.length === 0) return [];
  const offered = [...new Set(projects.flatMap(typesOf))].sort();
  const unknown = [...newest.prices.keys()].filter((meter) =>
    [machineMeter, spotMeter].some((prefix) => meter.startsWith(prefix) && !offered.includes(meter.slice(prefix.length))),
  );
  const unpriced = offered.filter((type) => !newest.prices.has(`${machineMeter}${type}`));
  return [
    ...unknown.map((meter) => `billing.prices: ${meter} names a machine type that no project offers. Offered: ${offered.join(", ")}.`),
    ...unpriced.map(
      (type) => `billing.prices: the newest list has no price for ${machineMeter}${type}, so invoices that use it stay open.`,
    ),
  ];
}
