// Validates untrusted input. Returns either a complete, frozen spec or all of its problems.

import type { ErrorObject } from "ajv";
import { withDefaults } from "./defaults.js";
import { certainProblems, valueAt } from "./deferred.js";
import type { ClusterInput, ClusterSpec } from "./gen/spec.js";
import { firstProblems, limits, sizeProblems } from "./limits.js";
import { normalize } from "./normalize.js";
import type { Problem } from "./problem.js";
import { required } from "./required.js";
import { check } from "./rules.js";
import { problemOf } from "./schema-problem.js";
import { validator } from "./validator.js";

export type Parsed =
  | { readonly spec: ClusterSpec; readonly problems?: never }
  | { readonly problems: readonly Problem[]; readonly spec?: never };

/** Validates a spec, rewrites its values to their canonical spellings and fills in its defaults. `input` uses snake_case, as in HCL. */
export function parse(input: unknown): Parsed {
  const excess = sizeProblems(input);
  if (excess.length) return { problems: excess };
  const written = withoutEmpty(input);
  const given = normalize(written);
  const { spec, problems } = parseCanonical(given);
  return spec ? { spec } : { problems: firstProblems(problems).map((problem) => asWritten(problem, written, given)) };
}

/** Makes a problem quote the user's spelling of the value. */
function asWritten(problem: Problem, written: unknown, given: unknown): Problem {
  const own = valueAt(written, problem.path);
  const canonical = valueAt(given, problem.path);
  if (own === canonical || problem.got !== canonical) return problem;
  // The message compares patches, and "1.36" does not show its own.
  const meaning = problem.code === "version.skew" && !String(own).includes(String(canonical)) ? `stands for ${canonical}, which ` : "";
  return { ...problem, got: own, message: `${meaning}${problem.message}` };
}

function parseCanonical(given: unknown): Parsed {
  const invalid = schemaProblems(given);
  if (invalid.length) return { problems: invalid };
  const input = given as ClusterInput;
  const missing = required(input);
  if (missing.length) return { problems: missing };
  const spec = withDefaults(input);
  const problems = certainProblems(check(spec), spec);
  return problems.length ? { problems } : { spec };
}

/** Drops null and undefined, which mean "omitted" as in HCL. Returns a copy, so that the caller cannot mutate it later. */
function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, item]) => item !== null && item !== undefined)
      .map(([key, item]) => [key, withoutEmpty(item)]),
  );
}

const groupsAtOnce = 100;

/** Validates many node groups in batches, because ajv copies all earlier errors for each group that has one. */
function* schemaErrors(given: unknown): Generator<ErrorObject> {
  const validate = validator();
  const groups = valueAt(given, ["node_groups"]);
  const entries = typeof groups === "object" && groups !== null && !Array.isArray(groups) ? Object.entries(groups) : [];
  for (let from = 0; from === 0 || from < entries.length; from += groupsAtOnce) {
    const batch = Object.fromEntries(entries.slice(from, from + groupsAtOnce));
    if (!validate(entries.length > groupsAtOnce ? { ...(given as object), node_groups: batch } : given)) yield* validate.errors ?? [];
  }
}

/** Stops after the problems that are shown, because finding a hint for each of thousands is slow. */
function schemaProblems(given: unknown): readonly Problem[] {
  const found = new Map<string, Problem>();
  for (const error of schemaErrors(given)) {
    const problem = problemOf(error);
    const key = JSON.stringify([problem?.code, problem?.path]);
    const [certain] = problem && !found.has(key) ? certainProblems([problem], given) : [];
    if (certain) found.set(key, certain);
    if (found.size > limits.problems) break;
  }
  return [...found.values()];
}
