// Downloads a snapshot into a temporary folder and verifies it.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import type { S3Place } from "../../clients/s3/s3.js";
import type { Stored } from "../../clients/s3/target.js";
import { SnapshotFailed, verifySnapshot } from "../../clients/s3/verify.js";
import { etcdutlStatus, findEtcdutl } from "./etcdutl.js";

interface VerifyResult {
  readonly id: string;
  readonly node: string;
  readonly version: string;
  readonly revision: number;
  readonly keys: number;
  readonly size: number;
  /** The checks that passed: "sums" (checksums), "seal" (MAC) and "etcdutl". */
  readonly read_by: readonly string[];
}

export interface VerifyOptions {
  readonly passphrase: string;
  /** For PATH and the location of the cache. */
  readonly env: Environment;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

export async function downloadAndVerify(
  place: S3Place,
  stored: Stored,
  { passphrase, env, log, signal }: VerifyOptions,
): Promise<VerifyResult> {
  // mkdtemp creates it with mode 0700
  const folder = await mkdtemp(join(tmpdir(), "honest-paas-snapshot-"));
  try {
    const { proof, database } = await verifySnapshot(place, stored, { passphrase, folder, signal, log });
    const { node, version, revision, keys, size } = proof;
    const program = await findEtcdutl(env, folder);
    if (program) {
      const status = await etcdutlStatus(program, database, signal);
      if (typeof status === "string")
        throw new SnapshotFailed(`${stored.id}: etcdutl cannot read the snapshot: ${status}. Use another snapshot`);
      if (status.revision !== revision || status.totalKey !== keys)
        throw new SnapshotFailed(
          `${stored.id}: etcdutl found ${status.totalKey} keys at revision ${status.revision}, but the manifest records ${keys} keys at revision ${revision}. Use another snapshot`,
        );
    }
    return { id: stored.id, node, version, revision, keys, size, read_by: ["sums", "seal", ...(program ? ["etcdutl"] : [])] };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
