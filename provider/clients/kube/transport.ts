// HTTPS to one API endpoint with a client certificate. The certificate is renewed before it expires: new requests use new connections,
// while requests in flight finish on the old ones.
import type { buildConnector, Pool } from "undici";
import { proxyFor, tunnelTo } from "../../base/net/proxy.js";
import { type Access, certificateMinutes, type IssueClient } from "./access.js";
import { type Failure, failed, type Outcome, ok } from "./outcome.js";

export interface HttpRequest {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Path with query. */
  readonly path: string;
  readonly body?: string;
  readonly contentType?: string;
  /** @default "application/json" */
  readonly accept?: string;
  readonly signal: AbortSignal;
}
export interface HttpAnswer {
  readonly status: number;
  readonly retryAfterSec?: number;
  /** The server's clock, milliseconds since the epoch, in whole seconds. */
  readonly date?: number;
  readonly text: string;
}
export interface Transport {
  send(request: HttpRequest): Promise<Outcome<HttpAnswer>>;
  close(): Promise<void>;
}

export interface TransportOptions {
  readonly access: Access;
  readonly issue: IssueClient;
  readonly identity: { readonly commonName: string; readonly organizations: readonly string[] };
  readonly maxBytes?: number | undefined;
}

const renewAfterMs = (certificateMinutes * 60_000 * 2) / 3;
const connectMs = 4_000;

/** TLS runs end to end inside the tunnel, so the proxy sees neither the client certificate's key nor any request. */
const throughProxy =
  (url: URL, secure: buildConnector.connector): buildConnector.connector =>
  (options, done) => {
    tunnelTo(url, connectMs)
      .then((httpSocket) => secure({ ...options, ...(httpSocket ? { httpSocket } : {}) }, done))
      .catch((cause: Error) => done(cause, null));
  };

export function createTransport({ access, issue, identity, maxBytes = -1 }: TransportOptions): Transport {
  let current: { readonly pool: Promise<Pool>; readonly madeAt: number } | undefined;

  const open = async (): Promise<Pool> => {
    const [{ Pool, buildConnector }, { cert, key }] = await Promise.all([
      import("undici"),
      issue({ caCert: access.client_ca_cert, caKey: access.client_ca_key, ...identity, minutes: certificateMinutes }),
    ]);
    // A public address that the cloud assigns is not in the server's certificate, but the nodes' name for the API always is.
    const name = access.server_name ? { servername: access.server_name } : {};
    const connect = { ca: access.ca_bundle, cert, key, timeout: connectMs, ...name };
    const url = new URL(access.endpoint);
    return new Pool(url.origin, {
      connections: 8,
      maxResponseSize: maxBytes,
      connect: proxyFor(url) ? throughProxy(url, buildConnector(connect)) : connect,
    });
  };
  const pool = (): Promise<Pool> => {
    if (current && Date.now() - current.madeAt < renewAfterMs) return current.pool;
    const old = current;
    const made = open();
    current = { pool: made, madeAt: Date.now() };
    made.catch(() => {
      // The next request tries again; this one reports the reason.
      if (current?.pool === made) current = undefined;
    });
    old?.pool.then((p) => p.close()).catch(() => undefined);
    return made;
  };

  const exchange = async (request: HttpRequest): Promise<HttpAnswer> => {
    const target = await pool();
    const answer = await target.request({
      method: request.method,
      path: request.path,
      signal: request.signal,
      headers: {
        accept: request.accept ?? "application/json",
        ...(request.body === undefined ? {} : { "content-type": request.contentType ?? "application/json" }),
      },
      ...(request.body === undefined ? {} : { body: request.body }),
    });
    const retryAfter = Number(answer.headers["retry-after"]);
    const date = Date.parse(String(answer.headers.date));
    const text = await answer.body.text();
    return {
      status: answer.statusCode,
      text,
      ...(Number.isFinite(retryAfter) ? { retryAfterSec: retryAfter } : {}),
      ...(Number.isNaN(date) ? {} : { date }),
    };
  };

  return {
    async send(request) {
      try {
        return ok(
          await exchange(request).catch((cause: unknown) =>
            isConnectionReset(cause) && isIdempotent(request) ? exchange(request) : Promise.reject(cause),
          ),
        );
      } catch (cause) {
        return failed(toFailure(cause, access.endpoint));
      }
    },
    async close() {
      const open = current;
      current = undefined;
      await open?.pool.then((p) => p.close()).catch(() => undefined);
    },
  };
}

/** A server or load balancer may close a keep-alive connection just as it is reused. That is not an outage. */
export const isConnectionReset = (cause: unknown): boolean =>
  ["UND_ERR_SOCKET", "ECONNRESET", "EPIPE"].includes(String((cause as { code?: unknown }).code));

/** A POST is not retried: if the first create succeeded, the second would fail. */
const isIdempotent = ({ method }: HttpRequest): boolean => method !== "POST";

/** Classifies a request that ended without a response. */
export function toFailure(cause: unknown, endpoint: string): Failure {
  const error = cause as { name?: string; code?: string; message?: string; errors?: readonly { message?: string }[] };
  if (error.name === "TimeoutError") return { kind: "unreachable", message: `${endpoint} did not answer in time` };
  if (error.name === "AbortError") return { kind: "stopped", message: "stopped while talking to the Kubernetes API" };
  // A refused connection to a name with several addresses comes as an AggregateError without a message.
  const words = error.message || (error.errors ?? []).map((e) => e.message).join(", ") || error.code || String(cause);
  return { kind: "unreachable", message: `${endpoint}: ${words}` };
}
