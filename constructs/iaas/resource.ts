// A Terraform resource as plain data. Mappings return it, the constructs render it to Terraform JSON, and the managed resources create it
// through the plugin client. References are typed values, never strings, so that both can resolve them.

const brand: unique symbol = Symbol.for("honest-paas/reference") as never;

/** An attribute of another resource of the cluster, by that resource's name. */
export interface Ref {
  readonly [brand]: true;
  readonly resource: string;
  /** An attribute name or a Terraform attribute path: "network[0].fixed_ip_v4". */
  readonly attribute: string;
}

const textBrand: unique symbol = Symbol.for("honest-paas/text") as never;

/**
 * A literal Terraform expression, such as "substr(uuid(), 0, 5)". Use it only as a last resort: code that resolves resources without
 * Terraform must implement each expression separately.
 */
export interface Raw {
  readonly raw: string;
}

export type Part = string | Ref | Raw;

/** A string template with references: "https://", the address, ":6443". */
export interface Text {
  readonly [textBrand]: true;
  readonly parts: readonly Part[];
}

export type Arg = null | string | number | boolean | Ref | Text | readonly Arg[] | { readonly [key: string]: Arg };
export type Args = Readonly<Record<string, Arg>>;

/** An argument of a known type. */
export type In<T> = T | Ref | Text | null;

export interface Lifecycle {
  readonly createBeforeDestroy?: boolean;
  readonly preventDestroy?: boolean;
  /** Names of attributes, or paths into them: `tags["key"]`, `metadata[0].name`. */
  readonly ignoreChanges?: readonly string[];
  /** Attributes of other resources whose change replaces this one, where the cloud's provider would update it in place. */
  readonly replaceTriggeredBy?: readonly Ref[];
}

/** A Terraform resource or data source that a mapping returns. */
export interface VendorResource {
  /** "honest_local_machine" */
  readonly type: string;
  /** Path within the cluster, such as "cp/a/machine". Determines the construct path and the Terraform address. */
  readonly name: string;
  readonly args: Args;
  /** Names of resources to depend on, in addition to those that `args` refers to. */
  readonly dependsOn?: readonly string[];
  readonly lifecycle?: Lifecycle;
  /** true for a data source, which has no lifecycle. */
  readonly data?: boolean;
}

export const ref = (resource: string, attribute: string): Ref => ({ [brand]: true, resource, attribute });
export const isRef = (value: unknown): value is Ref => typeof value === "object" && value !== null && brand in value;

export const isText = (value: unknown): value is Text => typeof value === "object" && value !== null && textBrand in value;

export const isRaw = (part: Part): part is Raw => typeof part === "object" && "raw" in part;

/** Concatenates the parts. Returns a plain string if none is a reference. */
export function text(...parts: readonly (Arg | Raw)[]): string | Ref | Text {
  const flat = parts.flatMap((part): readonly Part[] => {
    if (isText(part)) return part.parts;
    if (isRef(part) || typeof part === "string") return [part];
    if (typeof part === "object" && part !== null && "raw" in part) return [part as Raw];
    if (typeof part === "number" || typeof part === "boolean") return [String(part)];
    throw new TypeError("text() accepts only strings, numbers, booleans and references");
  });
  if (flat.every((part) => typeof part === "string")) return flat.join("");
  const [only] = flat;
  return flat.length === 1 && isRef(only) ? only : { [textBrand]: true, parts: flat };
}

/** Names of the resources that a value refers to. */
export function refsIn(value: Arg): readonly string[] {
  if (isRef(value)) return [value.resource];
  if (isText(value)) return value.parts.flatMap((part) => (isRef(part) ? [part.resource] : []));
  if (typeof value !== "object" || value === null) return [];
  return Object.values(value).flatMap(refsIn);
}

/** Drops null arguments, as HCL does. */
export const present = (args: Args): Args => Object.fromEntries(Object.entries(args).filter(([, value]) => value !== null));
