// The interface to whatever manages an object: this provider's resources in process, or a cloud's Terraform provider.
import type { VendorFacts } from "../clouds/shared/lookups.js";
import type { Diagnostic } from "../terraform/framework/diagnostic.js";
import type { ObjectValue, Value } from "../terraform/framework/value.js";
import type { Found } from "../terraform/shim/instance-types.js";

export interface PlanCall {
  readonly type: string;
  /** null for a create. */
  readonly prior: ObjectValue | null;
  /** null for a delete. */
  readonly config: ObjectValue | null;
  /**
   * The configuration before ignored arguments were copied from the object. This one is validated, because an object's state can hold
   * arguments that are mutually exclusive in a configuration. @default config
   */
  readonly written?: ObjectValue;
  readonly private: unknown;
}
export interface Planned {
  readonly planned: ObjectValue | null;
  /** The change requires replacement. */
  readonly replace: boolean;
  readonly private: unknown;
  readonly diagnostics: readonly Diagnostic[];
}
export interface ApplyCall {
  readonly type: string;
  /** The object's stable name within its cluster: "cp/a/machine". */
  readonly name: string;
  /** IDs of all known objects of this type, including deposed ones. A lookup never mistakes them for the new object. */
  readonly known: readonly string[];
  readonly prior: ObjectValue | null;
  readonly planned: ObjectValue | null;
  readonly config: ObjectValue | null;
  readonly private: unknown;
}
export interface ReadCall {
  readonly type: string;
  readonly state: ObjectValue;
  readonly private: unknown;
}
export interface VendorResult {
  /** null: the object does not exist. */
  readonly state: ObjectValue | null;
  /** After a failed create: certainly nothing was created. @default false, the object may exist */
  readonly none?: boolean;
  readonly private: unknown;
  readonly diagnostics: readonly Diagnostic[];
}

/** Synchronous for in-process resources, asynchronous for a plugin. */
export type MaybePromise<T> = T | Promise<T>;

/** The first four methods need a schema and reject with `VendorProblem` or `VendorLost`. The others return diagnostics. */
export interface Vendor {
  /** The schema version to store with an object. */
  schemaVersion(type: string): MaybePromise<number>;
  /** Completes arguments to a configuration, with null for those not set. */
  config(type: string, args: Readonly<Record<string, Value>>): MaybePromise<ObjectValue>;
  /** Upgrades a stored object to the current schema. */
  upgrade(type: string, attributes: ObjectValue, version: number): MaybePromise<ObjectValue>;
  equal(type: string, a: ObjectValue, b: ObjectValue): MaybePromise<boolean>;
  /** Reads a data source. Absent if the provider has none. */
  data?(type: string, args: Readonly<Record<string, Value>>): Promise<VendorResult>;
  plan(ask: PlanCall): Promise<Planned>;
  /** Creates if `prior` is null, destroys if `planned` is null. Never throws: the result holds whatever is known to exist. */
  apply(ask: ApplyCall): Promise<VendorResult>;
  read(ask: ReadCall): Promise<VendorResult>;
  /**
   * Deletes objects left by interrupted creates in the journal. `mine` selects entries by name. `known` returns IDs in the state, which
   * are destroyed normally. After an error, objects may remain. Absent if the provider cannot lose objects.
   */
  clear?(mine: (name: string) => boolean, known: (type: string) => readonly string[]): Promise<readonly Diagnostic[]>;
  /** Lookups for untracked objects. Absent if the provider has none. */
  readonly search?: Search;
  /** Called when the result of an apply is on disk, so that its journal entry can be removed. */
  settled?(name: string): MaybePromise<void>;
}

export interface Search {
  /**
   * Finds objects with the wanted name, or the same part of the same parent, ignoring `known` IDs. Returns null if the type has no lookup,
   * or is looked up only after a create has started.
   */
  find(type: string, wanted: ObjectValue, known: readonly string[], begun: boolean): Promise<Found | null>;
  /** See `VendorFacts`. */
  readonly swept: VendorFacts["swept"];
  readonly lists: VendorFacts["lists"];
  /** Interrupted creates by name, with the ID if the provider returned one. Throws `VendorProblem`. */
  noted(): ReadonlyMap<string, { readonly type: string; readonly id: string | null }>;
}

/** Returns the provider of a resource type. */
export type VendorOf = (type: string) => Vendor;
