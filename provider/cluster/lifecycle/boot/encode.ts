// Encodes user-data to fit a cloud's size limit. The output is the same on every operating system: the gzip header has no
// timestamp, and its OS byte is "unknown".
import { gzipSync } from "node:zlib";

/** "gzip_base64_text" is the same text as "gzip_base64", for a cloud that limits the base64 length and not the decoded size. */
export type Encoding = "gzip_base64" | "gzip_base64_text" | "plain";

export const encodings: readonly Encoding[] = ["gzip_base64", "gzip_base64_text", "plain"];

export interface Encoded {
  /** The value for the user-data argument of the cloud's machine resource. */
  readonly text: string;
  /** Bytes that the cloud counts. */
  readonly bytes: number;
}

export function gzip(text: string): Buffer {
  const packed = gzipSync(text, { level: 9 });
  // bytes 4-7 are the time, byte 9 the operating system
  packed.fill(0, 4, 8);
  packed[9] = 0xff;
  return packed;
}

export function encodeUserData(mime: string, encoding: Encoding): Encoded {
  if (encoding === "plain") return { text: mime, bytes: Buffer.byteLength(mime) };
  const packed = gzip(mime);
  const text = packed.toString("base64");
  return { text, bytes: encoding === "gzip_base64_text" ? text.length : packed.length };
}
