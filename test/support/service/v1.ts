// A client of /api/v1 for the tests of tenancy. It checks every successful answer against its route's schema.
import { Ajv } from "ajv";
import type { Json } from "../../../provider/base/json.js";
import type { AnyRoute } from "../../../provider/service/api/route.js";
import { routes } from "../../../provider/service/api/routes.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { sessionCookie } from "../../../provider/service/tenancy/sessions.js";
import { until } from "./client.js";

export const allRoutes: readonly AnyRoute[] = routes;

const ajv = new Ajv({ strict: false, validateFormats: false });

export interface Reply {
  readonly status: number;
  readonly text: string;
  /** Empty unless the answer is JSON. */
  readonly json: Json & { readonly items: readonly Json[] };
}

export type V1 = ReturnType<typeof v1Client>;

/** `as`: a key, a session cookie's value, or nobody. A request is "METHOD /path". */
export function v1Client(origin: string, as: Pick<AccessKey, "id" | "secret"> | string | null) {
  const who =
    typeof as === "string" ? { cookie: `${sessionCookie}=${as}`, origin } : as && { authorization: `Bearer ${as.id}:${as.secret}` };
  async function attempt(request: string, body?: unknown): Promise<Reply> {
    const [method = "", path = ""] = request.split(" ");
    const sent = body === undefined ? {} : { body: JSON.stringify(body) };
    const response = await fetch(`${origin}/api/v1${path}`, { method, headers: { ...who, "content-type": "application/json" }, ...sent });
    const type = response.headers.get("content-type") ?? "";
    const text = type.startsWith("text/event-stream") ? String(await response.body?.cancel()) : await response.text();
    const json = type === "application/json" ? JSON.parse(text) : {};
    const route = allRoutes.find(
      (one) => one.method === method && new RegExp(`^${one.path.replace(/\{\w+\}/g, "[^/?]+")}(\\?|$)`).test(path),
    );
    if (response.ok && type === "application/json" && !ajv.validate(route?.answer ?? false, json))
      throw new Error(`${request} breaks its schema: ${ajv.errorsText()}`);
    return { status: response.status, text, json };
  }
  async function call(request: string, body?: unknown): Promise<Reply["json"]> {
    const { status, text, json } = await attempt(request, body);
    if (status >= 300) throw new Error(`${request}: ${status}: ${text}`);
    return json;
  }
  return {
    attempt,
    call,
    /** "GONE" waits until it does not exist. `name` selects an item of a list. */
    reaches: (status: string, path: string, name?: string): Promise<Json> =>
      until(`${path} ${name ?? ""} is ${status}`, async () => {
        const reply = await attempt(`GET ${path}`);
        const found = reply.status === 404 ? undefined : name ? reply.json.items.find((one) => one.name === name) : reply.json;
        return (found ? found.status : "GONE") === status && (found ?? {});
      }),
  };
}
