// The HTTP server of the local cloud API: checks the token, finds the route and turns errors into responses.
import { createHash, timingSafeEqual } from "node:crypto";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { messageOf } from "../../../base/error-message.js";
import type { Core } from "../core.js";
import { EngineError } from "../error.js";
import type { ApiConfig, ApiProblem } from "./protocol.js";
import { ApiRefusal, invalid, type Route } from "./route.js";

export interface ApiServerOptions {
  readonly core: Core;
  readonly config: ApiConfig;
  readonly routes: readonly Route[];
  readonly log: (message: string) => void;
}

const maxBodyBytes = 1 << 20;
const segment = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export const tokenDigest = (token: string): string => createHash("sha256").update(token).digest("hex");

function authenticate(request: IncomingMessage, { tokenSha256, cluster }: ApiConfig): void {
  const [, token = ""] = /^Bearer (.+)$/.exec(request.headers.authorization ?? "") ?? [];
  if (!timingSafeEqual(Buffer.from(tokenDigest(token)), Buffer.from(tokenSha256)))
    throw new ApiRefusal(401, "unauthorized", `the token is not that of honest_local_api of cluster "${cluster}"`);
}

async function readBody(request: IncomingMessage): Promise<unknown> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size <= maxBodyBytes) chunks.push(chunk);
  }
  if (size > maxBodyBytes) throw new ApiRefusal(413, "invalid-request", `the body has ${size} bytes; at most ${maxBodyBytes} are allowed`);
  try {
    return size === 0 ? undefined : JSON.parse(Buffer.concat(chunks).toString("utf8"));
  } catch {
    throw new ApiRefusal(400, "invalid-request", "the body is not valid JSON");
  }
}

async function dispatch(request: IncomingMessage, { core, config, routes }: ApiServerOptions): Promise<unknown> {
  authenticate(request, config);
  const given = (request.url ?? "").split("/");
  const matches = (parts: readonly string[]) =>
    parts.length === given.length && parts.every((part, n) => part === "*" || part === given[n]);
  const route = routes.find(({ method, path }) => method === request.method && matches(path.split("/")));
  if (!route) throw new ApiRefusal(404, "no-such-route", `there is no route ${request.method} ${request.url?.slice(0, 200)}`);
  const params = given.filter((_, n) => route.path.split("/")[n] === "*");
  const wrong = params.find((param) => !segment.test(param));
  if (wrong !== undefined) throw invalid("A name or ID", wrong, "1 to 63 characters of a-z, 0-9 and dashes");
  return route.handle({ core, config, params, body: await readBody(request) });
}

function problemOf(cause: unknown): readonly [number, ApiProblem] {
  if (cause instanceof ApiRefusal) return [cause.status, { code: cause.code, message: cause.message }];
  if (cause instanceof EngineError) return [cause.kind === "refused" ? 409 : 502, { code: cause.code, message: cause.message }];
  return [500, { code: "internal", message: messageOf(cause) }];
}

/** A request runs to its end even if the caller disconnects, so that it leaves nothing half made. */
export const createApiServer = (options: ApiServerOptions): Server =>
  createServer(async (request, response) => {
    const [status, body] = await dispatch(request, options).then((value) => [200, value ?? {}] as const, problemOf);
    if (status !== 200) options.log(`${request.method} ${request.url?.slice(0, 200)}: ${status} ${(body as ApiProblem).message}`);
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
  });
