// What an operation of a managed resource works on: the desired objects, or a resource in the state.
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Phased } from "../../composite/move.js";
import type { LookUp } from "../../composite/resolve.js";
import type { Owner } from "../../composite/state/paths.js";

export interface Desired extends Phased {
  /** Identifies the resource in file names and messages: "prod", "prod-workers". */
  readonly key: string;
  /** Resolves a node group's references to its cluster. */
  readonly outside: LookUp;
  /** Whether all of those references are known. */
  readonly known: boolean;
  /** Objects that node groups still reference; see `deferredDeletes`. @default none */
  readonly given?: ReadonlySet<string>;
}

/** A cluster or node group in the state. */
export interface StoredResource {
  /** See `Desired.key`. */
  readonly key: string;
  readonly owner: Owner;
  /** null if this version cannot parse the stored spec. */
  readonly spec: ClusterSpec | null;
}
