// The manager's record of a pool's machines. It holds intentions and tokens; which machines exist is always the cloud's answer.
import type { CloudFailure } from "../../clouds/shared/machines.js";

export interface MachineFailure {
  readonly kind: CloudFailure["kind"] | "not-joined";
  readonly message: string;
  /** Times in this file are milliseconds since the epoch. */
  readonly at: number;
}

export type LeaveReason = "scale-down" | "update" | "repair" | "interruption" | "over-max-size" | "lost" | "failed";

export interface MachineRecord {
  /** The machine's name in the cloud, and the prefix of its Node's name. */
  readonly name: string;
  readonly zone: string;
  readonly revision: string;
  readonly requestedAt: number;
  /** Its bootstrap token, until its Node exists. */
  readonly token?: string | undefined;
  /** The position in the instance types to try first. */
  readonly typeIndex?: number;
  /** When a create request may last have been sent. It is stored before the request. */
  readonly attemptedAt?: number | undefined;
  /** The cloud's ID. */
  readonly id?: string;
  readonly instanceType?: string;
  /** The cloud has listed it at least once. */
  readonly listed?: true;
  /** Its address and its token are in the API. */
  readonly authorized?: true;
  readonly readyAt?: number;
  /** Since when a machine that had joined has no Node. */
  readonly nodeMissingSince?: number | undefined;
  /** The machine that this one replaces in a rolling update, in a repair or after a spot interruption. */
  readonly replaces?: string;
  /** It is a replacement in a rolling update. */
  readonly updates?: true;
  /** It will never join. The record stays for a while, so that the autoscaler learns of it and tries another group. */
  readonly failure?: MachineFailure;
  readonly leaving?: {
    readonly reason: LeaveReason;
    readonly since: number;
    /** Pods that could not be evicted yet, each with the reason. */
    readonly obstacle?: string | undefined;
    /** When its last pod was gone. */
    readonly drainedAt?: number | undefined;
  };
}

export interface Ledger {
  readonly machines: readonly MachineRecord[];
  /** The last failure of a new machine, until a later one of that revision is Ready. */
  readonly lastFailure?: (MachineFailure & { readonly revision: string; readonly zone: string }) | undefined;
  /** Why the cloud's machines cannot be listed or deleted. */
  readonly cloudError?: string | undefined;
}

/** How long a cloud may take to list a machine that it has created. */
export const listingLagMs = 60_000;

/** Counts towards the size of its pool. */
export const isStaying = ({ leaving }: MachineRecord): boolean => leaving === undefined;

/** The size that max_size limits: without failed machines, and with a machine and its surge replacement counted once. */
export function sizeOf({ machines }: Pick<Ledger, "machines">): number {
  const healthy = machines.filter((machine) => isStaying(machine) && machine.failure === undefined);
  const names = new Set(healthy.map(({ name }) => name));
  return healthy.filter(({ replaces }) => !names.has(replaces ?? "")).length;
}
