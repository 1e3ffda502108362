// A cluster's Terraform states and checkpoints, compressed and encrypted.
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import type { CheckpointChanges } from "../../composite/state/replica.js";
import type { Database } from "./database.js";
import type { Cipher } from "./vault.js";

const pack = promisify(gzip);
const unpack = promisify(gunzip);
const keptVersions = 50;

export interface Owner {
  readonly clusterId: string;
  readonly cipher: Cipher;
}

/** The newest state; null before the first. */
export async function readState(db: Database, { clusterId, cipher }: Owner): Promise<string | null> {
  const newest = db.selectFrom("states").select(["version", "body"]).where("cluster_id", "=", clusterId).orderBy("version", "desc");
  const row = await newest.limit(1).executeTakeFirst();
  return row ? (await unpack(cipher.decrypt(`states/${clusterId}/${row.version}`, row.body))).toString() : null;
}

/** Call it under the lease. */
export async function writeState(tx: Database, { clusterId, cipher }: Owner, text: string): Promise<void> {
  const newest = tx.selectFrom("states").select("version").where("cluster_id", "=", clusterId).orderBy("version", "desc");
  const version = ((await newest.limit(1).executeTakeFirst())?.version ?? 0) + 1;
  const body = cipher.encrypt(`states/${clusterId}/${version}`, await pack(text));
  await tx.insertInto("states").values({ cluster_id: clusterId, version, body }).execute();
  await tx
    .deleteFrom("states")
    .where("cluster_id", "=", clusterId)
    .where("version", "<=", version - keptVersions)
    .execute();
}

/** The files by path. */
export async function readCheckpoints(db: Database, { clusterId, cipher }: Owner): Promise<ReadonlyMap<string, string>> {
  const files = new Map<string, string>();
  for (const { path, part, body } of await db
    .selectFrom("checkpoints")
    .selectAll()
    .where("cluster_id", "=", clusterId)
    .orderBy("part")
    .execute())
    files.set(path, (files.get(path) ?? "") + (await unpack(cipher.decrypt(`checkpoints/${clusterId}/${path}/${part}`, body))).toString());
  return files;
}

/** Call it under the lease. A part's number is its offset, so repeating the call changes nothing. */
export async function writeCheckpoints(tx: Database, { clusterId, cipher }: Owner, { complete, files }: CheckpointChanges): Promise<void> {
  const stored = tx.deleteFrom("checkpoints").where("cluster_id", "=", clusterId);
  if (complete) await stored.execute();
  for (const { path, offset: part, text } of files) {
    await stored.where("path", "=", path).where("part", ">=", part).execute();
    if (text === null) continue;
    const body = cipher.encrypt(`checkpoints/${clusterId}/${path}/${part}`, await pack(text));
    await tx.insertInto("checkpoints").values({ cluster_id: clusterId, path, part, body }).execute();
  }
}
