// Builds files and images of a mirror from Go modules. The caller holds the mirror's lock and has checked the tools.
import { createWriteStream } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { createGzip } from "node:zlib";
import type { Architecture } from "./artefact.js";
import { createAtomically, linkOrCopy } from "./cache.js";
import { recordFile, recordImage } from "./contents.js";
import { buildGoModule } from "./go-module.js";
import { buildImage } from "./images.js";
import { buildsOf, type FileItem, type ImageItem, type Item } from "./plan.js";
import { resolveSubstitute } from "./substitute.js";
import { tarOf } from "./tar.js";
import type { Components } from "./versions.js";

export interface SourceBuild {
  /** The cache. */
  readonly root: string;
  /** The mirror. */
  readonly folder: string;
  readonly arch: Architecture;
  readonly signal: AbortSignal;
  readonly note: (item: Item, note: string) => void;
  readonly finish: (item: Item) => void;
}

async function packFile({ root, folder, arch, signal, note }: SourceBuild, item: FileItem): Promise<void> {
  const target = join(folder, item.name);
  await mkdir(dirname(target), { recursive: true });
  const files: { from: string; to: string }[] = [];
  for (const part of item.parts) {
    const built = await buildGoModule(root, part.build, arch, part.binaries, (line) => note(item, line), signal);
    for (const name of part.binaries) files.push({ from: join(built, name), to: `${part.prefix}${name}` });
  }
  const [first] = files;
  if (item.parts[0].form === "binary" && first) await linkOrCopy(first.from, target);
  else await createAtomically(target, (temporary) => pipeline(tarOf(files), createGzip({ level: 1 }), createWriteStream(temporary)));
  await recordFile(folder, item.name, "gomod", item.recipe);
}

async function packImage({ root, folder, arch, signal, note }: SourceBuild, item: ImageItem): Promise<void> {
  const { digest } = await buildImage(root, folder, item.image, arch, (line) => note(item, line), signal);
  const { recipe, builtFrom } = item;
  await recordImage(folder, item.name, arch, { digest, source: "gomod", recipe, ...(builtFrom ? { builtFrom } : {}) });
}

export async function buildFromSource(run: SourceBuild, c: Components, items: readonly Item[]): Promise<void> {
  const { root, arch, signal, note } = run;
  const [first] = items;
  if (!first) return;
  const resolved: Item[] = [];
  for (const item of items) resolved.push(await resolveSubstitute(root, item, c, (line) => note(item, line), signal));
  for (const { build, wanted } of buildsOf(resolved)) await buildGoModule(root, build, arch, wanted, (line) => note(first, line), signal);
  for (const item of resolved) {
    await (item.kind === "file" ? packFile(run, item) : packImage(run, item));
    run.finish(item);
  }
}
