// Verifies every file and image of a mirror. Changes nothing; `honest-paas mirror build` repairs it.
import { join } from "node:path";
import { verifyBlobs } from "./blobs.js";
import { exists, readIfThere } from "./cache.js";
import { contentsFile, findContents, isIntact } from "./contents.js";
import { digestOf, type Index, type Manifest, readTag, splitReference } from "./oci.js";
import { describeSubstitute } from "./substitute.js";

export interface Fault {
  /** A path relative to the mirror, or an image reference. */
  readonly path: string;
  readonly problem: string;
}

export interface VerifyOptions {
  readonly folder: string;
  readonly log?: (progress: { readonly item: string; readonly done: number; readonly total: number }) => void;
  readonly signal: AbortSignal;
}

export interface Verdict {
  readonly files: number;
  readonly images: number;
  readonly blobs: number;
  readonly faults: readonly Fault[];
  /** Intact images that contain another version than their tag says. Omitted if there are none. */
  readonly warnings?: readonly string[];
}

async function sumFault(folder: string, path: string, sha256: string): Promise<Fault | undefined> {
  const checksum = await readIfThere(join(folder, `${path}.sha256`));
  if (checksum === undefined) return { path: `${path}.sha256`, problem: "is missing" };
  if (checksum.split(/\s/)[0] !== sha256) return { path: `${path}.sha256`, problem: `does not contain ${sha256}` };
  return undefined;
}

/** Checks that everything a pull needs exists: tag, index, manifests and blobs. */
async function imageFaults(
  folder: string,
  reference: string,
  arches: Readonly<Record<string, { readonly digest: string }>>,
): Promise<Fault[]> {
  const { name, tag } = splitReference(reference);
  const at = (kind: "manifests" | "blobs", id: string): string => join(folder, "v2", name, kind, id);
  const copies = await readTag(folder, reference);
  const text = copies.at(-1);
  if (text === undefined || copies.includes(undefined)) return [{ path: reference, problem: `its tag "${tag}" is missing` }];
  if (copies.some((copy) => copy !== text) && (await exists(at("manifests", digestOf(text)))))
    return [{ path: reference, problem: `its tag "${tag}" is corrupt` }];
  const faults: Fault[] = [];
  let index: Partial<Index> = {};
  try {
    index = JSON.parse(text) as Partial<Index>;
  } catch {
    return [{ path: reference, problem: `its tag "${tag}" is corrupt` }];
  }
  if (!(await exists(at("manifests", digestOf(text))))) faults.push({ path: reference, problem: `its index ${digestOf(text)} is missing` });
  for (const [arch, { digest }] of Object.entries(arches)) {
    if (!index.manifests?.some((m) => m.digest === digest))
      faults.push({ path: reference, problem: `its tag has no manifest for ${arch}` });
    const manifest = await readIfThere(at("manifests", digest));
    if (manifest === undefined || digestOf(manifest) !== digest) {
      faults.push({ path: reference, problem: `its manifest for ${arch} is ${manifest === undefined ? "missing" : "corrupt"}` });
      continue;
    }
    const { config, layers } = JSON.parse(manifest) as Manifest;
    for (const blob of [config, ...layers])
      if (!(await exists(at("blobs", blob.digest)))) faults.push({ path: reference, problem: `${blob.digest} (${arch}) is missing` });
  }
  return faults;
}

export async function verifyMirror(options: VerifyOptions): Promise<Verdict> {
  const { folder, signal } = options;
  const contents = await findContents(folder);
  if (typeof contents === "string") {
    const problem =
      contents === "missing"
        ? `is missing: ${folder} is not a mirror, or has not been built yet`
        : "is corrupt: it lists no files and images";
    return { files: 0, images: 0, blobs: 0, faults: [{ path: contentsFile, problem }] };
  }
  const faults: Fault[] = [];
  const files = Object.entries(contents.files);
  for (const [done, [path, record]] of files.entries()) {
    signal.throwIfAborted();
    options.log?.({ item: path, done, total: files.length });
    if (!(await exists(join(folder, path)))) {
      faults.push({ path, problem: "is missing" });
      continue;
    }
    const sum = await sumFault(folder, path, record.sha256);
    if (sum) faults.push(sum);
    else if (!(await isIntact(folder, path, record, true)))
      faults.push({ path, problem: `is corrupt: its sha256 is not ${record.sha256}` });
  }
  const images = Object.entries(contents.images);
  for (const [reference, arches] of images) faults.push(...(await imageFaults(folder, reference, arches)));
  const { count, corrupt } = await verifyBlobs(folder, signal, options.log);
  for (const { path, digest } of corrupt) faults.push({ path, problem: `is corrupt: its digest is ${digest}` });
  const warnings = images.flatMap(([reference, arches]) =>
    Object.entries(arches).flatMap(([arch, { builtFrom }]) => (builtFrom ? [describeSubstitute(`${reference} (${arch})`, builtFrom)] : [])),
  );
  return { files: files.length, images: images.length, blobs: count, faults, ...(warnings.length > 0 ? { warnings } : {}) };
}
