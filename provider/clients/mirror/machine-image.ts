// The machine image of the local cloud: Debian with cloud-init, and the binaries and container images of one Kubernetes version.
// Importing images into containerd is the slowest step of a cold start (7-19 s for each machine), so it is done once, here.
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { hostArchitecture } from "./artefact.js";
import { bakeScript, cloudConfig, crictlConfig, disksScript, disksUnit, layersScript, layersUnit } from "./bake-script.js";
import { type BuildOptions, buildLock, fillMirror, type Progress, type Source } from "./build.js";
import { cacheRoot, hashOf, sweepParts, withLock } from "./cache.js";
import { debianDockerfile, debianRootfs, machinePackages } from "./debian.js";
import { MirrorFailed } from "./errors.js";
import { imageArchive } from "./image-archive.js";
import { imageNames, legacyKubeRouterImage } from "./images.js";
import { machineFiles } from "./machine-files.js";
import type { MirroredImage } from "./oci.js";
import { itemsOf } from "./plan.js";
import { tarOf } from "./tar.js";
import { hasDebianTool } from "./tools.js";
import { type Components, componentsOf, supportedVersions } from "./versions.js";

export interface BakeRequest {
  readonly from: string;
  readonly tag: string;
  /** Files put into the container before it starts, as a tar relative to "/". */
  readonly files: () => Readable;
  readonly command: readonly string[];
  /** A folder that is a volume while baking and no part of the image. */
  readonly volume: string;
  readonly changes: readonly string[];
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

/** The Docker operations that a build needs; provider/clouds/local implements them. */
export interface ImageEngine {
  imageExists(tag: string): Promise<boolean>;
  /** null if the image does not exist. Without this method, an existing image is never rebuilt. */
  imageLabels?(tag: string): Promise<Readonly<Record<string, string>> | null>;
  importImage(tar: Readable, tag: string, changes: readonly string[]): Promise<void>;
  /** Needed where mmdebstrap is missing. */
  buildImage?(context: Readable, tag: string, options: { readonly network: string; readonly log: (line: string) => void }): Promise<void>;
  /** Runs a container to completion and commits it as `tag`. If the command fails, the error includes its output. */
  bakeImage(request: BakeRequest): Promise<void>;
}

export const machineImageTag = (version: string): string => `honest-paas/machine:${version}`;
/** The version in a tag of ours, or undefined for any other image. */
export const versionOfTag = (tag: string): string | undefined => /^honest-paas\/machine:(\d+\.\d+\.\d+)$/.exec(tag)?.[1];

/** Debian alone, which every machine image is baked from. */
export const baseImageTag = (): string => `honest-paas/base:${hashOf(debianDockerfile(machinePackages)).slice(0, 12)}`;

export const recipeLabel = "honest-paas.dev/recipe";

/** A hash of all inputs of the image that honest-paas controls. */
export const machineRecipe = (c: Components): string =>
  hashOf([
    c,
    bakeScript,
    [cloudConfig, crictlConfig, disksScript, disksUnit, layersScript, layersUnit],
    legacyKubeRouterImage,
    machinePackages,
    itemsOf(c, hostArchitecture()).map((i) => i.recipe),
  ]);

export interface MachineImageOptions {
  readonly engine: ImageEngine;
  /** "honest-paas/machine:1.36.3" */
  readonly tag: string;
  /** @default "auto" */
  readonly source?: Source;
  readonly root?: string;
  /** @default "mirror" below the cache */
  readonly folder?: string;
  /** As in BuildOptions. */
  readonly prepare?: () => Promise<void>;
  readonly log: (progress: Progress) => void;
  readonly signal: AbortSignal;
}

type Note = (text: string) => void;

async function isCurrent(engine: ImageEngine, tag: string, c: Components): Promise<boolean> {
  if (!engine.imageLabels) return engine.imageExists(tag);
  return (await engine.imageLabels(tag))?.[recipeLabel] === machineRecipe(c);
}

/** Builds the Debian base image, which all Kubernetes versions share. */
async function ensureBase({ engine, prepare, signal }: MachineImageOptions, root: string, note: Note): Promise<string> {
  const dockerfile = debianDockerfile(machinePackages);
  const base = baseImageTag();
  if (await engine.imageExists(base)) return base;
  if (!(await hasDebianTool()) && engine.buildImage) {
    note("mmdebstrap is not installed; building the base image with Docker from the debian image");
    try {
      await engine.buildImage(tarOf([{ to: "Dockerfile", text: dockerfile, mode: 0o644 }]), base, { network: "default", log: () => {} });
      return base;
    } catch (cause) {
      signal.throwIfAborted();
      if (!prepare) throw cause;
      note(`Docker could not build the base image (${cause instanceof Error ? cause.message : cause})`);
    }
  }
  if (!(await hasDebianTool())) await prepare?.();
  if (!(await hasDebianTool()))
    throw new MirrorFailed("building a Debian root file system needs mmdebstrap, missing on this computer (Debian package: mmdebstrap)");
  const rootfs = await debianRootfs(root, machinePackages, note, signal);
  await engine.importImage(createReadStream(rootfs), base, ['CMD ["/lib/systemd/systemd"]']);
  return base;
}

/** Existing local clusters keep their kube-router tag and may have no registry to pull it from; an alias adds no layers. */
function withLegacyAlias(images: readonly MirroredImage[], c: Components): readonly MirroredImage[] {
  const router = images.find((image) => image.reference === imageNames(c).kubeRouter);
  return router && router.reference !== legacyKubeRouterImage ? [...images, { ...router, reference: legacyKubeRouterImage }] : images;
}

async function bake(options: MachineImageOptions, c: Components, root: string, note: Note): Promise<void> {
  const { engine, tag, source = "auto", folder = join(root, "mirror"), prepare, log, signal } = options;
  // Disk corruption changes neither size nor time. Verify once here, before it is copied into every machine.
  const fill: BuildOptions = { versions: [c], source, root, folder, thorough: true, log, signal, ...(prepare ? { prepare } : {}) };
  const built = await fillMirror(fill);
  const base = await ensureBase(options, root, note);
  const arch = hostArchitecture();
  await sweepParts(join(root, "bake"));
  const work = join(root, "bake", `${c.kubernetes}.${process.pid}.part`);
  await mkdir(work, { recursive: true });
  try {
    const begun = Date.now();
    note("adding binaries and images to the machine image");
    const archive = join(work, "images.tar");
    await pipeline(imageArchive(withLegacyAlias(built.images.get(c.kubernetes) ?? [], c)), createWriteStream(archive));
    const files = [
      ...(await machineFiles(work, built.folder, c, arch)),
      { from: archive, to: "/bake-input/images.tar", mode: 0o644 },
    ] as const;
    await engine.bakeImage({
      from: base,
      tag,
      files: () => tarOf(files),
      command: ["/bin/sh", "/bake-input/bake.sh"],
      volume: "/bake",
      changes: ['CMD ["/lib/systemd/systemd"]', "LABEL honest-paas.dev/owner=honest-paas", `LABEL ${recipeLabel}=${machineRecipe(c)}`],
      // The output matters only on failure, and the error includes it.
      log: () => {},
      signal,
    });
    note(`built ${tag} in ${((Date.now() - begun) / 1000).toFixed(0)} s`);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Builds the image unless Docker has an up-to-date one. A concurrent process waits for the first. */
export async function ensureMachineImage(options: MachineImageOptions): Promise<void> {
  const { engine, tag, signal } = options;
  const version = versionOfTag(tag);
  const c = version === undefined ? undefined : componentsOf(version);
  if (!c) {
    if (await engine.imageExists(tag)) return;
    throw new MirrorFailed(`cannot build image ${tag}: machine images can be built only for Kubernetes ${supportedVersions.join(", ")}`);
  }
  if (await isCurrent(engine, tag, c)) return;
  const root = options.root ?? cacheRoot();
  const note: Note = (text) => options.log({ stage: "machine image", item: tag, done: 0, total: 1, note: text });
  if (await engine.imageExists(tag))
    note(`${tag} was built by another release of honest-paas; rebuilding it (existing machines are unchanged)`);
  await withLock(
    buildLock(root),
    () => note("another process is building images; waiting for it"),
    signal,
    async () => {
      if (!(await isCurrent(engine, tag, c))) await bake(options, c, root, note);
    },
  );
  options.log({ stage: "machine image", item: tag, done: 1, total: 1 });
}
