// The operator's dated prices.

import type { Json } from "../../base/json.js";
import { UserError } from "../../base/user-error.js";
import { formatDecimal } from "../../fleet/billing/decimal.js";
import { hostedMeters } from "../../fleet/billing/hosted.js";
import { type PriceList, parsePricing, priceListAt } from "../../fleet/billing/prices.js";
import type { Database } from "../store/database.js";
import { flatMeters, machineMeter, spotMeter } from "./metered.js";

export interface BillingDeclaration {
  /** The operator's name on invoices. */
  readonly provider: string;
  readonly prices: readonly Json[];
}

export interface Billing {
  readonly provider: string;
  /** Oldest first, all in one currency. Empty if the operator has declared none. */
  readonly lists: readonly PriceList[];
}

const meterIds = [...Object.values(flatMeters), ...Object.values(hostedMeters)].map(({ id }) => id as string);

export function checkPrices({ prices }: BillingDeclaration, where: string): void {
  const lists = parsePricing(prices, `${where}: billing.prices`);
  const currencies = new Set(lists.map(({ currency }) => currency));
  if (currencies.size > 1) throw new UserError(`${where}: billing.prices has the currencies ${[...currencies].join(", ")}. Use one.`);
  const isMeter = (id: string): boolean => meterIds.includes(id) || id.startsWith(machineMeter) || id.startsWith(spotMeter);
  const unknown = lists.flatMap((list) => [...list.prices.keys()]).find((id) => !isMeter(id));
  const allowed = [`${machineMeter}TYPE`, `${spotMeter}TYPE`, ...meterIds].join(", ");
  if (unknown) throw new UserError(`${where}: billing.prices has the unknown meter "${unknown}". Allowed: ${allowed}.`);
}

export async function readBilling(db: Database): Promise<Billing> {
  const { provider = "", prices = [] } = (await db.selectFrom("billing").selectAll().executeTakeFirst()) ?? {};
  return { provider, lists: parsePricing(prices) };
}

/** The prices in force, as the `pricing` of a spec, for estimates. null if there are none. */
export async function pricingAt(db: Database, now: Date): Promise<Json | null> {
  const list = priceListAt((await readBilling(db)).lists, now.getTime());
  if (!list) return null;
  const prices = new Map([...list.prices].map(([id, price]) => [id, Number(formatDecimal(price))]));
  const byType = (prefix: string): Json =>
    Object.fromEntries([...prices].flatMap(([id, price]) => (id.startsWith(prefix) ? [[id.slice(prefix.length), price]] : [])));
  const { disks, ...flat } = flatMeters;
  const volume = prices.get(disks.id);
  return {
    currency: list.currency,
    period: "hour",
    machines: byType(machineMeter),
    spot_machines: byType(spotMeter),
    // A spec prices volumes by the month and by type. These are the default types of all clouds.
    disks: volume === undefined ? {} : Object.fromEntries(["default", "gp2", "gp3"].map((type) => [type, volume * 730])),
    ...Object.fromEntries(Object.entries(flat).flatMap(([field, { id }]) => (prices.has(id) ? [[field, prices.get(id)]] : []))),
  };
}
