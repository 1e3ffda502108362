// The parts of the file of `serve apply` that limit what tenants can set.
import { parseCidr } from "../../../constructs/spec/cidr.js";
import { endpointField, fieldAt } from "../core/bounds.js";
import type { Bound, ProjectSettings } from "../core/project.js";
import { mapOf, object, text } from "./declaration-schema.js";

const ranges = { type: "array", items: text };
const number = { type: "number" };
const limits = object({ min: number, max: number, allowed: { type: "array" }, within: ranges });
// biome-ignore lint/suspicious/noThenProperty: JSON Schema's keyword. Unlike anyOf, it gives one error.
const bound = { if: { type: "string" }, then: { enum: ["locked"] }, else: limits };

export const projectBounds = {
  bounds: object({ cluster: mapOf(bound, "."), node_group: mapOf(bound, ".") }),
  trusted_developers: { type: "boolean" },
  runners: object({ cidrs: ranges, private_access: { type: "boolean" } }),
};

const rangeProblems = (where: string, given: readonly string[] = []): readonly string[] =>
  given.filter((one) => !parseCidr(one)).map((one) => `${where}: got ${JSON.stringify(one)}. Allowed: IPv4 ranges, such as 192.0.2.0/24`);

/** The APIs have defaults of their own for these. */
const alwaysSet = /^(version|zones|scaling_config|update_config)\b/;

function boundProblems(root: "cluster" | "node_group", field: string, given: Bound): readonly string[] {
  const where = `bounds.${root}.${field}`;
  const node = fieldAt(root, field);
  if (!node) return [`${where}: is no field of honest_${root}. Fix: give a path such as backup.keep or scaling_config.max_size`];
  if (root === "cluster" && field.startsWith("vpc_config") && field !== endpointField)
    return [`${where}: cannot have a bound. Fix: use ${endpointField}, which covers the whole endpoint`];
  if (field === "deletion_protection") return [`${where}: cannot have a bound, because it is the tenant's own. Fix: remove it`];
  if (given === "locked")
    return alwaysSet.test(field) ? [`${where}: cannot be locked, because every request sets it. Fix: use min, max or allowed`] : [];
  if ((given.min ?? given.max) !== undefined && !["integer", "number"].includes(node.type ?? typeof node.enum?.[0]))
    return [`${where}: is no number, so it has no min or max. Fix: use allowed, or locked`];
  return rangeProblems(`${where}.within`, given.within);
}

export const boundsProblems = ({ bounds = {}, runners = {} }: ProjectSettings): readonly string[] => [
  ...(["cluster", "node_group"] as const).flatMap((root) =>
    Object.entries(bounds[root] ?? {}).flatMap(([field, given]) => boundProblems(root, field, given)),
  ),
  ...rangeProblems("runners.cidrs", runners.cidrs),
];
