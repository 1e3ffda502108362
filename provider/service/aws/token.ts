// Verifies the bearer token of `aws eks get-token`: a presigned GetCallerIdentity URL whose signature covers the cluster's name. The URL is
// never fetched, so its host does not matter.
import type { KnownKey } from "../tenancy/keys.js";
import { claimOf, unauthenticated, type Verifier, verify } from "./signature.js";

const prefix = "k8s-aws-v1.";
const nameHeader = "x-k8s-aws-id";
const signatureParameters = ["Algorithm", "Credential", "Date", "Expires", "Security-Token", "Signature", "SignedHeaders"];
const known = ["Action", "Version", ...signatureParameters.map((name) => `X-Amz-${name}`)];

/** The caller must still check that the key belongs to the cluster's project, because names repeat across projects. */
export async function verifyToken(token: string, clusterName: string, verifier: Verifier): Promise<KnownKey> {
  const malformed = (why: string) => unauthenticated("MalformedToken", `The token is not one of aws eks get-token: ${why}.`);
  if (!token.startsWith(prefix) || token.length > 4_096) throw malformed(`it must start with ${prefix} and have at most 4096 characters`);
  const text = Buffer.from(token.slice(prefix.length), "base64url").toString();
  if (!URL.canParse(text)) throw malformed("it holds no URL");
  const { host, pathname, searchParams: query } = new URL(text);
  const names = [...query.keys()];
  if (names.some((name, index) => !known.includes(name) || names.indexOf(name) !== index))
    throw malformed("a parameter is unknown or repeated");
  const value = (name: string): string | undefined => query.get(`X-Amz-${name}`) ?? undefined;
  const claim = claimOf({
    credential: value("Credential"),
    date: value("Date"),
    signedHeaders: value("SignedHeaders"),
    signature: value("Signature"),
    sessionToken: value("Security-Token"),
  });
  const expires = value("Expires") ?? "";
  if (query.get("Action") !== "GetCallerIdentity" || claim.service !== "sts" || !/^\d{1,3}$/.test(expires))
    throw malformed("it must presign GetCallerIdentity of STS");
  if (!claim.signedHeaders.includes(nameHeader)) throw malformed("its signature does not cover the cluster's name");
  const request = { method: "GET", path: pathname, query, headers: { host, [nameHeader]: clusterName }, body: new Uint8Array() };
  return verify(request, claim, verifier, Number(expires));
}
