// One pass over a project's network. It has a row in the table of clusters, and so shares their leases, states and queues.
import { recordUsage } from "../billing/intervals.js";
import { networkItems } from "../billing/metered.js";
import type { Log } from "../core/log.js";
import type { Issue } from "../core/model.js";
import type { Job } from "../core/reconcile.js";
import { type StateEntry, stateEntries } from "../core/state.js";
import { listAddresses } from "../network/addresses.js";
import { isOfAddress, stackOf } from "../network/stack.js";
import type { Run, RunStorage } from "../run/port.js";
import type { Database } from "../store/database.js";
import type { Lease } from "../store/lease.js";
import { readState, writeState } from "../store/states.js";
import type { Address, Network } from "../store/tenancy-tables.js";
import type { Vault } from "../store/vault.js";
import { cloudCredentials } from "../tenancy/credentials.js";
import type { Holding } from "./holding.js";

export const pendingNetwork = (db: Database, id: string): Promise<Network | undefined> =>
  db.selectFrom("networks").selectAll().where("id", "=", id).whereRef("generation", ">", "settled_generation").executeTakeFirst();

interface Outcome {
  readonly stack: ReturnType<typeof stackOf>;
  readonly state: ReadonlyMap<string, StateEntry>;
  /** Empty if the job succeeded. */
  readonly issues: readonly Issue[];
}

/** Returns whether nothing is left to do. An address that cannot be created fails; the network and deletions are tried again. */
async function settleNetwork(tx: Database, seen: Network, addresses: readonly Address[], { stack, state, issues }: Outcome) {
  const succeeded = issues.length === 0;
  const projectId = seen.project_id;
  for (const { name, status } of addresses) {
    const row = tx.updateTable("addresses").where("project_id", "=", projectId).where("name", "=", name).where("status", "=", status);
    const values = status === "CREATING" ? stack.floating(state, name) : undefined;
    if (values) await row.set({ status: "ACTIVE", ips: [...values.ips], cloud_ids: [...values.ids] }).execute();
    if (values === null) await row.set({ status: "CREATE_FAILED", issues: JSON.stringify(issues) }).execute();
    if (status === "DELETING" && succeeded)
      await tx.deleteFrom("addresses").where("project_id", "=", projectId).where("name", "=", name).execute();
  }
  const billed = await listAddresses(tx, projectId).execute();
  await recordUsage(tx, { projectId, clusterId: seen.id, clusterName: null }, networkItems(state, billed), new Date());
  if (seen.status === "DELETING" && succeeded) return Boolean(await tx.deleteFrom("clusters").where("id", "=", seen.id).execute());

  const vpcConfig = seen.status === "DELETING" ? null : stack.vpcConfig(state);
  const done = vpcConfig !== null && (succeeded || !addresses.some(({ status }) => status === "DELETING"));
  const row = tx.updateTable("networks").where("id", "=", seen.id);
  if (vpcConfig)
    await row
      .where("status", "=", "CREATING")
      .set({ status: "ACTIVE", vpc_config: JSON.stringify(vpcConfig) })
      .execute();
  await row.set({ issues: JSON.stringify(done ? [] : issues), ...(done ? { settled_generation: seen.generation } : {}) }).execute();
  return done;
}

export async function networkPass(
  { vault, run, log }: { readonly vault: Vault; readonly run: Run; readonly log: Log },
  { clusterId: id, projectId }: Lease,
  { fenced, signal }: Holding,
): Promise<"nothing" | "soon" | "later"> {
  const [network, addresses] = await fenced(
    async (tx) => [await pendingNetwork(tx, id), await listAddresses(tx, projectId).execute()] as const,
  );
  if (!network) return "nothing";
  const owner = { clusterId: id, cipher: await fenced((tx) => vault.cipher(tx, projectId)) };
  const storage: RunStorage = {
    readState: () => fenced((tx) => readState(tx, owner)),
    writeState: (text) => fenced((tx) => writeState(tx, owner, text)),
    // Only the managed resources keep checkpoints.
    readCheckpoints: async () => new Map(),
    writeCheckpoints: async () => undefined,
  };
  const wanted = addresses.flatMap(({ name, status }) => (status === "CREATING" || status === "ACTIVE" ? [name] : []));
  const stack = stackOf(network, wanted);
  const destroy = network.status === "DELETING";
  const existing = [...stateEntries(await storage.readState()).keys()];
  const deletions = existing.filter((address) => destroy || (isOfAddress(address) && !stack.addresses.includes(address)));
  const job: Job = { configuration: stack.configuration, file: "main.tf.json", destroy, targets: null, deletions };

  const about = { project: projectId, network: network.slug };
  const credentials = await fenced((tx) => cloudCredentials(tx, owner.cipher, projectId));
  const { errors } = await run(job, { storage, credentials, signal, progress: (line) => log("info", line, about) });
  // The errors of an interrupted job say nothing about the request.
  if (signal.aborted) return "soon";
  log(errors.length > 0 ? "warn" : "info", `network run ${errors.length > 0 ? "failed" : "succeeded"}`, { ...about, errors });
  const issues = errors.slice(0, 5).map(({ code, message }) => ({ code, message: message.slice(0, 2_000) }));
  const state = stateEntries(await storage.readState());
  return (await fenced((tx) => settleNetwork(tx, network, addresses, { stack, state, issues }))) ? "nothing" : "later";
}
