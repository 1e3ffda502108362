// Terraform's state stores the value of a dynamic attribute together with its type, as { type, value }, because JSON cannot tell a list
// from a tuple or a map from an object. The inventory does the same; a plugin is sent the bare value.
import { BigDecimal, isUnknown, type ObjectValue, Unknown, type Value } from "../framework/value.js";
import { fromJsonType, jsonType, remember, typeOfValue, type WireType } from "../protocol/wire-type.js";

const dynamicTypes = new WeakMap<object, boolean>();

function hasDynamic(type: WireType): boolean {
  if (typeof type === "string") return type === "dynamic";
  const inner = (): readonly WireType[] => ("object" in type ? Object.values(type.object) : Object.values(type).flat());
  const found = dynamicTypes.get(type) ?? inner().some(hasDynamic);
  dynamicTypes.set(type, found);
  return found;
}

function typeAt(type: Exclude<WireType, string>, key: string | number): WireType | undefined {
  if ("object" in type) return type.object[key];
  if ("tuple" in type) return type.tuple[Number(key)];
  return "list" in type ? type.list : "set" in type ? type.set : type.map;
}

/** Copies the value, with `convert` applied to each part whose type is dynamic. */
function mapDynamic(type: WireType, value: Value, convert: (value: Value) => Value): Value {
  if (value === null || !hasDynamic(type)) return value;
  if (typeof type === "string") return convert(value);
  if (typeof value !== "object" || isUnknown(value) || value instanceof BigDecimal) return value;
  const part = (item: Value, key: string | number): Value => mapDynamic(typeAt(type, key) ?? "string", item, convert);
  if (Array.isArray(value)) return value.map(part);
  return Object.fromEntries(Object.entries(value as ObjectValue).map(([key, item]) => [key, part(item, key)]));
}

export const withTypes = <T extends Value>(type: WireType, value: T): T =>
  mapDynamic(type, value, (bare) => {
    const actual = typeOfValue(bare);
    return actual === "dynamic" ? bare : { type: jsonType(actual) as Value, value: withTypes(actual, bare) };
  }) as T;

/** `withTypes` for a configuration. Terraform knows the type of a reference that has no value yet; those of mappings are strings. */
export const configWithTypes = (type: WireType, config: ObjectValue): ObjectValue =>
  withTypes(type, mapDynamic(type, config, unknownAsString) as ObjectValue);

function unknownAsString(value: Value): Value {
  if (isUnknown(value)) return remember("string", new Unknown(value.refinement));
  if (value === null || typeof value !== "object" || value instanceof BigDecimal) return value;
  if (Array.isArray(value)) return value.map(unknownAsString);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, unknownAsString(item)]));
}

export const withoutTypes = <T extends Value>(type: WireType, value: T): T =>
  mapDynamic(type, value, (pair) => {
    if (!isTypedValue(pair)) return pair;
    const actual = fromJsonType(pair.type);
    return remember(actual, copyOf(withoutTypes(actual, pair.value)));
  }) as T;

/** The type is recorded on the value itself, which others may hold too. */
function copyOf(value: Value): Value {
  if (value === null || typeof value !== "object" || value instanceof BigDecimal) return value;
  if (isUnknown(value)) return new Unknown(value.refinement);
  return Array.isArray(value) ? [...value] : { ...(value as ObjectValue) };
}

/** Whether a value has the form in which a dynamic attribute is stored. */
export const isTypedValue = (value: Value): value is { readonly type: Value; readonly value: Value } =>
  typeof value === "object" && value !== null && Object.keys(value).sort().join() === "type,value";
