// Builds the honest_* resources with the types of their schemas, so that a misspelt attribute does not compile.

import type { Arguments, Computed } from "./gen/arguments.js";
import { type Arg, type Args, type In, present, type Ref, ref, type Text, type VendorResource } from "./resource.js";

/** The value of a nested attribute, or an element of one. */
export type Nested<T> = Exclude<T, Ref | Text | null | undefined>;

/** Drops null arguments, as HCL does. */
export const honest = <Type extends keyof Arguments>(
  type: Type,
  name: string,
  args: Arguments[Type],
  more: Pick<VendorResource, "dependsOn" | "lifecycle"> = {},
): VendorResource => ({ type, name, args: present(args as Args), ...more });

/** `present` for a nested object, whose type comes from the attribute that it is assigned to. */
export const given = <T>(args: NoInfer<T>): T => present(args as Args) as T;

/** Returns a function that refers to the computed attributes of a resource. */
export const outputsOf =
  <Type extends keyof Computed>(_type: Type, name: string) =>
  (attribute: Computed[Type]): Ref =>
    ref(name, attribute);

/** Mappings return an `Arg` for an ID, an address or a name. */
export const asText = (arg: Arg): In<string> => arg as In<string>;

export const asTexts = (args: Args): { readonly [key: string]: In<string> } => present(args) as Readonly<Record<string, In<string>>>;
