// Reads how a pool stands, and waits for its rolling update.
import { autoscalerName } from "../../clients/kube/autoscaler.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { managerLeaseKey, managerReport } from "../../clients/kube/manager.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { factsLimitMs } from "../lifecycle/facts/read.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import { isOutdated, type Progress, progressOf } from "./progress.js";
import { readPool, type StoredPool } from "./store.js";

export interface PoolState extends Progress {
  readonly pool: StoredPool;
}

/** undefined if the cluster has no such pool. */
export async function readPoolState(client: KubeClient, group: string, signal: AbortSignal): Promise<Outcome<PoolState | undefined>> {
  const call = { signal, timeoutMs: factsLimitMs };
  const found = await readPool(client, group, call);
  if (!found.ok || found.value === undefined) return found.ok ? ok(undefined) : found;
  const pool = found.value;
  const isSettled = pool.ledger.machines.every(
    (machine) => !isOutdated(pool.document, machine) && (!machine.updates || machine.readyAt !== undefined),
  );
  if (isSettled) return ok({ pool, outdated: 0, wait: null });
  const [nodes, lease] = await Promise.all([client.list("v1", "Node", call), client.get(managerLeaseKey(autoscalerName), call)]);
  if (!nodes.ok) return nodes;
  if (!lease.ok) return lease;
  return ok({ pool, ...progressOf(pool, nodes.value, client.now(), managerReport(lease.value, client.now()).leader !== null) });
}

/** The manager restarts when its control plane node is replaced, which may have happened in this apply. */
const managerStartMs = 120_000;

/** Waits while the manager replaces outdated machines. Returns the last state that it read, also after a timeout or an interrupt. */
export async function awaitPoolUpdate(client: KubeClient, group: string, options: OperationOptions): Promise<PoolState | undefined> {
  const { clock, signal } = options;
  let last: PoolState | undefined;
  let managerSeenAt = clock.now();
  const look = async () => {
    const read = await readPoolState(client, group, signal);
    if (!read.ok) return read;
    last = read.value;
    if (last === undefined || last.outdated === 0) return ok(done(undefined));
    if (last.wait?.cause !== "manager-down") managerSeenAt = clock.now();
    const waits = last.wait === null || (last.wait.cause === "manager-down" && clock.now() - managerSeenAt < managerStartMs);
    return ok(waits ? notYet(last.wait?.text ?? `${last.outdated} left`) : done(undefined));
  };
  await poll(look, waitOptions({ everyMs: 2_000, ...options }, `replacing the elastic machines of node group ${group}`));
  return last;
}
