// The encodings that kubectl reads: UTF-8, and UTF-16 with a byte order mark, as Windows PowerShell writes it.
import { UserError } from "./user-error.js";

export interface DecodedText {
  readonly text: string;
  /** To the encoding and byte order mark of the original. */
  readonly encode: (text: string) => Buffer;
}

/** What bytes that are not in those encodings look like. */
function otherEncoding(bytes: Buffer): string {
  const start = bytes.subarray(0, 4).toString("hex");
  if (start === "fffe0000" || start === "0000feff") return "UTF-32";
  if (/^(fffe|feff)/.test(start)) return "damaged UTF-16";
  if (start.startsWith("1f8b")) return "gzip data";
  if (/^(?!0000)((..00){2}|(00..){2})$/.test(start) && !start.includes("000000")) return "UTF-16 without that mark";
  if (bytes.includes(0)) return "binary data, or UTF-32";
  const text = bytes.toString();
  return `Windows-1252, Latin-1 or another legacy encoding, from line ${text.slice(0, text.indexOf("\ufffd")).split("\n").length}`;
}

export function decodeText(bytes: Buffer): DecodedText {
  const start = bytes.subarray(0, 2).toString("hex");
  const encoding = start === "fffe" ? "utf-16le" : start === "feff" ? "utf-16be" : "utf-8";
  const units = encoding === "utf-16be" ? Buffer.from(bytes.subarray(0, bytes.length - (bytes.length % 2))).swap16() : bytes;
  const whole = units.toString(encoding === "utf-8" ? "utf8" : "utf16le");
  const mark = whole.startsWith("\ufeff") ? "\ufeff" : "";
  const encode = (text: string): Buffer => {
    const encoded = Buffer.from(mark + text, encoding === "utf-8" ? "utf8" : "utf16le");
    return encoding === "utf-16be" ? encoded.swap16() : encoded;
  };
  const text = whole.slice(mark.length);
  if (text.includes("\0") || !encode(text).equals(bytes))
    throw new UserError(`it is neither UTF-8 nor UTF-16 with a byte order mark; it looks like ${otherEncoding(bytes)}. Save it as UTF-8.`);
  return { text, encode };
}
