// The result of an API call. Whether Terraform state is kept depends on the difference between "unreachable" and "rejected", so it is a
// type. Nothing in this folder reports an unreachable API as a missing object.

/** No response: connection refused, timeout, no route, or a server certificate from another CA. */
export interface Unreachable {
  readonly kind: "unreachable";
  readonly message: string;
}
/** The API answered with a status that is not a success. */
export interface Refused {
  readonly kind: "status";
  readonly status: number;
  /** The reason in the Status object: "NotFound", "Conflict", "TooManyRequests". */
  readonly reason: string;
  readonly message: string;
  /** Seconds, from Retry-After. */
  readonly retryAfterSec?: number;
  /** The fields that are invalid, or that another field manager owns. */
  readonly causes?: readonly Cause[];
}
export interface Cause {
  /** "FieldValueInvalid", "FieldManagerConflict" */
  readonly reason: string;
  readonly field: string;
  readonly message: string;
}
/** The caller aborted the operation. */
export interface Stopped {
  readonly kind: "stopped";
  readonly message: string;
}
/** A wait reached its deadline. */
export interface TimedOut {
  readonly kind: "timeout";
  readonly message: string;
}
export type Failure = Unreachable | Refused | Stopped | TimedOut;

export type Outcome<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly failure: Failure };

export const ok = <T>(value: T): Outcome<T> => ({ ok: true, value });
export const failed = (failure: Failure): { readonly ok: false; readonly failure: Failure } => ({ ok: false, failure });
export const stopped = (what: string): { readonly ok: false; readonly failure: Failure } =>
  failed({ kind: "stopped", message: `stopped while ${what}` });
export const timedOut = (message: string): { readonly ok: false; readonly failure: Failure } => failed({ kind: "timeout", message });

export const withContext = (failure: Failure, what: string): { readonly ok: false; readonly failure: Failure } =>
  failed({ ...failure, message: `${what}: ${failure.message}` });

export const isNotFound = (failure: Failure): boolean => failure.kind === "status" && failure.status === 404;
export const isConflict = (failure: Failure): boolean => failure.kind === "status" && failure.status === 409;

/** One sentence for a user. */
export function describeFailure(failure: Failure): string {
  switch (failure.kind) {
    case "unreachable":
      return `the Kubernetes API does not answer: ${failure.message}`;
    case "status":
      return `the Kubernetes API answered ${failure.status} ${failure.reason}: ${failure.message}`;
    case "stopped":
    case "timeout":
      return failure.message;
    default:
      return failure satisfies never;
  }
}
