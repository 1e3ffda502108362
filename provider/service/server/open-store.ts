// Opens the database and the key ring: an external PostgreSQL, or the embedded one in the data directory.
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sql } from "kysely";
import { UserError } from "../../base/user-error.js";
import { migrateEngine } from "../engine/runner.js";
import { type Database, isUnavailable, openDatabase } from "../store/database.js";
import { type Embedded, type EmbeddedOptions, startEmbedded } from "../store/embedded.js";
import { columnEncryption, encryptRemaining } from "../store/encrypted-columns.js";
import { newKeyLine, readKeyRing } from "../store/key-ring.js";
import { migrate, requireMigrated } from "../store/migrate.js";
import { Vault } from "../store/vault.js";
import type { ProcessOptions, Store } from "./start.js";

export type StoreLocation = { readonly url: string; readonly keyFile: string } | EmbeddedOptions;

export interface OpenStore extends Store, Pick<ProcessOptions, "reviews"> {
  readonly embedded: Embedded | null;
  /** Also stops the embedded database if this process started it, or if `always` is set. */
  close(always?: boolean): Promise<void>;
}

/** DBOS's tables and the service's own. Returns the service's migrations that ran. */
export async function migrateAll(db: Database, url: string): Promise<readonly string[]> {
  // An unreachable server is reported here, as unavailable.
  await sql`select 1`.execute(db);
  await migrateEngine(url);
  return migrate(db);
}

function ownKeyFile(folder: string, create: boolean): string {
  const path = join(folder, "keys");
  if (!existsSync(path) && create) writeFileSync(path, newKeyLine(), { mode: 0o600, flag: "wx", flush: true });
  return path;
}

/** The embedded database is migrated automatically. An external one must have been migrated. */
export async function openStore(location: StoreLocation, stalledMs?: number): Promise<OpenStore> {
  const embedded = "url" in location ? null : await startEmbedded(location);
  const databaseUrl = "url" in location ? location.url : String(embedded?.url);
  const db = openDatabase(databaseUrl, { stalledMs });
  const reviews = openDatabase(databaseUrl, { stalledMs, connections: 3 });
  const close = async (always = false): Promise<void> => {
    await Promise.all([db.destroy(), reviews.destroy()]);
    if (always || embedded?.started) await embedded?.stop();
  };
  try {
    await (embedded ? migrateAll(db, databaseUrl) : requireMigrated(db));
    // A database that has data keys must never get a new key file in place of a lost one.
    const isNew = !(await db.selectFrom("data_keys").select("scope").limit(1).executeTakeFirst());
    const keyFile = "url" in location ? location.keyFile : ownKeyFile(location.folder, isNew);
    if (!existsSync(keyFile))
      throw new UserError(
        `The key file ${keyFile} does not exist. ${isNew ? "Create it with openssl rand -base64 32." : "Restore it from a backup: the database cannot be read without it."}`,
      );
    readKeyRing(keyFile);
    const vault = new Vault(keyFile);
    const encryption = columnEncryption(await vault.open(db));
    const encrypting = db.withPlugin(encryption);
    await encryptRemaining(encrypting);
    return { databaseUrl, db: encrypting, reviews: reviews.withPlugin(encryption), vault, embedded, close };
  } catch (cause) {
    await close();
    throw isUnavailable(cause) ? new UserError(`${cause.message}. Check the database URL.`) : cause;
  }
}
