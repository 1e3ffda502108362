// One request on node:http, directly or through the proxy. For the clients in the manager's bundle, in which undici would not fit.
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request as tlsRequest } from "node:https";
import type { Environment } from "../environment.js";
import { proxyFor } from "./proxy.js";

export interface RequestOptions {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** PEM CA certificates instead of Node's trust store. */
  readonly ca?: string | null | undefined;
  /** The proxy variables to follow; {} connects directly. @default process.env */
  readonly env?: Environment;
  /** Milliseconds without data after which it fails. @default no limit */
  readonly idleMs?: number;
  readonly signal?: AbortSignal | undefined;
}

/** Resolves when the response's headers have arrived. Follows no redirect. */
export async function sendRequest(url: URL, { method, headers, body, ca, env, idleMs, signal }: RequestOptions): Promise<IncomingMessage> {
  const trust = ca ? { ca } : {};
  const proxy = proxyFor(url, env);
  const route = proxy && (await (await import("./tunnel.js")).requestThrough(proxy, url, trust));
  const options = {
    method,
    signal,
    ...(idleMs ? { timeout: idleMs } : {}),
    ...trust,
    ...route,
    headers: { ...headers, ...route?.headers },
  };
  return new Promise((done, fail) => {
    const request = (url.protocol === "http:" ? plainRequest : tlsRequest)(url, options, done);
    if (idleMs) request.setTimeout(idleMs, () => request.destroy(new Error(`no data for ${idleMs / 1000} s`)));
    request.on("error", fail).end(body);
  });
}

/** A request that ignores the proxy variables and has a connection of its own, for a server on this host or the local cloud. */
export const sendDirectly = (url: URL, options: Partial<Omit<RequestOptions, "env">> = {}): Promise<IncomingMessage> =>
  sendRequest(url, { method: "GET", ...options, headers: { ...options.headers, connection: "close" }, env: {} });
