// One socket directory per plugin process, and cleanup after killed runs. A killed run leaves its directory behind, and a plugin process
// that may still be changing the cloud.
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { messageOf } from "../../base/error-message.js";
import { identityOf, type ProcessIdentity, stillRunning } from "../../base/process-identity.js";
import type { Log } from "../framework/resource.js";

const prefix = "honest-vendor-";
const ownerFile = "owner.json";
/** Go's socket file name has up to 20 characters, and sun_path holds 108 bytes. */
const longestDir = 80;

interface Owner {
  readonly owner: ProcessIdentity;
  readonly vendor: ProcessIdentity | null;
}

/** The parent of all socket directories. */
const base = (): string => (Buffer.byteLength(join(tmpdir(), `${prefix}XXXXXX`)) > longestDir ? "/tmp" : tmpdir());

export function makeSocketDir(): string {
  const dir = mkdtempSync(join(base(), prefix));
  recordOwner(dir, null);
  return dir;
}

export function recordOwner(dir: string, vendor: number | null): void {
  const owner: Owner = { owner: identityOf(process.pid), vendor: vendor === null ? null : identityOf(vendor) };
  writeFileSync(join(dir, ownerFile), JSON.stringify(owner), { mode: 0o600 });
}

export const removeSocketDir = (dir: string): void => rmSync(dir, { recursive: true, force: true });

/** Kills plugins whose parent provider has exited, and removes their directories. Skips directories of other users. */
export function sweepSocketDirs(log: Log): void {
  for (const name of readdirSync(base())) {
    if (!name.startsWith(prefix)) continue;
    const dir = join(base(), name);
    try {
      if (typeof process.getuid === "function" && statSync(dir).uid !== process.getuid()) continue;
      const { owner, vendor } = JSON.parse(readFileSync(join(dir, ownerFile), "utf8")) as Owner;
      if (stillRunning(owner) !== false) continue;
      if (vendor !== null && stillRunning(vendor) === true) {
        log("warn", `killing process ${vendor.pid}: a killed run left this provider plugin running`);
        process.kill(vendor.pid, "SIGKILL");
      }
      removeSocketDir(dir);
    } catch (cause) {
      // harmless: another run removed it concurrently, or a killed run left it incomplete
      log("debug", `skipping cleanup of ${dir}: ${messageOf(cause)}`);
    }
  }
}
