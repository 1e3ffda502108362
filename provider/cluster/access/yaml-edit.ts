// Edits YAML or JSON as text. kubectl reads YAML 1.1, so parsing and printing a whole file would change values ("off", 0755) and
// drop comments. Bytes outside an edit stay, and each edit is verified by parsing its result.

import { isDeepStrictEqual } from "node:util";
import { isCollection, isMap, isNode, isPair, isScalar, isSeq, type YAMLMap, type YAMLSeq } from "yaml";
import { exactJson, parseExactJson } from "../../base/exact-json.js";
import { yamlSafeJson } from "../../base/json-text.js";
import { UserError } from "../../base/user-error.js";
import { InvalidDocument } from "../../base/yaml/error.js";
import { charactersOf, readFirstDocument } from "../../base/yaml/read.js";
import { yamlText } from "./yaml-text.js";

export type Path = readonly (string | number)[];
export type Mapping = Readonly<Record<string, unknown>>;

export interface ParsedYaml {
  readonly text: string;
  /** Of the first document, the only one that kubectl reads. */
  readonly root: unknown;
  readonly data: unknown;
}

export const isMapping = (value: unknown): value is Mapping => typeof value === "object" && value !== null && !Array.isArray(value);

export const valueAt = (data: unknown, path: Path): unknown =>
  path.reduce((value, key) => (typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined), data);

export function parseYaml(text: string): ParsedYaml {
  // line breaks in YAML 1.1, but not for this parser
  if (/\r(?!\n)|[\u0085\u2028\u2029]/.test(text)) throw new UserError("it has line breaks other than LF and CRLF. Replace them with LF.");
  // kubectl takes it for part of a key or skips the character after it; this parser drops it
  if (/^\ufeff/m.test(text)) throw new UserError("it has a second byte order mark. Remove that mark.");
  try {
    const { root, data } = readFirstDocument(text, charactersOf("kubeconfig"));
    // An alias becomes a copy, so that an edit changes one place.
    return { text, root, data: parseExactJson(exactJson(data)) };
  } catch (cause) {
    throw cause instanceof InvalidDocument ? new UserError(`${cause.message}. Correct that line.`) : cause;
  }
}

function startOf(node: unknown): number {
  if (isPair(node)) return startOf(node.key);
  return isNode(node) ? (node.range?.[0] ?? 0) : 0;
}

/** Before trailing comments and the last line break. */
function endOf(text: string, node: unknown): number {
  if (isPair(node)) return endOf(text, node.value ?? node.key);
  if (isCollection(node) && !node.flow) return endOf(text, node.items.at(-1));
  const end = isNode(node) ? (node.range?.[1] ?? 0) : 0;
  return end - (/\r?\n$/.exec(text.slice(Math.max(end - 2, 0), end))?.[0].length ?? 0);
}

/** In kubectl, a block scalar at the very end of a file gains a line break when text follows it. This parser assumes one anyway. */
function endsInBlockScalar(text: string, node: unknown): boolean {
  if (isPair(node)) return endsInBlockScalar(text, node.value);
  if (isCollection(node)) return endsInBlockScalar(text, node.items.at(-1));
  return isScalar(node) && node.type?.startsWith("BLOCK") === true && node.range?.[1] === text.length && !text.endsWith("\n");
}

const lineStart = (text: string, at: number): number => text.slice(0, at).lastIndexOf("\n") + 1;
const lineEnd = (text: string, at: number): number => at + text.slice(at).search(/\r?\n|$/);

function splice(text: string, from: number, to: number, inserted: string): string {
  const gap = text[to] === "#" ? " " : "";
  return text.slice(0, from) + inserted.replaceAll("\n", text.includes("\r\n") ? "\r\n" : "\n") + gap + text.slice(to);
}

const blockText = (value: unknown): string => yamlText(value).trimEnd();

