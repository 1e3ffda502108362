// The default plan of a resource: defaults, unknown computed values and replacements. It enforces Terraform's rule for all resources: a
// planned value equals the configured or the prior value, unless the attribute is computed and not configured.
import { equalOfType } from "./equal.js";
import type { Attribute, Attributes, Schema } from "./schema.js";
import { attributesType, isComputed, schemaType } from "./types.js";
import { hasUnknown, isUnknown, type ObjectValue, unknown, type Value } from "./value.js";

type Key = string | number | null;

const asObject = (value: Value | undefined): ObjectValue | null =>
  value !== null && value !== undefined && typeof value === "object" && !Array.isArray(value) && !isUnknown(value)
    ? (value as ObjectValue)
    : null;

/** The configuration with defaults filled in and write-only values removed, recursively. */
export function fillDefaults(attributes: Attributes, config: ObjectValue, root: ObjectValue = config): ObjectValue {
  const out: Record<string, Value> = Object.create(null);
  for (const [name, attribute] of Object.entries(attributes)) {
    const given = config[name] ?? null;
    const value = attribute.writeOnly ? null : (given ?? attribute.defaultFor?.(root) ?? attribute.default ?? null);
    out[name] = mapNested(attribute, value, (object) => fillDefaults(attribute.nested?.attributes ?? {}, object, root));
  }
  return out;
}

function mapNested(attribute: Attribute, value: Value, change: (object: ObjectValue, key: Key) => ObjectValue): Value {
  if (value === null || isUnknown(value) || !attribute.nested) return value;
  if (attribute.nested.mode === "single") return change(value as ObjectValue, null);
  if (Array.isArray(value)) return value.map((item, i) => (asObject(item as Value) ? change(item as ObjectValue, i) : (item as Value)));
  const out: Record<string, Value> = Object.create(null);
  for (const [key, item] of Object.entries(value as ObjectValue)) out[key] = asObject(item) ? change(item as ObjectValue, key) : item;
  return out;
}

/** The object at a key of a nested value; null when there is none. */
function partAt(value: Value, key: Key): ObjectValue | null {
  if (key === null) return asObject(value);
  if (value === null || typeof value !== "object" || isUnknown(value) || !Object.hasOwn(value, key)) return null;
  return asObject((value as Record<string | number, Value>)[key]);
}

interface Level {
  readonly config: ObjectValue;
  /** The configuration with its defaults. */
  readonly filled: ObjectValue;
  readonly prior: ObjectValue | null;
}

/**
 * Finds the prior value of a nested object, by key in a map and by index in a list. In a set, it is the first unmatched element that the
 * configuration would leave unchanged.
 */
function counterparts(attribute: Attribute, prior: Value): (level: Omit<Level, "prior">, key: Key) => ObjectValue | null {
  if (attribute.nested?.mode !== "set") return (_, key) => partAt(prior, key);
  const inner = attribute.nested.attributes;
  const type = { object: attributesType(inner) };
  const left = Array.isArray(prior) ? prior.map((item) => asObject(item as Value)) : [];
  return (level) => {
    const at = left.findIndex(
      (candidate) => candidate !== null && equalOfType(type, fillComputed(inner, { ...level, prior: candidate }, false), candidate),
    );
    return at < 0 ? null : (left.splice(at, 1)[0] ?? null);
  };
}

/** Fills computed attributes that are not configured: with the prior value if nothing changed, otherwise with unknown. */
function fillComputed(attributes: Attributes, { config, filled, prior }: Level, changed: boolean): ObjectValue {
  const out: Record<string, Value> = Object.create(null);
  for (const [name, attribute] of Object.entries(attributes)) {
    const given = config[name] ?? null;
    const value = filled[name] ?? null;
    const before = prior?.[name] ?? null;
    if (attribute.computed && value === null) out[name] = prior !== null && !changed ? before : unknown;
    else {
      const counterpart = counterparts(attribute, before);
      out[name] = mapNested(attribute, value, (object, key) => {
        // a nested object that comes from a default has no configuration, so the default takes its place
        const level = { config: partAt(given, key) ?? object, filled: object };
        return fillComputed(attribute.nested?.attributes ?? {}, { ...level, prior: counterpart(level, key) }, changed);
      });
    }
  }
  return out;
}

export function proposePlan(schema: Schema, config: ObjectValue, prior: ObjectValue | null): ObjectValue {
  const filled = fillDefaults(schema.attributes, config);
  if (prior !== null) {
    const unchanged = fillComputed(schema.attributes, { config, filled, prior }, false);
    if (equalOfType(schemaType(schema), unchanged, prior)) return prior;
  }
  return fillComputed(schema.attributes, { config, filled, prior }, true);
}

/** Infers the configuration from a plan: unknown computed attributes are assumed not to be configured. */
function likelyConfig(attributes: Attributes, planned: ObjectValue): ObjectValue {
  const given = ([name, value]: [string, Value]): [string, Value] => {
    const attribute = attributes[name];
    return [name, isUnknown(value) && attribute && isComputed(attribute) ? null : value];
  };
  return Object.fromEntries(Object.entries(planned).map(given));
}

/** The top-level attributes that changed and are marked `change: "replace"`. */
export function replacedBy(
  schema: Schema,
  prior: ObjectValue | null,
  planned: ObjectValue,
  config: ObjectValue = likelyConfig(schema.attributes, planned),
): readonly string[] {
  if (prior === null) return [];
  const filled = fillDefaults(schema.attributes, config);
  const unchanged = fillComputed(schema.attributes, { config, filled, prior }, false);
  const types = attributesType(schema.attributes);
  const differs = (name: string): boolean => {
    const value = planned[name] ?? null;
    // An unknown configured value counts as a change, because Terraform rejects an update that turns into a replacement once the value is
    // known. A value that is unknown only because another attribute changed does not count.
    const decided = hasUnknown(value) ? (unchanged[name] ?? null) : value;
    return !equalOfType(types[name] ?? "dynamic", prior[name] ?? null, decided);
  };
  return Object.keys(schema.attributes).filter((name) => schema.attributes[name]?.change === "replace" && differs(name));
}
