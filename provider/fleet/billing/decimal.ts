// Fixed-point numbers on bigint. Quantities have six decimal places and prices nine, so a cost is their exact product and sums never round.
// A decimal library would add nothing to these four operations.

/** A number in units of 10^-15. Add, subtract and compare it as a bigint. */
export type Decimal = bigint;

const places = 15;
const one = 10n ** BigInt(places);
const quantityStep = 10n ** 9n;

export const pricePlaces = 9;

/** Undefined unless the text is a plain decimal number with at most `maxPlaces` places, not counting trailing zeros. */
export function parseDecimal(text: string, maxPlaces: number = places): Decimal | undefined {
  const [, sign, whole = "", fraction = ""] = /^(-?)(?=\.?\d)(\d*)(?:\.(\d*))?$/.exec(text.trim()) ?? [];
  const digits = fraction.replace(/0+$/, "");
  if (sign === undefined || digits.length > maxPlaces) return undefined;
  return BigInt(`${sign}${whole}${digits.padEnd(places, "0")}`);
}

/** The exact value, without exponent, and with trailing zeros only up to `minPlaces`. */
export function formatDecimal(value: Decimal, minPlaces = 0): string {
  const size = value < 0n ? -value : value;
  const fraction = (size % one).toString().padStart(places, "0").replace(/0+$/, "").padEnd(minPlaces, "0");
  return `${value < 0n ? "-" : ""}${size / one}${fraction === "" ? "" : `.${fraction}`}`;
}

/** `count / perUnit` of two integers, rounded down to six places: 5400 seconds at 3600 for each hour are 1.5. */
export const quantityOf = (count: number | bigint, perUnit: number | bigint): Decimal =>
  ((BigInt(count) * one) / BigInt(perUnit) / quantityStep) * quantityStep;

export const costOf = (quantity: Decimal, price: Decimal): Decimal => (quantity * price) / one;

/** Rounds half away from zero. For totals only. */
export function roundDecimal(value: Decimal, toPlaces: number): Decimal {
  const step = 10n ** BigInt(places - toPlaces);
  return ((value + (value < 0n ? -step : step) / 2n) / step) * step;
}
