// Stores container images in the layout of the distribution API (v2/NAME/manifests/REF, v2/NAME/blobs/DIGEST), so that any static HTTP
// server can act as a registry. A tag is always an index, so another architecture can be added without changing the first.
import { createHash } from "node:crypto";
import { join } from "node:path";
import { type Architecture, architectures } from "./artefact.js";
import { linkOrCopy, readIfThere, sha256Of, sizeOf, writeAtomic } from "./cache.js";
import { readContents } from "./contents.js";
import type { Layer } from "./layer.js";
import { findTag, splitReference, tagFilesToRead, tagFilesToWrite } from "./tags.js";

export const indexType = "application/vnd.oci.image.index.v1+json";
export const manifestType = "application/vnd.oci.image.manifest.v1+json";
const configType = "application/vnd.oci.image.config.v1+json";
const layerType = "application/vnd.oci.image.layer.v1.tar+gzip";

export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly platform?: { readonly architecture: string; readonly os: string; readonly variant?: string };
}

export interface Manifest {
  readonly mediaType?: string;
  readonly config: Descriptor;
  readonly layers: readonly Descriptor[];
}

export interface Index {
  readonly mediaType?: string;
  readonly manifests: readonly Descriptor[];
}

export interface ImageConfig {
  readonly entrypoint?: readonly string[];
  readonly user?: string;
}

/** An image of one architecture in a mirror. */
export interface MirroredImage {
  readonly reference: string;
  readonly digest: string;
  /** The exact text of the manifest, from which its digest is computed. */
  readonly manifest: string;
  readonly mediaType: string;
  readonly blobs: readonly { readonly digest: string; readonly file: string }[];
}

export const digestOf = (text: string | Uint8Array): string => `sha256:${createHash("sha256").update(text).digest("hex")}`;

export { splitReference };

export const blobPath = (mirror: string, name: string, digest: string): string => join(mirror, "v2", name, "blobs", digest);
export const manifestPath = (mirror: string, name: string, reference: string): string => join(mirror, "v2", name, "manifests", reference);

/** Writes a locally built image below `mirror`/v2. `reference` includes the registry: "registry.k8s.io/pause:3.10.2". */
export async function writeImage(
  mirror: string,
  reference: string,
  arch: Architecture,
  layers: readonly Layer[],
  config: ImageConfig,
): Promise<MirroredImage> {
  const { name } = splitReference(reference);
  const configJson = JSON.stringify({
    architecture: arch,
    os: "linux",
    created: "1970-01-01T00:00:00Z",
    config: {
      Env: ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],
      ...(config.entrypoint ? { Entrypoint: config.entrypoint } : {}),
      ...(config.user ? { User: config.user } : {}),
    },
    rootfs: { type: "layers", diff_ids: layers.map((l) => l.diffId) },
  });
  const configDigest = digestOf(configJson);
  const manifest = JSON.stringify({
    schemaVersion: 2,
    mediaType: manifestType,
    config: { mediaType: configType, digest: configDigest, size: Buffer.byteLength(configJson) },
    layers: layers.map((l) => ({ mediaType: layerType, digest: l.digest, size: l.size })),
  });
  for (const layer of layers) await linkOrCopy(layer.file, blobPath(mirror, name, layer.digest));
  await writeAtomic(blobPath(mirror, name, configDigest), configJson);
  return tagManifest(mirror, reference, arch, manifest, manifestType);
}

/** A manifest or index by its digest; undefined when it is missing or corrupt. */
async function intactText(mirror: string, name: string, digest: string): Promise<string | undefined> {
  const text = await readIfThere(manifestPath(mirror, name, digest));
  return text !== undefined && digestOf(text) === digest ? text : undefined;
}

/** The manifests in an index; empty if the text is missing or not an index. */
function listed(text: string | undefined): readonly Descriptor[] {
  if (text === undefined) return [];
  try {
    return (JSON.parse(text) as Partial<Index>).manifests ?? [];
  } catch {
    // Corrupt: the caller rewrites it from the mirror's records.
    return [];
  }
}

