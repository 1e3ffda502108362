// Builds an operation's input from path, query and body, and validates it against the model.

import { Ajv, type ValidateFunction } from "ajv";
import { withoutRounding } from "../../base/exact-json.js";
import type { Json } from "../../base/json.js";
import { invalid, Refusal } from "../core/errors.js";
import { checkText } from "../core/json.js";
import { schemaProblem } from "../core/schema-problem.js";
import { type Inputs, routes, type Schema } from "./gen/eks.js";
import type { RawRequest } from "./signature.js";

const ajv = new Ajv({ verbose: true, strict: false });
const validators = new Map<string, ValidateFunction>();

/** A value of the wrong form stays text, which validation then reports. */
function fromQuery(values: readonly string[], { type }: Schema): unknown {
  const [first = ""] = values;
  if (type === "array") return values;
  if (type === "integer" && /^-?\d{1,9}$/.test(first)) return Number(first);
  return type === "boolean" && /^(true|false)$/i.test(first) ? first.toLowerCase() === "true" : first;
}

/** In AWS's JSON protocol, null means "not set". */
const withoutNull = (_key: string, value: unknown): unknown => value ?? undefined;

function fromBody(body: Uint8Array): Json {
  if (body.length === 0) return {};
  let value: unknown;
  try {
    value = JSON.parse(withoutRounding(new TextDecoder("utf-8", { fatal: true }).decode(body)), withoutNull);
  } catch {
    throw invalid("The body", "is not valid JSON in UTF-8.");
  }
  if (typeof value !== "object" || Array.isArray(value)) throw invalid("The body", "must be a JSON object.");
  return value as Json;
}

export function inputOf(operation: keyof Inputs, { query, body }: RawRequest, inPath: Readonly<Record<string, string>>): Json {
  const route = routes[operation];
  const inQuery = route.query
    .filter((name) => query.has(name))
    .map((name) => [name, fromQuery(query.getAll(name), route.input.properties?.[name] ?? { type: "string" })]);
  const input = { ...fromBody(body), ...Object.fromEntries(inQuery), ...inPath };
  const validate = validators.get(operation) ?? ajv.compile(route.input);
  validators.set(operation, validate);
  const [error] = validate(input) ? [] : (validate.errors ?? []);
  if (error) throw new Refusal("invalid-parameter", schemaProblem(error));
  checkText(input);
  return input;
}
