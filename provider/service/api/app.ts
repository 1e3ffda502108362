// Serves the routes of /api/v1 and their OpenAPI document.
import { randomUUID } from "node:crypto";
import type { HttpBindings } from "@hono/node-server";
import { type Context, Hono } from "hono";
import { getCookie } from "hono/cookie";
import { readBody } from "../aws/body.js";
import type { Limits } from "../clusters/limits.js";
import type { Service } from "../clusters/service.js";
import { Refusal } from "../core/errors.js";
import { checkText } from "../core/json.js";
import type { FindKey } from "../tenancy/keys.js";
import { sessionCookie } from "../tenancy/sessions.js";
import { ApiRefusal, apiErrorOf } from "./errors.js";
import { bodyOf, paramsOf, queryOf } from "./input.js";
import { openApiOf } from "./openapi.js";
import type { AnyRoute, Exchange } from "./route.js";
import { routes } from "./routes.js";

type Http = Context<{ Bindings: HttpBindings }>;

const bodyLimit = 256 * 1_024;

/** `stopping` ends the streams, which would otherwise keep the process from stopping. */
export function apiRoutes(service: Service, findKey: FindKey, limits: Limits, stopping: AbortSignal): Hono<{ Bindings: HttpBindings }> {
  async function answer(route: AnyRoute, http: Http, requestId: string, responseHeaders: Headers): Promise<Response> {
    const { incoming, outgoing } = http.env;
    const bytes = await readBody(incoming, bodyLimit);
    const ended = new AbortController();
    const end = (): void => ended.abort();
    if (stopping.aborted) end();
    open.add(end);
    outgoing.once("close", () => open.delete(end) && end());
    const exchange: Exchange = {
      service,
      limits,
      requestId,
      responseHeaders,
      signal: ended.signal,
      operation: route.id,
      method: route.method,
      findKey,
      cookie: getCookie(http, sessionCookie),
      header: (name) => http.req.header(name),
    };
    const inPath = http.req.param();
    checkText(inPath);
    const who = await route.access.admit(exchange, inPath);
    const params = paramsOf(route, inPath);
    const query = queryOf(route.query, new URL(http.req.url).searchParams);
    const body = bodyOf(route.body, http.req.header("content-type"), bytes);
    const result = await route.handle({ ...exchange, who, params, query, body } as never);
    const own = result instanceof Response;
    if (own) for (const [name, value] of result.headers) responseHeaders.set(name, value);
    responseHeaders.set("content-type", own ? `${route.answer.contentMediaType}; charset=utf-8` : "application/json");
    const content = own ? result.body : (route.access.serialize?.(who, result) ?? JSON.stringify(result));
    return new Response(content, { status: route.status ?? 200, headers: responseHeaders });
  }

  const open = new Set<() => void>();
  stopping.addEventListener("abort", () => {
    for (const end of open) end();
  });

  const handler =
    (operation: string, work: (http: Http, requestId: string, headers: Headers) => Promise<Response>) => async (http: Http) => {
      const requestId = randomUUID();
      const begun = performance.now();
      const address = http.env.incoming.socket.remoteAddress ?? "";
      const headers = new Headers({ "x-request-id": requestId, "cache-control": "no-store", "x-content-type-options": "nosniff" });
      const observed = (response: Response, more: object = {}): Response => {
        const { status } = response;
        const ms = performance.now() - begun;
        service.metrics.requests.observe({ operation: `v1:${operation}`, status }, ms / 1_000);
        // Reads that succeed and floods would drown the log; the metrics count them.
        if (status !== 429 && (status !== 200 || http.req.method !== "GET"))
          service.log(status >= 500 ? "error" : "info", "request", {
            request_id: requestId,
            operation,
            status,
            ms: Math.round(ms),
            address,
            ...more,
          });
        return response;
      };
      try {
        return observed(await work(http, requestId, headers));
      } catch (thrown) {
        // A browser that is merely signed out guesses nothing.
        const counted = thrown instanceof Refusal && thrown.kind === "unauthenticated" && http.req.header("authorization") !== undefined;
        const cause = counted
          ? await limits.failure(address).then(
              () => thrown,
              (throttled: unknown) => throttled,
            )
          : thrown;
        const { status, ...error } = apiErrorOf(cause, requestId);
        headers.set("content-type", "application/json");
        if (status === 401) headers.set("www-authenticate", "Bearer");
        const detail = status >= 500 && cause instanceof Error ? { detail: status === 500 ? cause.stack : cause.message } : {};
        return observed(new Response(JSON.stringify({ ...error, request_id: requestId }), { status, headers }), {
          error: error.code,
          ...detail,
        });
      }
    };

  const app = new Hono<{ Bindings: HttpBindings }>();
  let document: string | undefined;
  app.get("/openapi.json", (http) => {
    document ??= JSON.stringify(openApiOf(all));
    return http.body(document, 200, { "content-type": "application/json" });
  });
  const all: readonly AnyRoute[] = routes;
  for (const path of new Set(all.map((one) => one.path))) {
    const here = all.filter((one) => one.path === path);
    const pattern = path.replace(/\{(\w+)\}/g, ":$1");
    for (const one of here)
      app.on(
        one.method,
        pattern,
        handler(one.id, (...request) => answer(one, ...request)),
      );
    app.all(
      pattern,
      handler("unknown", async (http, _requestId, headers) => {
        headers.set("allow", here.map(({ method }) => method).join(", "));
        throw new ApiRefusal(405, "method-not-allowed", `${path} has no ${http.req.method}. Allowed: ${headers.get("allow")}.`);
      }),
    );
  }
  return app.all(
    "*",
    handler("unknown", async (http) => {
      throw new Refusal("not-found", `There is no route ${http.req.path.slice(0, 200)}. /api/v1/openapi.json lists them.`);
    }),
  );
}
