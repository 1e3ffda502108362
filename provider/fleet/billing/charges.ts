// Turns usage records and prices into the charges of one month.
import { UserError } from "../../base/user-error.js";
import { costOf, type Decimal } from "./decimal.js";
import { hourMs, type Period, timestamp } from "./period.js";
import { type PriceList, priceListAt } from "./prices.js";

/** One thing that has a price. */
export interface Meter {
  /** Its key in a price list, and FOCUS's SkuId. */
  readonly id: string;
  readonly description: string;
  /** In FOCUS's unit format: "Hours", "GiB-Hours". */
  readonly unit: string;
  /** FOCUS requires that meters of one service have the same category. */
  readonly service: string;
  /** FOCUS's ServiceCategory and ServiceSubcategory. */
  readonly category:
    | readonly ["Compute", "Containers" | "Virtual Machines"]
    | readonly ["Storage", "Block Storage" | "Backup Storage"]
    | readonly ["Networking", "Network Connectivity" | "Application Networking"];
  /** A resource's `capped` charges of a month never exceed what its `limit` records would cost. Those are not charged. */
  readonly cap?: "capped" | "limit";
}

export interface Named {
  readonly id: string;
  readonly name: string;
}

export interface BilledResource extends Named {
  /** "Hosted control plane", "Machine". */
  readonly type: string;
  /** Who pays: an organisation. */
  readonly account: Named;
  /** A project. */
  readonly subAccount?: Named;
  readonly region?: string;
  readonly tags?: Readonly<Record<string, string>>;
}

/** What one resource used of one meter in one hour. */
export interface UsageRecord {
  readonly resource: BilledResource;
  readonly meter: Meter;
  /** The start of the hour, in milliseconds since the epoch. */
  readonly hour: number;
  /** In the meter's unit; see `quantityOf`. */
  readonly quantity: Decimal;
  /** Figures that are shown but not priced, by FOCUS custom column ("x_Shard"). */
  readonly extra?: Readonly<Record<string, string | number>>;
}

/** Records with the prices that apply to them, such as those of one shard. */
export interface PricedUsage {
  readonly records: Iterable<UsageRecord>;
  readonly pricing: readonly PriceList[];
}

interface ChargeBase {
  readonly resource: BilledResource;
  readonly meter: Meter;
  readonly period: Period;
  readonly currency: string;
  readonly cost: Decimal;
}

export type Charge =
  | (ChargeBase &
      Pick<UsageRecord, "quantity" | "extra"> & { readonly kind: "usage"; readonly price: Decimal; readonly pricedFrom: number })
  /** The negative amount by which capped charges exceeded the limit. */
  | (ChargeBase & { readonly kind: "credit" });

function priceOf({ meter, hour, resource }: UsageRecord, pricing: readonly PriceList[]): { list: PriceList; price: Decimal } {
  const list = priceListAt(pricing, hour);
  const price = list?.prices.get(meter.id);
  if (list !== undefined && price !== undefined) return { list, price };
  const fix =
    list === undefined
      ? "Add a pricing entry whose valid_from is not later than that."
      : `Add it to the pricing entry that is valid from ${timestamp(list.validFrom)}; "0" makes it free.`;
  throw new UserError(`No price for ${meter.id} at ${timestamp(hour)}, when ${JSON.stringify(resource.name)} used it. ${fix}`);
}

/** The usage charges in the order of the records, then one credit for each resource that is over its cap. Other months are ignored. */
export function* chargesOf(usage: Iterable<PricedUsage>, month: Period): Generator<Charge> {
  const caps = new Map<string, { resource: BilledResource; meter: Meter | undefined; currency: string; excess: Decimal }>();
  for (const { records, pricing } of usage) {
    for (const record of records) {
      const { resource, meter, hour, quantity, extra } = record;
      if (hour < month.start || hour >= month.end) continue;
      const { list, price } = priceOf(record, pricing);
      const { currency } = list;
      const cost = costOf(quantity, price);
      if (meter.cap !== undefined) {
        // each payer gets the credit for its own hours
        const key = JSON.stringify([resource.id, resource.account.id, resource.subAccount?.id, currency]);
        const sum = caps.get(key);
        const excess = (sum?.excess ?? 0n) + (meter.cap === "limit" ? -cost : cost);
        caps.set(key, { resource, currency, excess, meter: meter.cap === "limit" ? meter : sum?.meter });
      }
      if (meter.cap === "limit") continue;
      const period = { start: hour, end: hour + hourMs };
      yield {
        kind: "usage",
        resource,
        meter,
        period,
        currency,
        cost,
        quantity,
        price,
        pricedFrom: list.validFrom,
        ...(extra && { extra }),
      };
    }
  }
  for (const { resource, meter, currency, excess } of caps.values()) {
    if (meter !== undefined && excess > 0n) yield { kind: "credit", resource, meter, period: month, currency, cost: -excess };
  }
}
