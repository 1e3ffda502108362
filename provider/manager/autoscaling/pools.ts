// The manager's copy of the pools. Reads and writes take turns, so the copy never goes back in time.

import type { KubeClient } from "../../clients/kube/client.js";
import { isConflict, type Outcome, ok } from "../../clients/kube/outcome.js";
import type { Ledger, MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { listPools, readPool, type StoredPool, writeLedger } from "../../cluster/autoscaling/store.js";

/** The autoscaler waits five seconds for a call, which may need a write. */
const timeoutMs = 4_000;
const maxConflicts = 3;

export class Pools {
  private known = new Map<string, StoredPool>();
  private turn: Promise<unknown> = Promise.resolve();

  constructor(private readonly client: KubeClient) {}

  all = (): readonly StoredPool[] => [...this.known.values()];
  get = (group: string): StoredPool | undefined => this.known.get(group);

  refresh(signal: AbortSignal): Promise<Outcome<void>> {
    return this.inTurn(async () => {
      const found = await listPools(this.client, { signal });
      if (!found.ok) return found;
      this.known = new Map(found.value.map((pool) => [pool.document.group, pool]));
      return ok(undefined);
    });
  }

  /** Stores the ledger that `change` returns, and calls it again after a conflict. Returns the pool as stored; undefined if it is gone. */
  update(group: string, change: (pool: StoredPool) => Ledger, signal: AbortSignal): Promise<Outcome<StoredPool | undefined>> {
    return this.inTurn(async () => {
      for (let conflicts = 0; ; conflicts++) {
        const pool = this.known.get(group);
        if (pool === undefined) return ok(undefined);
        const ledger = change(pool);
        if (JSON.stringify(ledger) === JSON.stringify(pool.ledger)) return ok(pool);
        const written = await writeLedger(this.client, pool, ledger, { signal, timeoutMs });
        if (written.ok) this.known.set(group, written.value);
        if (written.ok || !isConflict(written.failure) || conflicts === maxConflicts) return written;
        const read = await readPool(this.client, group, { signal, timeoutMs });
        if (!read.ok) return read;
        if (read.value) this.known.set(group, read.value);
        else this.known.delete(group);
      }
    });
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const mine = this.turn.then(work, work);
    this.turn = mine;
    return mine;
  }
}

/** The ledger with one machine changed, or removed if `change` returns undefined. */
export const withMachine = (ledger: Ledger, name: string, change: (machine: MachineRecord) => MachineRecord | undefined): Ledger => ({
  ...ledger,
  machines: ledger.machines.flatMap((machine) => (machine.name === name ? (change(machine) ?? []) : machine)),
});
