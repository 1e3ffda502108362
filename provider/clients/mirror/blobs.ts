// Blobs, manifests and indexes below v2/ are named by their digest, so each can be verified on its own.
import { readdir, rm } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { exists, sha256Of } from "./cache.js";

export interface CorruptBlob {
  /** Relative to the mirror. */
  readonly path: string;
  /** The actual digest of its content. */
  readonly digest: string;
}

export interface BlobVerdict {
  readonly count: number;
  readonly corrupt: readonly CorruptBlob[];
}

type OnProgress = (progress: { readonly item: string; readonly done: number; readonly total: number }) => void;

/** Hashes every blob. */
export async function verifyBlobs(folder: string, signal: AbortSignal, onProgress?: OnProgress): Promise<BlobVerdict> {
  const root = join(folder, "v2");
  const entries = (await exists(root)) ? await readdir(root, { recursive: true, withFileTypes: true }) : [];
  const files = entries.filter((e) => e.isFile() && /^sha256:[0-9a-f]{64}$/.test(e.name)).map((e) => join(e.parentPath, e.name));
  const corrupt: CorruptBlob[] = [];
  for (const [done, file] of files.entries()) {
    signal.throwIfAborted();
    const path = relative(folder, file).split(sep).join("/");
    onProgress?.({ item: path, done, total: files.length });
    const digest = `sha256:${await sha256Of(file)}`;
    if (!file.endsWith(digest)) corrupt.push({ path, digest });
  }
  return { count: files.length, corrupt };
}

/** Deletes corrupt blobs, including unreferenced ones. They are unusable, and a build recreates those that it needs. */
export async function deleteCorruptBlobs(folder: string, signal: AbortSignal): Promise<readonly CorruptBlob[]> {
  const { corrupt } = await verifyBlobs(folder, signal);
  for (const { path } of corrupt) await rm(join(folder, path));
  return corrupt;
}