/** The text that sets `key` in `parent`; undefined removes it. */
function edited({ text, root }: ParsedYaml, parent: YAMLMap | YAMLSeq, key: string | number, value: unknown): string {
  const items: readonly unknown[] = parent.items;
  const index = items.findIndex((item) => isPair(item) && isScalar(item.key) && item.key.value === key);
  const old = items[index];
  const last = items.at(-1);
  const neighbour = startOf(old ?? last ?? parent);
  const indent = parent.flow
    ? (/^[ \t]*/.exec(text.slice(lineStart(text, neighbour)))?.[0] ?? "")
    : " ".repeat(startOf(parent) - lineStart(text, startOf(parent)));
  if (value === undefined) {
    if (!parent.flow)
      return splice(text, lineEnd(text, lineStart(text, lineStart(text, neighbour) - 1)), lineEnd(text, endOf(text, old)), "");
    if (old !== last) return splice(text, neighbour, startOf(items[index + 1]), "");
    return splice(text, index > 0 ? endOf(text, items[index - 1]) : neighbour, endOf(text, old), "");
  }
  // A file in JSON stays JSON, for other tools that read it.
  const pretty = isMap(root) && root.flow === true && text.trim().includes("\n");
  const json = (isMap(parent) ? `${JSON.stringify(key)}: ` : "") + JSON.stringify(value, null, pretty ? 2 : 0);
  const item = (parent.flow ? yamlSafeJson(json) : blockText(isMap(parent) ? { [key]: value } : [value])).replaceAll("\n", `\n${indent}`);
  if (old !== undefined) return splice(text, neighbour, endOf(text, old), item);
  if (last === undefined) return splice(text, neighbour + 1, neighbour + 1, item);
  if (endsInBlockScalar(text, last))
    throw new UserError("it ends in a block scalar (| or >) without a line break, so appending could change that value. Add a line break.");
  const at = parent.flow ? endOf(text, last) : lineEnd(text, endOf(text, last));
  return splice(text, at, at, (parent.flow ? `,${pretty ? `\n${indent}` : " "}` : `\n${indent}`) + item);
}

const uneditable = (path: Path): UserError =>
  new UserError(
    `${path.join(".") || "its first document"} cannot be edited without changing other values, for example through a YAML anchor or merge key. Rewrite that part as plain YAML.`,
  );

function verified(text: string, expected: unknown, path: Path): ParsedYaml {
  try {
    const parsed = parseYaml(text);
    if (isDeepStrictEqual(parsed.data, expected)) return parsed;
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
  }
  throw uneditable(path);
}

/** Gives content to a file that is empty or has only comments. */
export function initialize({ text }: ParsedYaml, value: Mapping): ParsedYaml {
  const separator = text === "" || text.endsWith("\n") ? "" : "\n";
  return verified(splice(text, text.length, text.length, `${separator}${blockText(value)}\n`), value, []);
}

/** Sets a key of a mapping, removes it (undefined), or appends to a list (the key is the list's length). */
export function setValue(yaml: ParsedYaml, parentPath: Path, key: string | number, value: unknown): ParsedYaml {
  const path = [...parentPath, key];
  if (isDeepStrictEqual(valueAt(yaml.data, path), value)) return yaml;
  const parent = parentPath.reduce((node, step) => (isCollection(node) ? node.get(step, true) : undefined), yaml.root);
  if (!isMap(parent) && !isSeq(parent)) throw uneditable(path);
  // kubectl lets a merge key override the keys before it; this parser does not.
  if (isMap(parent) && parent.items.some((pair) => isScalar(pair.key) && pair.key.source === "<<")) throw uneditable(path);
  const expected = structuredClone(yaml.data);
  const holder = valueAt(expected, parentPath) as object;
  if (value === undefined) Reflect.deleteProperty(holder, key);
  else Reflect.set(holder, key, value);
  return verified(edited(yaml, parent, key, value), expected, path);
}

/** Changes only the leaves that differ, so that comments between them stay. */
export function updateValue(yaml: ParsedYaml, parentPath: Path, key: string, value: unknown): ParsedYaml {
  const path = [...parentPath, key];
  const old = valueAt(yaml.data, path);
  if (Array.isArray(old) && Array.isArray(value) && old.length > 0 && isDeepStrictEqual(old, value.slice(0, old.length)))
    return value.slice(old.length).reduce<ParsedYaml>((current, item, n) => setValue(current, path, old.length + n, item), yaml);
  if (!isMapping(old) || !isMapping(value)) return setValue(yaml, parentPath, key, value);
  // Additions first: a block mapping cannot be empty.
  const keys = new Set([...Object.keys(value), ...Object.keys(old)]);
  return [...keys].reduce((current, inner) => updateValue(current, path, inner, value[inner]), yaml);
}
