// Decodes a resource's values by their declarations. Null and unknown both count as unset, so a plan that must tell them apart, or that
// compares a configured value with the prior one, looks at the values themselves.
//
// | Unset                           | Decodes to                                     |
// |---------------------------------|------------------------------------------------|
// | with `default` or `fallback`    | that                                           |
// | list or map                     | an empty one; unset elements are left out      |
// | required                        | "", 0, false or the first choice; only in plans |
// | any other                       | null                                           |
import type { Attribute, Attributes, AttributeType } from "./schema.js";
import type { Decoded, DecodedValue, ValueOf, Values } from "./typed.js";
import { BigDecimal, isObject, known, type ObjectValue, type Value } from "./value.js";

const zeros = { string: "", number: 0, bool: false, dynamic: null } as const;

type Decode = (value: Value) => Value;

const listOf = (value: Value, each: Decode): Value => (Array.isArray(value) ? value.filter((item) => known(item) !== null).map(each) : []);

const mapOf = (value: Value, each: Decode): Value =>
  Object.fromEntries(
    Object.entries(isObject(value) ? value : {}).flatMap(([key, item]) => (known(item) === null ? [] : [[key, each(item)]])),
  );

function ofType(type: AttributeType, value: Value): Value {
  if (typeof type === "string") return value instanceof BigDecimal ? Number(value.text) : value;
  if ("map" in type) return mapOf(value, (item) => ofType(type.map, item));
  if ("object" in type) return value;
  return listOf(value, (item) => ofType("list" in type ? type.list : type.set, item));
}

function ofAttribute(attribute: Attribute, given: Value | undefined): Value {
  const value = known(given) ?? attribute.default ?? attribute.fallback ?? null;
  if (attribute.nested) {
    const { mode, attributes } = attribute.nested;
    const each: Decode = (item) => ofObject(attributes, isObject(item) ? item : {});
    if (mode === "single") return value === null && !attribute.required ? null : each(value);
    return mode === "map" ? mapOf(value, each) : listOf(value, each);
  }
  const { type, required, choices } = attribute;
  return value === null && required && typeof type === "string" ? (choices?.[0] ?? zeros[type]) : ofType(type, value);
}

function ofObject(attributes: Attributes, value: ObjectValue): ObjectValue {
  const decoded: Record<string, Value> = {};
  for (const [name, attribute] of Object.entries(attributes)) decoded[name] = ofAttribute(attribute, value[name]);
  return decoded;
}

export const decodeValue = <D extends Attribute>(attribute: D, value: NoInfer<ValueOf<D>>): DecodedValue<D> =>
  ofAttribute(attribute, value as Value) as DecodedValue<D>;

/** The function decodes each object once, so code can call it wherever it needs an attribute. */
export function decoder<A extends Attributes>(attributes: A): (value: Values<A>) => Decoded<A> {
  const decoded = new WeakMap<object, ObjectValue>();
  return (value) => {
    if (!decoded.has(value)) decoded.set(value, ofObject(attributes, value as ObjectValue));
    return decoded.get(value) as Decoded<A>;
  };
}

/** The named attributes, such as those that a plan takes over from the prior state. */
export const pick = <V extends ObjectValue, Name extends keyof V>(value: V, names: readonly Name[]): Pick<V, Name> =>
  Object.fromEntries(names.map((name) => [name, value[name] ?? null])) as Pick<V, Name>;

/** Values with every attribute null. */
export const unset = <A extends Attributes>(attributes: A): Values<A> =>
  Object.fromEntries(Object.keys(attributes).map((name) => [name, null])) as Values<A>;

export const namesOf = <A extends object>(attributes: A): readonly (keyof A & string)[] => Object.keys(attributes) as (keyof A & string)[];

/** The declarations of the named attributes. */
export const only = <A extends Attributes, Name extends keyof A>(attributes: A, names: readonly Name[]): Pick<A, Name> =>
  Object.fromEntries(names.map((name) => [name, attributes[name]])) as Pick<A, Name>;
