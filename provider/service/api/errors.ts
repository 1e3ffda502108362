// Turns any failure of a request into its status and body.
import type { Static } from "@sinclair/typebox";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { SpecProblems } from "../clusters/validate.js";
import { Refusal, type RefusalKind } from "../core/errors.js";
import { isUnavailable } from "../store/database.js";
import type { ErrorBody } from "./schemas.js";

const statuses: Readonly<Record<RefusalKind, number>> = {
  "invalid-parameter": 400,
  unauthenticated: 401,
  forbidden: 403,
  "not-found": 404,
  "invalid-request": 409,
  quota: 409,
  conflict: 409,
  "too-large": 413,
  throttled: 429,
};

export interface ApiError extends Omit<Static<typeof ErrorBody>, "request_id"> {
  readonly status: number;
}

/** A refusal with a status or a code that no kind implies. */
export class ApiRefusal extends Refusal {
  constructor(
    readonly status: number,
    readonly code: string,
    message: string,
  ) {
    super(status === 409 ? "conflict" : "invalid-request", message);
  }
}

export function apiErrorOf(cause: unknown, requestId: string): ApiError {
  if (cause instanceof SpecProblems) {
    const problems = cause.problems.slice(0, 20).map((one) => ({ code: one.code, path: one.path.map(String), message: wordProblem(one) }));
    return { status: 422, code: "invalid-spec", message: problems.map(({ message }) => message).join("\n"), problems };
  }
  if (cause instanceof ApiRefusal) return { status: cause.status, code: cause.code, message: cause.message };
  if (cause instanceof Refusal) return { status: statuses[cause.kind], code: cause.kind, message: cause.message };
  if (isUnavailable(cause))
    return { status: 503, code: "unavailable", message: "The service's database is not available. Try again shortly." };
  return { status: 500, code: "internal", message: `Internal error. The operator finds it in the log under ${requestId}.` };
}
