// The service's only outgoing requests: to OpenID Connect issuers, and only at the origins that the operator allows. That covers the URLs
// in an issuer's own metadata, and redirects are not followed.

import { createRemoteJWKSet, customFetch, type JWTVerifyGetKey } from "jose";
import * as oidc from "openid-client";
import { fetch, type RequestInit } from "undici";
import { responseLimits } from "../../base/net/body.js";
import { createDispatcher } from "../../base/net/dispatcher.js";
import type { IssuerHost } from "../core/project.js";
import { hostOf, type Issuer } from "../tenancy/issuers.js";

const timeoutSeconds = 10;

const fetchFrom =
  (hosts: readonly IssuerHost[]) =>
  async (url: string, init: object): Promise<Response> => {
    const host = hostOf(hosts, url);
    if (!host) throw new Error(`${URL.canParse(url) ? new URL(url).origin : "its URL"} is not among the operator's issuer_hosts`);
    const dispatcher = createDispatcher({ ca: host.ca }, { maxResponseSize: responseLimits.identity * 2 ** 20 });
    try {
      const answer = await fetch(url, { ...(init as RequestInit), redirect: "error", dispatcher });
      const bytes = await answer.arrayBuffer();
      return new Response(bytes.byteLength > 0 ? bytes : null, { status: answer.status, headers: [...answer.headers] });
    } finally {
      await dispatcher.destroy();
    }
  };

export interface Discovered {
  readonly metadata: oidc.ServerMetadata;
  readonly keys: JWTVerifyGetKey;
}

async function discover({ url, client_id: clientId, hosts }: Issuer): Promise<Discovered> {
  const options = { [oidc.customFetch]: fetchFrom(hosts), timeout: timeoutSeconds };
  const metadata = (await oidc.discovery(new URL(url), clientId, undefined, undefined, options)).serverMetadata();
  if (!metadata.jwks_uri) throw new Error("its metadata has no jwks_uri");
  const keys = createRemoteJWKSet(new URL(metadata.jwks_uri), { [customFetch]: fetchFrom(hosts), timeoutDuration: timeoutSeconds * 1_000 });
  return { metadata, keys };
}

/** Anyone can start a sign-in, so a failure is remembered too. */
const keptMs = 600_000;
const failureKeptMs = 10_000;

export class IssuerClients {
  private readonly known = new Map<string, { readonly version: string; until: number; readonly found: Promise<Discovered> }>();

  discovered(issuer: Issuer): Promise<Discovered> {
    const cached = this.known.get(issuer.id);
    const version = JSON.stringify(issuer.hosts);
    if (cached?.version === version && cached.until > Date.now()) return cached.found;
    for (const [id, { until }] of this.known) if (until <= Date.now()) this.known.delete(id);
    const entry = { version, until: Date.now() + keptMs, found: discover(issuer) };
    entry.found.catch(() => {
      entry.until = Date.now() + failureKeptMs;
    });
    this.known.set(issuer.id, entry);
    return entry.found;
  }

  async client(issuer: Issuer, secret: string | undefined): Promise<oidc.Configuration> {
    const { metadata } = await this.discovered(issuer);
    // The default of OAuth is Basic, but several issuers do not decode its special characters.
    const send = metadata.token_endpoint_auth_methods_supported?.includes("client_secret_post")
      ? oidc.ClientSecretPost
      : oidc.ClientSecretBasic;
    const client = new oidc.Configuration(metadata, issuer.client_id, undefined, secret === undefined ? oidc.None() : send(secret));
    client[oidc.customFetch] = fetchFrom(issuer.hosts);
    client.timeout = timeoutSeconds;
    return client;
  }
}

/** Never includes a response's body, which could hold a token or the answer of a host that is no issuer. */
export function describeFailure(cause: unknown): string {
  if (cause instanceof oidc.ResponseBodyError || cause instanceof oidc.AuthorizationResponseError)
    return JSON.stringify(cause.error.slice(0, 80));
  if (!(cause instanceof Error) || cause instanceof SyntaxError) return "its answer is not valid";
  return cause.cause instanceof Error ? `${cause.message}: ${describeFailure(cause.cause)}` : cause.message;
}
