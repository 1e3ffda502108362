// Derives Terraform attributes from cluster.schema.json, the single source for constructs and managed resources.

import { controllerClouds } from "../../constructs/spec/cloud-images.js";
import { hasWorkingController } from "../../constructs/spec/defaults.js";
import { valueAt } from "../../constructs/spec/deferred.js";
import type { AddonSpec, ClusterSpec, NodeGroupSpec } from "../../constructs/spec/gen/spec.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "../../constructs/spec/schema.js";
import { secretNames } from "../../constructs/spec/secrets.js";
import { type UnsupportedField, unsupportedFields } from "../../constructs/spec/unsupported-fields.js";
import type { Attribute, Attributes, AttributeType, ChangeEffect } from "../terraform/framework/schema.js";
import { isUnknown, type ObjectValue, unknown } from "../terraform/framework/value.js";

/** What `attributeOf` makes of a field, from the field's type. Both follow from cluster.schema.json. */
type AttributeFor<T> = { readonly description: string } & ([T] extends [string]
  ? { readonly type: "string" }
  : [T] extends [number]
    ? { readonly type: "number" }
    : [T] extends [boolean]
      ? { readonly type: "bool" }
      : [T] extends [readonly unknown[]]
        ? { readonly type: "dynamic" }
        : string extends keyof T
          ? { readonly type: "dynamic" }
          : { readonly nested: { readonly mode: "single"; readonly attributes: AttributesFor<T> } });

/** Lists and maps are left untyped: resources pass them to the spec's parser unread. */
type AttributesFor<T> = { readonly [Name in keyof T]-?: AttributeFor<NonNullable<T[Name]>> };

/** `but`: properties to omit, because they are a separate resource or do not apply here. `path`: the node's path in the spec. */
export function attributesOf(node: SchemaNode, path: readonly string[], but: readonly string[] = []): Attributes {
  const entries = Object.entries(node.properties ?? {}).filter(([name]) => !but.includes(name));
  return Object.fromEntries(
    entries.map(([name, member]) => [name, attributeOf(name, member, node.required?.includes(name) ?? false, [...path, name])]),
  );
}

/** An object type without attributes accepts any object, because Terraform drops the attributes that a type lacks. */
const refusedTypes: Readonly<Record<NonNullable<UnsupportedField["type"]>, AttributeType>> = {
  string: "string",
  strings: { list: "string" },
  object: { object: {} },
  objects: { list: { object: {} } },
};

/** Fields that users know from other products are declared in order to reject them with a reason, whatever expression sets them. */
function refusedBelow(path: readonly string[]): Attributes {
  return Object.fromEntries(
    Object.entries(unsupportedFields).flatMap(([field, { feature, fix, type }]): readonly (readonly [string, Attribute])[] => {
      const parts = field.split(".");
      const name = parts.pop() ?? "";
      if (type === null || parts.join(".") !== path.join(".")) return [];
      const description = `Not supported in this version: ${feature}. Fix: ${fix}.`;
      return [[name, { type: refusedTypes[type], optional: true, unsupported: true, change: "in place", description }]];
    }),
  );
}

/** Unknown while it depends on an unknown value, because Terraform refuses a final plan that changes a known one. */
function defaultLoadBalancers(config: ObjectValue): boolean | typeof unknown {
  const { iaas = null } = config;
  const possible = controllerClouds.filter((cloud) => isUnknown(iaas) || (valueAt(iaas, [cloud]) ?? null) !== null);
  const lacking = possible.filter((cloud) => !hasWorkingController(cloud, null));
  if (lacking.length === 0) return true;
  const images = valueAt(config, ["cloud_integration", "images"]);
  const image = isUnknown(images) ? images : valueAt(images, ["cloud_controller"]);
  if (isUnknown(image)) return unknown;
  if (image) return true;
  return isUnknown(iaas) || lacking.every((cloud) => isUnknown(valueAt(iaas, [cloud]))) ? unknown : false;
}

