// Gets an ID token from an OpenID Connect issuer: by a refresh token, in the browser with PKCE, or by a device code.

import { once } from "node:events";
import { createServer } from "node:http";
import * as oidc from "openid-client";
import { fetch, type RequestInit } from "undici";
import { responseLimits } from "../../base/net/body.js";
import { createDispatcher } from "../../base/net/dispatcher.js";
import { UserError } from "../../base/user-error.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import type { Tokens } from "../../cluster/access/oidc-cache.js";

export interface Login {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string | undefined;
  /** PEM. undefined: the system's trust store. */
  readonly ca: string | undefined;
  /** Empty: those of `usualScopes` that the issuer offers. */
  readonly scopes: readonly string[];
  /** The loopback URL to which the browser returns; null for the device flow. */
  readonly redirect: URL | null;
}

export interface Person {
  readonly say: (line: string) => void;
  readonly openBrowser: (url: string) => void;
  readonly signal: AbortSignal;
}

/** Issuers reject scopes that they do not know, and disagree on which one adds the groups. */
const usualScopes = ["offline_access", "profile", "email", "groups"];
const patienceMs = 5 * 60_000;

function scopeOf(config: oidc.Configuration, { scopes }: Login): string {
  const offered = config.serverMetadata().scopes_supported ?? [];
  return [...new Set(["openid", ...(scopes.length > 0 ? scopes : usualScopes.filter((one) => offered.includes(one)))])].join(" ");
}

type Answer = oidc.TokenEndpointResponse & oidc.TokenEndpointResponseHelpers;

function tokensOf(answer: Answer, refreshToken?: string): Tokens | undefined {
  const idToken = answer.id_token;
  const expires = answer.claims()?.exp;
  return idToken && expires ? { idToken, expires: expires * 1000, refreshToken: answer.refresh_token ?? refreshToken } : undefined;
}

