// Values as resource code sees them: JSON data, plus unknown values and exact decimals. Objects have no prototype, so "__proto__" is an
// ordinary map key.

/** A value that is only known after apply. Compare with `isUnknown`, never with ===. */
export class Unknown {
  readonly kind = "unknown";
  /** Terraform's encoded refinement of the value, such as a known prefix. It is sent back unchanged. */
  constructor(readonly refinement?: Uint8Array) {}
}
export const unknown: Unknown = new Unknown();
export const isUnknown = (value: unknown): value is Unknown => value instanceof Unknown;

/** A number that a double cannot hold; `text` is its exact decimal text. */
export class BigDecimal {
  constructor(readonly text: string) {}
}

export type Value = null | string | number | boolean | BigDecimal | Unknown | readonly Value[] | { readonly [key: string]: Value };
export type ObjectValue = { readonly [key: string]: Value };

/** True when the value or anything inside it is unknown. */
export function hasUnknown(value: Value): boolean {
  if (isUnknown(value)) return true;
  if (value === null || typeof value !== "object" || value instanceof BigDecimal) return false;
  return Array.isArray(value) ? value.some(hasUnknown) : Object.values(value as ObjectValue).some(hasUnknown);
}

/** Replaces every unknown value with null. */
export function unknownAsNull<V extends ObjectValue>(value: V): V;
export function unknownAsNull(value: Value): Value;
export function unknownAsNull(value: Value): Value {
  if (isUnknown(value)) return null;
  if (value === null || typeof value !== "object" || value instanceof BigDecimal) return value;
  if (Array.isArray(value)) return value.map(unknownAsNull);
  const out: Record<string, Value> = Object.create(null);
  for (const [key, item] of Object.entries(value as ObjectValue)) out[key] = unknownAsNull(item);
  return out;
}

/** Whether the value is an object or a map. Its members may be unknown. */
export const isObject = <T extends Value | undefined>(value: T): value is Exclude<Extract<T, ObjectValue>, Unknown | BigDecimal> =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !isUnknown(value) && !(value instanceof BigDecimal);

/** The value, or null while it is unknown. The members of an object or list may still be unknown. */
export const known = <T extends Value | undefined>(value: T): Exclude<T, Unknown | undefined> | null =>
  value === undefined || isUnknown(value) ? null : (value as Exclude<T, Unknown | undefined>);
