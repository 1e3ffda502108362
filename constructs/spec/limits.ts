// Limits on sizes and counts; docs/reference/limits.md is generated from them. The check copies nothing, reads no string and stops
// early, so it is cheap for any input. It must run before all other code that sees the input.
import type { Problem } from "./problem.js";

/** Lengths are in UTF-16 code units, as JavaScript counts them. */
export const limits = {
  text: 4096,
  longText: 16_384,
  document: 524_288,
  manifest: 8_388_608,
  key: 512,
  elements: 1000,
  lowLevelElements: 10_000,
  nodeGroups: 5000,
  workers: 5000,
  depth: 16,
  values: 150_000,
  allText: 67_108_864,
  userData: 1_048_576,
  machineText: 134_217_728,
  /** The parser needs about a kilobyte for each. A block scalar is one token, however long. */
  yamlTokens: 50_000,
  problems: 50,
} as const;

type Path = Problem["path"];

/** How long a string, and how large a list or map, may be at a path. */
export interface Bounds {
  readonly text: (path: Path) => number;
  readonly elements: (path: Path) => number;
  /** Whether an object stands for a value that is not known yet, so that its members are not input. */
  readonly isOpaque: (value: object) => boolean;
}

/** The check runs before field names are converted, so it sees both snake_case and camelCase. */
const fieldAt = (path: Path, fromEnd: number): string => String(path.at(-fromEnd)).replaceAll("_", "").toLowerCase();
const longFields = [
  "accesskeyid",
  "secretaccesskey",
  "sessiontoken",
  "passphrase",
  "password",
  "url",
  "cabundle",
  "clientcacert",
  "clientcakey",
];

export const specBounds: Bounds = {
  text(path) {
    const field = fieldAt(path, 1);
    const parent = fieldAt(path, 2);
    if (parent === "labels" || parent === "tags") return limits.text;
    if (field === "manifest") return limits.manifest;
    if (field === "configurationvalues" || field === "sensitivevalues") return limits.document;
    if (field === "ca" || field === "cnivalues" || field === "content") return limits.document;
    return parent === "componentflags" || longFields.includes(field) ? limits.longText : limits.text;
  },
  elements: (path) => (path.length === 1 && fieldAt(path, 1) === "nodegroups" ? limits.nodeGroups : limits.elements),
  // A CDKTF token can refer to the whole construct tree.
  isOpaque: (value) => typeof Reflect.get(value, "resolve") === "function",
};

/** 1234567 → "1,234,567", without the cost of loading a locale. */
export const formatCount = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ",");

export const overLimit = (code: string, path: Path, count: number, most: number, what: string): Problem => ({
  code: `limit.${code}`,
  path,
  message: `has ${formatCount(count)} ${what}`,
  allowed: `at most ${formatCount(most)}`,
});

const overTotal = (most: number, what: string): Problem => ({
  code: "limit.total",
  path: [],
  message: `has more than ${formatCount(most)} ${what} in all`,
  fix: "divide the node groups among several clusters",
});

/** The first limit that the input exceeds, if any. The problem never contains a value of the input. */
export function sizeProblems(input: unknown, bounds: Bounds = specBounds): readonly Problem[] {
  const path: (string | number)[] = [];
  const ancestors: object[] = [];
  let values = 0;
  let characters = 0;
  const here = (problem: Omit<Problem, "path">): Problem => ({ ...problem, path: [...path] });

  function visit(value: unknown): Problem | undefined {
    if (value === null || value === undefined) return undefined;
    values += 1;
    characters += typeof value === "string" ? value.length : 0;
    if (typeof value === "string" && value.length > limits.text && value.length > bounds.text(path))
      return overLimit("length", [...path], value.length, bounds.text(path), "characters");
    if (values > limits.values) return overTotal(limits.values, "values");
    if (characters > limits.allText) return overTotal(limits.allText, "characters");
    if (typeof value !== "object" || bounds.isOpaque(value)) return undefined;
    if (ArrayBuffer.isView(value))
      return here({ code: "field.type", message: "is binary data, not text", fix: 'read the file as text: readFileSync(path, "utf8")' });
    if (ancestors.includes(value))
      return here({ code: "limit.cycle", message: "contains itself", fix: "pass plain data; for a construct, pass one of its attributes" });
    if (ancestors.length >= limits.depth)
      return here({ code: "limit.depth", message: "is nested too deeply", allowed: `at most ${limits.depth} levels` });
    ancestors.push(value);
    const found = visitMembers(value);
    ancestors.pop();
    return found;
  }

  function visitMembers(value: object): Problem | undefined {
    const keys = Array.isArray(value) ? null : Object.keys(value);
    const { length } = keys ?? (value as readonly unknown[]);
    if (length > limits.elements && length > bounds.elements(path))
      return overLimit("count", [...path], length, bounds.elements(path), keys ? "entries" : "elements");
    for (const key of keys ?? (value as readonly unknown[]).keys()) {
      if (typeof key === "string" && key.length > limits.key)
        return overLimit("key", [...path], key.length, limits.key, "characters in a key");
      path.push(key);
      const item = (value as Readonly<Record<string | number, unknown>>)[key];
      // An omitted field costs nothing, but an empty element of a list is copied and reported.
      const found = visit(keys ? item : (item ?? false));
      path.pop();
      if (found) return found;
    }
    return undefined;
  }

  const found = visit(input);
  return found ? [found] : [];
}

const tooMany: Problem = { code: "limit.problems", path: [], message: `has more problems; only the first ${limits.problems} are shown` };

export const firstProblems = (problems: readonly Problem[]): readonly Problem[] =>
  problems.length > limits.problems ? [...problems.slice(0, limits.problems), tooMany] : problems;
