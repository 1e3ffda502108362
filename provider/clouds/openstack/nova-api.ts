// Nova's API with an application credential: a token from Keystone, the endpoint from its catalog, and paging.
import { CloudError, failureByStatus, type Host, type HttpResponse, jsonOf, rejected, send, setting } from "../shared/http.js";
import type { CloudAccess } from "../shared/machines.js";

export interface NovaApi {
  call<T>(method: string, path: string, body: object | undefined, signal: AbortSignal): Promise<T>;
  /** Every page of "servers" or "flavors". */
  details<T extends { readonly id: string }>(
    of: string,
    query: Readonly<Record<string, string>>,
    signal: AbortSignal,
  ): Promise<readonly T[]>;
}

interface Session {
  readonly token: string;
  readonly endpoint: string;
  readonly expires: number;
}

interface TokenDocument {
  readonly token: {
    readonly expires_at: string;
    readonly catalog?: readonly {
      readonly type: string;
      readonly endpoints: readonly { readonly interface: string; readonly region_id?: string; readonly url: string }[];
    }[];
  };
}

/** Stein. It added volume types to block devices; tags at creation came before it. */
const microversion = "compute 2.67";
const json = { "content-type": "application/json", accept: "application/json" };

/** An error's body has one key, which names its kind. */
function errorOf(what: string, response: HttpResponse): CloudError {
  const [fault] = Object.values(jsonOf<Readonly<Record<string, { readonly message?: string }>>>(response) ?? {});
  return new CloudError(failureByStatus(response, `${what}: HTTP ${response.status}: ${fault?.message ?? ""}`), String(response.status));
}

async function signIn({ settings, credentials }: CloudAccess, { env }: Host, signal: AbortSignal): Promise<Session> {
  const identity = setting(settings, "identity_url").replace(/(\/v3)?\/*$/, "/v3");
  const id = setting(credentials, "application_credential_id");
  const secret = setting(credentials, "application_credential_secret");
  const body = JSON.stringify({ auth: { identity: { methods: ["application_credential"], application_credential: { id, secret } } } });
  const response = await send(`${identity}/auth/tokens`, { method: "POST", headers: json, body, ca: settings.ca, env, signal });
  // Without a code, so that Keystone's 404 for a deleted credential is never taken for a deleted server.
  if (response.status !== 201) throw new CloudError(errorOf("Keystone", response).failure);
  const { expires_at, catalog = [] } = (JSON.parse(response.body) as TokenDocument).token;
  const endpoints = catalog.filter(({ type }) => type === "compute").flatMap((service) => service.endpoints);
  const found = endpoints.find((one) => one.interface === "public" && (!settings.region || one.region_id === settings.region));
  if (!found) throw rejected(`Keystone's catalog has no public compute endpoint${settings.region ? ` in region ${settings.region}` : ""}`);
  return { token: String(response.headers["x-subject-token"]), endpoint: found.url.replace(/\/$/, ""), expires: Date.parse(expires_at) };
}

export function novaApi(access: CloudAccess, host: Host): NovaApi {
  let session: Session | null = null;

  async function exchange(method: string, path: string, data: object | undefined, signal: AbortSignal): Promise<HttpResponse> {
    if (session === null || host.now() > session.expires - 60_000) session = await signIn(access, host, signal);
    const headers = { ...json, "x-auth-token": session.token, "openstack-api-version": microversion };
    const body = data && JSON.stringify(data);
    return send(`${session.endpoint}${path}`, { method, headers, body, ca: access.settings.ca, env: host.env, signal });
  }

  async function call<T>(method: string, path: string, data: object | undefined, signal: AbortSignal): Promise<T> {
    let response = await exchange(method, path, data, signal);
    // A token can be revoked before it expires.
    if (response.status === 401) {
      session = null;
      response = await exchange(method, path, data, signal);
    }
    if (response.status >= 300) throw errorOf(`${method} ${path.split("?")[0]}`, response);
    return jsonOf<T>(response) as T;
  }

  return {
    call,
    async details<T extends { readonly id: string }>(of: string, query: Readonly<Record<string, string>>, signal: AbortSignal) {
      const all: T[] = [];
      for (let more = true; more; ) {
        // By marker instead of the link, whose host is often one behind the cloud's proxy.
        const marker = all.at(-1)?.id;
        const search = new URLSearchParams({ ...query, ...(marker === undefined ? {} : { marker }) });
        const page = await call<Readonly<Record<string, readonly T[] | undefined>>>("GET", `/${of}/detail?${search}`, undefined, signal);
        const items = page[of];
        if (items === undefined) throw new TypeError(`Nova returned no list of ${of}`);
        all.push(...items);
        more = items.length > 0 && (page[`${of}_links`] ?? []).length > 0;
      }
      return all;
    },
  };
}
