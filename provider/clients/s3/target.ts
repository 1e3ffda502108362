// Lists the snapshots in the backup bucket by their manifests. A manifest is not authenticated: anyone with write access to the bucket
// can change it. verify.ts checks it against the encrypted recovery set.
import { getText, listKeys, type S3Place } from "./s3.js";

export interface Proof {
  readonly name: string;
  readonly cluster_uid: string;
  readonly number: number;
  readonly node: string;
  /** Kubernetes version. */
  readonly version: string;
  readonly etcd_version: string;
  readonly size: number;
  /** Of the decrypted file. */
  readonly sha256: string;
  readonly revision: number;
  readonly keys: number;
}
export interface EncryptedObject {
  readonly name: string;
  readonly size: number;
  readonly sha256: string;
}
export interface Manifest {
  readonly id: string;
  readonly cluster: string;
  readonly proof: Proof;
  readonly objects: { readonly etcd: EncryptedObject; readonly set: EncryptedObject };
}
/** A snapshot in the bucket. If its manifest is unusable, `manifest` is the reason. */
export interface Stored {
  readonly id: string;
  /** Key of its folder, with a slash at the end. */
  readonly folder: string;
  readonly manifest: Manifest | string;
}

const idPattern = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z-[a-z0-9-]+$/;
const concurrency = 8;

/** "20261130T120000Z-a" → "2026-11-30T12:00:00Z"; null for a name that is not ours. */
export function takenAt(id: string): string | null {
  const parts = idPattern.exec(id);
  return parts && `${parts[1]}-${parts[2]}-${parts[3]}T${parts[4]}:${parts[5]}:${parts[6]}Z`;
}

type Part = Readonly<Record<string, unknown>>;
const part = (value: unknown): Part => (value !== null && typeof value === "object" ? (value as Part) : {});
const texts = ["name", "cluster_uid", "node", "version", "etcd_version", "sha256"] as const;
const numbers = ["number", "size", "revision", "keys"] as const;

export function parseProof(value: unknown): Proof | null {
  const proof = part(value);
  const whole = texts.every((name) => typeof proof[name] === "string") && numbers.every((name) => typeof proof[name] === "number");
  return whole ? (Object.fromEntries([...texts, ...numbers].map((name) => [name, proof[name]])) as unknown as Proof) : null;
}

function parseObject(value: unknown): EncryptedObject | null {
  const { name, size, sha256 } = part(value);
  // Accept only a file name, so that a manifest cannot point outside its own folder.
  if (typeof name !== "string" || !/^[a-z.]+$/.test(name) || typeof size !== "number" || typeof sha256 !== "string") return null;
  return { name, size, sha256 };
}

/** Returns the manifest, or the reason why it is invalid. */
export function parseManifest(text: string, id: string): Manifest | string {
  let data: Part;
  try {
    data = part(JSON.parse(text));
  } catch {
    return "its manifest is not valid JSON";
  }
  if (data.format !== 1) return `its manifest has format ${JSON.stringify(data.format)}; this version of honest-paas reads format 1`;
  const objects = part(data.objects);
  const proof = parseProof(data.proof);
  const etcd = parseObject(objects.etcd);
  const set = parseObject(objects.set);
  if (data.id !== id || typeof data.cluster !== "string" || !proof || !etcd || !set)
    return "its manifest is incomplete or belongs to another snapshot";
  return { id, cluster: data.cluster, proof, objects: { etcd, set } };
}

/** All completely uploaded snapshots, oldest first. `below` is the key prefix, including the cluster name and UID if known. */
export async function storedSnapshots(place: S3Place, below: string, signal: AbortSignal): Promise<readonly Stored[]> {
  const found = (await listKeys(place, below, signal)).flatMap((key) => {
    const [, folder = "", id = ""] = /^((?:.*\/)?([^/]+)\/)manifest\.json$/.exec(key) ?? [];
    return takenAt(id) === null ? [] : [{ id, folder }];
  });
  found.sort((a, b) => (a.id < b.id ? -1 : 1));
  const stored: Stored[] = [];
  for (let n = 0; n < found.length; n += concurrency)
    stored.push(
      ...(await Promise.all(
        found.slice(n, n + concurrency).map(async (one) => ({
          ...one,
          manifest: parseManifest(await getText(place, `${one.folder}manifest.json`, signal), one.id),
        })),
      )),
    );
  return stored;
}
