// The OpenAPI document of a list of routes.
import type { TSchema } from "@sinclair/typebox";
import type { Json } from "../../base/json.js";
import { permissions } from "../core/permissions.js";
import { sessionCookie } from "../tenancy/sessions.js";
import { type AnyRoute, pathParams } from "./route.js";
import { ErrorBody } from "./schemas.js";

const errors = {
  400: "A parameter or the body is not valid.",
  401: "No credentials, or wrong or expired ones.",
  403: "The caller's role does not allow it.",
  404: "It does not exist, or the caller has no role where it does.",
  409: "It conflicts with the current state, a quota or a plan.",
  413: "The body is larger than 256 KiB.",
  415: "The body is not application/json.",
  422: "The spec is not valid.",
  429: "Too many requests.",
  503: "The database is not available.",
} as const;

export function openApiOf(routes: readonly AnyRoute[]): Json {
  const schemas: Record<string, unknown> = {};
  /** Moves each schema with a title into the components. */
  const named = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(named);
    if (typeof value !== "object" || value === null) return value;
    const copy = Object.fromEntries(Object.entries(value).map(([key, item]) => [key, named(item)]));
    if (typeof copy.title !== "string" || !/^[A-Z]\w+$/.test(copy.title)) return copy;
    if (schemas[copy.title] && JSON.stringify(schemas[copy.title]) !== JSON.stringify(copy))
      throw new Error(`Two schemas have the title ${copy.title}.`);
    schemas[copy.title] = copy;
    return { $ref: `#/components/schemas/${copy.title}` };
  };
  const content = (schema: TSchema): Json => ({
    [schema.contentMediaType ?? "application/json"]: schema.contentMediaType ? {} : { schema: named(schema) },
  });

  const operation = (route: AnyRoute): Json => {
    const { id, tag, summary, access, query, body, answer, status = 200 } = route;
    const inQuery = Object.entries(query?.properties ?? {});
    const failures = Object.keys(errors).filter((code) => body || !["415", "422"].includes(code));
    return {
      operationId: id,
      tags: [tag],
      summary,
      description: `Allowed roles: ${permissions[access.action].join(", ")}.`,
      "x-action": access.action,
      parameters: [
        ...Object.entries(pathParams(route)).map(([name, schema]) => ({ name, in: "path", required: true, schema: named(schema) })),
        ...inQuery.map(([name, schema]) => ({ name, in: "query", required: !!query?.required?.includes(name), schema: named(schema) })),
      ],
      ...(body ? { requestBody: { required: true, content: content(body) } } : {}),
      responses: {
        [status]: { description: answer.description ?? "Success.", content: content(answer) },
        ...Object.fromEntries(failures.map((code) => [code, { $ref: `#/components/responses/${code}` }])),
      },
    };
  };

  const paths: Record<string, Json> = {};
  for (const route of routes) paths[route.path] = { ...paths[route.path], [route.method.toLowerCase()]: operation(route) };
  const responses = Object.entries(errors).map(([code, description]) => [code, { description, content: content(ErrorBody) }]);
  return {
    openapi: "3.1.0",
    info: {
      title: "honest-paas",
      version: "1",
      description: "Send a header Idempotency-Key with a change of a cluster, and a repeat within 24 hours gets the first answer again.",
    },
    servers: [{ url: "/api/v1" }],
    security: [{ key: [] }, { session: [] }],
    paths,
    components: {
      schemas,
      responses: Object.fromEntries(responses),
      securitySchemes: {
        key: { type: "http", scheme: "bearer", bearerFormat: "ACCESS_KEY_ID:SECRET_ACCESS_KEY" },
        session: { type: "apiKey", in: "cookie", name: sessionCookie },
      },
    },
  };
}
