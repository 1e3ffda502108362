// Generates the HCL and TypeScript for the old and the new configuration. The output contains no secrets.
import { hclString } from "../../../constructs/iaas/terraform-text.js";
import { toCamel } from "../../../constructs/spec/casing.js";
import { follow } from "../../../constructs/spec/schema.js";
import { secretNames } from "../attributes.js";
import type { Json } from "../input.js";
import type { Found } from "./from-constructs.js";

/** A key of an HCL object. A bare "for" would start a for expression. */
const word = (name: string): string => (/^(?!for$)[A-Za-z_][A-Za-z0-9_-]*$/.test(name) ? name : hclString(name));
/** A valid Terraform resource label. */
export const labelOf = (name: string): string => (/^[0-9-]/.test(name) ? `c_${name}` : name);

/** A tag or label may have the name of a secret field. */
const isSecret = (path: readonly string[]): boolean =>
  (["addons", "audit", "backup", "restore", "cloud_integration", "cloudIntegration"].includes(path[0] ?? "") || path[2] === "shard") &&
  secretNames.includes((path.at(-1) ?? "").replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));

/** Returns the expression that replaces a secret. */
type Secret = (path: readonly string[]) => string;

function hcl(value: unknown, path: readonly string[], indent: string, secret: Secret): string {
  const inner = `${indent}  `;
  if (typeof value === "string") return isSecret(path) ? secret(path) : hclString(value);
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((item, n) => hcl(item, [...path, String(n)], inner, secret)).join(", ")}]`;
  const entries = Object.entries(value);
  if (entries.length === 0) return "{}";
  return `{\n${attributes(value as Json, path, inner, secret)}\n${indent}}`;
}

function attributes(value: Json, path: readonly string[], indent: string, secret: Secret): string {
  const entries = Object.entries(value).filter(([, item]) => item !== undefined && item !== null);
  const width = Math.max(0, ...entries.map(([key]) => word(key).length));
  return entries.map(([key, item]) => `${indent}${word(key).padEnd(width)} = ${hcl(item, [...path, key], indent, secret)}`).join("\n");
}

export const removedBlocks = (addresses: readonly string[], withLifecycle: boolean): string =>
  addresses
    .map((from) =>
      withLifecycle ? `removed {\n  from = ${from}\n  lifecycle {\n    destroy = false\n  }\n}\n` : `removed {\n  from = ${from}\n}\n`,
    )
    .join("\n");

/** HCL for honest_cluster and its node groups, with import blocks. `bundle`: the path to use in import IDs. */
export function managedConfiguration({ cluster, input, groups }: Pick<Found, "cluster" | "input" | "groups">, bundle: string): string {
  const variables = new Map<string, string>();
  const secret: Secret = (path) => {
    const name = path.join("_");
    variables.set(name, `variable ${JSON.stringify(name)} {\n  type      = string\n  sensitive = true\n}\n`);
    return `var.${name}`;
  };
  const id = labelOf(cluster);
  const resource = `resource "honest_cluster" "${id}" {\n${attributes(input, [], "  ", secret)}\n}\n`;
  const imported = (type: string, label: string, of: string): string => `import {\n  to = ${type}.${label}\n  id = ${hclString(of)}\n}\n`;
  const ofGroups = Object.entries(groups).flatMap(([name, group]) => [
    imported("honest_node_group", labelOf(name), `bundle:${bundle}#${name}`),
    `resource "honest_node_group" "${labelOf(name)}" {\n  cluster = honest_cluster.${id}.handle\n${attributes({ name, ...group }, [], "  ", secret)}\n}\n`,
  ]);
  return [imported("honest_cluster", id, `bundle:${bundle}`), resource, ...ofGroups, ...variables.values()].join("\n");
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
