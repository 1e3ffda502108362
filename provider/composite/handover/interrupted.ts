// Detects objects of an interrupted apply that are only in the checkpoint or journal. A handover would leave them behind.
import { join } from "node:path";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { readOpenOperations } from "../../terraform/shim/journal.js";
import { deleteCheckpoint, findInventory, idsIn, type StoredInventory, storedInventoryOf } from "../state/checkpoint.js";
import { checkpointFolder, type Owner } from "../state/paths.js";
import type { Problem } from "./problem.js";

/** A managed resource in the state. */
export interface OwnedResource {
  readonly owner: Owner;
  readonly attributes: ObjectValue;
}

/** `folder`: the Terraform configuration. Deletes superseded checkpoints, so that the old configuration cannot adopt the cluster again. */
export function interruptedApplies(all: readonly OwnedResource[], folder: string, env: NodeJS.ProcessEnv): readonly Problem[] {
  const fix = "Apply in this directory to recover the objects, then migrate the cluster.";
  const inventories = all.map(({ attributes }) => storedInventoryOf(attributes));
  const lost = all.flatMap(({ owner }, n) => {
    const checkpointDir = checkpointFolder(owner, folder, env);
    const found = findInventory(inventories[n] as StoredInventory, checkpointDir);
    if (!found.lost && found.foreign === null) deleteCheckpoint(checkpointDir);
    return found.lost ? [{ where: checkpointDir, what: "has the checkpoint of an interrupted apply that is not in the state", fix }] : [];
  });
  const [first] = all;
  if (first === undefined) return lost;
  const journal = join(checkpointFolder({ ...first.owner, group: null }, folder, env), "journal");
  const known = inventories.flatMap(idsIn);
  const open = [...readOpenOperations(journal)].filter(
    ([, { intent, id }]) => intent.action === "create" && !known.includes(`${intent.type} ${id}`),
  );
  if (open.length === 0) return lost;
  const what = "lists interrupted creates of objects that are not in the state";
  return [...lost, { where: journal, what, got: open.map(([name]) => name).join(", "), fix }];
}
