// Builds a mirror for one or more Kubernetes versions. Finished items are recognized by name and content, so an interrupted build
// resumes.
import { chmod, mkdir } from "node:fs/promises";
import { join, relative } from "node:path";
import { type Clock, systemClock } from "../../base/clock.js";
import { type Architecture, artefactsOf, hostArchitecture } from "./artefact.js";
import { deleteCorruptBlobs } from "./blobs.js";
import { cacheRoot, exists, sweepParts, withLock } from "./cache.js";
import { readContents, recordFile, recordImage } from "./contents.js";
import { MirrorFailed } from "./errors.js";
import { createFetcher, type Fetcher, UpstreamFailed } from "./fetcher.js";
import { type MirroredImage, readImage } from "./oci.js";
import { type Item, itemsOf, type Source, stateOf } from "./plan.js";
import { pullImage } from "./registry.js";
import { buildFromSource } from "./source-build.js";
import { describeSubstitute } from "./substitute.js";
import { missingTools } from "./tools.js";
import { fetchUpstream } from "./upstream.js";
import type { Components } from "./versions.js";

export type { Source } from "./plan.js";

export interface Progress {
  readonly stage: "files" | "images" | "machine image";
  readonly item: string;
  readonly done: number;
  readonly total: number;
  /** A message for the user, such as a fallback or a build time. */
  readonly note?: string;
}

export interface BuildOptions {
  readonly versions: readonly Components[];
  readonly source: Source;
  /** @default this computer's */
  readonly arch?: Architecture;
  /** @default "mirror" below the cache */
  readonly folder?: string;
  readonly root?: string;
  /** Another mirror in place of upstream: "http://mirror.example:8080". */
  readonly upstreamBase?: string;
  /** Milliseconds to wait for one connection to upstream. @default 5000 */
  readonly connectMs?: number;
  /** Milliseconds before the first retry of a request. @default 1000 */
  readonly retryMs?: number;
  /** Times the waits between retries. @default systemClock */
  readonly clock?: Clock;
  /** Hash all existing files and recreate corrupt ones. Otherwise only sizes and times are compared. @default false */
  readonly thorough?: boolean;
  /** Called when something has to be built and tools for that are missing (tools.ts); may install them, or throw. */
  readonly prepare?: () => Promise<void>;
  /** Called when something has to be built from source, before the first build; may throw. */
  readonly beforeBuild?: () => Promise<void>;
  readonly log: (progress: Progress) => void;
  readonly signal: AbortSignal;
}

export interface BuiltMirror {
  readonly folder: string;
  /** By Kubernetes version. */
  readonly images: ReadonlyMap<string, readonly MirroredImage[]>;
}

interface Run {
  readonly options: BuildOptions;
  readonly root: string;
  readonly folder: string;
  readonly arch: Architecture;
  readonly fetcher: Fetcher;
  /** Hosts that did not respond. They are skipped for the rest of this run. */
  readonly unreachableHosts: Set<string>;
}

async function fetchItem(run: Run, item: Item): Promise<void> {
  const { folder, arch, fetcher } = run;
  const { upstreamBase } = run.options;
  if (item.kind === "file") {
    await fetchUpstream(folder, item.parts[0], fetcher, upstreamBase);
    if (item.parts[0].form === "binary") await chmod(join(folder, item.name), 0o755);
    await recordFile(folder, item.name, "upstream", "");
  } else {
    const { digest } = await pullImage(folder, item.name, arch, fetcher, upstreamBase);
    await recordImage(folder, item.name, arch, { digest, source: "upstream", recipe: "" });
  }
}

/** True if the item was downloaded, false if it has to be built. `onFallback` receives the reason for a failed download. */
async function tryUpstream(run: Run, item: Item, onFallback: (reason: string) => void): Promise<boolean> {
  const { source, upstreamBase } = run.options;
  if (source === "gomod") return false;
  const host = upstreamBase ?? item.name.slice(0, item.name.indexOf("/"));
  if (run.unreachableHosts.has(host)) return false;
  try {
    await fetchItem(run, item);
    return true;
  } catch (cause) {
    if (!(cause instanceof UpstreamFailed) || source === "upstream") throw cause;
    if (cause.unreachable) run.unreachableHosts.add(host);
    onFallback(`upstream cannot be used (${cause.message})`);
    return false;
  }
}

async function checkBuildable({ arch, options }: Run, reason: string): Promise<void> {
  if (arch !== hostArchitecture())
    throw new MirrorFailed(
      `${reason}, and ${arch} cannot be built on this computer (${hostArchitecture()}): build it on an ${arch} computer, or where upstream can be reached`,
    );
  if (options.prepare && (await missingTools())) await options.prepare();
  const missing = await missingTools();
  if (missing) throw new MirrorFailed(`${reason}, and ${missing}`);
}

