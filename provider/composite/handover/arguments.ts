// Compares the arguments in a synthesized stack with those that the spec produces. An overridden argument is not in the spec, so a managed
// resource would revert it.

import { barrierName } from "../../../constructs/iaas/honest-resources.js";
import type { VendorResource } from "../../../constructs/iaas/resource.js";
import { type AddressOf, literal, terraformJson } from "../../../constructs/iaas/terraform-json.js";
import { bootType } from "../resource-types.js";

const meta: readonly string[] = ["//", "provider", "lifecycle", "depends_on", "count", "for_each", "connection", "provisioner"];

/** Names of the arguments that differ between the stack and the spec. */
export function overridden(
  { name, type, args }: VendorResource,
  json: Readonly<Record<string, unknown>>,
  addressOf: AddressOf,
): readonly string[] {
  const names = [...new Set([...Object.keys(args), ...Object.keys(json)])].filter((key) => !meta.includes(key));
  return names.filter((key) => {
    // Only these arguments of the barrier differ between the two interfaces; see docs/decisions/0026-managed-resources.md.
    if (name === barrierName && ["workers", "worker_zones", "name_check"].includes(key)) return false;
    // A stack from an earlier release has the revisions written out, and the roster follows from the spec in any case.
    if (type === bootType && key === "roster") return false;
    return !same(args[key] === undefined ? null : terraformJson(args[key], addressOf), json[key] ?? null);
  });
}

/** Ignores key order, and nulls, which synth omits. */
export const same = (a: unknown, b: unknown): boolean => canonical(a) === canonical(b);

function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  const entries = Object.entries(value).filter(([, item]) => item !== null && item !== undefined);
  return `{${entries
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, item]) => `${JSON.stringify(key)}:${canonical(item)}`)
    .join(",")}}`;
}

/** A string that is a single Terraform expression, as a secret in a stack may be. */
export const isExpression = (value: unknown): value is string => typeof value === "string" && /^\$\{.*\}$/s.test(value);

/** Maps each expression in `json` to its value in `state`, which has the same shape. */
export function expressionValues(json: unknown, state: unknown): ReadonlyMap<string, unknown> {
  const found = new Map<string, unknown>();
  const walk = (a: unknown, b: unknown): void => {
    if (isExpression(a)) {
      if (b !== null && b !== undefined) found.set(a, b);
      return;
    }
    if (typeof a !== "object" || a === null || typeof b !== "object" || b === null) return;
    for (const [key, item] of Object.entries(a)) walk(item, (b as Readonly<Record<string, unknown>>)[key]);
  };
  walk(json, state);
  return found;
}

/** Replaces each known expression with its value. */
export function withValues<T>(value: T, known: ReadonlyMap<string, unknown>, say: (text: string) => unknown = (text) => text): T {
  if (typeof value === "string") return (known.has(value) ? say(known.get(value) as string) : value) as T;
  if (Array.isArray(value)) return value.map((item) => withValues(item, known, say)) as T;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withValues(item, known, say)])) as T;
}

export const asLiteral = (text: unknown): unknown => (typeof text === "string" ? literal(text) : text);
