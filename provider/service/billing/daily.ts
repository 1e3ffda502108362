// Usage and cost by day, cluster and meter.
import type { Charge, UsageRecord } from "../../fleet/billing/charges.js";
import { type Decimal, formatDecimal } from "../../fleet/billing/decimal.js";
import { timestamp } from "../../fleet/billing/period.js";
import type { Database } from "../store/database.js";
import { readBilling } from "./prices.js";
import { type ClusterResource, monthUsage, type Selection } from "./usage.js";

export async function dailyUsage(db: Database, selection: Selection) {
  const { lists } = await readBilling(db);
  const { records, charges, unpriced } = await monthUsage(db, selection, lists);
  const sums = new Map<
    string,
    { about: Record<"day" | "project" | "meter" | "unit", string> & { cluster: string | null }; quantity: Decimal; cost: Decimal }
  >();
  const add = ({ resource, meter }: UsageRecord | Charge, at: number, quantity: Decimal, cost: Decimal): void => {
    const { subAccount, cluster } = resource as ClusterResource;
    const about = { day: timestamp(at).slice(0, 10), project: subAccount.name, cluster, meter: meter.id, unit: meter.unit };
    const key = JSON.stringify(about);
    const before = sums.get(key);
    sums.set(key, { about, quantity: quantity + (before?.quantity ?? 0n), cost: cost + (before?.cost ?? 0n) });
  };
  for (const record of records) add(record, record.hour, record.quantity, 0n);
  // A credit is for the whole month, and shows on its last day so far.
  const lastDay = Math.min(selection.now.getTime(), selection.month.end - 1);
  for (const charge of charges) add(charge, charge.kind === "credit" ? lastDay : charge.period.start, 0n, charge.cost);
  return {
    currency: lists[0]?.currency ?? null,
    total: formatDecimal(charges.reduce((sum, { cost }) => sum + cost, 0n)),
    unpriced,
    items: [...sums]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([, { about, quantity, cost }]) => ({ ...about, quantity: formatDecimal(quantity), cost: formatDecimal(cost) })),
  };
}
