// Declares computed attributes that repeat inputs, such as a handle for another resource.
import type { Attributes } from "../../terraform/framework/schema.js";

type Outputs<A extends Attributes> = { readonly [Name in keyof A]: Omit<A[Name], "required" | "optional"> & { readonly computed: true } };

export const asOutputs = <A extends Attributes>(attributes: A): Outputs<A> =>
  Object.fromEntries(
    Object.entries(attributes).map(([name, { required: _, optional: __, ...attribute }]) => [name, { ...attribute, computed: true }]),
  ) as unknown as Outputs<A>;
