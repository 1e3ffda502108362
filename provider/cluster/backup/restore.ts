// Computes the values of a spec's `restore` block for a snapshot in a file or at the backup target.
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { UserError } from "../../base/user-error.js";
import { objectUrl, presignUrl } from "../../clients/s3/s3.js";
import type { Proof } from "../../clients/s3/target.js";
import type { State } from "../../terraform/runner/state.js";
import { selectSnapshot } from "./select.js";
import type { BackupTarget } from "./target.js";

export interface RestoreSource {
  /** Of the file that control plane nodes download. */
  readonly sha256: string;
  readonly url: string;
  readonly encrypted: boolean;
}

/** One more than the highest restore number of any control plane machine or hosted control plane in the state. */
export function nextNumber({ resources }: Pick<State, "resources">): number {
  const numbers = resources
    .filter((resource) => ["honest_boot", "honest_hosted_control_plane"].includes(resource.type))
    .flatMap((resource) => resource.instances)
    .map(({ attributes }) => attributes as { etcd_number?: unknown; restore?: { number: unknown } | null })
    .map(({ etcd_number, restore }) => Number(etcd_number ?? restore?.number ?? 0));
  return Math.max(0, ...numbers) + 1;
}

/**
 * The start of the etcd report that a control plane node's agent writes every 15 seconds. The newest one in an unencrypted snapshot
 * dates it. The file's modification time is less reliable, because the file may be a copy.
 */
const reported = /\{"at": "(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)", "members": \[/g;
const reportedLength = 64;

/** `url` is where the nodes will download the file. `takenAt` is null if the file has no readable etcd report. */
export async function fileSource(path: string, url: string): Promise<RestoreSource & { readonly takenAt: string | null }> {
  const digest = createHash("sha256");
  let header = Buffer.alloc(0);
  let taken = "";
  let rest = "";
  for await (const part of createReadStream(path)) {
    const bytes = part as Buffer;
    if (header.length < 8) header = Buffer.concat([header, bytes.subarray(0, 8 - header.length)]);
    digest.update(bytes);
    const text = rest + bytes.toString("latin1");
    for (const [, at = ""] of text.matchAll(reported)) if (at > taken) taken = at;
    rest = text.slice(-reportedLength);
  }
  // a fragment is not sent to the server, but makes the plan show the snapshot's date
  const dated = taken === "" || url.includes("#") ? url : `${url}#${taken.replace(/[-:]/g, "")}`;
  return { sha256: digest.digest("hex"), url: dated, encrypted: header.toString("latin1") === "HPSEAL1\n", takenAt: taken || null };
}

export interface Presigning {
  /** How long the URL is valid, from `now`. */
  readonly seconds: number;
  readonly now: Date;
  readonly signal: AbortSignal;
}

export async function targetSource(
  target: BackupTarget,
  id: string,
  { seconds, now, signal }: Presigning,
): Promise<RestoreSource & { readonly proof: Proof }> {
  const { folder, manifest } = await selectSnapshot(target, id, signal);
  if (typeof manifest === "string") throw new UserError(`${id}: ${manifest}. Use another snapshot.`);
  const { objects, proof } = manifest;
  const url = await presignUrl(objectUrl(target.s3, `${folder}${objects.etcd.name}`), target.s3, seconds, now);
  return { sha256: objects.etcd.sha256, url, encrypted: true, proof };
}
