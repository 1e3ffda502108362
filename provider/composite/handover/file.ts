// Reads and writes bundle files. They have mode 0600 and are never overwritten.
import { writeFileSync } from "node:fs";
import { readInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import type { Bundle } from "./bundle.js";
import { decrypt, encrypt } from "./encryption.js";
import { HandoverFailed } from "./problem.js";

/** Creates a file with mode 0600. @throws HandoverFailed if it exists */
export function writeNew(path: string, content: string | Uint8Array): void {
  try {
    writeFileSync(path, content, { mode: 0o600, flag: "wx" });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code !== "EEXIST")
      throw new HandoverFailed({
        where: path,
        what: `cannot be written: ${code ?? String(cause)}`,
        fix: "Choose a writable directory.",
      });
    throw new HandoverFailed({
      where: path,
      what: "already exists and will not be overwritten",
      fix: "Choose another path, or move the existing file.",
    });
  }
}

export const encryptBundle = (bundle: Bundle, passphrase: string): Promise<Buffer> => encrypt(JSON.stringify(bundle), passphrase);

/** @throws HandoverFailed if the file is missing or cannot be decrypted */
export async function readBundle(path: string, passphrase: string): Promise<Bundle> {
  let encrypted: Buffer;
  try {
    encrypted = readInput(path, "state");
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    const { code } = cause as NodeJS.ErrnoException;
    const what = code === "ENOENT" ? "does not exist" : `cannot be read: ${code ?? String(cause)}`;
    throw new HandoverFailed({ where: path, what, fix: "Relative paths are resolved from the directory of the configuration." });
  }
  return JSON.parse(await decrypt(encrypted, passphrase, path)) as Bundle;
}
