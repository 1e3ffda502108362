// Keeps the spelling of a value whose field holds text. YAML alone reads the label 0644 as a number, which would arrive as "644" or "420".
import { isRecord, type Json } from "../json.js";

export type Path = readonly (string | number)[];

/** Whether a number or boolean without quotes stands for the text that was typed. */
export type IsText = (path: Path, value: unknown, typed: string) => boolean;

/** `typed` is the same document with every scalar as it was typed. */
export function withTextFields(value: unknown, typed: unknown, isText: IsText, path: Path = []): unknown {
  if (Array.isArray(value)) return value.map((item, n) => withTextFields(item, (typed as readonly unknown[])[n], isText, [...path, n]));
  if (!isRecord(value)) return typeof typed === "string" && typed !== value && isText(path, value, typed) ? typed : value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, withTextFields(item, (typed as Json)[key], isText, [...path, key])]),
  );
}
