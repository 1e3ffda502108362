// What a managed resource needs to know about a cloud's Terraform provider beyond its schema: how to check credentials, and how to find an
// object after the response to its create was lost.
import type { ObjectValue } from "../../terraform/framework/value.js";
import type { Lookup, Lookups } from "../../terraform/shim/instance-types.js";
import type { Preflight } from "../../terraform/shim/preflight.js";

export interface VendorFacts {
  /**
   * The API service of a resource or data source type, for clouds whose services verify a new credential once and then cache it. The first
   * read of each service runs alone, because concurrent ones would each verify it. @default reads never wait
   */
  readonly serviceOf?: (type: string) => string | null;
  /** A cheap request that needs credentials. null: none is known, so invalid credentials fail the first read or create. */
  readonly preflight: Preflight | null;
  readonly lookups: LookupOf;
  /** Billable types. Every refresh looks for untracked objects of these types with the same name as ours. */
  readonly swept: readonly string[];
  /** By parent type: the child objects that it lists. All of them belong to the cluster. */
  readonly lists: Readonly<Record<string, ListOf>>;
}

export interface ListOf {
  readonly type: string;
  readonly ids: (parent: ObjectValue) => readonly string[];
}

export interface FoundBy {
  readonly lookup: Lookup;
  /** The object is a child of another of our objects, so it cannot conflict with a foreign one and needs no lookup before its create. */
  readonly part: boolean;
}

/** null: the object's arguments do not identify it, so its create is not retried after a lost response. */
export type LookupOf = (type: string, wanted: ObjectValue) => FoundBy | null;

/** Combines two tables, keyed by type; see `FoundBy.part`. */
export const lookupsOf =
  (named: Lookups, parts: Lookups): LookupOf =>
  (type) => {
    const lookup = parts[type] ?? named[type];
    return lookup ? { lookup, part: type in parts } : null;
  };

/** A provider of which only the schema is known. */
export const unknownVendor: VendorFacts = { preflight: null, lookups: () => null, swept: [], lists: {} };
