// Client credentials, kept between kubectl calls. This file runs on each call, so it imports almost nothing. The cache is only a
// shortcut: whatever goes wrong with it, the caller issues a new credential.
import { createHash } from "node:crypto";
import { lstatSync, readdirSync, rmSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { folderState, readPrivate, writePrivate } from "../../base/private-folder.js";

export interface CacheEntry {
  /** The folder of the stack. */
  readonly stack: string;
  /** The entry is used between these times, in milliseconds since the epoch. */
  readonly from: number;
  readonly until: number;
  /** The files that identify the cluster and its CA, from `fileVersions`. The entry is invalid once one of them changes. */
  readonly sources: Readonly<Record<string, string>>;
  readonly credential: string;
}

/** Beside kubectl's own caches, and not in HONEST_PAAS_CACHE, which CI systems upload and share. */
export const cacheFolder = (env: Environment): string =>
  join(env.KUBECACHEDIR || join(env.HOME || homedir(), ".kube", "cache"), "honest-paas");

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/** Variables that can select another state in the same folder. A kubeconfig may set them for each user. */
const selectsState = /^(TF_(?!VAR_|LOG)|PG_|AWS_PROFILE$)/;

/** `request` holds everything that decides the content of the certificate. */
export function cacheKey(request: readonly unknown[], env: Environment): string {
  const names = Object.keys(env).filter((name) => selectsState.test(name));
  return sha256(JSON.stringify([request, names.sort().map((name) => [name, env[name]])]));
}

/** The result of `work`, or undefined if the file system refuses it. */
function unlessRefused<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).syscall === undefined) throw cause;
    return undefined;
  }
}

/** Includes the change time, which a copy that preserves times cannot reset. */
function versionOf(path: string): string {
  const stats = unlessRefused(() => statSync(path, { bigint: true, throwIfNoEntry: false }));
  return stats ? [stats.ino, stats.size, stats.mtimeNs, stats.ctimeNs].join(" ") : "absent";
}

export const fileVersions = (paths: readonly string[]): CacheEntry["sources"] =>
  Object.fromEntries(paths.map((path) => [path, versionOf(path)]));

/** The first line is a checksum of the format, the key and the rest: kubectl would fail on a damaged certificate until it expires. */
const checksum = (key: string, json: string): string => sha256(`1 ${key} ${json}`);

function validEntry(folder: string, key: string, clock: () => number): CacheEntry | undefined {
  const [sum, json = ""] = unlessRefused(() => readPrivate(folder, key))?.split("\n") ?? [];
  if (sum !== checksum(key, json)) return undefined;
  const entry = JSON.parse(json) as CacheEntry;
  const now = clock();
  const current = entry.from <= now && now < entry.until;
  return current && Object.entries(entry.sources).every(([path, version]) => versionOf(path) === version) ? entry : undefined;
}

export const readCredential = (env: Environment, key: string, now: () => number = Date.now): string | undefined =>
  validEntry(cacheFolder(env), key, now)?.credential;

/** "unwritable": the file system is read-only or full, for example. */
export function storeCredential(env: Environment, key: string, entry: CacheEntry): "stored" | "unsafe" | "unwritable" {
  const json = JSON.stringify(entry);
  const written = unlessRefused(() => writePrivate(cacheFolder(env), key, `${checksum(key, json)}\n${json}\n`));
  if (written === undefined) return "unwritable";
  return written ? "stored" : "unsafe";
}

/** A younger temporary file may belong to a running process. */
const abandonedAfterMs = 60_000;

/** Deletes every entry that is no longer valid, and all entries of `stack`. */
export function pruneCredentials(env: Environment, stack?: string, now: () => number = Date.now): void {
  const folder = cacheFolder(env);
  const isObsolete = (name: string): boolean => {
    if (name.endsWith(".part")) return now() - lstatSync(join(folder, name)).mtimeMs > abandonedAfterMs;
    const entry = validEntry(folder, name, now);
    return entry === undefined || entry.stack === stack;
  };
  const names = unlessRefused(() => (folderState(folder) === "private" ? readdirSync(folder) : [])) ?? [];
  for (const name of names.filter((one) => /^[0-9a-f]{64}(\..*\.part)?$/.test(one)))
    unlessRefused(() => isObsolete(name) && rmSync(join(folder, name), { recursive: true, force: true }));
}
