// Adds container images beyond Kubernetes' own to a mirror: pulled from their registry, or else built by a component's recipe.
import { createReadStream } from "node:fs";
import { mkdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { systemClock } from "../../base/clock.js";
import { type Architecture, hostArchitecture } from "./artefact.js";
import { type BuildOptions, withMirrorLock } from "./build.js";
import { cacheRoot, hashOf, sha256Of } from "./cache.js";
import { type ComponentRecipe, componentRecipe } from "./component-recipes.js";
import { readContents, recordImage } from "./contents.js";
import { debianRootfs, networkPackages } from "./debian.js";
import { MirrorFailed } from "./errors.js";
import { createFetcher, UpstreamFailed } from "./fetcher.js";
import { buildGoModule } from "./go-module.js";
import { packing } from "./images.js";
import { type Layer, writeLayer } from "./layer.js";
import { nodeBinary } from "./node-binary.js";
import { type MirroredImage, readImage, writeImage } from "./oci.js";
import { serves } from "./plan.js";
import { pullImage } from "./registry.js";
import { tarOf } from "./tar.js";
import { missingTools } from "./tools.js";

export type ExtraImageOptions = Omit<BuildOptions, "versions">;

interface Place {
  readonly root: string;
  readonly folder: string;
  readonly arch: Architecture;
  readonly signal: AbortSignal;
}

async function buildComponent({ root, folder, arch, signal }: Place, recipe: ComponentRecipe, note: (line: string) => void) {
  const store = join(root, "layers");
  const layers: Layer[] = [];
  if (recipe.debian) {
    const base = await debianRootfs(root, recipe.packages ?? networkPackages, note, signal);
    layers.push(await writeLayer(store, ["rootfs", base, packing], () => createReadStream(base)));
  }
  for (const { build, at, name: wanted = basename(at) } of recipe.programs) {
    const name = "npm" in build ? "" : ((build.packages.find((one) => one.name === wanted) ?? build.packages[0])?.name ?? "");
    const from =
      "npm" in build
        ? await nodeBinary(root, build.npm, arch, signal)
        : join(await buildGoModule(root, build, arch, [name], note, signal), name);
    layers.push(
      await writeLayer(store, [await sha256Of(from), at, packing], () => tarOf([{ from, to: at }], [{ path: "tmp", mode: 0o1777 }])),
    );
  }
  return writeImage(folder, recipe.reference, arch, layers, recipe.config);
}

async function pull({ folder, arch, signal }: Place, reference: string, options: ExtraImageOptions, note: (line: string) => void) {
  const { connectMs, retryMs, clock = systemClock } = options;
  const fetcher = createFetcher({ signal, log: note, clock, ...(connectMs ? { connectMs } : {}), ...(retryMs ? { retryMs } : {}) });
  try {
    return await pullImage(folder, reference, arch, fetcher, options.upstreamBase);
  } finally {
    await fetcher.close();
  }
}

const recipeId = (recipe: ComponentRecipe | undefined): string => (recipe ? hashOf([packing, recipe]) : "");

async function existing({ folder, arch }: Place, reference: string, options: ExtraImageOptions): Promise<MirroredImage | undefined> {
  const record = (await readContents(folder)).images[reference]?.[arch];
  const recipe = componentRecipe(reference);
  const fits = record && serves(record, recipe ? options.source : "auto", recipeId(recipe));
  return fits ? readImage(folder, reference, record.digest, options.thorough ?? false) : undefined;
}

async function add(place: Place, reference: string, options: ExtraImageOptions, note: (line: string) => void): Promise<MirroredImage> {
  const recipe = componentRecipe(reference);
  let reason = "--source gomod was specified";
  if (!recipe || options.source !== "gomod") {
    try {
      const pulled = await pull(place, reference, options, note);
      await recordImage(place.folder, reference, place.arch, { digest: pulled.digest, source: "upstream", recipe: "" });
      return pulled;
    } catch (cause) {
      if (!(cause instanceof UpstreamFailed) || !recipe || options.source === "upstream") throw cause;
      reason = `upstream cannot be used (${cause.message})`;
      note(`${reason}; building ${reference} from source instead`);
    }
  }
  if (place.arch !== hostArchitecture()) throw new MirrorFailed(`${reason}, and ${place.arch} cannot be built on this computer`);
  await options.beforeBuild?.();
  if (await missingTools()) await options.prepare?.();
  const missing = await missingTools();
  if (missing) throw new MirrorFailed(`${reason}, and ${missing}`);
  const built = await buildComponent(place, recipe, note);
  await recordImage(place.folder, reference, place.arch, { digest: built.digest, source: "gomod", recipe: recipeId(recipe) });
  return built;
}

/**
 * Makes sure that the mirror has these images, given as full references with a tag. An image that it has is not pulled again.
 * @throws UpstreamFailed if an image without a recipe cannot be pulled
 */
export async function mirrorExtraImages(references: readonly string[], options: ExtraImageOptions): Promise<readonly MirroredImage[]> {
  const root = options.root ?? cacheRoot();
  const place = { root, folder: options.folder ?? join(root, "mirror"), arch: options.arch ?? hostArchitecture(), signal: options.signal };
  await mkdir(root, { recursive: true });
  const images: MirroredImage[] = [];
  for (const item of references) {
    const report = (note?: string): void =>
      options.log({ stage: "images", item, done: images.length, total: references.length, ...(note ? { note } : {}) });
    const addOnce = async (): Promise<MirroredImage> => (await existing(place, item, options)) ?? add(place, item, options, report);
    images.push((await existing(place, item, options)) ?? (await withMirrorLock(options, addOnce)));
    report();
  }
  return images;
}
