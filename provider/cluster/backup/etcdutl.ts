// Finds etcdutl on PATH or in the cached mirror, and reads a snapshot with it.

import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../base/error-message.js";
import { outputOf } from "../../base/exec.js";
import { hostArchitecture } from "../../clients/mirror/artefact.js";
import { cacheRoot } from "../../clients/mirror/cache.js";
import { unpackTo } from "../../clients/mirror/unpack.js";
import { onPath } from "../../terraform/runner/find.js";

/** If it comes from the mirror, it is unpacked into `folder`. */
export async function findEtcdutl(env: NodeJS.ProcessEnv, folder: string): Promise<string | undefined> {
  const found = onPath("etcdutl", env);
  if (found || process.platform !== "linux") return found;
  const releases = join(cacheRoot(env), "mirror/github.com/etcd-io/etcd/releases/download");
  const versions = existsSync(releases) ? readdirSync(releases) : [];
  const archive = versions
    .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
    .map((version) => join(releases, version, `etcd-${version}-linux-${hostArchitecture()}.tar.gz`))
    .find(existsSync);
  if (archive === undefined) return undefined;
  await unpackTo(archive, folder, new Set(["etcdutl"]));
  const program = join(folder, "etcdutl");
  return existsSync(program) ? program : undefined;
}

interface EtcdutlStatus {
  readonly revision: number;
  readonly totalKey: number;
}

/** Reads the whole file and checks etcd's hash at its end. Returns a string with etcdutl's error if that fails. */
export async function etcdutlStatus(program: string, path: string, signal: AbortSignal): Promise<EtcdutlStatus | string> {
  try {
    const stdout = await outputOf(program, ["snapshot", "status", path, "-w", "json"], { signal, timeoutMs: 600_000 });
    const { revision, totalKey } = JSON.parse(stdout) as EtcdutlStatus;
    return { revision, totalKey };
  } catch (cause) {
    if (signal.aborted) throw cause;
    return messageOf(cause).slice(-300);
  }
}
