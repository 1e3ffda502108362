// Dated price lists.
import { UserError } from "../../base/user-error.js";
import { type Decimal, parseDecimal, pricePlaces } from "./decimal.js";
import { hourMs } from "./period.js";

export interface PriceList {
  /** The start of an hour, in milliseconds since the epoch. The list applies until the next one does. */
  readonly validFrom: number;
  /** ISO 4217. */
  readonly currency: string;
  /** The price of one unit, by meter id. */
  readonly prices: ReadonlyMap<string, Decimal>;
}

const invalid = (where: string, allowed: string, got: unknown): UserError =>
  new UserError(`Invalid pricing. ${where} must be ${allowed}; got ${JSON.stringify(got) ?? "nothing"}.`);

function parseStart(value: unknown, where: string): number {
  const text = value instanceof Date ? value.toISOString() : String(value).trim();
  const [, day = ""] = /^(\d{4}-\d\d-\d\d)(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d))?$/i.exec(text) ?? [];
  const at = Date.parse(text);
  // Date.parse takes February 30 for a day in March
  const exists = !Number.isNaN(Date.parse(day)) && new Date(day).toISOString().startsWith(day);
  if (!exists || at % hourMs !== 0) throw invalid(where, 'a date or a full hour, such as "2026-12-01" or "2026-12-01T08:00:00Z"', value);
  return at;
}

function parsePrice(value: unknown, where: string): Decimal {
  // String(0.0000001) has an exponent, and toFixed shows the binary error of a large number.
  const text = typeof value === "number" ? value.toLocaleString("en-US", { useGrouping: false, maximumSignificantDigits: 21 }) : value;
  const price = typeof text === "string" ? parseDecimal(text, pricePlaces) : undefined;
  if (price === undefined || price < 0n) {
    throw invalid(where, `a decimal number of 0 or more with at most ${pricePlaces} places, such as "0.012"`, value);
  }
  return price;
}

/** Reads entries of the form `{ valid_from, currency, METER_ID: price, … }`, oldest first. `where` names the list in errors. */
export function parsePricing(entries: readonly object[], where = "pricing"): readonly PriceList[] {
  const starts = new Set<number>();
  const lists = entries.map((entry, index): PriceList => {
    const { valid_from, currency, ...prices } = entry as Readonly<Record<string, unknown>>;
    const at = `${where}[${index}]`;
    const validFrom = parseStart(valid_from, `${at}.valid_from`);
    if (starts.has(validFrom)) throw invalid(`${at}.valid_from`, "different from that of every other entry", valid_from);
    starts.add(validFrom);
    if (typeof currency !== "string" || !/^[A-Z]{3}$/i.test(currency.trim())) {
      throw invalid(`${at}.currency`, 'an ISO 4217 code, such as "EUR"', currency);
    }
    const given = Object.entries(prices).filter(([, price]) => price !== null && price !== undefined);
    return {
      validFrom,
      currency: currency.trim().toUpperCase(),
      prices: new Map(given.map(([meter, price]) => [meter, parsePrice(price, `${at}.${meter}`)])),
    };
  });
  return lists.sort((a, b) => a.validFrom - b.validFrom);
}

export const priceListAt = (lists: readonly PriceList[], at: number): PriceList | undefined =>
  lists.findLast(({ validFrom }) => validFrom <= at);
