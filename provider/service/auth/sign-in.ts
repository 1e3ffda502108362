// The authorization code flow with PKCE. What the service must remember in between is in an encrypted cookie, so any API process can finish.
import * as oidc from "openid-client";
import type { Service } from "../clusters/service.js";
import { Refusal } from "../core/errors.js";
import { checkText } from "../core/json.js";
import { clientSecretOf, type Issuer } from "../tenancy/issuers.js";
import type { Person } from "../tenancy/members.js";
import { describeFailure, type IssuerClients } from "./issuer-client.js";

/** Where `honest-paas login` waits, and its own PKCE challenge. */
export interface Terminal {
  readonly port: number;
  readonly state: string;
  readonly challenge: string;
}

export interface Pending {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  readonly until: number;
  readonly terminal: Terminal | undefined;
}

export const pendingSeconds = 600;

/** Issuers reject scopes that they do not know, and disagree on which one adds the groups. */
const usualScopes = ["profile", "email", "groups"];

function scopeOf(client: oidc.Configuration, issuer: Issuer): string {
  const offered = client.serverMetadata().scopes_supported ?? [];
  const scopes = issuer.scopes.length > 0 ? issuer.scopes : usualScopes.filter((one) => offered.includes(one));
  return [...new Set(["openid", ...scopes])].join(" ");
}

/** An issuer may offer scopes that this client cannot have. */
const scopeAdvice = (cause: unknown, client: oidc.Configuration, issuer: Issuer): string =>
  cause instanceof oidc.AuthorizationResponseError && cause.error === "invalid_scope"
    ? ` The requested scopes were: ${scopeOf(client, issuer)}. Allow them for the client ${issuer.client_id}, or set the issuer's scopes.`
    : "";

const failed = (issuer: Issuer, client?: oidc.Configuration) => (cause: unknown) => {
  const advice = client ? scopeAdvice(cause, client, issuer) : "";
  throw new Refusal("unauthenticated", `Cannot sign in at ${issuer.url}: ${describeFailure(cause)}.${advice}`);
};

export async function beginSignIn(clients: IssuerClients, issuer: Issuer, redirect: string, terminal: Terminal | undefined) {
  const verifier = oidc.randomPKCECodeVerifier();
  const state = oidc.randomState();
  const nonce = oidc.randomNonce();
  const challenge = await oidc.calculatePKCECodeChallenge(verifier);
  const urlOf = (client: oidc.Configuration): URL => {
    const scope = scopeOf(client, issuer);
    const authorization = { redirect_uri: redirect, scope, state, nonce, code_challenge: challenge, code_challenge_method: "S256" };
    return oidc.buildAuthorizationUrl(client, authorization);
  };
  const url = await clients.client(issuer, undefined).then(urlOf).catch(failed(issuer));
  return { url, pending: { state, nonce, verifier, terminal, until: Date.now() + pendingSeconds * 1_000 } satisfies Pending };
}

const mostGroups = 1_000;

/** `returned`: the URL at which the browser arrived. */
export async function finishSignIn(
  { db, vault }: Service,
  clients: IssuerClients,
  issuer: Issuer,
  returned: URL,
  pending: Pending,
): Promise<Person> {
  const secret = await clientSecretOf(db, vault, issuer);
  const checks = { pkceCodeVerifier: pending.verifier, expectedState: pending.state, expectedNonce: pending.nonce, idTokenExpected: true };
  const claimsOf = async (client: oidc.Configuration): Promise<oidc.UserInfoResponse> => {
    const tokens = await oidc.authorizationCodeGrant(client, returned, checks);
    const claims = tokens.claims() as oidc.IDToken;
    // A conforming issuer puts the claims of scopes into the ID token only if it has no other place for them.
    if (Object.hasOwn(claims, issuer.groups_claim) || !client.serverMetadata().userinfo_endpoint) return claims;
    return { ...claims, ...(await oidc.fetchUserInfo(client, tokens.access_token, claims.sub)) };
  };
  const client = await clients.client(issuer, secret).catch(failed(issuer));
  const claims = await claimsOf(client).catch(failed(issuer, client));
  const groups = [claims[issuer.groups_claim]].flat().filter((one): one is string => typeof one === "string");
  const shown = [claims.name, claims.email, claims.preferred_username].find((one) => typeof one === "string" && one !== "") ?? claims.sub;
  const person = { subject: claims.sub, displayName: [...shown].slice(0, 200).join(""), groups: groups.slice(0, mostGroups) };
  if (!/^.{1,255}$/s.test(claims.sub))
    throw new Refusal("unauthenticated", `${issuer.url} sent a subject that has not 1 to 255 characters.`);
  checkText(person, "claims");
  return person;
}
