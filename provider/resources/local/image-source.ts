// Finds the archive of a container image for local machines: in the Docker Engine, which has the user's own builds, or else in the mirror.
import { createWriteStream } from "node:fs";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { componentImages } from "../../../constructs/spec/component-images.js";
import { messageOf } from "../../base/error-message.js";
import { cacheRoot } from "../../clients/mirror/cache.js";
import { mirrorExtraImages } from "../../clients/mirror/extra-images.js";
import { imageArchive } from "../../clients/mirror/image-archive.js";
import { tarOf } from "../../clients/mirror/tar.js";
import type { Engine } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import { archivePath, type StoredImage, storeImage } from "../../clouds/local/image-store.js";
import type { Context } from "../../terraform/framework/resource.js";
import { providerSettings } from "../shared/settings.js";

/** Unpacked in advance: a hosted control plane of one member is down until its pod has started on the next node. */
const memberImages: readonly string[] = [componentImages.python, componentImages.etcd, componentImages["konnectivity-server"]];

async function archiveOf(engine: Engine, reference: string, root: string, context: Context): Promise<Readable> {
  if (await engine.imageExists(reference)) return (await engine.call(`/images/${encodeURI(reference)}/get`, { download: true })).stream();
  try {
    const log = ({ note }: { readonly note?: string }): void => (note ? context.log("info", note) : undefined);
    return imageArchive(await mirrorExtraImages([reference], { source: "auto", root, log, signal: context.signal }));
  } catch (cause) {
    throw new EngineError(context.signal.aborted ? "stopped" : "refused", {
      code: "local-image-unavailable",
      what: `Cannot get the image ${reference}`,
      detail: messageOf(cause),
      fix: `Check the name and tag. For a private or locally built image, put it into the Docker Engine first: docker pull ${reference}`,
      cause,
    });
  }
}

export async function fetchAndStore(engine: Engine, cluster: string, reference: string, context: Context): Promise<StoredImage> {
  const root = providerSettings(context).cache_dir || cacheRoot();
  const archive = await archiveOf(engine, reference, root, context);
  await mkdir(join(root, "bake"), { recursive: true });
  // A tar entry states its size first, so the archive goes through a file.
  const work = await mkdtemp(join(root, "bake", "image-"));
  try {
    const from = join(work, "image.tar");
    await pipeline(archive, createWriteStream(from));
    const to = archivePath(reference, memberImages.includes(reference));
    return await storeImage(engine, cluster, reference, tarOf([{ from, to, mode: 0o644 }]));
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
