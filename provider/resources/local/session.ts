// Shares one Docker client per provider process and converts its errors to diagnostics. An unreachable Docker Engine is an error in an
// apply and a warning in a read. It never means that an object was deleted.

import { toMilliseconds } from "../../../constructs/spec/duration.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import { createEngine, defaultHost, type Engine } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import { explainNoSpace, isNoSpace } from "../../clouds/local/free-space.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, StateResponse } from "../../terraform/framework/resource.js";
import { providerSettings } from "../shared/settings.js";

const hostOf = (context: Context): string => providerSettings(context).docker_host || process.env.DOCKER_HOST || defaultHost;

export const engineOf = (context: Context): Engine => {
  const host = hostOf(context);
  return context.once(`engine:${host}`, () => createEngine(host, context.clock)).withSignal(context.signal);
};

/** Converts the error to a diagnostic about `subject`. */
export function toDiagnostic(cause: EngineError, subject: string): Diagnostic {
  const sentence = cause.detail === "" ? "" : /[.!?)]$/.test(cause.detail) ? cause.detail : `${cause.detail}.`;
  return error(cause.code, cause.what, [`${subject}: ${sentence}`, cause.fix].filter(Boolean).join(" "));
}

type Limited = {
  readonly verb: "create" | "update" | "delete";
  /** A duration. */
  readonly timeout: string;
  /** Bytes that the object will use on the Docker host, for the error when the disk is full. */
  readonly wantsBytes?: number;
};

/** Adds free-space details to a "no space left" error. Returns the original error if Docker cannot provide them. */
async function withSpaceDetails(context: Context, cause: EngineError, wantsBytes: number | undefined): Promise<EngineError> {
  if (cause.kind === "unreachable" || cause.kind === "stopped" || !isNoSpace(cause)) return cause;
  try {
    return await explainNoSpace(engineOf(context), cause, wantsBytes ?? null);
  } catch (second) {
    if (!(second instanceof EngineError)) throw second;
    return cause;
  }
}

/** Runs a create, update or delete. An EngineError becomes an error diagnostic, with `kept` as the state. */
export async function change<V>(
  context: Context,
  subject: string,
  limit: Limited,
  kept: NoInfer<V> | null,
  work: (engine: Engine) => Promise<StateResponse<NoInfer<V>>>,
): Promise<StateResponse<V>> {
  const limitMs = toMilliseconds(limit.timeout) ?? 0;
  try {
    return await withTimeLimit(limitMs, context.signal, (signal) => work(engineOf(context).withSignal(signal)));
  } catch (cause) {
    if (!(cause instanceof EngineError)) throw cause;
    const late = cause.kind === "stopped" && !context.signal.aborted;
    const diagnostic = late
      ? error(
          "local-timeout",
          `${subject}: ${limit.verb} timed out`,
          `The ${limit.verb} did not finish within timeouts.${limit.verb} (${limit.timeout}). Increase the timeout, or check the load on the Docker Engine at ${hostOf(context)}.`,
        )
      : toDiagnostic(await withSpaceDetails(context, cause, limit.wantsBytes), subject);
    return { state: kept, diagnostics: [diagnostic] };
  }
}

/** Runs a read. An object is gone only if Docker says so. If Docker is unreachable, keeps the state and warns. */
export async function read<V>(
  context: Context,
  subject: string,
  state: V,
  work: (engine: Engine) => Promise<NoInfer<V> | null>,
): Promise<StateResponse<V>> {
  try {
    return { state: await work(engineOf(context)) };
  } catch (cause) {
    if (!(cause instanceof EngineError)) throw cause;
    if (cause.kind !== "unreachable") return { state, diagnostics: [toDiagnostic(cause, subject)] };
    return {
      state,
      diagnostics: [
        warning(
          cause.code,
          "Cannot read the local machines",
          `${cause.what}. ${cause.detail} The state is unchanged, and no resource is treated as deleted. ${cause.fix ?? ""}`.trim(),
        ),
      ],
    };
  }
}
