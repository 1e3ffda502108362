// HTTP for the clients of elastic machines. They make a handful of calls each, and the manager's bundle must fit into a ConfigMap, which
// the clouds' SDKs would not.

import type { IncomingHttpHeaders } from "node:http";
import type { Environment } from "../../base/environment.js";
import { bodyText } from "../../base/net/body.js";
import { sendRequest } from "../../base/net/request.js";
import type { CloudFailure, CloudResult } from "./machines.js";

/** What a client depends on besides its cloud's settings. */
export interface Host {
  readonly env: Environment;
  /** Milliseconds since the epoch. */
  readonly now: () => number;
}

export const thisHost: Host = { env: process.env, now: Date.now };

export class CloudError extends Error {
  constructor(
    readonly failure: CloudFailure,
    /** The cloud's error code, or the HTTP status if it has none. */
    readonly code: string = "",
  ) {
    super(failure.message);
  }
}

export const rejected = (message: string): CloudError => new CloudError({ kind: "rejected", message });

export const hasCode = (cause: unknown, ...codes: readonly string[]): boolean => cause instanceof CloudError && codes.includes(cause.code);

/** Clouds quote invalid arguments in their errors. User-data is base64, and no ID or word is as long as a run of it. */
function redacted(message: string, secrets: readonly string[]): string {
  const without = secrets.reduce((rest, secret) => (secret === "" ? rest : rest.replaceAll(secret, "(hidden)")), message);
  return without.replace(/[A-Za-z0-9+/]{80,}={0,2}/g, "(hidden)").slice(0, 600);
}

/**
 * Returns a function that runs one operation and turns its errors into a result. After a rate limit it sends nothing until the time that
 * the cloud named, because refused requests count too, and Terraform shares the limit.
 */
export function operations(host: Host, secrets: readonly string[]): <T>(work: () => Promise<T>) => Promise<CloudResult<T>> {
  let held: { readonly until: number; readonly failure: CloudFailure } | null = null;
  return async (work) => {
    if (held && host.now() < held.until) return { ok: false, failure: { ...held.failure, retryAfterMs: held.until - host.now() } };
    try {
      return { ok: true, value: await work() };
    } catch (cause) {
      const found: CloudFailure =
        cause instanceof CloudError ? cause.failure : { kind: "unavailable", message: `unexpected response: ${String(cause)}` };
      const failure = { ...found, message: redacted(found.message, secrets) };
      if (failure.retryAfterMs !== undefined) held = { until: host.now() + failure.retryAfterMs, failure };
      return { ok: false, failure };
    }
  };
}

export interface HttpRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** PEM CA certificates instead of Node's trust store. */
  readonly ca?: string | undefined;
  /** The proxy variables to follow; {} connects directly. */
  readonly env: Environment;
  readonly timeoutMs?: number;
  readonly signal: AbortSignal;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/** Follows no redirect, which could pass the credentials to another host. @throws CloudError if there is no whole response */
export async function send(address: string, request: HttpRequest): Promise<HttpResponse> {
  const { method, headers, body, ca, env, timeoutMs = 30_000 } = request;
  if (!/^https?:\/\//.test(address) || !URL.canParse(address)) throw rejected(`the endpoint ${JSON.stringify(address)} is not an HTTP URL`);
  const url = new URL(address);
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  const timer = setTimeout(abort, timeoutMs);
  request.signal.addEventListener("abort", abort);
  try {
    request.signal.throwIfAborted();
    const length = body === undefined ? {} : { "content-length": String(Buffer.byteLength(body)) };
    const response = await sendRequest(url, { method, headers: { ...headers, ...length }, body, ca, env, signal: stop.signal });
    return { status: response.statusCode ?? 0, headers: response.headers, body: await bodyText(response, "cloud") };
  } catch (cause) {
    const { message, code } = cause as NodeJS.ErrnoException;
    const why = stop.signal.aborted && !request.signal.aborted ? `no response within ${timeoutMs / 1000} s` : message || code;
    throw new CloudError({ kind: "unavailable", message: `${url.origin} is unreachable: ${why}` });
  } finally {
    clearTimeout(timer);
    request.signal.removeEventListener("abort", abort);
  }
}

/** Retry-After in seconds, within 1 s and 5 minutes; 10 s if the cloud sends none. */
export function retryAfterMs({ headers }: HttpResponse): number {
  const seconds = Number(headers["retry-after"] ?? Number.NaN);
  return 1000 * (Number.isFinite(seconds) ? Math.min(300, Math.max(1, seconds)) : 10);
}

/** The failure for a response whose error code has no meaning of its own. */
export function failureByStatus(response: HttpResponse, message: string): CloudFailure {
  const { status } = response;
  if (status === 429) return { kind: "unavailable", message, retryAfterMs: retryAfterMs(response) };
  return { kind: status >= 500 || status === 408 || status === 409 ? "unavailable" : "rejected", message };
}

/** undefined if the body is not JSON, such as a proxy's error page. */
export function jsonOf<T>({ body }: HttpResponse): T | undefined {
  try {
    return JSON.parse(body) as T;
  } catch {
    return undefined;
  }
}

/** The items of a template's comma-separated lists. */
export const listed = (...lists: readonly (string | undefined)[]): readonly string[] =>
  lists.flatMap((list) => (list ?? "").split(",")).filter((item) => item !== "");

export function setting(values: Readonly<Record<string, string>>, name: string): string {
  const value = values[name];
  if (!value) throw rejected(`the machine pool has no ${name}`);
  return value;
}
