// Conforms data to a schema: missing attributes become null, and attributes that the schema no longer has are dropped.
import type { Attribute } from "../terraform/framework/schema.js";
import { BigDecimal, isUnknown, type ObjectValue, type Value } from "../terraform/framework/value.js";

type Attributes = Readonly<Record<string, Attribute>>;

export const conformToSchema = (attributes: Attributes, given: Readonly<Record<string, Value>>): ObjectValue =>
  Object.fromEntries(Object.entries(attributes).map(([name, attribute]) => [name, conformValue(attribute, given[name] ?? null)]));

function conformValue(attribute: Attribute, value: Value): Value {
  if (!attribute.nested || value === null || isUnknown(value)) return value;
  const { mode, attributes } = attribute.nested;
  const one = (item: Value): Value => (isPlain(item) ? conformToSchema(attributes, item) : item);
  if (mode === "single") return one(value);
  if (Array.isArray(value)) return value.map((item: Value) => one(item));
  return isPlain(value) ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, one(item)])) : value;
}

const isPlain = (value: Value): value is ObjectValue =>
  value !== null && typeof value === "object" && !Array.isArray(value) && !isUnknown(value) && !(value instanceof BigDecimal);
