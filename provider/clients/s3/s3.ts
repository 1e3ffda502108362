// An S3 client: list, get, put and presign. Requests go through node:http instead of fetch, to support a custom CA and proxies.

import { createHash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { AwsV4Signer } from "aws4fetch";
import { XMLParser } from "fast-xml-parser";
import { bodyText, ResponseTooLarge } from "../../base/net/body.js";
import { ProxyFailed } from "../../base/net/proxy-failed.js";
import { sendRequest } from "../../base/net/request.js";

export interface S3Place {
  /** "https://s3.example.com" */
  readonly endpoint: string;
  readonly bucket: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** Set for temporary credentials. */
  readonly sessionToken?: string;
  /** PEM CA certificates; null for Node's trust store. */
  readonly ca: string | null;
}

/** The server returned an error, or did not respond (status 0). The message includes the fix. */
export class S3Failed extends Error {
  constructor(
    readonly status: number,
    /** The S3 error code: "NoSuchKey". */
    readonly code: string,
    message: string,
  ) {
    super(message);
  }
}

const idleMs = 60_000;

const full = ["QuotaExceeded", "InsufficientStorage", "StorageFull", "XMinioStorageFull", "InsufficientCapacity"];
const advice: Readonly<Record<string, string>> = {
  SignatureDoesNotMatch: "the secret access key is wrong",
  InvalidAccessKeyId: "the server does not know the access key id; temporary credentials also need their session token",
  ExpiredToken: "the temporary credentials have expired: get new ones",
  InvalidToken: "the session token is malformed or belongs to other keys",
  InvalidObjectState: "the object is in an archive storage class: restore it in the bucket first",
  IllegalLocationConstraintException: "the bucket is in another region: correct the endpoint and the region",
  // versitygw's code for InvalidAccessKeyId
  XAdminUserNotFound: "the server does not know the access key id",
  AccessDenied: "access is denied: grant the credentials s3:ListBucket on the bucket and s3:GetObject under the prefix",
  RequestTimeTooSkewed: "the clocks of this machine and of the server are too far apart: synchronise the one that is wrong",
  NoSuchBucket: "there is no such bucket: correct its name",
  NoSuchKey: "the object does not exist: it was deleted, or its upload did not complete",
  AuthorizationHeaderMalformed: "the bucket is in another region: correct the region",
  PermanentRedirect: "the bucket is at another endpoint or in another region",
  SlowDown: "the server is busy: try again",
};
const byStatus: Readonly<Record<number, string | undefined>> = { 403: advice.AccessDenied, 503: advice.SlowDown };

/** The fix for an S3 error; empty if there is only the server's message. */
function adviceFor(status: number, code: string): string {
  if (full.includes(code)) return "the target is full: raise its quota";
  if (status >= 300 && status < 400) return advice.PermanentRedirect ?? "";
  return advice[code] ?? byStatus[status] ?? "";
}

const quote = (text: string): string =>
  encodeURIComponent(text).replace(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);

type Fields = Readonly<Record<string, string>>;

const queryText = (query: Fields): string =>
  Object.entries(query)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${quote(name)}=${quote(value)}`)
    .join("&");

type Account = Pick<S3Place, "region" | "accessKeyId" | "secretAccessKey" | "sessionToken">;

const stampOf = (now: Date): string => now.toISOString().replace(/[-:]|\.\d+/g, "");

/** The headers of a GET request, or with `body` of a PUT, signed with Signature Version 4. */
export async function signedHeaders(account: Account, url: string, headers: Fields, now: Date, body?: string): Promise<Fields> {
  const signed = await new AwsV4Signer({
    ...account,
    service: "s3",
    url,
    method: body === undefined ? "GET" : "PUT",
    datetime: stampOf(now),
    headers: {
      ...headers,
      "x-amz-content-sha256": createHash("sha256")
        .update(body ?? "")
        .digest("hex"),
    },
    // aws4fetch leaves `range` unsigned by default
    allHeaders: true,
  }).sign();
  return { ...Object.fromEntries(signed.headers), host: signed.url.host };
}

/** Whether the endpoint is Amazon's virtual-hosted name for this bucket. On other servers such a prefix may be a coincidence. */
function isVirtualHosted({ endpoint, bucket }: S3Place): boolean {
  const { hostname } = new URL(endpoint);
  return hostname.startsWith(bucket) && /^\.s3([.-][a-z0-9.-]+)?\.amazonaws\.com(\.cn)?$/.test(hostname.slice(bucket.length));
}

const pathOf = (place: S3Place, key: string): string =>
  `/${[...(isVirtualHosted(place) ? [] : [place.bucket]), ...(key ? key.split("/") : [])].map(quote).join("/")}`;

/** URL of an object, for presigning. */
export const objectUrl = (place: S3Place, key: string): string => `${new URL(place.endpoint).origin}${pathOf(place, key)}`;

/** A presigned URL that allows anyone who has it to download one object for `seconds`. */
export async function presignUrl(object: string, account: Account, seconds: number, now: Date): Promise<string> {
  const url = `${object}?X-Amz-Expires=${seconds}`;
  const signer = new AwsV4Signer({ ...account, service: "s3", url, datetime: stampOf(now), signQuery: true });
  // Sending the canonical query keeps the URL byte for byte what was signed.
  return `${object}?${queryText(Object.fromEntries(signer.url.searchParams))}&X-Amz-Signature=${await signer.signature()}`;
}

/** Sends a GET and returns the response with its body unread. `from` is the offset of the first byte. Errors throw S3Failed. */
async function call(place: S3Place, key: string, query: Fields, signal: AbortSignal, from = 0): Promise<IncomingMessage> {
  const search = queryText(query);
  const url = `${objectUrl(place, key)}${search ? `?${search}` : ""}`;
  const now = new Date();
  const headers = await signedHeaders(place, url, from > 0 ? { range: `bytes=${from}-` } : {}, now);
  const answer = await send(new URL(url), headers, place.ca, signal).catch((cause: Error) => {
    throw connectionError(place, cause, signal);
  });
  if (answer.statusCode === 200 || (from > 0 && answer.statusCode === 206)) return answer;
  throw responseError(`GET ${place.endpoint}${pathOf(place, key)}`, answer, parseXml(await textOf(answer, place, signal)), stampOf(now));
}

const send = (url: URL, headers: Fields, ca: string | null, signal: AbortSignal, body?: string): Promise<IncomingMessage> =>
  sendRequest(url, { method: body === undefined ? "GET" : "PUT", headers, body, ca, idleMs, signal });

function connectionError(place: S3Place, cause: Error, signal: AbortSignal): Error {
  if (signal.aborted) return cause;
  if (cause instanceof ProxyFailed || cause instanceof ResponseTooLarge) return new S3Failed(0, "", `${place.endpoint}: ${cause.message}`);
  const { code = "" } = cause as NodeJS.ErrnoException;
  const hint = /CERT|SELF_SIGNED|UNABLE_TO|ALTNAME/.test(code)
    ? "its certificate is not trusted: pass its CA certificate with --ca FILE"
    : "check the endpoint, the server and the network between them";
  return new S3Failed(0, code, `${place.endpoint} is unreachable (${cause.message || code}): ${hint}`);
}

/** The parts of S3's responses that this client reads. */
interface S3Document {
  readonly Error?: { readonly Code?: unknown; readonly Message?: unknown };
  readonly ListBucketResult?: { readonly Contents?: readonly { readonly Key?: unknown }[]; readonly NextContinuationToken?: unknown };
}

// Keys and tokens are opaque text: no trimming and no conversion to numbers. htmlEntities also decodes references such as "&#43;".
const xmlParser = new XMLParser({ parseTagValue: false, trimValues: false, htmlEntities: true, isArray: (name) => name === "Contents" });

/** An empty document if the body is not XML, such as a proxy's error page. */
function parseXml(body: string): S3Document {
  try {
    return xmlParser.parse(body) as S3Document;
  } catch {
    return {};
  }
}

const textIn = (element: unknown): string => (typeof element === "string" ? element : "");

function responseError(what: string, answer: IncomingMessage, body: S3Document, stamp: string, writing = false): S3Failed {
  const status = answer.statusCode ?? 0;
  const code = textIn(body.Error?.Code);
  const words = [code, textIn(body.Error?.Message).replace(/\.$/, "")].filter(Boolean).join(": ");
  const clocks = code === "RequestTimeTooSkewed" ? ` (local time ${stamp}, server time ${answer.headers.date ?? "unknown"})` : "";
  // redirects are not followed: the signature covers host and region, and credentials go to the configured endpoint only
  const region = answer.headers["x-amz-bucket-region"];
  const where = region && status <= 400 ? ` (the bucket is in region ${region})` : "";
  const usual = adviceFor(status, code);
  const hint = writing && usual === advice.AccessDenied ? "access is denied: grant the credentials s3:PutObject under the prefix" : usual;
  const reason = words || (answer.statusMessage ?? "");
  return new S3Failed(status, code, `${what}: HTTP ${status} ${reason}${clocks}${where}${hint ? `: ${hint}` : ""}`);
}

async function textOf(answer: IncomingMessage, place: S3Place, signal: AbortSignal): Promise<string> {
  try {
    return await bodyText(answer, "document");
  } catch (cause) {
    throw connectionError(place, cause as Error, signal);
  }
}

export async function getText(place: S3Place, key: string, signal: AbortSignal): Promise<string> {
  return textOf(await call(place, key, {}, signal), place, signal);
}

export async function putText(place: S3Place, key: string, text: string, signal: AbortSignal): Promise<void> {
  const url = objectUrl(place, key);
  const now = new Date();
  const headers = await signedHeaders(place, url, {}, now, text);
  const answer = await send(new URL(url), headers, place.ca, signal, text).catch((cause: Error) => {
    throw connectionError(place, cause, signal);
  });
  const body = await textOf(answer, place, signal);
  if (answer.statusCode !== 200) throw responseError(`PUT ${url}`, answer, parseXml(body), stampOf(now), true);
}

/** Streams an object. An interrupted download resumes as long as each attempt makes progress; otherwise it throws S3Failed. */
export async function* getChunks(place: S3Place, key: string, signal: AbortSignal): AsyncGenerator<Buffer> {
  let received = 0;
  let answer = await call(place, key, {}, signal);
  for (;;) {
    const before = received;
    try {
      for await (const chunk of answer) {
        received += (chunk as Buffer).length;
        yield chunk as Buffer;
      }
      return;
    } catch (cause) {
      const failure = connectionError(place, cause as Error, signal);
      if (signal.aborted || received === before) throw failure;
      answer = await call(place, key, {}, signal, received);
      // a server may ignore the range and send everything
      if (answer.headers["content-range"]?.startsWith(`bytes ${received}-`)) continue;
      answer.destroy();
      throw failure;
    }
  }
}

/** All keys with a prefix, across all pages of the listing. */
export async function listKeys(place: S3Place, prefix: string, signal: AbortSignal): Promise<readonly string[]> {
  const keys: string[] = [];
  let token = "";
  do {
    const more: Readonly<Record<string, string>> = token ? { "continuation-token": token } : {};
    const answer = await call(place, "", { "list-type": "2", prefix, ...more }, signal);
    const xml = parseXml(await textOf(answer, place, signal));
    // S3 may report an error in the body of a 200 response
    if (xml.Error !== undefined) throw responseError(`GET ${objectUrl(place, "")}`, answer, xml, stampOf(new Date()));
    const page = xml.ListBucketResult;
    if (page === undefined) throw new S3Failed(200, "", `${place.endpoint} did not return an S3 bucket listing: correct the endpoint`);
    keys.push(...(page.Contents ?? []).map((entry) => textIn(entry.Key)));
    token = textIn(page.NextContinuationToken);
  } while (token);
  return keys;
}