const describeManifest = (text: string, mediaType: string, architecture: string): Descriptor => ({
  mediaType,
  digest: digestOf(text),
  size: Buffer.byteLength(text),
  platform: { architecture, os: "linux" },
});

/** The tag's other architectures. mirror.json takes precedence, because the tag itself may be corrupt. */
async function siblings(mirror: string, reference: string, arch: Architecture): Promise<readonly Descriptor[]> {
  const { name } = splitReference(reference);
  const tag = await findTag(mirror, splitReference(reference));
  const recorded = (await readContents(mirror)).images[reference];
  const behind = listed(tag && (await readIfThere(join(mirror, ...tag))));
  const found: Descriptor[] = [];
  for (const other of architectures) {
    const digest = recorded?.[other]?.digest ?? behind.find((m) => m.platform?.architecture === other)?.digest;
    const text = other !== arch && digest ? await intactText(mirror, name, digest) : undefined;
    if (text) found.push(describeManifest(text, (JSON.parse(text) as Manifest).mediaType ?? manifestType, other));
  }
  return found;
}

/** Tags a manifest. Call it after writing the blobs, so that a tag never points to missing data. */
export async function tagManifest(
  mirror: string,
  reference: string,
  arch: Architecture,
  manifest: string,
  mediaType: string,
): Promise<MirroredImage> {
  const { name } = splitReference(reference);
  const digest = digestOf(manifest);
  await writeAtomic(manifestPath(mirror, name, digest), manifest);
  const own = describeManifest(manifest, mediaType, arch);
  const manifests = [...(await siblings(mirror, reference, arch)), own].sort((a, b) =>
    (a.platform?.architecture ?? "") < (b.platform?.architecture ?? "") ? -1 : 1,
  );
  const index = JSON.stringify({ schemaVersion: 2, mediaType: indexType, manifests });
  await writeAtomic(manifestPath(mirror, name, digestOf(index)), index);
  for (const path of await tagFilesToWrite(mirror, splitReference(reference))) await writeAtomic(path, index);
  return describe(mirror, reference, digest, manifest, mediaType);
}

function describe(mirror: string, reference: string, digest: string, manifest: string, mediaType: string): MirroredImage {
  const { name } = splitReference(reference);
  const { config, layers } = JSON.parse(manifest) as Manifest;
  const digests = [...new Set([config.digest, ...layers.map((l) => l.digest)])];
  return { reference, digest, manifest, mediaType, blobs: digests.map((d) => ({ digest: d, file: blobPath(mirror, name, d) })) };
}

/** The text of each file that holds the tag; undefined for one that is missing. */
export const readTag = async (mirror: string, reference: string): Promise<readonly (string | undefined)[]> =>
  Promise.all((await tagFilesToRead(mirror, splitReference(reference))).map(readIfThere));

/** Undefined unless the manifest and all blobs exist. `thorough` verifies the blobs' digests; otherwise only their sizes. */
export async function readImage(mirror: string, reference: string, digest: string, thorough: boolean): Promise<MirroredImage | undefined> {
  const { name } = splitReference(reference);
  const [index, ...copies] = await readTag(mirror, reference);
  if (copies.some((copy) => copy !== index)) return undefined;
  // The index is stored twice: under its tag and under its digest.
  if (index === undefined || (await intactText(mirror, name, digestOf(index))) === undefined) return undefined;
  if (!listed(index).some((m) => m.digest === digest)) return undefined;
  const text = await intactText(mirror, name, digest);
  if (text === undefined) return undefined;
  const manifest = JSON.parse(text) as Manifest;
  for (const blob of [manifest.config, ...manifest.layers]) {
    const file = blobPath(mirror, name, blob.digest);
    const size = await sizeOf(file);
    if (size !== blob.size || (thorough && `sha256:${await sha256Of(file)}` !== blob.digest)) return undefined;
  }
  return describe(mirror, reference, digest, text, manifest.mediaType ?? manifestType);
}
