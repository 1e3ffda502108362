// Keeps a cluster's lease while a run lasts, and stops the run when it cannot.
import { systemClock } from "../../base/clock.js";
import { type Database, whileUnavailable } from "../store/database.js";
import { type Lease, releaseLease, underLease } from "../store/lease.js";

export interface Holding {
  /** Aborted when the run must stop: the lease is lost or has run out, or the runner shuts down. */
  readonly signal: AbortSignal;
  /** Runs a transaction under the lease. It waits for the database as long as the lease lasts, and a while longer to save a last state. */
  readonly fenced: <T>(work: (tx: Database) => Promise<T>) => Promise<T>;
  release(): Promise<void>;
}

export function hold(db: Database, lease: Lease, seconds: number, shutdown: AbortSignal): Holding {
  const stop = new AbortController();
  const giveUp = new AbortController();
  const released = new AbortController();
  const interrupt = (): void => stop.abort(shutdown.reason);
  if (shutdown.aborted) interrupt();
  shutdown.addEventListener("abort", interrupt, { signal: released.signal });

  const runsOut = setTimeout(() => stop.abort(new Error("the lease could not be renewed in time")), seconds * 1_000);
  const tooLate = setTimeout(() => giveUp.abort(), seconds * 3_000);
  const fenced: Holding["fenced"] = async (work) => {
    try {
      const result = await whileUnavailable(giveUp.signal, () => underLease(db, lease, seconds, work));
      if (!released.signal.aborted) for (const timer of [runsOut, tooLate]) timer.refresh();
      return result;
    } catch (cause) {
      stop.abort(cause);
      throw cause;
    }
  };
  const renew = async (): Promise<void> => {
    for (;;) {
      await systemClock.sleep(seconds * 250, released.signal);
      if (released.signal.aborted) return;
      await fenced(async () => undefined);
    }
  };
  // `fenced` has passed the error to the run.
  const renewing = renew().catch(() => undefined);
  return {
    signal: stop.signal,
    fenced,
    async release() {
      released.abort();
      giveUp.abort();
      for (const timer of [runsOut, tooLate]) clearTimeout(timer);
      await renewing;
      await releaseLease(db, lease);
    },
  };
}
