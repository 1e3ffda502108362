// A connection pool that finds the primary among the hosts of a URL, also after a failover. The driver's own knows one host.

import pg from "pg";
import { messageOf } from "../../base/error-message.js";
import { parseDatabaseUrl } from "./database-url.js";

type Connected = (cause: Error | undefined, client: pg.PoolClient | undefined, release: (cause?: unknown) => void) => void;

async function requirePrimary(client: pg.ClientBase): Promise<void> {
  const { rows } = await client.query<{ readonly transaction_read_only: string }>("show transaction_read_only");
  // PostgreSQL's code for "cannot connect now", on which DBOS retries.
  if (rows[0]?.transaction_read_only === "on") throw Object.assign(new Error("the server is a read-only standby"), { code: "57P03" });
}

/** An attempt that only lacked TLS or a socket says least about what is wrong. */
const isTelling = ({ message }: Error): boolean => !/does not support SSL|ENOENT/.test(message);

export class FailoverPool extends pg.Pool {
  private readonly attempts: readonly string[];

  /**
   * `stalledMs`: PostgreSQL ends a transaction that is idle for this long, so that a frozen process cannot keep its row locks.
   * `queryMs`: the time limit of a statement, or 0 for none. The client's own limit is for a server that has gone silent.
   */
  constructor(url: string, max: number, stalledMs: number, queryMs = 0) {
    const { attempts } = parseDatabaseUrl(url);
    super({
      connectionString: attempts[0],
      max,
      connectionTimeoutMillis: 10_000,
      keepAlive: true,
      idle_in_transaction_session_timeout: stalledMs,
      ...(queryMs > 0 ? { statement_timeout: queryMs, query_timeout: queryMs * 1.2 } : {}),
      application_name: "honest-paas",
      onConnect: requirePrimary,
    });
    this.attempts = attempts;
    // Without a listener, an idle connection that PostgreSQL closes would end the process.
    this.on("error", () => undefined);
  }

  /** The URL of the last connection, in the driver's own form. */
  get url(): string {
    return String(this.options.connectionString);
  }

  override connect(): Promise<pg.PoolClient>;
  override connect(callback: Connected): void;
  override connect(callback?: Connected): Promise<pg.PoolClient> | undefined {
    const connecting = this.firstThatAnswers();
    if (!callback) return connecting;
    connecting.then(
      (client) => callback(undefined, client, client.release as (cause?: unknown) => void),
      (cause: Error) => callback(cause, undefined, () => undefined),
    );
    return undefined;
  }

  private async firstThatAnswers(): Promise<pg.PoolClient> {
    const failures: Error[] = [];
    const last = this.url;
    for (const url of new Set([last, ...this.attempts])) {
      this.options.connectionString = url;
      try {
        return await super.connect();
      } catch (cause) {
        failures.push(cause as Error);
        // The pool is full, which another host would not change.
        if (/timeout exceeded when trying to connect/.test(messageOf(cause))) break;
      }
    }
    this.options.connectionString = last;
    throw failures.find(isTelling) ?? failures[0];
  }
}
