// Finds or fetches the Helm binary: HONEST_PAAS_HELM, PATH, the cache, a mirror, upstream, else a build from its Go module.
import { mkdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { onPath } from "../../terraform/runner/find.js";
import type { GoBuild } from "../mirror/artefact.js";
import { cacheRoot, createAtomically, exists, linkOrCopy, withLock } from "../mirror/cache.js";
import { download, fetchText } from "../mirror/download.js";
import { ChecksumMismatch, createFetcher, UpstreamFailed } from "../mirror/fetcher.js";
import { buildGoModule } from "../mirror/go-module.js";
import { ProgramFailed, runProgram } from "../mirror/program.js";
import { unpackTo } from "../mirror/unpack.js";
import { findChecksum } from "../mirror/upstream.js";
import { HelmFailed } from "./error.js";

export const helmVersion = "4.2.0";

export interface HelmOptions {
  readonly signal: AbortSignal;
  /** Receives a line for each download or build. */
  readonly log?: ((line: string) => void) | undefined;
  /** Base URL of a mirror with upstream's layout, which is tried before upstream. */
  readonly mirror?: string | undefined;
  /** PEM certificates that verify the mirror. */
  readonly mirrorCa?: string | undefined;
  /** Replaces "https:/" before upstream's host name. */
  readonly upstreamBase?: string | undefined;
  /** @default process.env */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

const architecture = process.arch === "arm64" ? "arm64" : "amd64";

/** Upstream's URL without the scheme, which is also the path below a mirror. */
export const helmArchiveOf = (platform: string): string => `get.helm.sh/helm-v${helmVersion}-${platform}.tar.gz`;
const helmArchive = helmArchiveOf(`${process.platform}-${architecture}`);

const helmBuild: GoBuild = {
  module: "helm.sh/helm/v4",
  version: `v${helmVersion}`,
  packages: [{ path: "cmd/helm", name: "helm" }],
  stamp: { "helm.sh/helm/v4/internal/version.version": `v${helmVersion}` },
};

/** Helm 4 is what the tests run. Another major version may render differently. */
async function fits(path: string, signal: AbortSignal): Promise<boolean> {
  const version = await runProgram(path, ["version", "--template", "{{.Version}}"], { signal }).catch(() => "");
  signal.throwIfAborted();
  return version.startsWith("v4.");
}

async function downloadHelm(base: string, target: string, { signal, log, env, mirrorCa }: HelmOptions): Promise<void> {
  const url = `${base.replace(/(?<!:)\/+$/, "")}/${helmArchive}`;
  const archive = join(dirname(target), "helm.tar.gz");
  const fetcher = createFetcher({ signal, ca: mirrorCa }, env);
  try {
    const sha256 = findChecksum(await fetchText(fetcher, `${url}.sha256sum`), url.slice(url.lastIndexOf("/") + 1));
    if (!sha256) throw new UpstreamFailed(`${url}.sha256sum contains no checksum`);
    log?.(`downloading ${url}`);
    await download(fetcher, { url, target: archive, sha256 });
  } finally {
    await fetcher.close();
  }
  await createAtomically(target, async (temporary) => {
    const folder = join(dirname(target), "unpacked");
    await unpackTo(archive, folder, new Set(["helm"]));
    if (!(await exists(join(folder, "helm")))) throw new UpstreamFailed(`${url} does not contain helm`);
    await linkOrCopy(join(folder, "helm"), temporary);
    await rm(folder, { recursive: true });
  });
  await rm(archive);
}

async function fetchHelm(root: string, target: string, options: HelmOptions): Promise<void> {
  const { signal, log = () => {}, mirror, upstreamBase = "https:/", env = process.env } = options;
  const reasons: string[] = [];
  for (const base of [...(mirror ? [mirror] : []), upstreamBase]) {
    try {
      return await downloadHelm(base, target, options);
    } catch (cause) {
      if (cause instanceof ChecksumMismatch) throw new HelmFailed("helm-missing", cause.message);
      if (!(cause instanceof UpstreamFailed)) throw cause;
      reasons.push(cause.message);
    }
  }
  try {
    if (process.platform !== "linux" || !onPath("go", env)) reasons.push("a build from source needs Linux and Go");
    else return await linkOrCopy(join(await buildGoModule(root, helmBuild, architecture, ["helm"], log, signal), "helm"), target);
  } catch (cause) {
    if (!(cause instanceof ProgramFailed)) throw cause;
    reasons.push(cause.message);
  }
  throw new HelmFailed(
    "helm-missing",
    `Charts are rendered by Helm 4, which is not on PATH and could not be fetched: ${reasons.join("; ")}. Install Helm 4, or set HONEST_PAAS_HELM to its path.`,
  );
}

const checked = new Set<string>();

/**
 * The path of a Helm 4 binary.
 * @throws HelmFailed
 */
export async function findHelm(options: HelmOptions): Promise<string> {
  const { signal, env = process.env } = options;
  const named = env.HONEST_PAAS_HELM;
  const installed = named || onPath("helm", env);
  if (installed && (checked.has(installed) || (await fits(installed, signal)))) {
    checked.add(installed);
    return installed;
  }
  if (named) throw new HelmFailed("helm-missing", `HONEST_PAAS_HELM must be the path of Helm 4; got ${JSON.stringify(named)}.`);
  const root = cacheRoot(env);
  const cached = join(root, `helm-${helmVersion}`, "bin", "helm");
  if (await exists(cached)) return cached;
  await mkdir(root, { recursive: true });
  const waiting = (): void => options.log?.("waiting for another process that fetches Helm");
  await withLock(join(root, "helm.lock"), waiting, signal, async () => {
    if (!(await exists(cached))) await fetchHelm(root, cached, options);
  });
  return cached;
}
