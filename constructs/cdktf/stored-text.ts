// Terraform changes some text when it reads a stack. The spec gets the same changes first, so that validation, warnings and
// `handover` see the text that the provider receives.
import type { Problem } from "../spec/problem.js";
import { hasReference } from "../spec/reference.js";
import { codePointOf } from "../spec/rules/characters.js";

export interface StoredText<T> {
  readonly value: T;
  readonly problems: readonly Problem[];
  readonly warnings: readonly Problem[];
}

/**
 * Unicode's "Prepend" characters. Terraform's JSON parser joins one with the character after it, and so misses a closing quote or a
 * backslash.
 */
const joinsQuote =
  /[\u0600-\u0605\u06dd\u070f\u0890\u0891\u08e2\u0d4e\u{110bd}\u{110cd}\u{111c2}\u{111c3}\u{1193f}\u{11941}\u{11a3a}\u{11a84}-\u{11a89}\u{11d46}\u{11f02}](?=\p{M}*(["\\]|$))/u;

const isPlainObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** The value without leading byte order marks, in Unicode's NFC. No problem quotes a value, because it may be a secret. */
export function asStored<T>(given: T): StoredText<T> {
  const problems: Problem[] = [];
  const warnings: Problem[] = [];
  const text = (written: string, path: Problem["path"]): string => {
    if (hasReference(written)) return written;
    const whole = written.replace(/^\ufeff/, "");
    const stored = whole.replace(/\p{Surrogate}/gu, "\ufffd").normalize("NFC");
    if (stored !== whole) warnings.push(changed(whole, path));
    const char = joinsQuote.exec(stored)?.[0];
    if (char !== undefined) problems.push(unreadable(char, path));
    return stored;
  };
  const walk = (value: unknown, path: Problem["path"]): unknown => {
    if (typeof value === "string") return text(value, path);
    if (Array.isArray(value)) return value.map((item, n) => walk(item, [...path, n]));
    if (!isPlainObject(value)) return value;
    const entries = new Map<string, unknown>();
    for (const [written, item] of Object.entries(value)) {
      const key = text(written, [...path, written]);
      if (entries.has(key)) problems.push(sameKey([...path, written]));
      entries.set(key, walk(item, [...path, written]));
    }
    return Object.fromEntries(entries);
  };
  return { value: walk(given, []) as T, problems, warnings };
}

function changed(written: string, path: Problem["path"]): Problem {
  const half = /\p{Surrogate}/u.exec(written)?.[0];
  const message =
    half === undefined
      ? "is not in Unicode's composed form (NFC), and Terraform converts it to that form"
      : `contains ${codePointOf(half)}, half of a surrogate pair, which Terraform replaces with U+FFFD`;
  return { code: "text.changed", path, message, fix: half === undefined ? 'call normalize("NFC") on it' : "cut text between characters" };
}

const unreadable = (char: string, path: Problem["path"]): Problem => ({
  code: "text.character",
  path,
  message: `has ${codePointOf(char)} at its end or before a quote or backslash, where Terraform's JSON parser cannot read it`,
  fix: "remove that character, or put a space after it",
});

const sameKey = (path: Problem["path"]): Problem => ({
  code: "name.duplicate",
  path,
  message: "is the same key as another once Terraform has converted both to Unicode's composed form (NFC)",
  fix: "remove one of them",
});
