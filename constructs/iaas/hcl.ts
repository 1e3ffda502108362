// Writes HCL. Every string and key passes through hclString, so a user's "${…}" stays text.
import type { Json } from "../spec/json.js";
import { hclString } from "./terraform-text.js";

/** Written as it is. Data from JSON can never be an instance of a class. */
export class Expression {
  constructor(readonly text: string) {}
}

export interface HclStyle {
  /** Before each line but the first of a value. @default "" */
  readonly indent?: string;
  /** Whether the equals signs of a body are in one column. @default false */
  readonly aligned?: boolean;
}

/** "for" would start an expression, and the literals would not be keys. */
const isBareKey = (key: string): boolean => /^[a-z_][a-z0-9_]*$/.test(key) && !["for", "null", "true", "false"].includes(key);

function body(values: Json, { indent = "", aligned = false }: HclStyle): string {
  const inner = { indent: `${indent}  `, aligned };
  const entries = Object.entries(values)
    .filter(([, item]) => item !== undefined && item !== null)
    .map(([key, item]) => ({ key: isBareKey(key) ? key : hclString(key), value: hclValue(item, inner) }));
  const width = aligned ? entries.reduce((most, { key }) => Math.max(most, key.length), 0) : 0;
  return entries.map(({ key, value }) => `${inner.indent}${key.padEnd(width)} = ${value}\n`).join("");
}

export function hclValue(value: unknown, style: HclStyle = {}): string {
  if (value instanceof Expression) return value.text;
  if (typeof value === "string") return hclString(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map((item) => hclValue(item, style)).join(", ")}]`;
  const lines = body(value as Json, style);
  return lines === "" ? "{}" : `{\n${lines}${style.indent ?? ""}}`;
}

export function hclBlock(header: string, values: Json, style: HclStyle = {}): string {
  const { indent = "" } = style;
  return `${indent}${header} {\n${body(values, style)}${indent}}\n`;
}
