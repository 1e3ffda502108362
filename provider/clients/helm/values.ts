// Chart values.

import { limits } from "../../../constructs/spec/limits.js";
import { isRecord } from "../../base/json.js";
import { InvalidDocument } from "../../base/yaml/error.js";
import { readDocuments } from "../../base/yaml/read.js";
import type { IsText } from "../../base/yaml/text-fields.js";

export type Values = Readonly<Record<string, unknown>>;

/** Later layers win. Maps are merged, and anything else is replaced. A null is kept: Helm then removes the chart's default. */
export function mergeValues(...layers: readonly Values[]): Values {
  const merged = new Map<string, unknown>();
  for (const [key, value] of layers.flatMap((layer) => Object.entries(layer))) {
    const earlier = merged.get(key);
    merged.set(key, isRecord(earlier) && isRecord(value) ? mergeValues(earlier, value) : value);
  }
  return Object.fromEntries(merged);
}

/** Helm holds every number as a float64. The error leaves out the value, which may be a secret. */
function refuseRounding(value: unknown, path: readonly string[]): void {
  if (typeof value === "bigint")
    throw new InvalidDocument(`${path.join(".")} is a whole number beyond 2^53, which would be rounded (put it in quotes)`);
  if (typeof value === "object") for (const [key, item] of Object.entries(value ?? {})) refuseRounding(item, [...path, key]);
}

/**
 * Reads a values file in YAML or JSON.
 * @throws InvalidDocument
 */
export function parseValues(text: string, isText?: IsText): Values {
  const layers = readDocuments(text, limits.document, isText).map(({ line, value }) => {
    if (isRecord(value)) return value;
    throw new InvalidDocument(`line ${line} must start a map of values; got a ${Array.isArray(value) ? "list" : typeof value}`);
  });
  const values = mergeValues(...layers);
  refuseRounding(values, []);
  return values;
}
