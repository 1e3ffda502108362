// STS AssumeRoleWithWebIdentity: a workload, such as a CI job, trades its OIDC token for a temporary key of a service account.
import { decodeJwt, errors, type JWTPayload, jwtVerify } from "jose";
import type { Json } from "../../base/json.js";
import type { Limits } from "../clusters/limits.js";
import type { Service } from "../clusters/service.js";
import { Refusal } from "../core/errors.js";
import { checkText } from "../core/json.js";
import { audit } from "../store/audit.js";
import { accountsOf, trusts } from "../tenancy/accounts.js";
import { type Issuer, issuersOf } from "../tenancy/issuers.js";
import { createKey, findCaller } from "../tenancy/keys.js";
import { describeFailure, type IssuerClients } from "./issuer-client.js";

export interface WebIdentityRequest {
  readonly arn: string;
  readonly token: string;
  readonly seconds: number;
  readonly requestId: string;
}

export const webIdentityOperation = "AssumeRoleWithWebIdentity";
const denied = (message: string): Refusal => new Refusal("unauthenticated", message, "AccessDenied");
const invalidToken = (why: string, type = "InvalidIdentityToken"): Refusal =>
  new Refusal("unauthenticated", `WebIdentityToken: ${why}.`, type);

function unverified(token: string): JWTPayload {
  try {
    return decodeJwt(token);
  } catch {
    throw invalidToken("is not a JSON Web Token");
  }
}

async function subjectOf(clients: IssuerClients, issuer: Issuer, token: string): Promise<string> {
  try {
    const { metadata, keys } = await clients.discovered(issuer);
    const expected = { issuer: metadata.issuer, audience: issuer.client_id, requiredClaims: ["sub", "exp"], clockTolerance: 30 };
    return String((await jwtVerify(token, keys, expected)).payload.sub);
  } catch (cause) {
    if (cause instanceof errors.JWTExpired) throw invalidToken("has expired", "ExpiredTokenException");
    throw invalidToken(`cannot be verified with ${issuer.url}: ${describeFailure(cause)}`);
  }
}

const sameUrl = (a: string, b: unknown): boolean => a.replace(/\/$/, "") === String(b).replace(/\/$/, "");

export async function assumeWithToken(
  { db, vault }: Service,
  clients: IssuerClients,
  limits: Limits,
  request: WebIdentityRequest,
): Promise<Json> {
  const { arn, token, seconds, requestId } = request;
  const [, projectId = "", name = ""] = /^arn:aws:iam::(\d{12}):role\/([a-z0-9-]+)$/.exec(arn) ?? [];
  const { iss, aud } = unverified(token);
  const account = await accountsOf(db, projectId).where("name", "=", name).executeTakeFirst();
  const caller = account && (await findCaller(db, account.id));
  const known = caller ? await issuersOf(db).where("i.organization_id", "=", caller.project.organization_id).execute() : [];
  // The token only selects among the issuers that the account trusts. Nothing is fetched from a URL in it.
  const trusted = known.filter((one) => account?.trust.some(({ issuer }) => issuer === one.name) && sameUrl(one.url, iss));
  const issuer = trusted.find(({ client_id }) => [aud].flat().includes(client_id)) ?? trusted[0];
  if (!account || !caller || !issuer) throw denied("RoleArn is no service account that trusts the token's issuer.");

  const subject = await subjectOf(clients, issuer, token);
  checkText(subject, "WebIdentityToken");
  const isTrusted = account.trust.some((one) => one.issuer === issuer.name && trusts(one, subject));
  // Anyone can have a valid token of a public CI service.
  await limits.request(isTrusted ? caller.project : { ...caller.project, id: `untrusted/${projectId}` }, "writes");
  const event = { projectId, actor: `token/${issuer.name}/${subject}`.slice(0, 600), operation: webIdentityOperation, requestId };
  if (!isTrusted) {
    await audit(db, { ...event, target: arn, outcome: "forbidden" });
    throw denied(`The service account does not trust the subject ${JSON.stringify(subject.slice(0, 300))}.`);
  }
  const expiresAt = new Date(Date.now() + seconds * 1_000);
  const { id, secret, sessionToken } = await db.transaction().execute(async (tx) => {
    const key = await createKey(tx, vault, caller.principal, expiresAt);
    await audit(tx, { ...event, target: `${arn}/${key.id}` });
    return key;
  });
  return {
    Credentials: { AccessKeyId: id, SecretAccessKey: secret, SessionToken: sessionToken, Expiration: expiresAt.toISOString() },
    AssumedRoleUser: { Arn: arn, AssumedRoleId: account.id },
    SubjectFromWebIdentityToken: subject,
    Provider: issuer.url,
    Audience: issuer.client_id,
  };
}
