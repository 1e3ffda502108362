// Words a problem of the spec for honest_node_group, where the group's fields are at the top and all others belong to another resource.
import { rewriteFields } from "../../constructs/spec/field-names.js";
import type { Problem } from "../../constructs/spec/problem.js";
import { clusterSchema } from "../../constructs/spec/schema.js";
import { clusterType, nodeGroupType } from "./resource-types.js";

/** A single word counts only with an underscore: "version" and "access" are also ordinary words. */
const isClusterField = ([head = "", ...rest]: readonly string[]): boolean =>
  Object.hasOwn(clusterSchema.properties ?? {}, head) && (rest.length > 0 || head.includes("_"));

/** The returned path is for display: it names the other resource if the field is not one of this group. */
export function inGroupResource(problem: Problem, group: string): Problem {
  const nameOf = (parts: readonly string[]): string => {
    const [head, name = "", ...rest] = parts;
    if (head !== "node_groups") return isClusterField(parts) ? `${parts.join(".")} of ${clusterType}` : parts.join(".");
    if (name === "") return nodeGroupType;
    const field = rest.join(".") || "name";
    return name === group || name === "*" ? field : `${field} of ${nodeGroupType} "${name}"`;
  };
  const path = problem.path.map(String);
  const shown = path[0] === "node_groups" ? nameOf(path) : `${path.join(".") || "spec"} of ${clusterType}`;
  return { ...rewriteFields(problem, nameOf), path: [shown] };
}
