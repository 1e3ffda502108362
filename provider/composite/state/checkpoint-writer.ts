// Writes the checkpoint during an apply. If a write fails (a full disk), an interruption could lose objects, so the apply stops: running
// operations finish, no new ones start, and the result includes everything created.
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Inventory, OnChange } from "../instance.js";
import { appendToCheckpoint, type StoredInventory, writeCheckpoint } from "./checkpoint.js";

export interface CheckpointWriter {
  /** The callback for an `InventoryWriter`. File system errors abort `signal` instead of being thrown. */
  readonly keep: OnChange;
  /** Aborted with the outer signal, or when the checkpoint cannot be written. */
  readonly signal: AbortSignal;
  readonly diagnostics: () => readonly Diagnostic[];
}

/** `storedInventoryOf` builds the checkpoint from the current objects. */
export function checkpointWriter(
  folder: string,
  outer: AbortSignal,
  storedInventoryOf: (objects: Inventory) => StoredInventory,
): CheckpointWriter {
  const controller = new AbortController();
  const errors: Diagnostic[] = [];
  if (outer.aborted) controller.abort(outer.reason);
  else outer.addEventListener("abort", () => controller.abort(outer.reason), { once: true, signal: controller.signal });
  // Changes are appended until they outweigh the last whole copy, so an apply writes in proportion to what it changes.
  let room = 0;
  return {
    signal: controller.signal,
    diagnostics: () => errors,
    keep(changes, whole) {
      try {
        const added = room > 0 ? appendToCheckpoint(folder, storedInventoryOf(changes)) : null;
        room = added === null ? writeCheckpoint(folder, storedInventoryOf(whole())) : room - added;
      } catch (cause) {
        // Nothing may follow a partly written line.
        room = 0;
        if ((cause as NodeJS.ErrnoException).code === undefined) throw cause;
        if (errors.length === 0) errors.push(notWritten(folder, cause as Error));
        controller.abort(cause);
      }
    },
  };
}

const notWritten = (folder: string, { message }: Error): Diagnostic =>
  error(
    "checkpoint-write-failed",
    "Cannot write the apply checkpoint",
    `${folder}: ${message}. No further steps were started, because an interruption could have lost track of new objects. Everything created so far is in the state. Free up disk space there, then apply again.`,
  );
