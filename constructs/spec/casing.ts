// Converts between the schema's snake_case and TypeScript's camelCase. Only field names are converted: labels, flags and node group names
// stay as the user wrote them.
import { fieldNames, mapNames, rewriteFields } from "./field-names.js";
import { isRecord } from "./json.js";
import type { Problem } from "./problem.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "./schema.js";

const camelOf = (name: string): string => name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());

/** How fromCamel() renames a field that was written in snake_case, so that parse() does not know it. */
const snakeCaseMark = /^(\w+) \(write (\w+)\)$/;

/** Converts camelCase field names to snake_case. Unknown names stay, so that parse() rejects them. */
export function fromCamel(value: unknown, node: SchemaNode = clusterSchema): unknown {
  if (Array.isArray(value)) return value.map((item) => (node.items ? fromCamel(item, follow(node.items)) : item));
  if (!isRecord(value)) return value;
  if (isMap(node)) return mapEntries(value, (key, item) => [key, fromCamel(item, memberOf(node, key))]);
  const names = new Map(Object.keys(node.properties ?? {}).map((name) => [camelOf(name), name]));
  return mapEntries(value, (key, item) => {
    const name = names.get(key);
    if (name !== undefined) return [name, fromCamel(item, memberOf(node, name))];
    // Reject snake_case here: accepting two spellings of one field would hide typos.
    return [key.includes("_") && node.properties && Object.hasOwn(node.properties, key) ? `${key} (write ${camelOf(key)})` : key, item];
  });
}

/** Converts snake_case field names to camelCase. */
export function toCamel(value: unknown, node: SchemaNode = clusterSchema): unknown {
  if (Array.isArray(value)) return value.map((item) => (node.items ? toCamel(item, follow(node.items)) : item));
  if (!isRecord(value)) return value;
  const own = (key: string): boolean => !isMap(node) && Object.hasOwn(node.properties ?? {}, key);
  return mapEntries(value, (key, item) => [own(key) ? camelOf(key) : key, toCamel(item, memberOf(node, key) ?? {})]);
}

/** Converts the field names in a problem's path and text to camelCase. The user's own keys and values stay as they are. */
export function inCamel(problem: Problem): Problem {
  let node: SchemaNode | undefined = clusterSchema;
  const own = new Set<unknown>([problem.got].flat());
  const path = problem.path.map((part) => {
    const here: SchemaNode | undefined = node;
    node = here && memberOf(here, part);
    if (here !== undefined && isMap(here)) own.add(part);
    return typeof part === "string" && Object.hasOwn(here?.properties ?? {}, part) ? camelOf(part) : part;
  });
  const isField = (part: string, before = ""): boolean => fieldNames.has(part) && !mapNames.has(before);
  const worded = rewriteFields(problem, (parts) =>
    own.has(parts.join(".")) ? parts.join(".") : parts.map((part, n) => (isField(part, parts[n - 1]) ? camelOf(part) : part)).join("."),
  );
  const got = node !== undefined && problem.got !== undefined ? { got: toCamel(problem.got, node) } : {};
  const [, snake, camel] = (problem.code === "field.unknown" && snakeCaseMark.exec(String(path.at(-1)))) || [];
  return { ...worded, ...got, ...(snake === undefined ? { path } : { path: [...path.slice(0, -1), snake], fix: `write ${camel}` }) };
}

const mapEntries = (value: Readonly<Record<string, unknown>>, change: (key: string, item: unknown) => readonly [string, unknown]) =>
  Object.fromEntries(Object.entries(value).map(([key, item]) => change(key, item)));
