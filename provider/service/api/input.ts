// Validates the path, the query and the body of a request against its route.

import { type TObject, type TSchema, Type } from "@sinclair/typebox";
import { Ajv, type ValidateFunction } from "ajv";
import { withoutRounding } from "../../base/exact-json.js";
import { invalid, Refusal } from "../core/errors.js";
import { checkText } from "../core/json.js";
import { schemaProblem } from "../core/schema-problem.js";
import { ApiRefusal } from "./errors.js";
import { type AnyRoute, pathParams } from "./route.js";

const isDate = (text: string): boolean =>
  /^(?!0000)\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text)) && new Date(text).toISOString().startsWith(text);

const formats = {
  date: isDate,
  "date-time": (text: string) =>
    isDate(text.slice(0, 10)) && /^.{10}T\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/i.test(text) && !Number.isNaN(Date.parse(text)),
  uuid: /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i,
};
const ajv = new Ajv({ verbose: true, strict: false, formats });
const validators = new WeakMap<object, ValidateFunction>();

/** `schema` is compiled at the first request that needs it. */
function checked(value: unknown, key: object, schema: () => TSchema): unknown {
  const validate = validators.get(key) ?? ajv.compile(schema());
  validators.set(key, validate);
  const [error] = validate(value) ? [] : (validate.errors ?? []);
  if (error) throw new Refusal("invalid-parameter", schemaProblem(error));
  checkText(value);
  return value;
}

export const paramsOf = (route: AnyRoute, params: Readonly<Record<string, string>>): unknown =>
  checked(params, route, () => Type.Object(pathParams(route)));

/** A value of the wrong form stays text, which validation then reports. */
function fromText(values: readonly string[], schema: TSchema | undefined): unknown {
  const [first = ""] = values;
  if (schema?.type === "array" || values.length > 1) return values;
  if (schema?.type === "integer" && /^-?\d{1,15}$/.test(first)) return Number(first);
  return schema?.type === "boolean" && /^(true|false)$/i.test(first) ? first.toLowerCase() === "true" : first;
}

export function queryOf(schema: TObject | undefined, search: URLSearchParams): unknown {
  if (!schema) return undefined;
  const entries = [...new Set(search.keys())].map((name) => [name, fromText(search.getAll(name), schema.properties[name])]);
  return checked(Object.fromEntries(entries), schema, () => schema);
}

const deepest = 32;

function checkDepth(value: unknown, depth = 0): void {
  if (typeof value !== "object" || value === null) return;
  if (depth === deepest) throw invalid("The body", `is nested more than ${deepest} levels deep.`);
  for (const item of Object.values(value)) checkDepth(item, depth + 1);
}

export function bodyOf(schema: TSchema | undefined, type: string | undefined, bytes: Uint8Array): unknown {
  if (!schema) return undefined;
  if (bytes.length === 0) throw invalid("The body", "is missing. Send a JSON object.");
  if (!/^application\/json\s*(;|$)/i.test(type ?? ""))
    throw new ApiRefusal(415, "unsupported-media-type", "Send the body with the header Content-Type: application/json.");
  let value: unknown;
  try {
    value = JSON.parse(withoutRounding(new TextDecoder("utf-8", { fatal: true }).decode(bytes)));
  } catch {
    throw invalid("The body", "is not valid JSON in UTF-8.");
  }
  checkDepth(value);
  return checked(value, schema, () => schema);
}
