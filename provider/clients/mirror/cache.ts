// The build cache. Finished files are renamed into place and work is done under a lock, so two processes can build the same mirror.
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { copyFile, link, mkdir, readdir, readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { isAlive } from "../../base/lock.js";

export { withLock } from "../../base/lock.js";

/** HONEST_PAAS_CACHE, else honest-paas below XDG_CACHE_HOME, else below ~/.cache. */
export function cacheRoot(env: NodeJS.ProcessEnv = process.env): string {
  if (env.HONEST_PAAS_CACHE) return env.HONEST_PAAS_CACHE;
  return join(env.XDG_CACHE_HOME || join(homedir(), ".cache"), "honest-paas");
}

export async function exists(path: string): Promise<boolean> {
  return (await sizeOf(path)) !== undefined;
}

/** Undefined when there is no such file. */
export async function sizeOf(path: string): Promise<number | undefined> {
  try {
    return (await stat(path)).size;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw cause;
  }
}

/** The text of a file; undefined when there is no such file. */
export async function readIfThere(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, "utf8");
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw cause;
  }
}

/** Writes a temporary file and renames it, so that a reader never sees a partial file. */
export async function writeAtomic(path: string, data: string | Uint8Array, mode = 0o644): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await createAtomically(path, (temporary) => writeFile(temporary, data, { mode }));
}

/** `work` writes to a temporary path, which is renamed to `path` on success and deleted on failure. */
export async function createAtomically(path: string, work: (temporary: string) => Promise<void>): Promise<void> {
  const temporary = `${path}.${process.pid}.part`;
  try {
    await work(temporary);
    await rename(temporary, path);
  } finally {
    await rm(temporary, { recursive: true, force: true });
  }
}

/** Creates a hard link, or a copy if the file system cannot. */
export async function linkOrCopy(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  await createAtomically(to, async (temporary) => {
    try {
      await link(from, temporary);
    } catch {
      // Probably another file system. A copy is only slower.
      await copyFile(from, temporary);
    }
  });
}

/** Deletes the temporary files of dead processes. Partial downloads have no PID in their name and are kept for resuming. */
export async function sweepParts(folder: string): Promise<void> {
  const entries = await readdir(folder, { recursive: true }).catch(() => [] as string[]);
  for (const name of entries) {
    const pid = /\.(\d+)\.part$/.exec(name)?.[1];
    if (pid !== undefined && !isAlive({ pid: Number(pid), started: null })) await rm(join(folder, name), { recursive: true, force: true });
  }
}

export async function sha256Of(path: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(path, { highWaterMark: 1 << 20 })) hash.update(chunk as Buffer);
  return hash.digest("hex");
}

/** Writes the file's .sha256 file, which marks it as complete. */
export async function writeChecksum(path: string): Promise<void> {
  await writeAtomic(`${path}.sha256`, `${await sha256Of(path)}\n`);
}

/** Whether the file exists and matches its .sha256 file. */
export async function matchesChecksum(path: string): Promise<boolean> {
  const sum = await readIfThere(`${path}.sha256`);
  return sum !== undefined && (await exists(path)) && sum.trim() === (await sha256Of(path));
}

/** A short hash of a JSON value, independent of key order. */
export function hashOf(value: unknown): string {
  const sorted = (_: string, v: unknown): unknown =>
    v !== null && typeof v === "object" && !Array.isArray(v)
      ? Object.fromEntries(Object.entries(v).sort(([a], [b]) => (a < b ? -1 : 1)))
      : v;
  return createHash("sha256").update(JSON.stringify(value, sorted)).digest("hex").slice(0, 16);
}
