// Overwrites a file in place. A rename would be atomic, but would lose links, owner, mode and ACLs, and fails on a bind mount.

import { closeSync, fsyncSync, ftruncateSync, openSync, rmSync, writeFileSync, writeSync } from "node:fs";
import { messageOf } from "../../base/error-message.js";
import { UserError } from "../../base/user-error.js";

function writeFrom(file: number, bytes: Buffer, start: number): void {
  for (let at = start; at < bytes.length; ) at += writeSync(file, bytes, at, bytes.length - at, at);
}

function writeAll(file: number, bytes: Buffer, oldLength: number): void {
  // The file grows first, so that a full disk fails before an old byte is overwritten.
  writeFrom(file, bytes, oldLength);
  writeFrom(file, bytes, 0);
  ftruncateSync(file, bytes.length);
  fsyncSync(file);
}

/** A copy of `before` exists during the write, and stays only if the process dies or the file cannot be restored. */
export function overwrite(path: string, before: Buffer, after: Buffer): void {
  const backup = `${path}.${process.pid}.backup`;
  const file = openSync(path, "r+");
  let intact = true;
  try {
    writeFileSync(backup, before, { mode: 0o600, flush: true });
    try {
      writeAll(file, after, before.length);
    } catch (cause) {
      intact = false;
      writeAll(file, before, before.length);
      intact = true;
      throw cause;
    }
  } catch (cause) {
    throw intact ? cause : new DamagedFileError(`Cannot write ${path}: ${messageOf(cause)}. Restore it from ${backup}.`);
  } finally {
    if (intact) rmSync(backup, { force: true });
    closeSync(file);
  }
}

export class DamagedFileError extends UserError {}
