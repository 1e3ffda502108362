// A kubectl that runs on this computer. The mirror holds only Linux binaries, which are for the machines.
import { chmod, mkdir, rm, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { hostArchitecture } from "../../clients/mirror/artefact.js";
import { mirroredBinary } from "../../clients/mirror/build.js";
import { matchesChecksum, withLock, writeChecksum } from "../../clients/mirror/cache.js";
import { download, fetchText } from "../../clients/mirror/download.js";
import { createFetcher, UpstreamFailed } from "../../clients/mirror/fetcher.js";
import { findChecksum } from "../../clients/mirror/upstream.js";
import type { Components } from "../../clients/mirror/versions.js";

export interface KubectlOptions {
  readonly components: Components;
  /** The cache. */
  readonly root: string;
  /** Where the link to kubectl is created. */
  readonly link: string;
  readonly note: (line: string) => void;
  readonly signal: AbortSignal;
  /** @default this computer's */
  readonly platform?: NodeJS.Platform;
  /** @default "https://dl.k8s.io" */
  readonly releases?: string;
}

async function downloadKubectl(options: KubectlOptions, platform: NodeJS.Platform): Promise<string> {
  const { components, root, note, signal, releases = "https://dl.k8s.io" } = options;
  const path = `v${components.kubernetes}/bin/${platform}/${hostArchitecture()}/kubectl`;
  const url = `${releases}/${path}`;
  const target = join(root, "kubectl", path);
  await mkdir(root, { recursive: true });
  const waiting = (): void => note("waiting for another process that downloads kubectl");
  await withLock(join(root, "kubectl.lock"), waiting, signal, async () => {
    if (await matchesChecksum(target)) return;
    const fetcher = createFetcher({ signal });
    try {
      const sha256 = findChecksum(await fetchText(fetcher, `${url}.sha256`), "kubectl");
      if (!sha256) throw new UpstreamFailed(`${url}.sha256 contains no checksum`);
      await download(fetcher, { url, target, sha256 });
    } finally {
      await fetcher.close();
    }
    await chmod(target, 0o755);
    await writeChecksum(target);
  });
  return target;
}

async function findKubectl(options: KubectlOptions): Promise<string | undefined> {
  const { components, root, note, platform = process.platform } = options;
  if (platform === "linux") return mirroredBinary(components, "kubectl", join(root, "mirror"));
  try {
    return await downloadKubectl(options, platform);
  } catch (cause) {
    if (!(cause instanceof UpstreamFailed)) throw cause;
    note(`warning: cannot download kubectl (${cause.message}). Install it yourself or run the demo again.`);
    return undefined;
  }
}

/** Leaves no link if kubectl cannot be downloaded: the demo itself does not need it. */
export async function linkKubectl(options: KubectlOptions): Promise<void> {
  const target = await findKubectl(options);
  await rm(options.link, { force: true });
  if (target === undefined) return;
  await mkdir(dirname(options.link), { recursive: true });
  await symlink(target, options.link);
}
