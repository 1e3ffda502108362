// Checks the values of a built-in addon. An unknown key is an error, because a misspelt one would otherwise be ignored. No message repeats
// a value: it may come from sensitive_values.

import { UserError } from "../../../base/user-error.js";
import { kubectlDialect } from "../../../base/yaml/scalars.js";

type Data = Readonly<Record<string, unknown>>;

interface Leaves {
  readonly string: string;
  readonly count: number;
  readonly boolean: boolean;
  readonly strings: readonly string[];
  readonly map: Readonly<Record<string, string>>;
  /** Parts of Kubernetes objects, which the API server validates. */
  readonly object: Data;
  readonly objects: readonly Data[];
}

/** Keys are in camelCase. */
export interface Shape {
  readonly [key: string]: keyof Leaves | Shape;
}

export type ValuesOf<S extends Shape> = {
  readonly [K in keyof S]?: S[K] extends keyof Leaves ? Leaves[S[K]] : S[K] extends Shape ? ValuesOf<S[K]> : never;
};

const isData = (value: unknown): value is Data => typeof value === "object" && value !== null && !Array.isArray(value);
const isScalar = (value: unknown): boolean => ["string", "number", "boolean"].includes(typeof value);
const meaningOf = (value: unknown): unknown => (typeof value === "string" ? kubectlDialect.value(value) : value);
const wholeNumber = (value: unknown): number | undefined =>
  [value, meaningOf(value)].flatMap((one) => (isScalar(one) && /^\d{1,6}$/.test(String(one)) ? [Number(one)] : []))[0];

/** `read` returns undefined for a wrong type. YAML and HCL blur "2" and 2, so scalars convert. */
const leaves: { readonly [K in keyof Leaves]: { readonly allowed: string; readonly read: (value: unknown) => Leaves[K] | undefined } } = {
  string: { allowed: "a string", read: (value) => (isScalar(value) ? String(value) : undefined) },
  count: { allowed: "a whole number from 1", read: (value) => wholeNumber(value) || undefined },
  boolean: {
    allowed: "true or false",
    read: (value) => [true, false].find((one) => one === meaningOf(value)),
  },
  strings: {
    allowed: "a list of strings",
    read: (value) => (Array.isArray(value) && value.every(isScalar) ? value.map(String) : undefined),
  },
  map: {
    allowed: "a map of strings",
    read: (value) =>
      isData(value) && Object.values(value).every(isScalar)
        ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, String(item)]))
        : undefined,
  },
  object: { allowed: "an object", read: (value) => (isData(value) ? value : undefined) },
  objects: { allowed: "a list of objects", read: (value) => (Array.isArray(value) && value.every(isData) ? value : undefined) },
};

export const invalidValue = (addon: string, path: string, problem: string): UserError =>
  new UserError(`Value ${path} of addon ${addon} ${problem}.`);

/** Accepts keys in camelCase or snake_case. null counts as unset, as in Helm. */
export function readValues<S extends Shape>(addon: string, shape: S, values: Data, above = ""): ValuesOf<S> {
  const read: Record<string, unknown> = {};
  for (const [written, value] of Object.entries(values)) {
    const key = written.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
    const path = `${above}${written}`;
    const kind = Object.hasOwn(shape, key) ? shape[key] : undefined;
    if (kind === undefined) throw invalidValue(addon, JSON.stringify(path), `is unknown. Allowed: ${Object.keys(shape).sort().join(", ")}`);
    if (value === null || value === undefined) continue;
    if (Object.hasOwn(read, key)) throw invalidValue(addon, path, "is set twice, in camelCase and in snake_case. Use one spelling");
    const leaf = leaves[typeof kind === "string" ? kind : "object"];
    const checked = leaf.read(value);
    if (checked === undefined) throw invalidValue(addon, path, `is not valid. Allowed: ${leaf.allowed}`);
    read[key] = typeof kind === "string" ? checked : readValues(addon, kind, checked as Data, `${path}.`);
  }
  return read as ValuesOf<S>;
}
