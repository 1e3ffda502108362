// What a scalar without quotes means, as a value and as a key.
import { isSafeNumber } from "lossless-json";
import { isScalar, type ScalarTag, Schema } from "yaml";
import { exactInteger } from "../exact-json.js";

/** A bigint is an integer that a number would round. */
export type Plain = string | number | bigint | boolean | null;

export interface Dialect {
  readonly value: (text: string) => Plain;
  /** null if the text cannot be a key. */
  readonly key: (text: string) => string | null;
  /** Whether a merge key overrides the keys before it. In the YAML specification it does not. */
  readonly mergeOverrides: boolean;
}

const words = new Map<string, Plain>([
  ...["", "~", "null", "Null", "NULL"].map((word) => [word, null] as const),
  ...["y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON"].map((word) => [word, true] as const),
  ...["n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF"].map((word) => [word, false] as const),
]);

/** An integer literal of Go that fits into 64 bits. */
function goInteger(text: string): bigint | undefined {
  // go-yaml also takes the sign after the prefix 0b
  const literal = text.replace(/(?!^)_/g, "").replace(/^0b([-+])/, (_, sign: string) => `${sign}0b`);
  const [, sign, digits] = /^(?=[-+\d])([-+]?)(0[0-7]*|[1-9]\d*|0x[\da-f]+|0o[0-7]+|0b[01]+)$/i.exec(literal) ?? [];
  if (digits === undefined || digits.length > 100) return undefined;
  const size = BigInt(digits.replace(/^0(?=\d)/, "0o"));
  if (sign === "-") return size <= 2n ** 63n ? -size : undefined;
  return size < 2n ** (sign === "+" ? 63n : 64n) ? size : undefined;
}

/** What kubectl reads as a float and rounds: more than 64 bits, or a leading zero that is not octal. Here the API server gets the digits. */
function longDecimal(text: string): bigint | undefined {
  const digits = text.replace(/(?!^)_/g, "");
  return /^[-+]?\d{16,309}$/.test(digits) ? BigInt(digits) : undefined;
}

function goFloat(text: string): number | undefined {
  // After a leading dot, Go's own rule applies: an underscore stands between two digits.
  const digits = text.replace(text.startsWith(".") ? /(?<=\d)_(?=\d)/g : /(?!^)_/g, "");
  if (!/^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i.test(digits)) return undefined;
  // A number that overflows, such as the commit id 1234e567, stays a string.
  return Number.isFinite(Number(digits)) ? Number(digits) : undefined;
}

/** As Go prints a float32 with %g: the key 1.10 becomes "1.1". */
function floatKey(value: number): string {
  const single = Math.fround(value);
  if (!Number.isFinite(single)) return single < 0 ? "-.inf" : ".inf";
  let digits = 1;
  while (Math.fround(Number(single.toPrecision(digits))) !== single) digits += 1;
  const shortest = Number(single.toPrecision(digits));
  if (shortest === 0) return Object.is(single, -0) ? "-0" : "0";
  const isModerate = Math.abs(shortest) >= 1e-4 && Math.abs(shortest) < 1e6;
  return isModerate ? String(shortest) : shortest.toExponential().replace(/(?<=e[-+])(?=\d$)/, "0");
}

/** That of kubectl and Helm (go-yaml 2): YAML 1.1 booleans and octal numbers, but no timestamps or base-60 numbers. */
export const kubectlDialect: Dialect = {
  value(text) {
    const word = words.get(text);
    if (word !== undefined) return word;
    const integer = goInteger(text) ?? longDecimal(text);
    return integer === undefined ? (goFloat(text) ?? text) : exactInteger(integer);
  },
  key(text) {
    const word = words.get(text);
    if (word !== undefined) return word === null ? null : String(word);
    const number = goInteger(text) ?? goFloat(text);
    return typeof number === "number" ? floatKey(number) : String(number ?? text);
  },
  mergeOverrides: true,
};

const coreTags = new Schema({ schema: "core" }).tags.filter((tag): tag is ScalarTag => tag.test !== undefined);

const isExact = (text: string, value: number): boolean =>
  /^0[xo]/.test(text) ? Number.isSafeInteger(value) : Number.isFinite(value) && isSafeNumber(text.replace(/^\+/, ""));

/**
 * YAML 1.2, for the files that only honest-paas reads: a zone or a project may be called "no". Keys stay as typed, and so does a number
 * that would be rounded.
 */
export const coreDialect: Dialect = {
  value(text) {
    const tag = coreTags.find(({ test }) => test?.test(text));
    const resolved = tag ? tag.resolve(text, () => undefined, {}) : text;
    const value = (isScalar(resolved) ? resolved.value : resolved) as Plain;
    return typeof value === "number" && !isExact(text, value) ? text : value;
  },
  key: (text) => text,
  mergeOverrides: false,
};
