// Plain-data helpers.

import type { Json } from "../../base/json.js";
import { isRecord } from "../../base/json.js";
import { invalid } from "./errors.js";

/** Objects are merged key by key, and everything else in `over` replaces. An undefined value changes nothing. */
export function merged(base: Json, over: Json): Json {
  const given = Object.entries(over).flatMap(([key, value]) => {
    if (value === undefined) return [];
    const below = Object.hasOwn(base, key) ? base[key] : undefined;
    return [[key, isRecord(value) ? merged(isRecord(below) ? below : {}, value) : value] as const];
  });
  return { ...base, ...Object.fromEntries(given) };
}

/** PostgreSQL can store neither a NUL nor half of a surrogate pair. Infinity comes from `withoutRounding`. */
export function checkText(value: unknown, path = ""): void {
  if (value === Number.POSITIVE_INFINITY) throw invalid(path, "has more digits than a number can hold, and would be rounded.");
  if (typeof value === "string" && /[\0\p{Cs}]/u.test(value)) throw invalid(path, "must be valid Unicode without NUL characters.");
  if (typeof value !== "object" || value === null) return;
  for (const [key, item] of Object.entries(value)) {
    checkText(key, path);
    checkText(item, path === "" ? key : `${path}.${key}`);
  }
}

/** Terraform converts text to Unicode's composed form in silence, which would change a password. Text that is in `earlier` stays allowed. */
export function checkComposed(value: unknown, path: string, earlier: unknown = null): void {
  if (typeof value === "string" && value !== value.normalize("NFC") && !JSON.stringify(earlier).includes(JSON.stringify(value)))
    throw invalid(path, "must be in Unicode's composed form (NFC). Terraform would convert it.");
  if (typeof value !== "object" || value === null) return;
  for (const [key, item] of Object.entries(value)) {
    checkComposed(key, path, earlier);
    checkComposed(item, `${path}.${key}`, earlier);
  }
}
