// The HTTP client for downloads: proxy variables, idle timeouts instead of a total timeout, and retries.

import { rootCertificates } from "node:tls";
import { fetch, type Response } from "undici";
import { type Clock, systemClock } from "../../base/clock.js";
import { bodyText } from "../../base/net/body.js";
import { createDispatcher } from "../../base/net/dispatcher.js";
import { MirrorFailed } from "./errors.js";

/** A download from upstream failed. Source `auto` reports it and builds from source instead. */
export class UpstreamFailed extends MirrorFailed {
  constructor(
    message: string,
    /** The host did not respond, so further requests to it are pointless. */
    readonly unreachable = false,
  ) {
    super(message);
  }
}

/** Not an UpstreamFailed: falling back to a source build would hide a download that was tampered with. */
export class ChecksumMismatch extends MirrorFailed {}

export interface FetcherOptions {
  readonly signal: AbortSignal;
  /** Connection timeout in milliseconds. @default 5000 */
  readonly connectMs?: number;
  /** Idle timeout in milliseconds, before and during the response. @default 30000 */
  readonly stallMs?: number;
  /** The wait before the first retry; it doubles with each further one. @default 1000 */
  readonly retryMs?: number;
  /** PEM certificates to trust in addition to Node's. */
  readonly ca?: string | undefined;
  /** Times the waits between retries. @default systemClock */
  readonly clock?: Clock;
  /** Called with one line for each retry. */
  readonly log?: (line: string) => void;
}

type RequestHeaders = Readonly<Record<string, string>>;

export interface Fetcher {
  /** The response, of any status, after retries. Throws UpstreamFailed if there is none. */
  get(url: string, headers?: RequestHeaders): Promise<Response>;
  /** Like `get`, for a small body. A truncated response is retried too. */
  getText(url: string, headers?: RequestHeaders): Promise<{ readonly response: Response; readonly text: string }>;
  /** Waits before retry number `retry`, counted from 1. */
  backOff(retry: number): Promise<void>;
  readonly signal: AbortSignal;
  close(): Promise<void>;
}

const maxRetries = 3;
/** Docker Hub's pull limit asks for hours. */
const maxRetryAfterMs = 60_000;

/** Retries by error code. Anything else (an unknown name, a refused connection, an untrusted certificate) fails the same way again. */
const retriesByCode: Readonly<Record<string, number>> = {
  UND_ERR_CONNECT_TIMEOUT: maxRetries,
  UND_ERR_HEADERS_TIMEOUT: maxRetries,
  UND_ERR_BODY_TIMEOUT: maxRetries,
  UND_ERR_SOCKET: maxRetries,
  UND_ERR_RES_CONTENT_LENGTH_MISMATCH: maxRetries,
  ETIMEDOUT: maxRetries,
  ECONNRESET: maxRetries,
  EPIPE: maxRetries,
  // one lost DNS packet, or a computer without any resolver
  EAI_AGAIN: 1,
};

export function retriesFor(cause: unknown): number {
  if (!(cause instanceof Error)) return 0;
  return retriesByCode[(cause as NodeJS.ErrnoException).code ?? ""] ?? retriesFor(cause.cause);
}

/** The minimum wait before a retry that a response asks for; undefined if it should not be retried. */
function retryAfterMs({ status, headers }: Response): number | undefined {
  if (status !== 408 && status !== 429 && status < 500) return undefined;
  const header = headers.get("retry-after") ?? "";
  const wait = (/^\d+$/.test(header) ? Number(header) * 1000 : Date.parse(header) - Date.now()) || 0;
  return wait > maxRetryAfterMs ? undefined : wait;
}

function reasonOf(cause: unknown): string {
  if (!(cause instanceof Error)) return String(cause);
  const inner = cause.cause instanceof Error ? cause.cause.message : "";
  return inner && inner !== cause.message ? `${cause.message}: ${inner}` : cause.message;
}

export function createFetcher(
  { signal, connectMs = 5_000, stallMs = 30_000, retryMs = 1000, clock = systemClock, log, ca }: FetcherOptions,
  env: NodeJS.ProcessEnv = process.env,
): Fetcher {
  const dispatcher = createDispatcher(
    { ca: ca ? [...rootCertificates, ca] : undefined, connectMs, env },
    { headersTimeout: stallMs, bodyTimeout: stallMs },
  );
  const backOff = async (retry: number, atLeastMs = 0): Promise<void> => {
    await clock.sleep(Math.max(atLeastMs, retryMs * 2 ** (retry - 1)), signal);
    signal.throwIfAborted();
  };

  async function request<T>(url: string, headers: RequestHeaders, read: (response: Response) => Promise<T>): Promise<T> {
    for (let retry = 1; ; retry += 1) {
      let reason: string;
      let wait: number | undefined;
      try {
        const response = await fetch(url, { headers: { "user-agent": "honest-paas", ...headers }, signal, redirect: "follow", dispatcher });
        wait = retryAfterMs(response);
        if (wait === undefined || retry > maxRetries) return await read(response);
        await response.body?.cancel();
        reason = `HTTP ${response.status}`;
      } catch (cause) {
        signal.throwIfAborted();
        reason = reasonOf(cause);
        if (retry > retriesFor(cause)) throw new UpstreamFailed(`${url}: ${reason}`, true);
      }
      log?.(`${url}: ${reason}; retrying (attempt ${retry + 1})`);
      await backOff(retry, wait);
    }
  }

  return {
    signal,
    backOff,
    get: (url, headers = {}) => request(url, headers, async (response) => response),
    getText: (url, headers = {}) =>
      request(url, headers, async (response) => ({ response, text: await bodyText(response.body, "document") })),
    close: () => dispatcher.destroy(),
  };
}
