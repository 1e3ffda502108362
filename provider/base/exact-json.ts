// JSON with the 64-bit integers of Kubernetes. JSON.parse rounds those beyond 2^53, and JSON.stringify refuses a bigint.
import { randomUUID } from "node:crypto";
import { isNumber, isSafeNumber, parse } from "lossless-json";

/** A number if that prints as the same digits. */
export const exactInteger = (value: bigint): number | bigint => (String(Number(value)) === String(value) ? Number(value) : value);

const parseNumber = (text: string): number | bigint => (/^-?\d{16,309}$/.test(text) ? exactInteger(BigInt(text)) : Number(text));

/** As JSON.parse, but an integer that it would round becomes a bigint. The slower parser runs only if there may be one. */
export const parseExactJson = (text: string): unknown =>
  /[:,[]\s*-?\d{16}/.test(text) ? parse(text, null, { parseNumber, onDuplicateKey: ({ newValue }) => newValue }) : JSON.parse(text);

/** As JSON.stringify. That of lossless-json would take any object with the key "isLosslessNumber" for a number. */
export function exactJson(value: unknown, replace: (key: string, item: unknown) => unknown = (_, item) => item): string {
  const mark = randomUUID();
  const text = JSON.stringify(value, (key, item: unknown) => (typeof item === "bigint" ? `${mark}${item}` : replace(key, item)));
  return text?.includes(mark) ? text.replace(new RegExp(`"${mark}(-?\\d+)"`, "g"), "$1") : text;
}

/** JSON text in which each number that JSON.parse would round is infinite, so that validation can refuse it by its path. */
export const withoutRounding = (text: string): string =>
  text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"?|-?\d[\d.eE+-]*/gs, (token) => (isNumber(token) && !isSafeNumber(token) ? "1e999" : token));
