// Verifies Signature Version 4 by signing the request again with AWS's own signer.
import { createHash, createHmac, type Hash, type Hmac, timingSafeEqual } from "node:crypto";
import { SignatureV4 } from "@smithy/signature-v4";
import { Refusal } from "../core/errors.js";
import type { FindKey, KnownKey } from "../tenancy/keys.js";

export interface RawRequest {
  readonly method: string;
  /** As sent, without decoding. */
  readonly path: string;
  readonly query: URLSearchParams;
  /** By lower-case name. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  readonly body: Uint8Array;
}

/** What a request says about its signature. */
export interface Claim {
  readonly keyId: string;
  readonly region: string;
  readonly service: string;
  readonly date: string;
  readonly signedHeaders: readonly string[];
  readonly signature: string;
  readonly sessionToken: string | undefined;
}

export interface Verifier {
  readonly findKey: FindKey;
  readonly region: string;
  readonly now: () => number;
}

const skewMs = 15 * 60_000;

export const unauthenticated = (type: string, message: string): Refusal => new Refusal("unauthenticated", message, type);
const badSignature = (message: string): Refusal => unauthenticated("InvalidSignatureException", message);

class Sha256 {
  private readonly hash: Hash | Hmac;
  constructor(secret?: string | ArrayBuffer | ArrayBufferView) {
    this.hash = secret === undefined ? createHash("sha256") : createHmac("sha256", secret as string | Uint8Array);
  }
  update(data: string | ArrayBuffer | ArrayBufferView): void {
    this.hash.update(data as string | Uint8Array);
  }
  async digest(): Promise<Uint8Array> {
    return this.hash.digest();
  }
}

type Parts = Readonly<Record<"credential" | "date" | "signedHeaders" | "signature" | "sessionToken", string | undefined>>;

export function claimOf({ credential = "", date = "", signedHeaders = "", signature = "", sessionToken }: Parts): Claim {
  const [, keyId, day, region = "", service = ""] =
    /^(\w{1,128})\/(\d{8})\/([\w-]{1,64})\/([\w-]{1,64})\/aws4_request$/.exec(credential) ?? [];
  const names = signedHeaders.split(";");
  if (
    !keyId ||
    !/^\d{8}T\d{6}Z$/.test(date) ||
    !date.startsWith(String(day)) ||
    !/^[0-9a-f]{64}$/.test(signature) ||
    !names.includes("host")
  )
    throw unauthenticated(
      "IncompleteSignatureException",
      "The signature is malformed. Use Signature Version 4 (AWS4-HMAC-SHA256) with an X-Amz-Date, and sign the Host header.",
    );
  return { keyId, region, service, date, signedHeaders: names, signature, sessionToken };
}

const headerOf = ({ headers }: RawRequest, name: string): string | undefined =>
  Object.hasOwn(headers, name) ? [headers[name] ?? []].flat().join(",") : undefined;

export function claimInHeaders(request: RawRequest): Claim {
  const authorization = headerOf(request, "authorization");
  if (!authorization)
    throw unauthenticated(
      "MissingAuthenticationTokenException",
      "The request is not signed. Use an AWS client with an access key of this service.",
    );
  const [, credential, signedHeaders, signature] =
    /^AWS4-HMAC-SHA256 +Credential=([^, ]+), *SignedHeaders=([^, ]+), *Signature=([^, ]+)$/.exec(authorization) ?? [];
  const date = headerOf(request, "x-amz-date");
  const sessionToken = headerOf(request, "x-amz-security-token");
  return claimOf({ credential, signedHeaders, signature, date, sessionToken });
}

const same = (a = "", b = ""): boolean => Buffer.byteLength(a) === Buffer.byteLength(b) && timingSafeEqual(Buffer.from(a), Buffer.from(b));

/** `expiresIn`: the X-Amz-Expires of a presigned URL, which is signed but not obeyed. Omit it for a signature in the headers. */
export async function verify(request: RawRequest, claim: Claim, verifier: Verifier, expiresIn?: number): Promise<KnownKey> {
  const now = verifier.now();
  const signingDate = new Date(claim.date.replace(/^(....)(..)(..)T(..)(..)/, "$1-$2-$3T$4:$5:"));
  if (!(Math.abs(now - signingDate.getTime()) <= skewMs))
    throw badSignature(
      `Signature expired: ${claim.date} is more than 15 minutes from the service's time, ${new Date(now).toISOString()}. Check the clock.`,
    );
  if (claim.region !== verifier.region) throw badSignature(`The request is signed for the region ${claim.region}. Use ${verifier.region}.`);
  const key = await verifier.findKey(claim.keyId);
  if (!key || !same(claim.sessionToken, key.sessionToken))
    throw unauthenticated("UnrecognizedClientException", "The access key or its session token is unknown, or was revoked.");

  // The signer would take this header's word for the body.
  const declared = headerOf(request, "x-amz-content-sha256");
  if (declared !== undefined && declared !== createHash("sha256").update(request.body).digest("hex"))
    throw badSignature("X-Amz-Content-Sha256 is not the SHA-256 of the body.");
  const credentials = { accessKeyId: key.id, secretAccessKey: key.secret, ...(key.sessionToken ? { sessionToken: key.sessionToken } : {}) };
  const signer = new SignatureV4({ credentials, region: claim.region, service: claim.service, sha256: Sha256, applyChecksum: false });
  const unsigned = {
    method: request.method,
    protocol: "https:",
    hostname: "",
    path: request.path,
    body: request.body,
    query: Object.fromEntries([...new Set(request.query.keys())].map((name) => [name, request.query.getAll(name)])),
    headers: Object.fromEntries(claim.signedHeaders.map((name) => [name, headerOf(request, name) ?? ""])),
  };
  const options = { signingDate, signableHeaders: new Set(claim.signedHeaders) };
  const expected =
    expiresIn === undefined
      ? (await signer.sign(unsigned, options)).headers.authorization?.slice(-64)
      : String((await signer.presign(unsigned, { ...options, expiresIn })).query?.["X-Amz-Signature"]);
  if (!same(claim.signature, expected))
    throw badSignature(
      "The signature does not match. Check the secret access key, and that no proxy changes the path, the Host header or the body.",
    );
  if (key.expiresAt && key.expiresAt.getTime() <= now)
    throw unauthenticated("ExpiredTokenException", `The temporary key expired at ${key.expiresAt.toISOString()}.`);
  return key;
}
