// The Linux binary of a Node.js release, from the npm registry: a host that cannot reach Docker Hub has usually reached that.
import { mkdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Architecture } from "./artefact.js";
import { matchesChecksum, writeChecksum } from "./cache.js";
import { runProgram } from "./program.js";

/** The path of the binary in the cache. npm verifies the package against the registry's checksum. */
export async function nodeBinary(root: string, version: string, arch: Architecture, signal: AbortSignal): Promise<string> {
  const platform = `linux-${arch === "amd64" ? "x64" : arch}`;
  const folder = join(root, "node-images", `${version}-${platform}`);
  const binary = join(folder, "node");
  if (await matchesChecksum(binary)) return binary;
  const work = join(folder, `${process.pid}.part`);
  await mkdir(work, { recursive: true });
  try {
    const packed = await runProgram("npm", ["pack", "--prefer-offline", "--silent", `node-${platform}@${version}`], { cwd: work, signal });
    await runProgram("tar", ["-xzf", packed.trim(), "package/bin/node"], { cwd: work, signal });
    await rename(join(work, "package/bin/node"), binary);
    await writeChecksum(binary);
  } finally {
    await rm(work, { recursive: true, force: true });
  }
  return binary;
}
