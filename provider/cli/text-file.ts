// Reads a text file that a flag names. `what` names the file in errors, such as "--ca ca.pem".
import { decodeText } from "../base/encoding.js";
import { type fileLimits, readNamedInput } from "../base/read-input.js";
import { UserError } from "../base/user-error.js";

/** Accepts UTF-16, which redirection writes in Windows PowerShell. */
export function readTextFile(path: string | number, kind: keyof typeof fileLimits, what: string): string {
  const bytes = readNamedInput(path, kind, what);
  try {
    return decodeText(bytes).text;
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    // Comments may be in any encoding, and the caller can say better what a binary file is.
    return bytes.toString();
  }
}
