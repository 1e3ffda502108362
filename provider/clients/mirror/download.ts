// Downloads one file. Resumes after an interruption, in this run or the next, and accepts the file only if its sha256 matches.

import { createWriteStream } from "node:fs";
import { mkdir, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { limited, ResponseTooLarge } from "../../base/net/body.js";
import { sha256Of, sizeOf } from "./cache.js";
import { ChecksumMismatch, type Fetcher, UpstreamFailed } from "./fetcher.js";

/** The download fails after this many consecutive interruptions without progress. */
const maxStalls = 3;

export interface Download {
  readonly url: string;
  readonly target: string;
  readonly sha256: string;
  /** In MiB. @default - no limit */
  readonly limit?: number;
  readonly headers?: Readonly<Record<string, string>>;
}

type Transfer = "complete" | "interrupted" | "unusable";

/** Downloads the rest of the partial file. */
async function fetchRest(fetcher: Fetcher, download: Download, part: string): Promise<Transfer> {
  const { url } = download;
  const have = (await sizeOf(part)) ?? 0;
  // content-encoding would make the bytes differ from the published ones
  const headers = { "accept-encoding": "identity", ...download.headers, ...(have > 0 ? { range: `bytes=${have}-` } : {}) };
  const response = await fetcher.get(url, headers);
  if (response.status === 416) {
    await response.body?.cancel();
    // The partial file is complete, or longer than the remote file. The checksum decides.
    return "complete";
  }
  if (!response.ok || !response.body) {
    await response.body?.cancel();
    throw new UpstreamFailed(`${url}: HTTP ${response.status}`);
  }
  if (response.status === 206 && !response.headers.get("content-range")?.startsWith(`bytes ${have}-`)) {
    await response.body.cancel();
    return "unusable";
  }
  try {
    const appends = response.status === 206;
    const chunks = limited(Readable.fromWeb(response.body), download.limit ?? Number.POSITIVE_INFINITY, appends ? have : 0);
    await pipeline(chunks, createWriteStream(part, { flags: appends ? "a" : "w" }));
    return "complete";
  } catch (cause) {
    fetcher.signal.throwIfAborted();
    if (cause instanceof ResponseTooLarge) {
      await rm(part, { force: true });
      throw new UpstreamFailed(`${url}: ${cause.message}`);
    }
    // A local disk error must not be retried or blamed on upstream.
    if ((cause as NodeJS.ErrnoException).syscall === "write" || (cause as NodeJS.ErrnoException).code === "ENOSPC") throw cause;
    if ((cause as NodeJS.ErrnoException).syscall === "open") throw cause;
    return "interrupted";
  }
}

export async function download(fetcher: Fetcher, file: Download): Promise<void> {
  const part = `${file.target}.part`;
  await mkdir(dirname(file.target), { recursive: true });
  const began = (await sizeOf(part)) ?? 0;
  let resumed = began > 0;
  for (let idle = 0; ; ) {
    const before = (await sizeOf(part)) ?? 0;
    const transfer = await fetchRest(fetcher, file, part);
    if (transfer === "interrupted") {
      const gained = ((await sizeOf(part)) ?? 0) > before;
      idle = gained ? 0 : idle + 1;
      if (idle === maxStalls)
        throw new UpstreamFailed(
          `${file.url}: download interrupted ${maxStalls} times in a row at ${before} bytes; run the command again to resume`,
        );
      if (idle > 0) await fetcher.backOff(idle);
      resumed = true;
      continue;
    }
    const got = transfer === "complete" ? await sha256Of(part) : "";
    if (got === file.sha256) break;
    await rm(part, { force: true });
    // A resumed file may mix two versions or be corrupt on disk, so start over once.
    if (!resumed)
      throw new ChecksumMismatch(`${file.url}: checksum mismatch: sha256 is ${got}, expected ${file.sha256}; the file was deleted`);
    resumed = false;
  }
  await rename(part, file.target);
}

/** Downloads a small text file. The caller validates it. */
export async function fetchText(fetcher: Fetcher, url: string): Promise<string> {
  const { response, text } = await fetcher.getText(url);
  if (!response.ok) throw new UpstreamFailed(`${url}: HTTP ${response.status}`);
  return text;
}
