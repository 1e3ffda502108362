// Puts the Node.js image into the Docker Engine, for the container of honest_local_api.
import { componentImages } from "../../../constructs/spec/component-images.js";
import { messageOf } from "../../base/error-message.js";
import { cacheRoot } from "../../clients/mirror/cache.js";
import { mirrorExtraImages } from "../../clients/mirror/extra-images.js";
import type { MirroredImage } from "../../clients/mirror/oci.js";
import { tarOf } from "../../clients/mirror/tar.js";
import type { Engine } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import { loadImage } from "../../clouds/local/image.js";
import type { Context } from "../../terraform/framework/resource.js";
import { providerSettings } from "../shared/settings.js";

/** `tag` is not upstream's name, because the image may have been built here and must not shadow upstream's for other projects. */
export async function loadNodeImage(engine: Engine, tag: string, context: Context): Promise<void> {
  const reference = componentImages.node;
  if (await engine.imageExists(reference)) {
    const [repo, version] = tag.split(":");
    await (await engine.call(`/images/${reference}/tag`, { method: "POST", query: { repo, tag: version } })).bytes();
    return;
  }
  const root = providerSettings(context).cache_dir || cacheRoot();
  const log = ({ note }: { readonly note?: string }): void => (note ? context.log("info", note) : undefined);
  const images = await mirrorExtraImages([reference], { source: "auto", root, log, signal: context.signal }).catch((cause: unknown) => {
    throw new EngineError(context.signal.aborted ? "stopped" : "refused", {
      code: "local-image-unavailable",
      what: `Cannot get the image ${reference}`,
      detail: messageOf(cause),
      fix: `Put it into the Docker Engine first: docker pull ${reference}`,
      cause,
    });
  });
  await loadIntoEngine(engine, images, tag);
}

export async function loadIntoEngine(engine: Engine, images: readonly MirroredImage[], tag: string): Promise<void> {
  // The layout of docker save: engines before version 25 do not read an OCI layout.
  const fileOf = ({ digest }: { readonly digest: string }): string => digest.replace(":", "-");
  const manifests = images.map(({ manifest }) => {
    const { config, layers } = JSON.parse(manifest) as { config: { digest: string }; layers: readonly { digest: string }[] };
    return { Config: fileOf(config), RepoTags: [tag], Layers: layers.map(fileOf) };
  });
  const blobs = images.flatMap((image) => image.blobs).map((blob) => ({ to: fileOf(blob), from: blob.file, mode: 0o644 }));
  await loadImage(engine, tarOf([{ to: "manifest.json", text: JSON.stringify(manifests), mode: 0o644 }, ...blobs]), tag);
}
