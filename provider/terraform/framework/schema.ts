// The schema language that resources are declared in and that the docs generator reads. provider/terraform/protocol translates it to wire
// types. Values are plain data (value.ts). An attribute's declaration also gives its TypeScript types (typed.ts), its decoding (decode.ts)
// and its validation (constraints.ts).
import type { ObjectValue, Value } from "./value.js";

/** The type of an attribute without nested attributes. */
export type AttributeType =
  | "string"
  | "number"
  | "bool"
  | "dynamic"
  | { readonly list: AttributeType }
  | { readonly set: AttributeType }
  | { readonly map: AttributeType }
  | { readonly object: Readonly<Record<string, AttributeType>> };

/** The effect of changing an attribute on an existing resource; "roll" is a rolling update. Used by the plan and the docs. */
export type ChangeEffect = "in place" | "roll" | "replace";

export interface Range {
  readonly min: number;
  readonly max: number;
  /** @default only whole numbers */
  readonly fractions?: boolean;
  /** Appended to the error, in parentheses. */
  readonly why?: string;
}

export interface Format {
  /** Completes "it must be". */
  readonly allowed: string;
  readonly accepts: (text: string) => boolean;
}

/** The rules for a value, or for each element of a list or map. Terraform does not see them. */
interface Constraints {
  /** Also narrows the decoded type. A text may differ from its choice in case and punctuation. */
  readonly choices?: readonly string[] | readonly number[];
  readonly range?: Range;
  readonly format?: Format;
  /** Rewrites another spelling to the canonical one, which is all that the resource sees. */
  readonly spelling?: (text: string) => string;
  /** The error for a value that breaks these rules, also in nested attributes. @default the code "invalid-value" */
  readonly invalid?: { readonly code: string; readonly summary: string };
}

interface AttributeCommon extends Constraints {
  /** One sentence on its purpose, then unit, default and effect of a change. Copied to the docs verbatim. */
  readonly description: string;
  readonly required?: boolean;
  readonly optional?: boolean;
  readonly computed?: boolean;
  readonly sensitive?: boolean;
  readonly writeOnly?: boolean;
  readonly deprecated?: boolean;
  /** Declared only so that the resource can reject it with a reason. It is never suggested, and the docs list it apart. */
  readonly unsupported?: boolean;
  /** Used if the attribute is not configured. Terraform then sees the attribute as optional and computed. */
  readonly default?: Value;
  /**
   * What an unset attribute decodes to; `{}` gives an object the fallbacks of its attributes. Unlike `default` it is in no plan or state,
   * so an attribute with one can be added without changing existing resources.
   */
  readonly fallback?: Value;
  /** Takes the place of `default` where that depends on other attributes. `config` is the whole resource's. */
  readonly defaultFor?: (config: ObjectValue) => Value;
  /** With "replace", a change replaces the resource. @default "in place" */
  readonly change?: ChangeEffect;
}

export type Attribute = AttributeCommon &
  (
    | { readonly type: AttributeType; readonly nested?: never }
    | {
        readonly type?: never;
        readonly nested: {
          readonly mode: "single" | "list" | "set" | "map";
          readonly attributes: Readonly<Record<string, Attribute>>;
        };
      }
  );

export type Attributes = Readonly<Record<string, Attribute>>;

export interface Schema<A extends Attributes = Attributes> {
  /** Increment it when the stored format changes, and give the resource an `upgrade`. */
  readonly version: number;
  readonly description: string;
  readonly attributes: A;
}
