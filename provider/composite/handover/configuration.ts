// Generates the HCL and TypeScript for the old and the new configuration. The output contains no secrets.

import { Expression, hclBlock } from "../../../constructs/iaas/hcl.js";
import { toCamel } from "../../../constructs/spec/casing.js";
import { mapMembers } from "../../../constructs/spec/normalize.js";
import { follow } from "../../../constructs/spec/schema.js";
import { isSecretPath } from "../../../constructs/spec/secrets.js";
import type { Json } from "../../base/json.js";
import type { Found } from "./from-constructs.js";

/** A valid Terraform resource label. */
export const labelOf = (name: string): string => (/^[0-9-]/.test(name) ? `c_${name}` : name);

const isSecret = (path: readonly string[]): boolean =>
  isSecretPath(path.map((name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)));

/** Replaces each secret with a variable, and adds its name to `variables`. */
function withVariables(value: unknown, path: readonly string[], variables: Set<string>): unknown {
  if (typeof value !== "string" || !isSecret(path))
    return mapMembers(value, (item, key) => withVariables(item, [...path, String(key)], variables));
  variables.add(path.join("_"));
  return new Expression(`var.${path.join("_")}`);
}

const block = (header: string, values: Json): string => hclBlock(header, values, { aligned: true });

export const removedBlocks = (addresses: readonly string[], withLifecycle: boolean): string =>
  addresses
    .map((from) =>
      withLifecycle ? `removed {\n  from = ${from}\n  lifecycle {\n    destroy = false\n  }\n}\n` : `removed {\n  from = ${from}\n}\n`,
    )
    .join("\n");

/** HCL for honest_cluster and its node groups, with import blocks. `bundle`: the path to use in import IDs. */
export function managedConfiguration({ cluster, input, groups }: Pick<Found, "cluster" | "input" | "groups">, bundle: string): string {
  const variables = new Set<string>();
  const importedResource = (type: string, label: string, id: string, values: Json): readonly string[] => [
    block("import", { to: new Expression(`${type}.${label}`), id }),
    block(`resource "${type}" "${label}"`, values),
  ];
  const hidden = (values: Json): Json => withVariables(values, [], variables) as Json;
  const handle = new Expression(`honest_cluster.${labelOf(cluster)}.handle`);
  const resources = [
    ...importedResource("honest_cluster", labelOf(cluster), `bundle:${bundle}`, hidden(input)),
    ...Object.entries(groups).flatMap(([name, group]) =>
      importedResource("honest_node_group", labelOf(name), `bundle:${bundle}#${name}`, { cluster: handle, name, ...hidden(group) }),
    ),
  ];
  const declared = [...variables].map((name) =>
    block(`variable ${JSON.stringify(name)}`, { type: new Expression("string"), sensitive: true }),
  );
  return [...resources, ...declared].join("\n");
}

/** TypeScript that creates the same cluster with constructs. */
export function constructsProgram({ cluster, input, groups }: Pick<Found, "cluster" | "input" | "groups">): string {
  const { name: _, ...props } = input;
  const made = `const cluster = new Cluster(this, ${JSON.stringify(cluster)}, ${typescript(toCamel(props), [], "")});\n`;
  const added = Object.entries(groups).map(([name, group]) => {
    const given = typescript(toCamel(group, follow({ $ref: "#/$defs/node_group" })), [], "");
    return `cluster.addNodeGroup(${JSON.stringify(name)}, ${given});\n`;
  });
  return [made, ...added].join("");
}

const inCapitals = (path: readonly string[]): string =>
  path
    .join("_")
    .replace(/([a-z])([A-Z])/g, "$1_$2")
    .replaceAll("-", "_")
    .toUpperCase();

function propertyName(name: string): string {
  // Unless it is computed, this key sets the object's prototype.
  if (name === "__proto__") return '["__proto__"]';
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : JSON.stringify(name);
}

function typescript(value: unknown, path: readonly string[], indent: string): string {
  const inner = `${indent}  `;
  if (typeof value === "string" && isSecret(path)) return `process.env.${inCapitals(path)}`;
  if (Array.isArray(value)) return `[${value.map((item, n) => typescript(item, [...path, String(n)], inner)).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const entries = Object.entries(value);
  if (entries.length === 0) return "{}";
  return `{\n${entries.map(([name, item]) => `${inner}${propertyName(name)}: ${typescript(item, [...path, name], inner)},\n`).join("")}${indent}}`;
}