/** Calls `listening`, then waits for the browser. Requests without our state, such as that for an icon, are not the answer. */
async function awaitRedirect(redirect: URL, state: string, listening: () => void, signal: AbortSignal): Promise<URL> {
  const server = createServer((request, response) => {
    const url = new URL(redirect);
    url.search = /\?.*/.exec(request.url ?? "")?.[0] ?? "";
    const ours = url.searchParams.get("state") === state;
    response.writeHead(ours ? 200 : 404, { "content-type": "text/plain; charset=utf-8", connection: "close" });
    response.end(ours ? "Close this tab and return to your terminal.\n" : "", () => ours && server.emit("redirected", url));
  });
  try {
    await once(server.listen(Number(redirect.port || 80), "127.0.0.1"), "listening").catch((cause: Error) => {
      throw new UserError(
        `Cannot listen at ${redirect.href}: ${cause.message}. Free the port, or create the kubeconfig with --oidc-redirect or --oidc-device.`,
      );
    });
    listening();
    return (await once(server, "redirected", { signal }))[0] as URL;
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

async function inBrowser(config: oidc.Configuration, scope: string, redirect: URL, person: Person): Promise<Answer> {
  const verifier = oidc.randomPKCECodeVerifier();
  const state = oidc.randomState();
  const nonce = oidc.randomNonce();
  const { href } = oidc.buildAuthorizationUrl(config, {
    redirect_uri: redirect.href,
    scope,
    state,
    nonce,
    code_challenge: await oidc.calculatePKCECodeChallenge(verifier),
    code_challenge_method: "S256",
    // Without it, a conforming issuer ignores offline_access and sends no refresh token.
    ...(scope.split(" ").includes("offline_access") ? { prompt: "consent" } : {}),
  });
  const invite = (): void => {
    person.say(`Sign in at ${href}`);
    person.openBrowser(href);
  };
  const returned = await awaitRedirect(redirect, state, invite, person.signal);
  return oidc.authorizationCodeGrant(config, returned, { pkceCodeVerifier: verifier, expectedState: state, expectedNonce: nonce });
}

/** The device flow has no PKCE, so it is sent only after a refusal: Keycloak demands it of a client that requires it in the browser. */
async function startDeviceFlow(config: oidc.Configuration, scope: string) {
  try {
    return { started: await oidc.initiateDeviceAuthorization(config, { scope }), proof: {} };
  } catch (cause) {
    if (!(cause instanceof oidc.ResponseBodyError && cause.error === "invalid_request")) throw cause;
  }
  const verifier = oidc.randomPKCECodeVerifier();
  const authorization = { scope, code_challenge: await oidc.calculatePKCECodeChallenge(verifier), code_challenge_method: "S256" };
  return { started: await oidc.initiateDeviceAuthorization(config, authorization), proof: { code_verifier: verifier } };
}

async function onOtherDevice(config: oidc.Configuration, scope: string, { say, signal }: Person): Promise<Answer> {
  const { started, proof } = await startDeviceFlow(config, scope);
  say(`Sign in at ${started.verification_uri_complete ?? started.verification_uri} with the code ${started.user_code}`);
  return oidc.pollDeviceAuthorizationGrant(config, started, proof, { signal });
}

/** undefined if the issuer no longer accepts the token, which is the normal end of a session. */
async function refreshed(config: oidc.Configuration, token: string): Promise<Tokens | undefined> {
  try {
    return tokensOf(await oidc.refreshTokenGrant(config, token), token);
  } catch (cause) {
    if (cause instanceof oidc.ResponseBodyError) return undefined;
    throw cause;
  }
}

const isRefusal = (cause: unknown): cause is oidc.ResponseBodyError | oidc.AuthorizationResponseError =>
  cause instanceof oidc.ResponseBodyError || cause instanceof oidc.AuthorizationResponseError;

/** An issuer may offer scopes that this client or person cannot have. `not_allowed` is Keycloak's refusal of offline_access. */
const scopeAdvice = (cause: unknown, scope: string): string =>
  isRefusal(cause) && ["invalid_scope", "not_allowed"].includes(cause.error)
    ? `. The requested scopes were: ${scope}. Allow them at the issuer, or create the kubeconfig with an --oidc-scope for each one that it allows`
    : "";

/** Never includes a response body, which could hold a token. */
function describe(cause: unknown): string {
  if (isRefusal(cause)) return [cause.error, cause.error_description].filter(Boolean).join(": ");
  if (!(cause instanceof Error)) return String(cause);
  return cause.cause instanceof Error ? `${cause.message}: ${describe(cause.cause)}` : cause.message;
}

/** Involves the person only if `refreshToken` does not work. */
export const signIn = (login: Login, refreshToken: string | undefined, person: Person): Promise<Tokens> =>
  withTimeLimit(patienceMs, person.signal, (limit) => signInUntil(limit, login, refreshToken, person));

async function signInUntil(limit: AbortSignal, login: Login, refreshToken: string | undefined, person: Person): Promise<Tokens> {
  const dispatcher = createDispatcher({ ca: login.ca }, { maxResponseSize: responseLimits.identity * 2 ** 20 });
  const waiting = { ...person, signal: limit };
  let scope = "";
  try {
    const config = await oidc.discovery(new URL(login.issuer), login.clientId, login.clientSecret, undefined, {
      [oidc.customFetch]: (url, init) => fetch(url, { ...(init as RequestInit), dispatcher }) as unknown as Promise<Response>,
    });
    const renewed = refreshToken === undefined ? undefined : await refreshed(config, refreshToken);
    if (renewed) return renewed;
    scope = scopeOf(config, login);
    const tokens = tokensOf(
      await (login.redirect ? inBrowser(config, scope, login.redirect, waiting) : onOtherDevice(config, scope, waiting)),
    );
    if (tokens) return tokens;
    throw new UserError(`${login.issuer} sent no ID token. Allow the scope openid for the client ${login.clientId}.`);
  } catch (cause) {
    if (cause instanceof UserError || person.signal.aborted) throw cause;
    const why = limit.aborted ? "it was not completed within five minutes" : describe(cause) + scopeAdvice(cause, scope);
    throw new UserError(`Cannot sign in at ${login.issuer} as client ${login.clientId}: ${why} (docs/guides/oidc.md#troubleshooting).`);
  } finally {
    await dispatcher.close();
  }
}
