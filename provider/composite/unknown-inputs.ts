// Inputs of a managed resource that are known only after apply. Terraform plans again during the apply, when it has them, so the first
// plan only validates what it can see.
import { whyKnown } from "../../constructs/spec/known-fields.js";
import { parse } from "../../constructs/spec/parse.js";
import type { Problem } from "../../constructs/spec/problem.js";
import { markOf } from "../../constructs/spec/reference.js";
import { clusterSchema, isMap, memberOf, type SchemaNode } from "../../constructs/spec/schema.js";
import type { Json } from "../base/json.js";
import { type Diagnostic, error, warning } from "../terraform/framework/diagnostic.js";
import { isUnknown } from "../terraform/framework/value.js";
import { type ParseResult, parseSpec } from "./input.js";

type Path = Problem["path"];

const nodeAt = (path: Path): SchemaNode => path.reduce((node: SchemaNode, key) => memberOf(node, key) ?? {}, clusterSchema);

/** The type of a list's or map's members, or the node's own. */
const isOfObjects = (node: SchemaNode): boolean => (memberOf(node, node.type === "array" ? 0 : "") ?? node).type === "object";

/** What stands in a spec for the unknown value of a field: a reference of the field's shape, or an object's required fields. */
export function markAt(path: Path): unknown {
  const node = nodeAt(path);
  const handle = path.join(".");
  if (node.type === "array") return isOfObjects(node) ? [] : [markOf({ handle }, "list")];
  if (isMap(node)) return isOfObjects(node) ? {} : { [markOf({ handle }, "map")]: markOf({ handle }, "map") };
  if (node.type !== "object") return markOf({ handle });
  return Object.fromEntries((node.required ?? []).map((name) => [name, markAt([...path, name])]));
}

export interface PartlyKnown {
  /** With a reference for each unknown value. */
  readonly input: Json;
  readonly unknowns: readonly Path[];
}

export function partlyKnown(given: Json): PartlyKnown {
  const unknowns: Path[] = [];
  const walk = (value: unknown, path: Path): unknown => {
    if (isUnknown(value)) {
      unknowns.push(path);
      return markAt(path);
    }
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.map((item, n) => walk(item, [...path, n]));
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, walk(item, [...path, key])]));
  };
  return { input: walk(given, []) as Json, unknowns };
}

export const mustBeKnown = (field: string, why: string, attribute: string): Diagnostic =>
  error(
    "input-unknown",
    "Value must be known at plan time",
    `${field} is known only after apply, but the plan needs it, because ${why}. Use a literal or a variable, or first apply the resource that it comes from with -target.`,
    [attribute],
  );

/** Errors for the unknown values that decide the number or names of objects. `skip`: the length of the resource's path in the spec. */
export const refusedUnknowns = ({ input, unknowns }: PartlyKnown, skip = 0): readonly Diagnostic[] =>
  unknowns.flatMap((path) => {
    const why = whyKnown(path, input, "managed");
    return why === null ? [] : [mustBeKnown(path.slice(skip).join("."), why, String(path[skip]))];
  });

/** Whether a problem may be due to the unknown content of an object. */
export const isInUnknownObject = ({ path }: Problem, { unknowns }: PartlyKnown): boolean =>
  unknowns.some((one) => isOfObjects(nodeAt(one)) && one.every((part, n) => path[n] === part));

/** Like `parseSpec`, with only the problems that are certain. There may be neither a spec nor a problem. */
export function parsePartly(partly: PartlyKnown): ParseResult {
  const { input, unknowns } = partly;
  // The cloud's checks map the spec to resources, which needs what the constructs need.
  const canMap = unknowns.every((path) => !isOfObjects(nodeAt(path)) && whyKnown(path, input, "constructs") === null);
  const parsed = canMap ? parseSpec(input) : parse(input);
  return parsed.spec ? parsed : { problems: parsed.problems.filter((problem) => !isInUnknownObject(problem, partly)) };
}

/** For an existing cluster or node group. */
export const incompletePlanWarning = (what: string, fields: readonly string[]): Diagnostic =>
  warning(
    "plan-incomplete",
    "Changes are known only after apply",
    `${what}: the plan cannot list the changes, because these values are known only after apply: ${fields.slice(0, 10).join(", ")}${fields.length > 10 ? ", …" : ""}. ` +
      "The apply replaces machines in a rolling update if their settings turn out to differ, and stops without a change if an immutable setting does. " +
      "To see the changes first, apply the resources that the values come from with -target.",
  );
