// Writes the types with which the constructs build the provider's resources. They are generated because the constructs must not import
// the provider. With --check nothing is written; the exit code says whether the file is up to date.
import { loadProvider } from "../../provider/provider.js";
import type { Attribute, Attributes, AttributeType } from "../../provider/terraform/framework/schema.js";
import { writePage } from "./generated-page.js";

/** They take a spec, whose types are in constructs/spec/gen. */
const managed = ["honest_cluster", "honest_node_group"];

const scalars = { string: "string", number: "number", bool: "boolean", dynamic: "Arg" };
const listOf = (element: string): string => `readonly In<${element}>[]`;
const mapOf = (element: string): string => `{ readonly [key: string]: In<${element}> }`;

function ofType(type: AttributeType): string {
  if (typeof type === "string") return scalars[type];
  if ("map" in type) return mapOf(ofType(type.map));
  if ("object" in type) return "Arg";
  return listOf(ofType("list" in type ? type.list : type.set));
}

function ofAttribute(attribute: Attribute, indent: string): string {
  if (!attribute.nested) return ofType(attribute.type);
  const object = ofInputs(attribute.nested.attributes, indent);
  return { single: object, map: mapOf(object), list: listOf(object), set: listOf(object) }[attribute.nested.mode];
}

function ofInputs(attributes: Attributes, indent: string): string {
  const inner = `${indent}  `;
  const members = Object.entries(attributes)
    .filter(([, { computed, optional, unsupported }]) => (optional || !computed) && !unsupported)
    .map(([name, attribute]) => `${inner}readonly ${name}${attribute.required ? "" : "?"}: In<${ofAttribute(attribute, inner)}>;\n`);
  return `{\n${members.join("")}${indent}}`;
}

const ofOutputs = (attributes: Attributes): string =>
  Object.entries(attributes)
    .flatMap(([name, { computed }]) => (computed ? [JSON.stringify(name)] : []))
    .join(" | ") || "never";

const { resources, dataSources } = await loadProvider();
const built = [...resources, ...dataSources].filter(({ name }) => !managed.includes(name));
const byName = (of: (attributes: Attributes) => string): string =>
  `{\n${built.map(({ name, schema }) => `  readonly ${name}: ${of(schema.attributes)};\n`).join("")}}`;

writePage("constructs/iaas/gen/arguments.ts", [
  "// Generated from the provider's schemas by test/tools/generate-arguments.ts. Do not edit.",
  'import type { Arg, In } from "../resource.js";',
  `/** The arguments of each resource. */\nexport interface Arguments ${byName((attributes) => ofInputs(attributes, "  "))}`,
  `/** The names of its computed attributes. */\nexport interface Computed ${byName(ofOutputs)}`,
]);
