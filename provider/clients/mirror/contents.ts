// mirror.json, the mirror's table of contents: the source and checksum of each file. A build resumes from it, and verify checks
// against it.
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import type { Architecture } from "./artefact.js";
import { readIfThere, sha256Of, writeAtomic } from "./cache.js";
import { MirrorFailed } from "./errors.js";

export interface FileRecord {
  readonly sha256: string;
  readonly size: number;
  readonly mtimeMs: number;
  readonly source: "upstream" | "gomod";
  /** A hash of the build inputs; the file is rebuilt when it changes. "" for downloads. */
  readonly recipe: string;
}

export interface ImageRecord {
  /** The digest of this architecture's manifest. */
  readonly digest: string;
  readonly source: "upstream" | "gomod";
  readonly recipe: string;
  /** The version that the image really holds, where that is not the tag's (substitute.ts). */
  readonly builtFrom?: string;
}

export interface Contents {
  readonly schema: 1;
  /** By path below the mirror. */
  readonly files: Readonly<Record<string, FileRecord>>;
  /** By full reference. */
  readonly images: Readonly<Record<string, Readonly<Partial<Record<Architecture, ImageRecord>>>>>;
}

export const contentsFile = "mirror.json";

const isRecord = (value: unknown): boolean => typeof value === "object" && value !== null;

function parse(text: string): Contents | undefined {
  try {
    const { schema, files, images } = JSON.parse(text) as Contents;
    return schema === undefined || !isRecord(files) || !isRecord(images) ? undefined : { schema, files, images };
  } catch {
    // Corrupt, or truncated on a file system without atomic rename.
    return undefined;
  }
}

/** The parsed mirror.json, "missing" if it does not exist, or "corrupt" if it cannot be parsed. */
export async function findContents(mirror: string): Promise<Contents | "missing" | "corrupt"> {
  const path = join(mirror, contentsFile);
  const text = await readIfThere(path);
  if (text === undefined) return "missing";
  const contents = parse(text);
  if (contents && contents.schema !== 1)
    throw new MirrorFailed(`${path} was written by another release of honest-paas (schema ${contents.schema}); build into an empty folder`);
  return contents ?? "corrupt";
}

/** Like findContents, but a missing or corrupt file counts as an empty mirror, so everything is downloaded or built again. */
export async function readContents(mirror: string): Promise<Contents> {
  const found = await findContents(mirror);
  return typeof found === "string" ? { schema: 1, files: {}, images: {} } : found;
}

const byName = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => (a < b ? -1 : 1)));

async function write(mirror: string, contents: Contents): Promise<void> {
  const sorted = { schema: 1, files: byName(contents.files), images: byName(contents.images) };
  await writeAtomic(join(mirror, contentsFile), `${JSON.stringify(sorted, null, 1)}\n`);
}

/** Records a new file and writes its .sha256 file, as upstream does. The caller holds the mirror's lock. */
export async function recordFile(mirror: string, path: string, source: FileRecord["source"], recipe: string): Promise<void> {
  const file = join(mirror, path);
  const sha256 = await sha256Of(file);
  await writeAtomic(`${file}.sha256`, `${sha256}\n`);
  const { size, mtimeMs } = await stat(file);
  const contents = await readContents(mirror);
  await write(mirror, { ...contents, files: { ...contents.files, [path]: { sha256, size, mtimeMs, source, recipe } } });
}

export async function recordImage(mirror: string, reference: string, arch: Architecture, record: ImageRecord): Promise<void> {
  const contents = await readContents(mirror);
  await write(mirror, {
    ...contents,
    images: { ...contents.images, [reference]: { ...contents.images[reference], [arch]: record } },
  });
}

/** Whether the file matches its record. Unless `thorough`, matching size and modification time are enough. */
export async function isIntact(mirror: string, path: string, record: FileRecord, thorough: boolean): Promise<boolean> {
  const file = join(mirror, path);
  try {
    const [found, checksum] = await Promise.all([stat(file), readFile(`${file}.sha256`, "utf8")]);
    // Machines verify against the .sha256 file, not against this record.
    if (found.size !== record.size || checksum.split(/\s/)[0] !== record.sha256) return false;
    if (!thorough && found.mtimeMs === record.mtimeMs) return true;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw cause;
  }
  return (await sha256Of(file)) === record.sha256;
}
