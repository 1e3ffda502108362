// An HTTP connection pool to one Docker Engine. Handles paths and bodies, and is unaware of containers.
import { get as plainGet } from "node:http";
import { get as tlsGet } from "node:https";
import type { Readable } from "node:stream";
import type { Dispatcher } from "undici";
import { EngineError } from "./error.js";
import type { EngineAddress } from "./host.js";

export interface Call {
  readonly method?: "GET" | "POST" | "PUT" | "DELETE" | "HEAD";
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  readonly json?: unknown;
  readonly body?: Uint8Array | NodeJS.ReadableStream;
  readonly contentType?: string;
  readonly signal?: AbortSignal;
  /** Timeout for the response headers; 0 disables it. @default 120 s */
  readonly headTimeoutMs?: number;
  /** A GET of an archive, to be read with `stream()`. It has a connection of its own, and no timeout. @default false */
  readonly download?: boolean;
}

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  bytes(): Promise<Buffer>;
  /** For a body that is too large for memory. */
  stream(): Readable;
  json<T>(): Promise<T>;
  /** Newline-delimited JSON, as build and import stream it. */
  lines(): AsyncGenerator<Readonly<Record<string, unknown>>>;
}

export interface Http {
  readonly host: string;
  /** Throws EngineError on status 400 or higher. `path` is sent unchanged. */
  call(path: string, call?: Call): Promise<Answer>;
  close(): Promise<void>;
}

const networkCodes = new Set([
  "ECONNREFUSED",
  "ENOENT",
  "EACCES",
  "EPERM",
  "ECONNRESET",
  "ENOTFOUND",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "EPIPE",
  "EAI_AGAIN",
  "ETIMEDOUT",
]);

function unreachable(host: string, cause: unknown): EngineError {
  const { code, message } = cause as NodeJS.ErrnoException;
  const reason =
    code === "ENOENT"
      ? "its socket does not exist"
      : code === "EACCES"
        ? "this user has no permission to use its socket"
        : code === "ECONNREFUSED"
          ? "connection refused"
          : message;
  const fix =
    code === "EACCES"
      ? "Run as root or as a member of the docker group."
      : "Start the Docker Engine (systemctl start docker) and run the same command again; objects that were already created are reused. To use another Docker Engine, set docker_host in the provider block or DOCKER_HOST.";
  return new EngineError("unreachable", { what: "Cannot connect to the Docker Engine", detail: `${host}: ${reason}.`, fix, cause });
}

const isNetworkError = (cause: unknown): boolean => {
  const code = (cause as NodeJS.ErrnoException | undefined)?.code;
  return (
    code !== undefined && (networkCodes.has(code) || code.startsWith("UND_ERR") || code.startsWith("ERR_TLS") || code.includes("CERT"))
  );
};

function queryText(query: Call["query"]): string {
  const given = Object.entries(query ?? {}).filter(([, value]) => value !== undefined);
  return given.length === 0 ? "" : `?${new URLSearchParams(given.map(([key, value]): [string, string] => [key, String(value)]))}`;
}

interface Response {
  readonly statusCode: number;
  readonly headers: Answer["headers"];
  readonly body: Readable;
}

/**
 * Not with undici: while a slow reader pauses a chunked response, it keeps reading the socket and copies the backlog for every chunk. An
 * image of some hundred megabytes then arrives at a few hundred kilobytes a second.
 */
function download({ origin, socketPath, tls }: EngineAddress, path: string, signal: AbortSignal | undefined): Promise<Response> {
  const get = origin.startsWith("https:") ? tlsGet : plainGet;
  return new Promise((resolve, reject) => {
    const options = { path, socketPath, signal, agent: false, ...tls };
    get(origin, options, (body) => resolve({ statusCode: body.statusCode ?? 0, headers: body.headers, body })).on("error", reject);
  });
}

async function readAll(body: Readable): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of body) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks);
}

function errorText(bytes: Buffer): string {
  const text = bytes.toString("utf8").trim();
  try {
    const { message } = JSON.parse(text) as { message?: unknown };
    return typeof message === "string" ? message : text;
  } catch {
    return text;
  }
}

export function createHttp(address: EngineAddress): Http {
  // Loaded here, because undici takes a quarter of the provider's startup and most starts make no request.
  const pool = import("undici").then(
    ({ Pool }) =>
      new Pool(address.origin, {
        // Enough for Terraform's ten parallel operations and the calls that they wait for.
        connections: 32,
        pipelining: 1,
        // No timeout: long builds send nothing for minutes, and an aborted request must not keep the process alive.
        bodyTimeout: 0,
        connect: { timeout: 10_000, ...(address.socketPath ? { socketPath: address.socketPath } : {}), ...address.tls },
      }),
  );
  // The first call reports an invalid address.
  pool.catch(() => undefined);

  const translate = (cause: unknown, signal: AbortSignal | undefined): unknown => {
    if (signal?.aborted) return new EngineError("stopped", { what: "Stopped", detail: "The operation was interrupted.", cause });
    return isNetworkError(cause) ? unreachable(address.host, cause) : cause;
  };

  return {
    host: address.host,
    async call(path, call = {}) {
      const headers: Record<string, string> = {};
      if (call.json !== undefined) headers["content-type"] = "application/json";
      else if (call.contentType) headers["content-type"] = call.contentType;
      const body = call.json !== undefined ? JSON.stringify(call.json) : call.body;
      const guarded = async <T>(work: () => Promise<T>): Promise<T> => {
        try {
          return await work();
        } catch (cause) {
          throw translate(cause, call.signal);
        }
      };
      const target = path + queryText(call.query);
      const response = await guarded(async (): Promise<Response> => {
        if (call.download) return download(address, target, call.signal);
        return (await pool).request({
          path: target,
          method: call.method ?? "GET",
          headers,
          headersTimeout: call.headTimeoutMs ?? 120_000,
          ...(body === undefined ? {} : { body: body as Dispatcher.DispatchOptions["body"] & {} }),
          ...(call.signal ? { signal: call.signal } : {}),
        });
      });
      if (response.statusCode >= 400) {
        const detail = errorText(await guarded(() => readAll(response.body)));
        throw new EngineError("answer", { what: "Docker Engine returned an error", detail, status: response.statusCode });
      }
      const bytes = (): Promise<Buffer> => guarded(() => readAll(response.body));
      return {
        status: response.statusCode,
        headers: response.headers,
        bytes,
        stream: () => response.body,
        json: async <T>(): Promise<T> => JSON.parse((await bytes()).toString("utf8")) as T,
        async *lines() {
          let rest = "";
          response.body.setEncoding("utf8");
          try {
            for await (const chunk of response.body) {
              const parts = (rest + String(chunk)).split("\n");
              rest = parts.pop() ?? "";
              for (const part of parts) if (part.trim()) yield JSON.parse(part) as Record<string, unknown>;
            }
          } catch (cause) {
            throw translate(cause, call.signal);
          }
          if (rest.trim()) yield JSON.parse(rest) as Record<string, unknown>;
        },
      };
    },
    close: async () => (await pool).destroy(),
  };
}
