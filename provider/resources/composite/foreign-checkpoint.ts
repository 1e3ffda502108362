// Handles checkpoints that may belong to another cluster. If their objects still exist, nothing is changed: adopting them could give one
// cluster the machines of another, and continuing would overwrite the only record of them.
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { Account } from "../../composite/account.js";
import { InventoryWriter } from "../../composite/instance.js";
import { refreshAll } from "../../composite/refresh.js";
import { tracksCluster } from "../../composite/resource-types.js";
import {
  type Checkpoint,
  findInventory,
  idsIn,
  readCheckpoint,
  type StoredInventory,
  sameLineage,
  storedInventoryOf,
  takeOverPath,
} from "../../composite/state/checkpoint.js";
import { dataPath } from "../../composite/state/paths.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { readOpenOperations } from "../../terraform/shim/journal.js";
import { roundContext, type VendorFactory } from "./session.js";

/**
 * Whether any cloud object still exists. The cluster may have been destroyed from another host, and its keys cannot bootstrap a new one.
 */
export async function anyObjectExists(
  { objects, account }: StoredInventory,
  spec: ClusterSpec | null,
  context: Context,
  vendorFactory: VendorFactory,
): Promise<boolean> {
  const writer = new InventoryWriter(objects);
  const vendorOf = vendorFactory(roundContext(context), spec, new Account(account));
  await refreshAll({ writer, vendorOf, signal: context.signal, only: ({ type }) => !tracksCluster(type) });
  return writer.names().some((name) => !tracksCluster(writer.current(name)?.type ?? ""));
}

export interface CheckpointQuery {
  readonly prior: ObjectValue | null;
  /** See `WorkOptions`. */
  readonly key: string;
  readonly cluster: string;
  /** The checkpoint directory. */
  readonly folder: string;
  readonly spec: ClusterSpec | null;
}

/** Returns the error that blocks any change, or null. */
export async function checkForeignCheckpoint(
  asked: CheckpointQuery,
  context: Context,
  vendorFactory: VendorFactory,
): Promise<Diagnostic | null> {
  const { prior, key, folder, spec } = asked;
  const stored = storedInventoryOf(prior);
  const { foreign } = findInventory(stored, folder);
  if (foreign && (await anyObjectExists(foreign.stored, spec, context, vendorFactory))) return refused(key, foreign, folder, stored);
  // Older versions identified clusters by name only and used another path.
  const earlier = readCheckpoint(dataPath(`${key}.unsaved.json`));
  if (earlier) mkdirSync(folder, { recursive: true });
  if (earlier && stored.serial === 0 && (await anyObjectExists(earlier.stored, spec, context, vendorFactory)))
    return refused(key, earlier, folder, stored);
  if (earlier && sameLineage(stored, earlier.stored)) {
    if (earlier.stored.serial > stored.serial) renameSync(earlier.path, takeOverPath(folder));
    else rmSync(earlier.path);
  }
  return earlierJournal(asked, stored);
}

function earlierJournal({ cluster }: CheckpointQuery, stored: StoredInventory): Diagnostic | null {
  const path = dataPath(`${cluster}.journal`);
  if (!existsSync(path)) return null;
  const known = idsIn(stored);
  const open = [...readOpenOperations(path)].filter(
    ([, { intent, id }]) => intent.action === "create" && !known.includes(`${intent.type} ${id}`),
  );
  if (open.length === 0) return null;
  const names = open.map(([name, { intent, id }]) => `${name} (${intent.type}${id === null ? "" : ` ${id}`})`).join(", ");
  return error(
    "legacy-journal",
    `An apply by an older provider version was interrupted: ${cluster}`,
    `According to ${path}, it may have created ${names}, but the file records no workspace or region. Nothing was changed. Apply once with the version that wrote the file. Alternatively, find these objects in your cloud, delete those that are in no state, then delete the file.`,
  );
}

const refused = (key: string, { path, stored }: Checkpoint, folder: string, state: StoredInventory): Diagnostic => {
  const count = Object.keys(stored.objects).length;
  const theirs = "If they are in another state, delete the file; if the cloud requires unique names, also rename one of the clusters.";
  const ours =
    state.serial === 0
      ? `If the state was lost, restore it, or rename the file to ${takeOverPath(folder)} so that the next apply adopts the objects.`
      : "If they are in no state, delete them in your cloud, then delete the file.";
  return error(
    "foreign-checkpoint",
    `Found a checkpoint of another cluster with this name: ${key}`,
    `${path} lists ${count === 1 ? "1 object" : `${count} objects`} from an earlier apply that this state does not contain. Nothing was changed. ${theirs} ${ours}`,
  );
};
