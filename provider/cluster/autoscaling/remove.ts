// Deletes a pool and its machines from the host that runs Terraform. It needs no manager, and no API if the cluster is being destroyed.

import { revokeBootstrapToken } from "../../clients/kube/bootstrap-tokens.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { readMarker } from "../../clients/kube/marker.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { describeFailure, type Failure, isNotFound, type Outcome, ok, timedOut } from "../../clients/kube/outcome.js";
import { done, notYet, type PollResult, poll } from "../../clients/kube/poll.js";
import type { CloudMachine, MachineCloud } from "../../clouds/shared/machines.js";
import { drain } from "../lifecycle/membership/drain.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import { awaitRelease } from "../lifecycle/membership/release.js";
import { listingLagMs, type MachineRecord } from "./ledger.js";
import { nodeNameOf } from "./names.js";
import { deleteNode, markDraining, returnToService } from "./nodes.js";
import { poolKey, readPool, setClosed } from "./store.js";

export interface PoolRemoval extends OperationOptions {
  readonly client: KubeClient;
  readonly cloud: Pick<MachineCloud, "list" | "delete">;
  readonly group: string;
  readonly drainTimeoutMs: number;
  /** The cluster is being destroyed, was never ready or was declared lost, so its API need not answer. */
  readonly withoutApi: boolean;
}

export type PoolRemovalResult =
  | { readonly removed: true }
  | { readonly removed: false; readonly step: "api" | "drain" | "cloud"; readonly why: string };

const apiWaitMs = 60_000;

interface Closed {
  /** Whether its pods must be moved first. */
  readonly drains: boolean;
  readonly records: readonly MachineRecord[];
}

/** From here on the manager sends no new create request. Those that it may have sent are in the records. */
async function close({ client, group, signal, withoutApi }: PoolRemoval): Promise<Outcome<Closed>> {
  const call = { signal, timeoutMs: 5_000 };
  const marker = await readMarker(client, call);
  if (!marker.ok) return marker;
  const closed = await setClosed(client, group, true, call);
  if (!closed.ok && !isNotFound(closed.failure)) return closed;
  const pool = await readPool(client, group, call);
  return pool.ok
    ? ok({ drains: !withoutApi && marker.value.complete && !marker.value.tornDown, records: pool.value?.ledger.machines ?? [] })
    : pool;
}

function retrying<T>(removal: PoolRemoval, what: string, step: () => Promise<Outcome<T>>): Promise<Outcome<T>> {
  const look = async () => {
    const outcome = await step();
    return outcome.ok ? ok(done(outcome.value)) : outcome;
  };
  return poll(look, waitOptions(removal, what, apiWaitMs));
}

export async function removePool(removal: PoolRemoval): Promise<PoolRemovalResult> {
  const { client, group, withoutApi } = removal;
  const refuse = (step: "api" | "drain" | "cloud", failure: Failure): PoolRemovalResult => ({
    removed: false,
    step,
    why: describeFailure(failure),
  });
  const closed = await (withoutApi ? close(removal) : retrying(removal, `closing the pool of node group ${group}`, () => close(removal)));
  if (!closed.ok && !withoutApi) return refuse("api", closed.failure);
  const { drains, records } = closed.ok ? closed.value : { drains: false, records: [] };
  // Machines that are still starting must not join behind the drain.
  for (const { token } of records) if (token) await revokeBootstrapToken(client, token.split(".")[0] ?? "", { signal: removal.signal });
  if (drains) {
    const listed = await listMachines(removal);
    const drained = listed.ok ? await drainAll(removal, listed.value) : listed;
    if (!drained.ok) {
      await setClosed(client, group, false, { timeoutMs: 10_000 });
      return refuse(listed.ok ? "drain" : "cloud", drained.failure);
    }
  }
  const deleted = await deleteMachines(removal, records);
  if (!deleted.ok) return refuse("cloud", deleted.failure);
  if (!closed.ok) return { removed: true };
  const names = new Set([...records, ...deleted.value].flatMap((machine) => nodeNameOf(machine) ?? []));
  const forget = () => forgetPool(removal, names);
  const forgotten = await (drains ? retrying(removal, `deleting the Nodes of node group ${group}`, forget) : forget());
  return forgotten.ok || !drains ? { removed: true } : refuse("api", forgotten.failure);
}

