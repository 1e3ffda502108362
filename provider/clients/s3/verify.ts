// Downloads a snapshot and verifies its checksums, its MACs, and that its two encrypted objects belong together. It writes only into the
// caller's directory.
import { createHash } from "node:crypto";
import { type FileHandle, open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { DecryptionFailed, decryptChunks, decryptText } from "./decrypt.js";
import { getChunks, type S3Place } from "./s3.js";
import { type EncryptedObject, type Manifest, type Proof, parseProof, type Stored } from "./target.js";

/** Verification failed. The message includes the fix. */
export class SnapshotFailed extends Error {}

export interface Verified {
  readonly proof: Proof;
  /** Path of the decrypted etcd snapshot. */
  readonly database: string;
  /** The recovery set: `{format, id, proof, document, encryption}`. */
  readonly set: Readonly<Record<string, unknown>>;
}

/** Writes decrypted secrets into `folder`, which the caller must remove. */
export async function verifySnapshot(
  place: S3Place,
  stored: Stored,
  options: { readonly passphrase: string; readonly folder: string; readonly signal: AbortSignal; readonly log: (line: string) => void },
): Promise<Verified> {
  const { manifest } = stored;
  if (typeof manifest === "string") throw new SnapshotFailed(`${stored.id}: ${manifest}. Use another snapshot`);
  const { passphrase, folder, signal, log } = options;
  const fetched = async (what: "etcd" | "set"): Promise<string> => {
    const object = manifest.objects[what];
    log(`downloading ${object.name} of ${stored.id} (${object.size} bytes)`);
    const path = join(folder, object.name);
    await fetchObject(place, `${stored.folder}${object.name}`, object, path, signal);
    return path;
  };
  const set = await readRecoverySet(stored.id, await fetched("set"), passphrase, manifest);
  const proof = parseProof(set.proof);
  if (!proof || set.format !== 1 || set.id !== stored.id)
    throw new SnapshotFailed(
      `${stored.id}: its recovery set belongs to snapshot ${JSON.stringify(set.id)}, so objects of two snapshots were mixed. Use another snapshot`,
    );
  if (proof.sha256 !== manifest.proof.sha256 || proof.cluster_uid !== manifest.proof.cluster_uid)
    throw new SnapshotFailed(
      `${stored.id}: its manifest does not match its encrypted recovery set, so the manifest was modified. Use another snapshot`,
    );
  const database = join(folder, "snapshot.db");
  const encrypted = await fetched("etcd");
  log(`decrypting ${manifest.objects.etcd.name}`);
  const sha256 = await decryptTo(stored.id, encrypted, passphrase, database);
  if (sha256 !== proof.sha256)
    throw new SnapshotFailed(
      `${stored.id}: checksum mismatch: the decrypted snapshot has sha256 ${sha256}, but its recovery set expects ${proof.sha256}. Use another snapshot`,
    );
  return { proof, database, set };
}

/** Unlike write(), appendFile() does not stop at a partial write. */
async function append(file: FileHandle, chunk: Buffer, path: string): Promise<void> {
  try {
    await file.appendFile(chunk);
  } catch (cause) {
    if (!["ENOSPC", "EDQUOT"].includes((cause as NodeJS.ErrnoException).code ?? "")) throw cause;
    throw new SnapshotFailed(
      `No space left in ${dirname(path)}: verification needs twice the snapshot's size. Set TMPDIR to a directory on a larger disk`,
    );
  }
}

async function fetchObject(place: S3Place, key: string, object: EncryptedObject, path: string, signal: AbortSignal): Promise<void> {
  const digest = createHash("sha256");
  const file = await open(path, "w", 0o600);
  let size = 0;
  try {
    for await (const chunk of getChunks(place, key, signal)) {
      digest.update(chunk);
      size += chunk.length;
      await append(file, chunk, path);
    }
  } finally {
    await file.close();
  }
  if (size !== object.size)
    throw new SnapshotFailed(
      `${key} has ${size} bytes in the bucket, but its manifest expects ${object.size}: it was truncated or replaced. Use another snapshot`,
    );
  if (digest.digest("hex") !== object.sha256)
    throw new SnapshotFailed(`${key} does not match the sha256 in its manifest: it was modified in the bucket. Use another snapshot`);
}

const withPassphraseHint = (id: string, cause: unknown): unknown =>
  cause instanceof DecryptionFailed
    ? new SnapshotFailed(
        `${id}: ${cause.message}. The checksums match the manifest, so the passphrase is the likely cause. Use the backup.target passphrase from the time of the snapshot`,
      )
    : cause;

async function readRecoverySet(
  id: string,
  path: string,
  passphrase: string,
  manifest: Manifest,
): Promise<Readonly<Record<string, unknown>>> {
  let text: string;
  try {
    text = await decryptText(path, passphrase);
  } catch (cause) {
    throw withPassphraseHint(id, cause);
  }
  try {
    return JSON.parse(text) as Readonly<Record<string, unknown>>;
  } catch {
    throw new SnapshotFailed(`${id}: ${manifest.objects.set.name} does not contain a valid recovery set. Use another snapshot`);
  }
}

async function decryptTo(id: string, path: string, passphrase: string, to: string): Promise<string> {
  const digest = createHash("sha256");
  const file = await open(to, "w", 0o600);
  try {
    for await (const chunk of decryptChunks(path, passphrase)) {
      digest.update(chunk);
      await append(file, chunk, to);
    }
  } catch (cause) {
    throw withPassphraseHint(id, cause);
  } finally {
    await file.close();
  }
  return digest.digest("hex");
}
