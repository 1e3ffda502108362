// State that lasts as long as the process: the provider block, the stop signal and the values that resources share.
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { type Diagnostic, error } from "../framework/diagnostic.js";
import { fillDefaults } from "../framework/plan.js";
import type { Context, Log, Private, Provider } from "../framework/resource.js";
import type { ObjectValue } from "../framework/value.js";

export interface Session {
  readonly provider: Provider;
  readonly log: Log;
  readonly stop: AbortController;
  config: ObjectValue;
  configurationDirectory: string | undefined;
  readonly shared: Map<string, unknown>;
  /** Terraform configures a provider at the start of each plan and apply. */
  walk?: Map<string, unknown>;
}

export function createSession(provider: Provider, log: Log, configurationDirectory: string | undefined): Session {
  return {
    provider,
    log,
    configurationDirectory,
    stop: new AbortController(),
    config: fillDefaults(provider.schema.attributes, {}),
    shared: new Map(),
  };
}

const onceIn =
  (values: Map<string, unknown>): Context["once"] =>
  <T>(key: string, make: () => T): T => {
    if (!values.has(key)) values.set(key, make());
    return values.get(key) as T;
  };

export function contextOf(session: Session): Context {
  return {
    signal: session.stop.signal,
    log: session.log,
    clock: systemClock,
    config: session.config,
    configurationDirectory: session.configurationDirectory,
    once: onceIn(session.shared),
    oncePerWalk: session.walk && onceIn(session.walk),
  };
}

/** Reports an exception, which is never the user's mistake. The diagnostic has the message and the log has the stack trace. */
export function bug(session: Session, what: string, cause: unknown): Diagnostic {
  const message = messageOf(cause);
  session.log("error", `${what}: ${cause instanceof Error ? (cause.stack ?? message) : message}`);
  return error(
    "provider-bug",
    "Internal provider error",
    `${what} failed with: ${message}. This is a bug in the provider, not in your configuration. Please report it with the stack trace from the log (TF_LOG=error).`,
  );
}

export function readPrivate(bytes: unknown): Private {
  const data = bytes as Uint8Array | undefined;
  return data && data.length > 0 ? (JSON.parse(Buffer.from(data).toString("utf8")) as Private) : {};
}

export const writePrivate = (data: Private | undefined): Buffer =>
  data && Object.keys(data).length > 0 ? Buffer.from(JSON.stringify(data)) : Buffer.alloc(0);
