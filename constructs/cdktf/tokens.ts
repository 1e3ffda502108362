// Converts the CDKTF tokens in a cluster's properties to the spec's references, and refuses those in fields that must be known.

import { Token, Tokenization } from "cdktf";
import { fromCamel } from "../spec/casing.js";
import type { Json } from "../spec/json.js";
import { whyKnown } from "../spec/known-fields.js";
import type { Problem } from "../spec/problem.js";
import { hasReference, isListMark, isMapMark, markOf, referenceOf, type Shape } from "../spec/reference.js";
import { clusterSchema, isMap, memberOf, type SchemaNode } from "../spec/schema.js";
import { secretFields } from "../spec/secrets.js";
import { respelled } from "./respell.js";

type Path = Problem["path"];

const stringToken = String.raw`\$\{TfToken\[[\w:.-]+\]\}`;
/**
 * A token inside a string: CDKTF's escape hatch "${TOKEN.attribute}", a string token, or a number token. Any other "${…}" is text. This
 * is not Tokenization.reverseString(), which splits at every brace and does not see numbers.
 */
const tokenInText = new RegExp(String.raw`\$\{${stringToken}(?:${stringToken}|[^{}])*\}|${stringToken}|-\d\.\d+e\+289`, "g");

const markFor = (token: unknown, shape: Shape): string => markOf({ handle: Token.asString(token) }, shape);
const mapOf = (mark: string): Json => ({ [mark]: mark });

function markedText(text: string): string {
  const list = Token.isUnresolved([text]) ? Tokenization.reverseList([text]) : undefined;
  if (list) return markFor(list, "list");
  return text.replace(tokenInText, (found) => {
    const token = found.startsWith("$") ? found : Tokenization.reverseNumber(Number(found));
    return token === undefined ? found : markFor(token, "value");
  });
}

const isMapToken = (key: string): boolean => Token.isUnresolved({ [key]: "" });

/** A secret with a token is a template as a whole: releases have always passed it on unescaped, and its value must not change. */
const isSecret = (path: Path): boolean => secretFields.some((field) => field.join("").replaceAll("_", "") === path.join("").toLowerCase());

function marked(value: unknown, path: Path): unknown {
  if (typeof value === "string") return Token.isUnresolved(value) && isSecret(path) ? markFor(value, "value") : markedText(value);
  if (typeof value === "number") return Token.isUnresolved(value) ? markFor(Tokenization.reverseNumber(value), "value") : value;
  if (typeof value !== "object" || value === null) return value;
  if (Tokenization.isResolvable(value)) return markFor(value, "value");
  if (Array.isArray(value)) return value.map((item, n) => marked(item, [...path, n]));
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => {
      if (!isMapToken(key)) return [markedText(key), marked(item, [...path, key])];
      const mark = markFor(Tokenization.reverseMap({ [key]: item }), "map");
      return [mark, mark];
    }),
  );
}

/** An untyped token, such as the result of Fn.merge(), gets its shape from the schema. */
function shaped(value: unknown, node: SchemaNode | undefined, path: Path): unknown {
  if (node === undefined) return value;
  const reference = referenceOf(value);
  if (reference?.shape === "value" && "handle" in reference) {
    if (node.type === "array") return [markFor(reference.handle, "list")];
    if (node.type === "object") return mapOf(markFor(reference.handle, "map"));
  }
  if (typeof value === "string" && hasReference(value)) return respelled(value, node, path);
  if (typeof value !== "object" || value === null) return value;
  const member = (item: unknown, key: string | number) =>
    isMapMark(key) || isListMark(item) ? item : shaped(item, memberOf(node, key), [...path, key]);
  if (Array.isArray(value)) return value.map(member);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, member(item, key)]));
}

const refused = (path: Path, message: string, fix: string): readonly Problem[] => [{ code: "value.unknown", path, message, fix }];
const useLiteral = "use a literal, or a value that the CDKTF app computes itself";

function problemsBelow(value: unknown, node: SchemaNode | undefined, path: Path, input: Json): readonly Problem[] {
  // parse() reports a field that does not exist.
  if (node === undefined) return [];
  const mustBeKnown = (fix: string): readonly Problem[] => {
    const why = whyKnown(path, input, "constructs");
    return why === null ? [] : refused(path, `is a token that Terraform resolves later, but must be known at synth, because ${why}`, fix);
  };
  if (hasReference(value)) return mustBeKnown(useLiteral);
  if (typeof value !== "object" || value === null) return [];
  const entries = Object.entries(value).map(([key, item]) => [Array.isArray(value) ? Number(key) : key, item] as const);
  const isWhole = entries.some(([key, item]) => isMapMark(key) || (typeof key === "number" && isListMark(item)));
  const whole = isWhole ? wholeProblems(node, path, entries.length, mustBeKnown, input) : [];
  if (whole.length > 0) return whole;
  return entries.flatMap(([key, item]) => {
    if (isMapMark(key) || isListMark(item)) return [];
    if (!hasReference(key)) return problemsBelow(item, memberOf(node, key), [...path, key], input);
    const why = whyKnown(path, input, "constructs") ?? "two keys could turn out to be the same";
    return refused(path, `has a token as a key, but keys must be known at synth, because ${why}`, "use a literal key");
  });
}

/** Problems of a token that stands for a whole list, map or object. */
function wholeProblems(
  node: SchemaNode,
  path: Path,
  size: number,
  mustBeKnown: (fix: string) => readonly Problem[],
  input: Json,
): readonly Problem[] {
  const isList = node.type === "array";
  const member = memberOf(node, isList ? 0 : "");
  const spellOut = isList ? "list its items; each may be a token, such as Fn.element(list, 0)" : "set its fields; each may be a token";
  const known = mustBeKnown(isList && whyKnown([...path, 0], input, "constructs") !== null ? useLiteral : spellOut);
  if (known.length > 0) return known;
  if (member === undefined || member.type === "object")
    return refused(path, "is a token for whole objects, whose fields the constructs must see to generate arguments from them", spellOut);
  if (isMap(node) && size > 1)
    return refused(path, "mixes a map token with other entries, whose precedence is then undefined", "combine them with Fn.merge()");
  return [];
}

/** The properties in snake_case, with references for tokens. */
export function withReferences(props: Json): { readonly input: Json; readonly problems: readonly Problem[] } {
  const input = shaped(fromCamel(marked(props, [])), clusterSchema, []) as Json;
  return { input, problems: problemsBelow(input, clusterSchema, [], input) };
}
