// Chart values.

import { isRecord } from "../../base/json.js";
import { InvalidManifest, parseDocuments } from "../kube/manifest.js";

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

/**
 * Reads a values file in YAML or JSON.
 * @throws InvalidManifest
 */
export function parseValues(text: string): Values {
  const layers = parseDocuments(text).map(({ line, value }) => {
    if (isRecord(value)) return value;
    throw new InvalidManifest(`line ${line} must start a map of values; got a ${Array.isArray(value) ? "list" : typeof value}`);
  });
  return mergeValues(...layers);
}
