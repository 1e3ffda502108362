// Resolves references between resources, which the constructs would emit as Terraform expressions.
import type { Arg, Args } from "../../constructs/iaas/resource.js";
import { isRaw, isRef, isText, type Part } from "../../constructs/iaas/resource.js";
import { decimalText } from "../terraform/framework/decimal.js";
import { BigDecimal, isUnknown, type ObjectValue, type Unknown, unknown, type Value } from "../terraform/framework/value.js";
import { isTypedValue } from "../terraform/shim/dynamic-values.js";
import { type Evaluate, evaluateAtPlan } from "./expression.js";

/** Returns a resource's attributes, `unknown` if none are known yet, or undefined if there is no such resource. */
export type LookUp = (resource: string) => ObjectValue | Unknown | undefined;

export const resolveArgs = (args: Args, lookUp: LookUp, evaluate: Evaluate = evaluateAtPlan): Readonly<Record<string, Value>> =>
  Object.fromEntries(Object.entries(args).map(([name, arg]) => [name, resolve(arg, lookUp, evaluate)]));

export function resolve(arg: Arg, lookUp: LookUp, evaluate: Evaluate = evaluateAtPlan): Value {
  if (isText(arg)) return joined(arg.parts.map((part) => partOf(part, lookUp, evaluate)));
  if (isRef(arg)) {
    const found = lookUp(arg.resource);
    if (found === undefined) throw new TypeError(`reference to undeclared resource ${arg.resource}`);
    return attributeAt(found, arg.attribute);
  }
  if (arg === null || typeof arg !== "object") return arg;
  if (Array.isArray(arg)) return arg.map((item: Arg) => resolve(item, lookUp, evaluate));
  return resolveArgs(arg as Args, lookUp, evaluate);
}

const partOf = (part: Part, lookUp: LookUp, evaluate: Evaluate): Value =>
  typeof part === "string" ? part : isRaw(part) ? evaluate(part.raw) : resolve(part, lookUp, evaluate);

/** A template is unknown if any part of it is. */
function joined(parts: readonly Value[]): Value {
  if (parts.some(isUnknown)) return unknown;
  return parts
    .map((part) => {
      if (typeof part === "number" || part instanceof BigDecimal) return decimalText(part);
      if (typeof part === "string" || typeof part === "boolean") return String(part);
      throw new TypeError("a template part is not a string, number or boolean");
    })
    .join("");
}

/**
 * Reads "id", "network.0.fixed_ip", "network[0].fixed_ip" or "network.*.ip[0]", or a key with that literal name. Unknown values propagate.
 */
export function attributeAt(value: ObjectValue | Unknown, attribute: string): Value {
  if (!isUnknown(value) && Object.hasOwn(value, attribute)) return value[attribute] ?? null;
  const path = attribute.replace(/\[(\d+)\]/g, ".$1").split(".");
  return valueAt(value, path);
}

function valueAt(value: Value, path: readonly string[]): Value {
  const [part, ...rest] = path;
  if (part === undefined) return value;
  if (isUnknown(value)) return unknown;
  if (value === null || typeof value !== "object") return null;
  if (isTypedValue(value) && !Object.hasOwn(value, part)) return valueAt(value.value, path);
  if (part !== "*") return valueAt((value as Readonly<Record<string, Value>>)[part] ?? null, rest);
  // Terraform's legacy splat: following names apply to each element, and an index applies to the resulting list.
  const end = rest.findIndex((next) => /^\d+$/.test(next));
  const [each, after] = end < 0 ? [rest, []] : [rest.slice(0, end), rest.slice(end)];
  return valueAt(
    (Object.values(value) as readonly Value[]).map((item) => valueAt(item, each)),
    after,
  );
}
