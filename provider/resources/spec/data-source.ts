// honest_spec: validates the values of a spec's references, which synth could not see.
import { inCamel } from "../../../constructs/spec/casing.js";
import { valueAt } from "../../../constructs/spec/deferred.js";
import { type Problem, wordProblem } from "../../../constructs/spec/problem.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineDataSource } from "../../terraform/framework/define.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { DataSource } from "../../terraform/framework/resource.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { isUnknown, known } from "../../terraform/framework/value.js";
import { checkResolved, type ResolvedSpec } from "./check.js";

const attributes = {
  spec: { type: "string", required: true, description: "The spec as JSON in snake_case, with null for each reference and secret." },
  values: { type: { map: "string" }, required: true, description: "The JSON of each reference's value, by JSON pointer into spec." },
  secrets: {
    type: { list: "string" },
    optional: true,
    description: "JSON pointers of the secrets that spec leaves out. They count as set. Default: none.",
  },
} as const satisfies Attributes;

type Check = Values<typeof attributes>;
const decode = decoder(attributes);

/** null if an argument is not JSON. */
function resolve(config: Check): ResolvedSpec | null {
  const { spec, secrets } = decode(config);
  const given = Object.entries(known(config.values) ?? {});
  try {
    return {
      template: JSON.parse(spec),
      values: new Map(given.map(([pointer, json]) => [pointer, isUnknown(json) ? undefined : JSON.parse(json ?? "null")])),
      secrets,
    };
  } catch {
    return null;
  }
}

const notJson = error(
  "invalid-value",
  "Invalid value for spec or values",
  "spec and each element of values must be JSON. Use jsonencode().",
  ["spec"],
);

/**
 * A node group's check has the cluster's settings too, and the cluster's own check reports their problems. `whole`: report them all the
 * same, to keep the group's machines from being created.
 */
function diagnose(config: Check, whole: boolean): readonly Diagnostic[] {
  if ([config.spec, config.values, config.secrets].some(isUnknown)) return [];
  const resolved = resolve(config);
  if (resolved === null) return [notJson];
  const { errors, warnings } = checkResolved(resolved);
  const isGroup = valueAt(resolved.template, ["node_groups"]) !== undefined;
  const isOwn = ({ path }: Problem): boolean => !isGroup || path[0] === "node_groups";
  const detail = (problem: Problem): string =>
    `Cluster ${String(valueAt(resolved.template, ["name"]))}: ${wordProblem(inCamel(problem)).replace(/\.$/, "")}.`;
  return [
    ...errors
      .filter((problem) => whole || isOwn(problem))
      .map((problem) => error("invalid-reference", "Invalid value of a reference", detail(problem))),
    ...(whole ? [] : warnings.filter(isOwn)).map((problem) =>
      warning("risky-configuration", "Risky cluster configuration", detail(problem)),
    ),
  ];
}

export const honestSpec: DataSource = defineDataSource({
  name: "honest_spec",
  schema: {
    version: 0,
    description:
      "Validates a cluster's spec with the values of its references. The constructs add it where a spec has tokens. An invalid value fails the plan or, if it is known only after apply, the apply before a machine is created. It reads nothing and changes nothing.",
    attributes,
  },
  // Terraform validates again at plan and at apply, each time with the values that it has by then.
  validate: async ({ config }) => diagnose(config, false),
  read: async ({ config }) => ({ state: config, diagnostics: diagnose(config, true) }),
});