/** Fields whose default in the schema has an exception in `withDefaults`. The plan must show the same value. */
const exceptions: ReadonlyMap<string, Pick<Attribute, "defaultFor">> = new Map([
  ["cloud_integration.load_balancers", { defaultFor: defaultLoadBalancers }],
]);

function attributeOf(name: string, given: SchemaNode, required: boolean, path: readonly string[]): Attribute {
  const node = follow(given);
  // The plan shows constant defaults, but not defaults derived from other fields.
  const fallback = isScalar(node.default) && !required ? { default: node.default, ...exceptions.get(path.join(".")) } : {};
  const common = {
    description: describe(node, path),
    ...(required ? { required } : { optional: true }),
    ...(secretNames.includes(name) ? { sensitive: true } : {}),
    change: effectOf(node),
  };
  const items = node.items && follow(node.items);
  if (node.type === "array" && items?.properties)
    return { ...common, nested: { mode: "list", attributes: attributesOf(items, [...path, "*"]) } };
  if (node.type === "object" && isMap(node)) {
    const member = memberOf(node, "") ?? {};
    if (member.properties) return { ...common, nested: { mode: "map", attributes: attributesOf(member, [...path, "*"]) } };
    return { ...common, type: { map: scalarOf(member) } };
  }
  if (node.type === "object") {
    return { ...common, nested: { mode: "single", attributes: { ...attributesOf(node, path), ...refusedBelow(path) } } };
  }
  if (node.type === "array") return { ...common, type: { list: scalarOf(items ?? {}) } };
  return { ...common, ...fallback, type: scalarOf(node) };
}

function scalarOf(node: SchemaNode): AttributeType {
  if (node.enum) return typeof node.enum[0] === "number" ? "number" : "string";
  if (node.type === "integer" || node.type === "number") return "number";
  if (node.type === "boolean") return "bool";
  if (node.type === "string") return "string";
  throw new TypeError(`cluster.schema.json has an unsupported type: ${JSON.stringify(node.type)}`);
}

const isScalar = (value: unknown): value is string | number | boolean => ["string", "number", "boolean"].includes(typeof value);

/** No attribute forces replacement by itself, unlike with constructs. The plan of honest_cluster decides that. */
const effectOf = (node: SchemaNode): ChangeEffect => (node["x-change"] === "roll" ? "roll" : "in place");

const fixedNote = (node: SchemaNode): string =>
  node["x-addable"] ? "After the cluster is created, entries can only be added." : "Cannot be changed after the cluster is created.";

function describe(node: SchemaNode, path: readonly string[]): string {
  const allowed = node["x-allowed"] ?? node.enum?.map((value) => JSON.stringify(value)).join(", ");
  return [
    node.description ?? "",
    node["x-default"] === undefined ? "" : `Default: ${node["x-default"]}.`,
    allowed === undefined ? "" : `Allowed: ${allowed}.`,
    node["x-change"] === "replace" && path[0] !== "node_groups" ? fixedNote(node) : "",
  ]
    .filter(Boolean)
    .join(" ");
}

/** Inputs of honest_cluster: the spec without node groups, which are honest_node_group resources. */
export const clusterInputs = { ...attributesOf(clusterSchema, [], ["node_groups"]), ...refusedBelow([]) } as AttributesFor<
  Omit<ClusterSpec, "node_groups">
>;

export const addonNode: SchemaNode = follow({ $ref: "#/$defs/addon" });
/** Inputs of honest_addon. Terraform has its own depends_on. */
export const addonInputs = attributesOf(addonNode, ["addons", "*"], ["depends_on"]) as AttributesFor<Omit<AddonSpec, "depends_on">>;

export const nodeGroupSchema: SchemaNode = follow({ $ref: "#/$defs/node_group" });
export const nodeGroupInputs = {
  ...attributesOf(nodeGroupSchema, ["node_groups", "*"]),
  ...refusedBelow(["node_groups", "*"]),
} as AttributesFor<NodeGroupSpec>;
