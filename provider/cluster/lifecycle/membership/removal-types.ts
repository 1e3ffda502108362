// Inputs and results of a node's removal.
import type { KubeClient } from "../../../clients/kube/client.js";
import type { Failure } from "../../../clients/kube/outcome.js";
import type { Member } from "./member.js";
import type { OperationOptions } from "./operation.js";
import type { RunState } from "./run-state.js";

/** What was known when the removal was planned. */
export interface RemovalPlan {
  /** "leave": the node is removed permanently. "replace": a new machine takes its place. */
  readonly how: "leave" | "replace";
  /** ID of the planned machine, if known. */
  readonly plannedVmId: string | null;
  /** Kubernetes version of the replacement machine, if known. */
  readonly version?: string;
  /** The cluster is known to have been ready. */
  readonly complete: boolean;
  /** The plan had no private state, as for a tainted resource. `complete: false` then means "unknown". */
  readonly markless: boolean;
  /** The cloud reported during the refresh that the machine no longer exists. */
  readonly machineGone: boolean;
  /** The cluster is being restored from a snapshot, and this machine predates the restore. */
  readonly restoring?: boolean;
  /** Workers without surge: how many other workers of the group must be Ready. */
  readonly minReady?: number;
  /** Tainted resources only: the desired restore number. Their plan cannot see the current one, so the removal compares them. */
  readonly number?: number;
  /** Control plane nodes in the planned configuration; null if unknown. */
  readonly members: readonly string[] | null;
}

export interface RemovalOptions extends OperationOptions {
  readonly plan: RemovalPlan;
  /** The membership's random ID, which is also an annotation of its Node. */
  readonly gen: string | null;
  readonly shared: RunState;
  /** The operator has declared the node lost: skip the preflight checks and the drain. */
  readonly lost: boolean;
  /** The operator accepts an upgrade without an etcd snapshot. */
  readonly skipSnapshot: boolean;
}

/** What each step of a removal needs. */
export interface NodeOperation extends OperationOptions {
  readonly client: KubeClient;
  readonly node: Member;
}
export interface Removal extends NodeOperation, RemovalOptions {
  /** Deadline of the preflight checks, across all attempts. */
  readonly checksUntil: number;
}

/** Something that was skipped or left behind, although the machine may be deleted. */
export type RemovalWarning =
  | { readonly kind: "snapshot-skipped"; readonly version: string }
  | { readonly kind: "shutdown-unconfirmed" }
  | { readonly kind: "shutdown-unclean"; readonly problems: readonly string[] }
  | { readonly kind: "etcd-member-remains" }
  | { readonly kind: "node-delete-failed"; readonly failure: Failure }
  /** The node was declared lost while the API was unreachable. */
  | { readonly kind: "node-remains" };

/** The state in which a failed removal leaves the Node. The machine is never changed. */
export type NodeState =
  | { readonly kind: "untouched" | "in-service" | "drained-and-in-service" | "partly-deleted" }
  | { readonly kind: "rollback-failed"; readonly failure: Failure };

export interface RemovalFailure {
  readonly removed: false;
  /** "drain" includes the steps after it: shutdown, leaving etcd, deleting the Node. */
  readonly step: "checks" | "snapshot" | "drain";
  readonly failure: Failure;
  readonly nodeState: NodeState;
}
/** `removed`: the machine may be deleted now. */
export type RemovalResult = { readonly removed: true; readonly warnings: readonly RemovalWarning[] } | RemovalFailure;
