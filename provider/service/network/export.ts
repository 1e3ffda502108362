// The Terraform configuration and state of a project's network, for a tenant who takes a cluster elsewhere.
import type { Database } from "../store/database.js";
import { readState } from "../store/states.js";
import type { Vault } from "../store/vault.js";
import { listAddresses } from "./addresses.js";
import { findNetwork } from "./networks.js";
import { stackOf } from "./stack.js";

/** `configuration` is the text of main.tf.json. null if the project has no network, or its first run has not saved a state. */
export async function exportNetwork(
  db: Database,
  vault: Vault,
  projectId: string,
): Promise<{ readonly configuration: string; readonly state: string } | null> {
  const network = await findNetwork(db, projectId);
  const state = network && (await readState(db, { clusterId: network.id, cipher: await vault.cipher(db, projectId) }));
  if (!network || !state) return null;
  const addresses = await listAddresses(db, projectId).where("a.status", "in", ["ACTIVE", "DELETING"]).execute();
  const names = addresses.map(({ name }) => name);
  return { configuration: stackOf(network, names).configuration, state };
}
