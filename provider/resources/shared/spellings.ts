// Rewrites a resource's values to the canonical spellings that its attributes declare.

import { mapMembers } from "../../../constructs/spec/normalize.js";
import { choice, type Spelling } from "../../../constructs/spec/spellings.js";
import type { Context, DataSource, Resource, ValidateRequest } from "../../terraform/framework/resource.js";
import type { Attribute, Attributes } from "../../terraform/framework/schema.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { asWritten, type Respelling, respelled } from "./respell.js";

/** Attributes by name, with "*" for every item of a list or map. */
interface Tree {
  readonly [name: string]: Tree | Spelling;
}

function walk(value: unknown, tree: Tree | Spelling): unknown {
  if (typeof tree === "function") return typeof value === "string" ? tree(value) : value;
  return mapMembers(value, (item, key) => {
    const inner = Object.hasOwn(tree, key) ? tree[key] : tree["*"];
    return inner ? walk(item, inner) : item;
  });
}

export const respelling =
  (tree: Tree): Respelling =>
  (value) =>
    walk(value, tree) as typeof value;

function treeOf({ nested, type, spelling, choices = [] }: Attribute): Tree | Spelling | undefined {
  const words = choices.filter((one) => typeof one === "string");
  const inner = nested ? treeBelow(nested.attributes) : (spelling ?? (words.length > 0 ? choice(words) : undefined));
  const isCollection = nested ? nested.mode !== "single" : typeof type !== "string";
  return inner && isCollection ? { "*": inner } : inner;
}

/** Leaves out what has only one spelling, and what only the resource itself writes. */
function treeBelow(attributes: Attributes): Tree | undefined {
  const branches = Object.entries(attributes).flatMap(([name, attribute]) => {
    const tree = attribute.computed && !attribute.optional ? undefined : treeOf(attribute);
    return tree ? [[name, tree] as const] : [];
  });
  return branches.length > 0 ? Object.fromEntries(branches) : undefined;
}

export const declaredSpellings = (attributes: Attributes): Respelling => respelling(treeBelow(attributes) ?? {});

/** Makes a low-level resource accept the ordinary spellings. */
export const withSpellings = (resource: Resource): Resource =>
  respelled(resource, { canonical: declaredSpellings(resource.schema.attributes) });

/** The same for a data source. It is read only if it is valid, and its result has the arguments as they were written. */
export function sourceWithSpellings(source: DataSource): DataSource {
  const canonical = declaredSpellings(source.schema.attributes);
  const validate = async ({ config }: ValidateRequest, context: Context) =>
    (await source.validate?.({ config: canonical(config) }, context)) ?? [];
  return {
    ...source,
    validate,
    async read({ config }, context) {
      const diagnostics = await validate({ config }, context);
      if (diagnostics.length > 0) return { state: null, diagnostics };
      const given = canonical(config);
      const response = await source.read({ config: given }, context);
      return { ...response, state: asWritten(response.state, given, config) as ObjectValue | null };
    },
  };
}
