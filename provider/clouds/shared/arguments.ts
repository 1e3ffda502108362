// Reads a planned object's arguments for use as lookup keys. During a plan any of them may be unknown.
import { decimalText } from "../../terraform/framework/decimal.js";
import { BigDecimal, type ObjectValue, type Value } from "../../terraform/framework/value.js";

/** null if empty or unknown. Numbers become text too: Hetzner's ids appear as both. */
export function text(value: Value | undefined): string | null {
  if (typeof value === "number" || value instanceof BigDecimal) return decimalText(value);
  return typeof value === "string" && value !== "" ? value : null;
}

export const objects = (value: Value | undefined): readonly ObjectValue[] =>
  Array.isArray(value) ? (value as readonly ObjectValue[]) : [];

/** Selects the named arguments, in order; null if one of them is unknown. */
export const by =
  (...names: readonly string[]) =>
  (wanted: ObjectValue): Readonly<Record<string, string>> | null => {
    const known = names.flatMap((name) => {
      const value = text(wanted[name]);
      return value === null ? [] : [[name, value] as const];
    });
    return known.length === names.length ? Object.fromEntries(known) : null;
  };
