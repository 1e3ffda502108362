// Adds charts, and Helm itself, to a mirror. Each upstream repository becomes a chart repository at the same path below the mirror.
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { createAtomically, readIfThere, writeAtomic } from "../mirror/cache.js";
import { isIntact, readContents, recordFile } from "../mirror/contents.js";
import { createFetcher } from "../mirror/fetcher.js";
import { fetchUpstream } from "../mirror/upstream.js";
import { pullChart } from "./chart.js";
import { type HelmOptions, helmArchiveOf } from "./program.js";

export interface ChartToMirror {
  /** The repository's URL without "https://". */
  readonly folder: string;
  readonly name: string;
  readonly version: string;
}

async function hasFile(mirror: string, path: string): Promise<boolean> {
  const record = (await readContents(mirror)).files[path];
  return record !== undefined && (await isIntact(mirror, path, record, true));
}

/** Written from the mirror's table of contents, so it is complete after an interruption too. JSON is valid YAML. */
async function writeIndex(mirror: string, folder: string): Promise<void> {
  const entries = new Map<string, unknown[]>();
  for (const [path, { sha256: digest }] of Object.entries((await readContents(mirror)).files)) {
    const [file, name, version] =
      (path.startsWith(`${folder}/`) && /^([^/]+)-(v?\d+\.\d+\.\d+)\.tgz$/.exec(path.slice(folder.length + 1))) || [];
    if (name !== undefined) entries.set(name, [...(entries.get(name) ?? []), { apiVersion: "v2", name, version, digest, urls: [file] }]);
  }
  const text = `${JSON.stringify({ apiVersion: "v1", entries: Object.fromEntries(entries) }, null, 1)}\n`;
  const index = `${folder}/index.yaml`;
  if ((await readIfThere(join(mirror, index))) === text && (await hasFile(mirror, index))) return;
  await writeAtomic(join(mirror, index), text);
  await recordFile(mirror, index, "upstream", "");
}

/**
 * The caller holds the mirror's lock. An intact chart is not pulled again.
 * @throws HelmFailed
 */
export async function mirrorChart(mirror: string, { folder, name, version }: ChartToMirror, options: HelmOptions): Promise<void> {
  const path = `${folder}/${name}-${version}.tgz`;
  if (!(await hasFile(mirror, path))) {
    const chart = await pullChart({ repository: `${options.upstreamBase ?? "https:/"}/${folder}`, name, version }, options);
    await mkdir(join(mirror, folder), { recursive: true });
    await createAtomically(join(mirror, path), (temporary) => copyFile(chart.path, temporary));
    await recordFile(mirror, path, "upstream", "");
  }
  await writeIndex(mirror, folder);
}

/**
 * Helm for a host that runs Terraform. `platform`: such as "linux-amd64". The caller holds the mirror's lock.
 * @throws UpstreamFailed
 */
export async function mirrorHelm(mirror: string, platform: string, { signal, env, upstreamBase }: HelmOptions): Promise<void> {
  const path = helmArchiveOf(platform);
  const checksum = `${path}.sha256sum`;
  if ((await hasFile(mirror, path)) && (await hasFile(mirror, checksum))) return;
  const fetcher = createFetcher({ signal }, env);
  try {
    await fetchUpstream(mirror, { path, checksum }, fetcher, upstreamBase);
  } finally {
    await fetcher.close();
  }
  await recordFile(mirror, path, "upstream", "");
  // The provider asks a mirror for the checksum under upstream's name.
  await copyFile(join(mirror, `${path}.sha256`), join(mirror, checksum));
  await recordFile(mirror, checksum, "upstream", "");
}
