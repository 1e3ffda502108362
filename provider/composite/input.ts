// Converts the configuration of a managed resource to a spec, or to diagnostics with attribute paths.
import { betterKnown, unhonoured } from "../../constructs/iaas/capabilities.js";
import { mappingOf, mappings } from "../../constructs/iaas/registry.js";
import type { ClusterSpec } from "../../constructs/spec/gen/spec.js";
import { parse } from "../../constructs/spec/parse.js";
import { type Problem, wordProblem } from "../../constructs/spec/problem.js";
import { clusterSchema, isMap, memberOf, type SchemaNode } from "../../constructs/spec/schema.js";
import type { Json } from "../base/json.js";
import { type Diagnostic, error, warning } from "../terraform/framework/diagnostic.js";
import type { Attribute } from "../terraform/framework/schema.js";
import { BigDecimal, hasUnknown, isUnknown, type ObjectValue, type Value } from "../terraform/framework/value.js";
import { inGroupResource } from "./group-problem.js";

type Path = NonNullable<Diagnostic["path"]>;

/** Clouds that the managed resources support: the local cloud and every cloud with a Terraform provider. */
export const managedClouds: readonly string[] = Object.values(mappings)
  .filter(({ name, provider, standIn }) => standIn === undefined && (provider !== null || name === "local"))
  .map(({ name }) => name);

/** The non-null inputs as plain data. */
export function plainInputs(inputs: Readonly<Record<string, Attribute>>, value: ObjectValue): Json {
  const given = Object.keys(inputs).flatMap((name) => {
    const item = value[name] ?? null;
    return item === null ? [] : [[name, plain(item)] as const];
  });
  return Object.fromEntries(given);
}

function plain(value: Value): unknown {
  if (value instanceof BigDecimal) return Number(value.text);
  if (value === null || typeof value !== "object" || isUnknown(value)) return value;
  if (Array.isArray(value)) return value.map((item: Value) => plain(item));
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, item]) => item !== null)
      .map(([key, item]) => [key, plain(item)]),
  );
}

export const hasUnknownInput = (inputs: Readonly<Record<string, Attribute>>, value: ObjectValue): boolean =>
  Object.keys(inputs).some((name) => hasUnknown(value[name] ?? null));

export type ParseResult =
  | { readonly spec: ClusterSpec; readonly problems?: never }
  | { readonly problems: readonly Problem[]; readonly spec?: never };

/** Parses a spec and returns all its problems, including settings that its cloud does not support. */
export function parseSpec(input: Json): ParseResult {
  const parsed = parse(input);
  if (!parsed.spec) return parsed;
  const problems = [...otherCloud(parsed.spec), ...unhonoured(parsed.spec, mappingOf(parsed.spec))];
  return problems.length > 0 ? { problems } : parsed;
}

function otherCloud(spec: ClusterSpec): readonly Problem[] {
  const { name } = mappingOf(spec);
  if (managedClouds.includes(name)) return [];
  return [
    {
      code: "cloud.unmanaged",
      path: ["iaas", name],
      message: "only previews what the constructs would create and has no machines, so honest_cluster does not support it",
      allowed: managedClouds.join(", "),
      fix: "choose another cloud; the plan of honest_cluster already lists every object",
    },
  ];
}

export const riskWarning = { severity: "warning", code: "risky-configuration", summary: "Risky cluster configuration" } as const;

/** The warnings that the constructs show at synth time. */
export const riskWarnings = (spec: ClusterSpec): readonly Diagnostic[] =>
  betterKnown(spec, mappingOf(spec)).map((problem) =>
    warning(riskWarning.code, problem.summary ?? riskWarning.summary, sentence(problem), pathOf(problem.path, 0)),
  );

function sentence(problem: Problem): string {
  const words = wordProblem(problem);
  return words.endsWith(".") ? words : `${words}.`;
}

/** For an error with an attribute path, Terraform prints the source of the attribute: here a key, or a huge value. */
const isUnprintable = ({ code }: Problem): boolean => code === "pem.private_key" || code === "ssh_key.content" || code.startsWith("limit.");

/** `below`: the path in the spec that corresponds to the resource's root. */
export function problemDiagnostics(problems: readonly Problem[], below: Problem["path"] = []): readonly Diagnostic[] {
  return problems.map((problem) => {
    const mine = below.every((part, n) => problem.path[n] === part);
    const own = below.length === 0 ? problem : inGroupResource(problem, String(below[1]));
    return error(
      "invalid-configuration",
      "Invalid cluster configuration",
      sentence(own),
      ...(mine && !isUnprintable(problem) ? [pathOf(problem.path, below.length)] : []),
    );
  });
}

/** Converts a spec path to an attribute path, which distinguishes map keys from attribute names. */
function pathOf(path: Problem["path"], skip: number): Path {
  let node: SchemaNode | undefined = clusterSchema;
  const all: Path = path.map((part) => {
    const here: SchemaNode | undefined = node;
    node = here && memberOf(here, part);
    return here && isMap(here) && typeof part === "string" ? { key: part } : part;
  });
  return all.slice(skip);
}