async function fillVersion(run: Run, c: Components): Promise<void> {
  const { options, folder, arch } = run;
  const items = itemsOf(c, arch);
  const contents = await readContents(folder);
  let done = 0;
  const report = (item: Item, note?: string): void =>
    options.log({
      stage: item.kind === "file" ? "files" : "images",
      item: item.name,
      done,
      total: items.length,
      ...(note ? { note } : {}),
    });
  const finish = (item: Item): void => {
    done += 1;
    report(item);
  };
  const toBuild: Item[] = [];
  let reason = "--source gomod was specified";
  for (const item of items) {
    options.signal.throwIfAborted();
    const state = await stateOf(folder, contents, item, arch, options.source, options.thorough ?? false);
    if (state === "broken") report(item, `${item.name} is missing or corrupt; recreating it`);
    const builtFrom = contents.images[item.name]?.[arch]?.builtFrom;
    if (state === "whole" && builtFrom) report(item, describeSubstitute(item.name, builtFrom));
    if (state === "whole") finish(item);
    else if (
      await tryUpstream(run, item, (failure) => {
        reason = failure;
        report(item, `${failure}; building from Go modules instead`);
      })
    )
      finish(item);
    else toBuild.push(item);
  }
  if (toBuild.length === 0) return;
  await options.beforeBuild?.();
  await checkBuildable(run, reason);
  await buildFromSource({ root: run.root, folder, arch, signal: options.signal, note: report, finish }, c, toBuild);
}

/** The images of a version in a mirror that has been built. */
export async function mirroredImages(folder: string, c: Components, arch: Architecture): Promise<readonly MirroredImage[]> {
  const contents = await readContents(folder);
  const images: MirroredImage[] = [];
  for (const item of itemsOf(c, arch)) {
    if (item.kind === "file") continue;
    const digest = contents.images[item.name]?.[arch]?.digest;
    const image = digest && (await readImage(folder, item.name, digest, false));
    if (!image) throw new Error(`${folder} lacks the image ${item.name}`);
    images.push(image);
  }
  return images;
}

/** Like buildMirror, for a caller that already holds the lock. */
export async function fillMirror(options: BuildOptions): Promise<BuiltMirror> {
  const root = options.root ?? cacheRoot();
  const folder = options.folder ?? join(root, "mirror");
  const arch = options.arch ?? hostArchitecture();
  const { signal, connectMs, retryMs, clock = systemClock } = options;
  for (const name of ["go", "debian", "layers", "pause"]) await sweepParts(join(root, name));
  await sweepParts(folder);
  if (options.thorough)
    for (const { path } of await deleteCorruptBlobs(folder, signal))
      options.log({ stage: "images", item: path, done: 0, total: 1, note: `${path} is corrupt and was deleted` });
  const log = (note: string): void => options.log({ stage: "files", item: "retrying", done: 0, total: 1, note });
  const fetcher = createFetcher({ signal, log, clock, ...(connectMs ? { connectMs } : {}), ...(retryMs ? { retryMs } : {}) });
  const images = new Map<string, readonly MirroredImage[]>();
  try {
    const run: Run = { options, root, folder, arch, fetcher, unreachableHosts: new Set() };
    for (const c of options.versions) {
      await fillVersion(run, c);
      images.set(c.kubernetes, await mirroredImages(folder, c, arch));
    }
  } finally {
    await fetcher.close();
  }
  return { folder, images };
}

export const buildLock = (root: string): string => join(root, "build.lock");

export const buildMirror = (options: BuildOptions): Promise<BuiltMirror> => withMirrorLock(options, () => fillMirror(options));

/** Runs `fill` as the only writer of the cache and the mirror. */
export async function withMirrorLock<T>(
  options: Pick<BuildOptions, "root" | "folder" | "log" | "signal">,
  fill: () => Promise<T>,
): Promise<T> {
  const root = options.root ?? cacheRoot();
  const folder = options.folder ?? join(root, "mirror");
  await mkdir(root, { recursive: true });
  const waiting = (): void =>
    options.log({ stage: "files", item: "waiting", done: 0, total: 1, note: "another process is building this mirror; waiting for it" });
  // A mirror outside the cache may be built by processes with other caches, so it needs its own lock.
  const inside = !relative(root, folder).startsWith("..");
  const fillLocked = inside ? fill : () => withLock(join(folder, ".build.lock"), waiting, options.signal, fill);
  return withLock(buildLock(root), waiting, options.signal, fillLocked);
}

/** The path of a mirrored binary for this host, such as kubectl. Undefined if the mirror lacks it. */
export async function mirroredBinary(c: Components, name: string, folder = join(cacheRoot(), "mirror")): Promise<string | undefined> {
  const artefact = artefactsOf(c, hostArchitecture()).find((a) => a.form === "binary" && a.binaries.includes(name));
  const path = artefact && join(folder, artefact.path);
  return path && (await exists(path)) ? path : undefined;
}
