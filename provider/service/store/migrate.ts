// Forward-only migrations. Each must leave a schema that the previous release can still use, so that processes upgrade one at a time.
import { Migrator, sql } from "kysely";
import { UserError } from "../../base/user-error.js";
import type { Database } from "./database.js";
import { initial } from "./migrations/0001-initial.js";
import { tenancy } from "./migrations/0002-tenancy.js";
import { fleet } from "./migrations/0003-fleet.js";
import { plansAndEvents } from "./migrations/0004-plans-and-events.js";
import { issuerAge } from "./migrations/0005-issuer-age.js";

export const migrations: Readonly<Record<string, string>> = {
  "0001-initial": initial,
  "0002-tenancy": tenancy,
  "0003-fleet": fleet,
  "0004-plans-and-events": plansAndEvents,
  "0005-issuer-age": issuerAge,
};

async function missingMigrations(db: Database, all: typeof migrations): Promise<readonly string[]> {
  const { rows: tables } = await sql<{ found: string | null }>`select to_regclass('kysely_migration')::text as found`.execute(db);
  const done = tables[0]?.found ? (await sql<{ name: string }>`select name from kysely_migration`.execute(db)).rows : [];
  return Object.keys(all).filter((name) => !done.some((row) => row.name === name));
}

/** Returns the names of the migrations that it ran, in one transaction and under a lock. A newer schema is left as it is. */
export async function migrate(db: Database, all: typeof migrations = migrations): Promise<readonly string[]> {
  if ((await missingMigrations(db, all)).length === 0) return [];
  const steps = Object.entries(all).map(([name, text]) => [name, { up: async (on: Database) => void (await sql.raw(text).execute(on)) }]);
  const { error, results = [] } = await new Migrator({
    db,
    provider: { getMigrations: async () => Object.fromEntries(steps) },
  }).migrateToLatest();
  if (error) throw error;
  return results.map(({ migrationName }) => migrationName);
}

export async function requireMigrated(db: Database): Promise<void> {
  const missing = await missingMigrations(db, migrations);
  if (missing.length > 0)
    throw new UserError(`The database lacks the migrations ${missing.join(", ")}. Back it up, then run honest-paas serve migrate.`);
}
