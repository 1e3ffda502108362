// The progress of a cluster's runs. It is in the database, so that any API process can stream it and a client can resume.
import type { Database } from "./database.js";
import type { Tables } from "./schema.js";

type Kind = Tables["events"]["kind"];

const kept = 2_000;

export interface EventWriter {
  add(kind: Kind, message: string): void;
  /** Resolves when all that was added is written. */
  flush(): Promise<void>;
}

/** Writes one batch at a time, so ids rise in the order of the commits. A batch that fails is dropped: progress must never stop a run. */
export function eventWriter(db: Database, clusterId: string, failed: (cause: unknown) => void): EventWriter {
  const waiting: { cluster_id: string; kind: Kind; message: string }[] = [];
  let writing = Promise.resolve();
  const write = async (): Promise<void> => {
    const rows = waiting.splice(0);
    if (rows.length === 0) return;
    await db.insertInto("events").values(rows).execute();
    if (!rows.some(({ kind }) => kind === "started")) return;
    const oldest = db.selectFrom("events").select("id").where("cluster_id", "=", clusterId).orderBy("id", "desc").offset(kept).limit(1);
    await db.deleteFrom("events").where("cluster_id", "=", clusterId).where("id", "<=", oldest).execute();
  };
  return {
    add(kind, message) {
      waiting.push({ cluster_id: clusterId, kind, message: message.slice(0, 2_000).replaceAll("\0", "") });
      writing = writing.then(write).catch(failed);
    },
    flush: () => writing,
  };
}

export const eventsAfter = (db: Database, clusterId: string, after: string) =>
  db.selectFrom("events").selectAll().where("cluster_id", "=", clusterId).where("id", ">", after).orderBy("id").limit(500).execute();

/** The id just before the start of the latest run. */
export async function beforeLatestRun(db: Database, clusterId: string): Promise<string> {
  const starts = db.selectFrom("events").select("id").where("cluster_id", "=", clusterId).where("kind", "=", "started");
  return String(BigInt((await starts.orderBy("id", "desc").limit(1).executeTakeFirst())?.id ?? 1) - 1n);
}