async function forgetPool({ client, group, signal }: PoolRemoval, nodes: ReadonlySet<string>): Promise<Outcome<unknown>> {
  for (const name of nodes) {
    const deleted = await deleteNode(client, name, signal);
    if (!deleted.ok) return deleted;
  }
  return client.delete(poolKey(group), { signal });
}

/** Retries while the cloud is unavailable; any other failure ends the wait. */
function pollCloud<T>(
  removal: PoolRemoval,
  what: string,
  step: (machines: readonly CloudMachine[]) => Promise<Outcome<PollResult<T>>>,
): Promise<Outcome<T>> {
  return poll(
    async () => {
      const listed = await removal.cloud.list(removal.signal);
      if (listed.ok) return step(listed.value.filter(({ pool }) => pool === removal.group));
      const why = `cannot list the machines: ${listed.failure.message}`;
      return listed.failure.kind === "unavailable" ? ok(notYet(why)) : timedOut(why);
    },
    waitOptions({ everyMs: 2_000, ...removal }, what),
  );
}

const listMachines = (removal: PoolRemoval): Promise<Outcome<readonly CloudMachine[]>> =>
  pollCloud(removal, `listing the elastic machines of node group ${removal.group}`, async (machines) => ok(done(machines)));

/** Cordons all first, so that no pod moves to a node that is about to go. After a failure, all are back in service. */
async function drainAll(removal: PoolRemoval, machines: readonly CloudMachine[]): Promise<Outcome<void>> {
  const { client, clock, signal } = removal;
  const names = new Set(machines.filter(({ state }) => state === "running").map(nodeNameOf));
  const listed = await retrying(removal, "listing the Nodes", () => client.list("v1", "Node", { signal }));
  if (!listed.ok) return listed;
  const nodes = listed.value.filter(({ metadata }) => names.has(metadata.name));
  const deadline = Math.min(removal.deadline, clock.now() + removal.drainTimeoutMs);
  const drainOne = async ({ metadata: { name } }: KubeObject): Promise<Outcome<void>> => {
    const drained = await drain(client, { ...removal, node: name, deadline });
    if (!drained.ok) return drained;
    return drained.value.left.length === 0 ? ok(undefined) : timedOut(`pods are still on ${name}: ${drained.value.left.join("; ")}`);
  };
  const cordoned = await Promise.all(
    nodes.map((node) => retrying(removal, `cordoning ${node.metadata.name}`, () => markDraining(client, node, signal))),
  );
  const outcomes = cordoned.every((one) => one.ok) ? await Promise.all(nodes.map(drainOne)) : cordoned;
  const failure = outcomes.find((one) => !one.ok);
  // Best effort: it only avoids cut connections and slow volume moves.
  if (failure?.ok !== false)
    return Promise.all(nodes.map(({ metadata }) => awaitRelease(client, metadata.name, removal))).then(() => ok(undefined));
  // With its own signal, because Ctrl-C has aborted the caller's.
  await Promise.all(nodes.map(({ metadata }) => returnToService(client, metadata.name, AbortSignal.timeout(10_000))));
  return failure;
}

/** Ends when the cloud lists none, and every create request of the manager has had its time to appear. Returns the deleted machines. */
function deleteMachines(removal: PoolRemoval, records: readonly MachineRecord[]): Promise<Outcome<readonly CloudMachine[]>> {
  const { client, cloud, group, signal } = removal;
  const seen = new Map<string, CloudMachine>();
  return pollCloud(removal, `deleting the elastic machines of node group ${group}`, async (machines) => {
    for (const machine of machines) seen.set(machine.id, machine);
    const results = await Promise.all(machines.filter(({ state }) => state !== "deleting").map((machine) => cloud.delete(machine, signal)));
    const failures = results.flatMap((result) => (result.ok ? [] : [result.failure]));
    const refusal = failures.find(({ kind }) => kind !== "unavailable");
    if (refusal) return timedOut(`cannot delete a machine: ${refusal.message}`);
    if (machines.length > 0) return ok(notYet(failures[0]?.message ?? `still there: ${machines.map(({ name }) => name).join(", ")}`));
    const names = new Set([...seen.values()].map(({ name }) => name));
    const unseen = records.filter(
      ({ name, listed, attemptedAt }) => !listed && !names.has(name) && client.now() - (attemptedAt ?? 0) < listingLagMs,
    );
    return ok(
      unseen.length === 0 ? done([...seen.values()]) : notYet(`the cloud may still create ${unseen.map(({ name }) => name).join(", ")}`),
    );
  });
}
