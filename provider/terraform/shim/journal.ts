// The write-ahead journal of one cluster. An entry is synced to disk before each plugin call and after its response, so the next run knows
// what to look for if this one is killed. The file has mode 0600, and one run holds it at a time.

import {
  closeSync,
  existsSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";
import { messageOf } from "../../base/error-message.js";
import { identityOf, type ProcessIdentity, stillRunning } from "../../base/process-identity.js";
import { type Entry, type Intent, type Open, openOperations, parseJournal, type Result } from "./journal-entries.js";
import { VendorProblem } from "./vendor.js";

export interface Journal {
  readonly path: string;
  /** The operations that earlier runs left open, by address. */
  readonly open: ReadonlyMap<string, Open>;
  /** Syncs the intent to disk and returns the number to pass to `end`. */
  begin(intent: Omit<Intent, "n" | "at">): number;
  end(result: Result): void;
  /** Copies the entries to another host before a call starts. Throws `VendorProblem` if it cannot. */
  readonly replicate?: () => Promise<void>;
  /** Removes addresses whose objects are now in the state or known to be gone. */
  forget(addresses: ReadonlySet<string>): void;
  close(): void;
}

const fsyncPath = (path: string): void => {
  const fd = openSync(path, "r");
  fsyncSync(fd);
  closeSync(fd);
};

function takeLock(path: string): void {
  const lock = `${path}.lock`;
  const mine = JSON.stringify(identityOf(process.pid));
  try {
    writeFileSync(lock, mine, { flag: "wx", mode: 0o600 });
    return;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== "EEXIST") throw cause;
  }
  const owner = JSON.parse(readFileSync(lock, "utf8") || "null") as ProcessIdentity | null;
  if (owner !== null && owner.pid !== process.pid && stillRunning(owner) === true) {
    const detail = `Process ${owner.pid} is changing the same cluster and holds ${lock}. Wait for it to finish, then try again.`;
    throw new VendorProblem("Cluster is locked by another run", detail, "journal-locked");
  }
  // the lock's owner was killed
  writeFileSync(lock, mine, { mode: 0o600 });
}

/** Throws `VendorProblem` if another run holds the journal or it cannot be read or written: going on could create duplicate machines. */
export function openJournal(path: string): Journal {
  try {
    return opened(path);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === undefined) throw cause;
    throw new VendorProblem("Cannot write the journal", `${path}: ${messageOf(cause)}. No change was started.`, "journal-unwritable");
  }
}

function opened(path: string): Journal {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  takeLock(path);
  const all = readEntries(path);
  const openNow = openOperations(all);
  // drop the operations that a killed run completed but did not remove
  let entries = entriesOfOpen(all, openNow);
  let next = all.reduce((highest, entry) => Math.max(highest, "intent" in entry ? entry.intent.n : entry.result.n), 0) + 1;
  // remove a killed run's partial line, which would corrupt the next entry
  rewrite(path, entries);
  let fd = openSync(path, "a", 0o600);
  const append = (entry: Entry): void => {
    const { size } = fstatSync(fd);
    try {
      writeFileSync(fd, `${JSON.stringify(entry)}\n`);
      fsyncSync(fd);
    } catch (cause) {
      // a full disk may leave a partial line, which would corrupt the next entry
      ftruncateSync(fd, size);
      throw cause;
    }
    entries = [...entries, entry];
  };
  return {
    path,
    open: openNow,
    begin(intent) {
      const n = next;
      next += 1;
      append({ intent: { ...intent, n, at: new Date().toISOString() } });
      return n;
    },
    end: (result) => append({ result }),
    forget(addresses) {
      const gone = new Set<number>();
      for (const entry of entries) if ("intent" in entry && addresses.has(entry.intent.address)) gone.add(entry.intent.n);
      const left = entries.filter((entry) => !gone.has("intent" in entry ? entry.intent.n : entry.result.n));
      rewrite(path, left);
      entries = left;
      closeSync(fd);
      fd = openSync(path, "a", 0o600);
    },
    close() {
      closeSync(fd);
      // no operation is open, so there is nothing to recover
      if (entries.length === 0) rmSync(path, { force: true });
      rmSync(`${path}.lock`, { force: true });
    },
  };
}

/**
 * Reads the open operations without taking the lock, for callers that change nothing. A missing journal has none. Throws `VendorProblem` if
 * the file is corrupt.
 */
export const readOpenOperations = (path: string): ReadonlyMap<string, Open> => openOperations(readEntries(path));

function entriesOfOpen(entries: readonly Entry[], open: ReadonlyMap<string, Open>): readonly Entry[] {
  const kept = new Set(entries.flatMap((entry) => ("intent" in entry && open.has(entry.intent.address) ? [entry.intent.n] : [])));
  return entries.filter((entry) => kept.has("intent" in entry ? entry.intent.n : entry.result.n));
}

function readEntries(path: string): readonly Entry[] {
  if (!existsSync(path)) return [];
  try {
    return parseJournal(readFileSync(path, "utf8"));
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause;
    const detail = `${path} is corrupt: ${cause.message}. It lists the cloud objects that an interrupted run may have created. Check the cloud for objects of this cluster that are not in the state, then delete the file.`;
    throw new VendorProblem("Cannot read the journal of an earlier run", detail, "journal-corrupt");
  }
}

function rewrite(path: string, entries: readonly Entry[]): void {
  const next = `${path}.next`;
  writeFileSync(next, entries.map((entry) => `${JSON.stringify(entry)}\n`).join(""), { mode: 0o600 });
  fsyncPath(next);
  renameSync(next, path);
  fsyncPath(dirname(path));
}
