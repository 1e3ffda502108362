// Data types for the lifecycle of one cloud object: plans, results and stored state. object.ts produces and consumes them.
import type { Diagnostic } from "../framework/diagnostic.js";
import type { ObjectValue } from "../framework/value.js";
import type { AttributePath, Vendor } from "./vendor.js";

/** An object that exists, or is believed to. */
export interface ObjectState {
  readonly value: ObjectValue;
  /** The plugin's private state, unchanged. May contain secrets in clear text. */
  readonly private: Uint8Array;
}

/** An object as stored in our own state. All of it is sensitive. */
export interface StoredObject {
  readonly type: string;
  readonly schema_version: number;
  /** JSON text, so that no parser rounds its numbers. */
  readonly attributes: string;
  /** Base64; "" when there is none. */
  readonly private: string;
}

export type Action = "create" | "update" | "replace" | "delete" | "no-op";

export interface ObjectPlan {
  readonly type: string;
  readonly action: Action;
  readonly prior: ObjectState | null;
  /** Complete; null for a delete. */
  readonly config: ObjectValue | null;
  /** For a replacement, the new object. null for a delete. Unknown values become known at apply. */
  readonly planned: ObjectValue | null;
  readonly plannedPrivate: Uint8Array;
  /** Top-level attributes and blocks whose planned value differs from the prior one, sorted. Empty for create and delete. */
  readonly changed: readonly string[];
  /** The changed paths that force a replacement, sorted. */
  readonly replacedBy: readonly AttributePath[];
}

export interface Planned {
  /** null when the diagnostics have errors. */
  readonly plan: ObjectPlan | null;
  /** Includes warnings. */
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * done: applied as planned.
 * failed: the plugin reported an error. `state` is what exists regardless, or null if certainly nothing does.
 * unknown: the change may or may not have happened. Wait, look up and adopt; never create again immediately.
 */
export type Outcome = "done" | "failed" | "unknown";

export interface Applied {
  readonly outcome: Outcome;
  /** Must be stored whatever the outcome. null after a successful delete. */
  readonly state: ObjectState | null;
  readonly diagnostics: readonly Diagnostic[];
}

/** The result of a read. "unknown": the read failed and `state` is the previous state. It never means that the object is gone. */
export interface Seen {
  readonly outcome: "present" | "gone" | "unknown";
  readonly state: ObjectState | null;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * The result of a lookup: the ids of all objects with the wanted name, oldest first if the cloud reports an order. It must not include
 * objects of other owners, so compare the owner tag where names are not unique.
 * unknown: the cloud did not respond, unless `why` is set. "several": there are multiple matches and the cloud does not list them. "nothing
 * to go by": no identifying argument is known yet.
 */
export type Found =
  | { readonly kind: "none" }
  | {
      readonly kind: "ids";
      readonly ids: readonly string[];
      /** The configuration hash of each object by id, if the mapping records it on the object. */
      readonly hashes?: Readonly<Record<string, string>>;
    }
  | { readonly kind: "unknown"; readonly why?: "several" | "nothing to go by"; readonly diagnostics: readonly Diagnostic[] };

export type Verdict = "ready" | "wait" | "failed";

/** How to find an object without its id. Each mapping provides one lookup per resource type. */
export interface Lookup {
  /**
   * `wanted` is the planned object, whose name, tag or fixed address is known. `known` lists ids of other objects, which need not be
   * checked but may appear in the result. Called only after requests in flight have settled.
   */
  find(vendor: Vendor, wanted: ObjectValue, known?: readonly string[]): Promise<Found>;
  /**
   * Arguments besides names and ids that `find`, a read or a delete needs. The journal stores them in clear text, for a run that has no
   * plan for the object. @default none
   */
  readonly marks?: readonly string[];
  /**
   * Whether an adopted object is ready, for example power_state "active". After "failed" it is deleted and recreated. `wanted` is as in
   * `find`; `waitedMs` is how long it has been polled.
   * @default every existing object is ready
   */
  ready?(value: ObjectValue, wanted: ObjectValue, waitedMs: number): Verdict;
  /** Like `ready`, for types whose state does not show readiness, so that another call to the plugin is needed. */
  status?(vendor: Vendor, id: string, wanted: ObjectValue): Promise<Verdict>;
  /**
   * The cloud's reason for a failed create, for types whose provider does not report it. Called before the failed object is deleted, which
   * also deletes the reason. null or an exception: the provider's message stands alone.
   */
  whyFailed?(vendor: Vendor, id: string): Promise<string | null>;
  /**
   * The create has further steps after the object appears, and a read cannot show whether they finished. If the response was lost, the
   * object is deleted and recreated.
   * @default false
   */
  readonly mayBeHalfMade?: boolean;
  /**
   * Extracts the id of the existing object from the cloud's "already exists" error, for types that cannot be listed. Called only after a
   * create that may have been lost. Returns null for any other error.
   */
  refusedFor?(diagnostics: readonly Diagnostic[]): string | null;
}
export type Lookups = Readonly<Record<string, Lookup>>;

/** Applies plans with journaling and recovery, so that no object is orphaned. See executor.ts. */
export interface Executor {
  /**
   * Call before the first read. Kills plugins left by a killed run and waits for their requests to settle. Returns immediately if the
   * journal has no open operation.
   */
  ready(): Promise<void>;
  /**
   * Applies the plan of one object. `address` is its key in the graph ("machine.prod-cp-a") and is the same in every run. A create first
   * adopts the object of an earlier run, if there is one. A replacement deletes and then creates; to order the two yourself, pass
   * `planDestroy(…)` and later `createAlone(plan)`.
   */
  apply(address: string, plan: ObjectPlan): Promise<Applied>;
  /** Deletes the object of an interrupted create. On errors it may still exist. */
  clear(address: string): Promise<readonly Diagnostic[]>;
  /** Removes addresses from the journal once the cluster's stored state includes them. */
  settled(addresses: ReadonlySet<string>): void;
  /** For the first Ctrl-C: starts no new operation, and resolves when those in flight have finished. */
  drain(): Promise<void>;
}
