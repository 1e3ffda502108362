// Messages about missing disk space.
import { tmpdir } from "node:os";
import { UserError } from "../../base/user-error.js";
import { cacheRoot } from "../../clients/mirror/cache.js";
import { formatBytes, freeAt } from "../../clouds/local/free-space.js";
import { goCache, type Need, sizes } from "../../cluster/health/local/disk-space.js";

/** One sentence for each file system with too little free space. */
export function shortages(needs: readonly Need[]): readonly string[] {
  const devices = new Map<number, Need[]>();
  for (const need of needs)
    if (need.bytes > 0 && need.free) devices.set(need.free.device, [...(devices.get(need.free.device) ?? []), need]);
  return [...devices.values()].flatMap((group) => {
    const wanted = group.reduce((sum, need) => sum + need.bytes, 0);
    const free = group[0]?.free?.bytes ?? 0;
    if (free >= wanted) return [];
    const parts = group.map((need) => `${formatBytes(need.bytes)} in ${need.path} for ${need.what}`);
    return [`${group[0]?.path} has ${formatBytes(free)} free; ${formatBytes(wanted)} are needed: ${parts.join(", ")}.`];
  });
}

/** Throws a UserError if any file system has too little free space. */
export function requireSpace(needs: readonly Need[]): void {
  const short = shortages(needs);
  if (short.length === 0) return;
  const how = 'Free some space (check "docker system df" and du), or move the caches with HONEST_PAAS_CACHE and GOCACHE.';
  throw new UserError(`Not enough disk space.\n${short.join("\n")}\n${how} To continue anyway, pass --no-space-check.`);
}

/** Explains a bare "no space left" error: the free and the required space of each folder that is written to. */
export async function describeFullDisk(env: NodeJS.ProcessEnv): Promise<readonly string[]> {
  const places = [
    { path: cacheRoot(env), needs: `${formatBytes(sizes.mirror)} for each Kubernetes version` },
    { path: goCache(env), needs: `${formatBytes(sizes.goBuild)} when Kubernetes is built from Go modules` },
    { path: tmpdir(), needs: `${formatBytes(sizes.mirror)} during a build` },
  ];
  const lines: string[] = [];
  for (const { path, needs } of places) {
    const { bytes } = await freeAt(path);
    lines.push(`  ${path}: ${formatBytes(bytes)} free (${bytes} bytes); needs ${needs}`);
  }
  return ["The disk is full.", ...lines, "Free some space and run the same command again; it resumes where it stopped."];
}
