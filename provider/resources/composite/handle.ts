// The `handle` attribute, which passes a cluster to its node groups. `spec` is known with the cluster's inputs, so that a group can list its
// objects before the cluster exists. `trust` holds the values known only after apply, such as keys and IDs.
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import type { Json } from "../../base/json.js";
import { attributeJson } from "../../base/json-text.js";
import { attributeAt, type LookUp } from "../../composite/resolve.js";
import type { Attribute, Attributes } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";
import {
  hasUnknown,
  isObject,
  isUnknown,
  known,
  type ObjectValue,
  type Unknown,
  unknown,
  type Value,
} from "../../terraform/framework/value.js";
import { asOutputs } from "../shared/outputs.js";

const parts = {
  spec: { type: "string", required: true, description: "The part of the cluster's spec that node groups need, as JSON." },
  trust: {
    type: "string",
    required: true,
    sensitive: true,
    description: "Values that workers reference, as JSON: CAs with their private keys, and network IDs.",
  },
} as const satisfies Attributes;

export const handleAttribute = {
  computed: true,
  sensitive: true,
  description: "Pass this to honest_node_group.cluster. Contains private keys.",
  nested: { mode: "single", attributes: asOutputs(parts) },
} as const satisfies Attribute;
export const clusterAttribute = {
  required: true,
  sensitive: true,
  description: "The cluster that the group belongs to: honest_cluster.NAME.handle.",
  nested: { mode: "single", attributes: parts },
} as const satisfies Attribute;

export type HandleValue = ValueOf<typeof clusterAttribute>;

export function handleOf(spec: Json, needed: Readonly<Record<string, readonly string[]>>, lookUp: LookUp): HandleValue {
  const trust = Object.fromEntries(
    Object.entries(needed).map(([resource, attributes]) => {
      const value = lookUp(resource) ?? unknown;
      return [resource, Object.fromEntries(attributes.map((attribute) => [attribute, attributeAt(value, attribute)]))];
    }),
  );
  return { spec: attributeJson(canonicalJson(spec)), trust: hasUnknown(trust as Value) ? unknown : canonicalJson(trust) };
}

/** Names of the objects whose IDs the cluster passed to its node groups at the last apply. `value` is null before the first. */
export function givenToGroups(value: { readonly handle?: HandleValue } | null): ReadonlySet<string> {
  const trust = known(value?.handle)?.trust;
  return new Set(typeof trust === "string" ? Object.keys(JSON.parse(trust) as object) : []);
}

export interface Handle {
  readonly spec: Json;
  /** Whether all referenced values are known. */
  readonly known: boolean;
  readonly outside: LookUp;
}

/** Returns null if the text is not a JSON object, which happens only in a handle that was written by hand. */
function objectIn(json: string): Json | null {
  try {
    const value: unknown = JSON.parse(json);
    return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Json) : null;
  } catch {
    return null;
  }
}

/** Returns null if the spec is unknown, or the value is not a cluster's handle. */
export function readHandle(given: HandleValue): Handle | null {
  if (!isObject(given) || typeof given.spec !== "string") return null;
  const { trust } = given;
  const known = typeof trust === "string";
  const spec = objectIn(given.spec);
  const values = (known ? objectIn(trust) : {}) as Readonly<Record<string, ObjectValue>> | null;
  if (spec === null || values === null) return null;
  const outside = (resource: string): ObjectValue | Unknown | undefined => (isUnknown(trust) ? unknown : values[resource]);
  return { spec, known, outside };
}

/** Resolves a group's references from the previous handle while its cluster has pending changes. New references are unknown. */
export function givenBefore(handle: HandleValue, needed: Readonly<Record<string, readonly string[]>>): LookUp {
  const before = readHandle(handle);
  return (resource) => {
    const given = before?.known ? before.outside(resource) : unknown;
    const of = (attribute: string): Value => (isObject(given) && Object.hasOwn(given, attribute) ? (given[attribute] ?? null) : unknown);
    return Object.fromEntries((needed[resource] ?? []).map((attribute) => [attribute, of(attribute)]));
  };
}
