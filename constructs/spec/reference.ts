// References: values that Terraform resolves later. In a spec a reference is a mark inside a string, also where the field is a number or
// a boolean, so it passes through templates, lists and JSON to the resources' arguments. constructs/cdktf/render.ts turns it into an
// expression.
import { randomUUID } from "node:crypto";

/** A "list" mark is an item that stands for any number of items. A "map" mark is a key that stands for any number of entries. */
export type Shape = "value" | "list" | "map";

export type Reference =
  /** A CDKTF token, or the path of an unknown HCL value. */
  | { readonly handle: string }
  /** A Terraform expression: `operands[n]` goes between `source[n]` and `source[n + 1]`. */
  | { readonly source: readonly string[]; readonly operands: readonly unknown[] };

/** Two Unicode noncharacters and a random word, so that no user's text is taken for a mark. Marks never leave the process. */
const open = `\uFDD0${randomUUID().slice(0, 8)}`;
const close = "\uFDD1";
const marks = new RegExp(`(${open}[^${close}]*${close})`);

export const markOf = (reference: Reference, shape: Shape = "value"): string =>
  `${open}${shape}.${Buffer.from(JSON.stringify(reference)).toString("base64url")}${close}`;

/** The reference of a string that is exactly one mark; null for any other value. */
export function referenceOf(value: unknown): (Reference & { readonly shape: Shape }) | null {
  if (typeof value !== "string" || !value.startsWith(open) || value.indexOf(close) !== value.length - 1) return null;
  const [shape, payload = ""] = value.slice(open.length, -1).split(".");
  return { ...(JSON.parse(Buffer.from(payload, "base64url").toString()) as Reference), shape: shape as Shape };
}

/** A string's marks and the texts between them. */
export const piecesOf = (text: string): readonly string[] => text.split(marks).filter((piece) => piece !== "");

/**
 * Whether a value is a string with a part that is not known yet: a CDKTF token, or an HCL value that is unknown at plan time. Do not
 * normalize such a string or judge its content. The provider does that when it has the value.
 */
export const hasReference = (value: unknown): boolean => typeof value === "string" && value.includes(open);

/** Whether there is a reference anywhere in a value. */
export const holdsReference = (value: unknown): boolean =>
  typeof value === "object" && value !== null
    ? Object.entries(value).some(([key, item]) => hasReference(key) || holdsReference(item))
    : hasReference(value);

export const isListMark = (value: unknown): boolean => typeof value === "string" && value.startsWith(`${open}list.`);
export const isMapMark = (value: unknown): boolean => typeof value === "string" && value.startsWith(`${open}map.`);

/** Whether the value itself is computed by Terraform: a string with a mark, or a list or map with a member that stands for many. */
export function isReference(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return hasReference(value);
  return Array.isArray(value) ? value.some(isListMark) : Object.keys(value).some(isMapMark);
}

/** A value that Terraform computes from references: computed`cidrhost(${range}, ${10})`. `T` is the type of the field that it stands in. */
export const computed = <T = string>(source: TemplateStringsArray, ...operands: readonly unknown[]): T =>
  markOf({ source: source.raw, operands }) as T;

/** Like `computed`, for a list. */
export const computedList = (source: TemplateStringsArray, ...operands: readonly unknown[]): readonly string[] => [
  markOf({ source: source.raw, operands }, "list"),
];

export const asText = (value: number): string => (hasReference(value) ? computed`tostring(${value})` : String(value));

/** Sorted and without duplicates, by Terraform if the list has references. */
export const sortedSet = (items: readonly string[]): readonly string[] =>
  holdsReference(items) ? computedList`sort(distinct(${items}))` : [...new Set(items)].sort();

/** The JSON of a value, with sorted keys. Terraform's jsonencode() escapes three characters that JSON.stringify() does not. */
export const computedJson = (value: unknown): string =>
  computed`replace(replace(replace(jsonencode(${value}), "\\u003c", "<"), "\\u003e", ">"), "\\u0026", "&")`;
