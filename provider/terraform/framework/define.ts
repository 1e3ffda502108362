// Ties a resource's code to its schema: the methods get the values' type, and the declared constraints are checked before `validate`.
import { constraintProblems } from "./constraints.js";
import type { Context, DataSource, EphemeralResource, Resource, ValidateRequest } from "./resource.js";
import type { Attributes, Schema } from "./schema.js";
import type { Values } from "./typed.js";
import type { ObjectValue } from "./value.js";

function constrained<T extends Pick<Resource, "schema" | "validate">>(item: T): T {
  return {
    ...item,
    validate: async (request: ValidateRequest, context: Context) => [
      ...constraintProblems(item.schema.attributes, request.config),
      ...((await item.validate?.(request, context)) ?? []),
    ],
  };
}

type ValuesOf<A extends Attributes> = NoInfer<Values<A>>;
type With<A extends Attributes> = { readonly schema: Schema<A> };

// The casts hold because the protocol, and the managed resources in process, pass only values of the schema's type.

export const defineResource = <const A extends Attributes>(resource: With<A> & Resource<ValuesOf<A>>): Resource =>
  constrained(resource as Resource<unknown> as Resource<ObjectValue>);

export const defineDataSource = <const A extends Attributes>(source: With<A> & DataSource<ValuesOf<A>>): DataSource =>
  constrained(source as DataSource<unknown> as DataSource<ObjectValue>);

export const defineEphemeralResource = <const A extends Attributes>(
  resource: With<A> & EphemeralResource<ValuesOf<A>>,
): EphemeralResource => constrained(resource as EphemeralResource<unknown> as EphemeralResource<ObjectValue>);
