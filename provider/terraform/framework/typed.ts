// The TypeScript types that follow from attributes declared `as const`. None has an index signature, so a misspelt name does not compile.
import type { Attribute, Attributes, AttributeType } from "./schema.js";
import type { BigDecimal, Unknown, Value } from "./value.js";

/** Unlike a Record, it can be used in a recursive type. */
type MapOf<T> = { readonly [key: string]: T };
type Collection<Mode, T> = Mode extends "single" ? T : Mode extends "map" ? MapOf<T> : readonly T[];
type Open<T> = T | null | Unknown;

type OfType<T> = AttributeType extends T
  ? Value
  : T extends "string"
    ? string
    : T extends "number"
      ? number | BigDecimal
      : T extends "bool"
        ? boolean
        : T extends { readonly list: infer E } | { readonly set: infer E }
          ? readonly Open<OfType<E>>[]
          : T extends { readonly map: infer E }
            ? MapOf<Open<OfType<E>>>
            : Value;

/** One attribute as Terraform exchanges it. Every part may be null or unknown. */
export type ValueOf<D> = Attribute extends D
  ? Value
  : D extends { readonly nested: { readonly mode: infer Mode; readonly attributes: infer A extends Attributes } }
    ? Open<Collection<Mode, Open<Values<A>>>>
    : D extends { readonly type: infer T }
      ? Open<OfType<T>>
      : never;

/** A configuration, plan or state. A resource compares and returns these, and decodes them to act on them. */
export type Values<A extends Attributes> = { readonly [Name in keyof A]: ValueOf<A[Name]> };

type ChoiceOf<D, Otherwise> = D extends { readonly choices: readonly (infer Choice)[] } ? Choice : Otherwise;

type DecodedType<T, D> = AttributeType extends T
  ? Value
  : T extends "string"
    ? ChoiceOf<D, string>
    : T extends "number"
      ? ChoiceOf<D, number>
      : T extends "bool"
        ? boolean
        : T extends { readonly list: infer E } | { readonly set: infer E }
          ? readonly DecodedType<E, D>[]
          : T extends { readonly map: infer E }
            ? MapOf<DecodedType<E, D>>
            : Value;

type Unset<D> = D extends { readonly required: true } | { readonly default: unknown } | { readonly fallback: unknown } ? never : null;

/** One attribute as `decodeValue` returns it. */
export type DecodedValue<D> = Attribute extends D
  ? Value
  : D extends { readonly nested: { readonly mode: infer Mode; readonly attributes: infer A extends Attributes } }
    ? Collection<Mode, Decoded<A>> | (Mode extends "single" ? Unset<D> : never)
    : D extends { readonly type: infer T }
      ? DecodedType<T, D> | (T extends string ? Unset<D> : never)
      : never;

export type Decoded<A extends Attributes> = { readonly [Name in keyof A]: DecodedValue<A[Name]> };
