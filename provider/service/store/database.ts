// The connection pool, and what to do when PostgreSQL is away.

import { Kysely, PostgresDialect } from "kysely";
import pg from "pg";
import { type Clock, systemClock } from "../../base/clock.js";
import { FailoverPool } from "./pool.js";
import type { Tables } from "./schema.js";

/** A pool or a transaction. */
export type Database = Kysely<Tables>;

class DatabaseUnavailable extends Error {}

/** Connection failures, exhausted resources, shutdowns and time limits, a stalled transaction, and a server that became read-only. */
const unavailableCodes = /^(08|53|57|25P03|25006)/;

/** The driver reports a lost connection as a plain Error without a code, so the connection's own state must tell. */
function classified(client: pg.PoolClient, lost: WeakSet<object>) {
  const query = client.query.bind(client) as (text: string, values: readonly unknown[]) => Promise<pg.QueryResult>;
  return {
    release: () => client.release(lost.has(client)),
    async query(text: string, values: readonly unknown[]) {
      // The rollback that follows an error would wait on a silent connection as long again.
      if (lost.has(client)) throw new DatabaseUnavailable("PostgreSQL is not available: the connection was lost");
      return query(text, values).catch((cause: Error) => {
        if (cause instanceof pg.DatabaseError && !unavailableCodes.test(cause.code ?? "")) throw cause;
        lost.add(client);
        throw new DatabaseUnavailable(`PostgreSQL is not available: ${cause.message}`, { cause });
      });
    },
  };
}

export interface PoolOptions {
  /** How long a transaction may be idle. @default 30000 */
  readonly stalledMs?: number | undefined;
  /** How long a statement may take, or 0 for no limit. @default 30000 */
  readonly queryMs?: number;
  /** @default 10 */
  readonly connections?: number;
}

/** `url` is in libpq's form. */
export function openDatabase(url: string, { stalledMs = 30_000, queryMs = 30_000, connections = 10 }: PoolOptions = {}): Database {
  const pool = new FailoverPool(url, connections, stalledMs, queryMs);
  const lost = new WeakSet<object>();
  // Without listeners, a connection that PostgreSQL closes would end the process.
  pool.on("error", (_cause, client) => lost.add(client));
  pool.on("connect", (client) => client.on("error", () => lost.add(client)));
  const connect = async () => {
    const client = await pool.connect().catch((cause: Error) => {
      throw new DatabaseUnavailable(`PostgreSQL is not available: ${cause.message}`, { cause });
    });
    return classified(client, lost);
  };
  return new Kysely<Tables>({ dialect: new PostgresDialect({ pool: { connect, end: () => pool.end() } as unknown as pg.Pool }) });
}

export const isUnavailable = (cause: unknown): cause is Error => cause instanceof DatabaseUnavailable;

/** Repeats `work` while PostgreSQL is unavailable, until `signal` is aborted. A commit whose answer was lost is repeated too. */
export async function whileUnavailable<T>(signal: AbortSignal, work: () => Promise<T>, clock: Clock = systemClock): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (cause) {
      if (!isUnavailable(cause) || signal.aborted) throw cause;
      await clock.sleep(500, signal);
    }
  }
}
