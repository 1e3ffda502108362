// Keeps a lookup by name from adopting the wrong object, since most clouds allow duplicate names. It ignores objects that are already in
// the inventory, and treats a match found before any create request as foreign.
import { error } from "../terraform/framework/diagnostic.js";
import type { Found, Lookup } from "../terraform/shim/instance-types.js";

export interface Guard {
  readonly address: string;
  readonly type: string;
  readonly known: readonly string[];
  /** Whether this run or an interrupted one has started to create this address. */
  readonly begun: () => boolean;
  /** See `FoundBy.part`. */
  readonly part: boolean;
}

export function guardedLookup(lookup: Lookup, guard: Guard): Lookup {
  return {
    ...lookup,
    refusedFor(diagnostics) {
      const id = lookup.refusedFor?.(diagnostics) ?? null;
      return id !== null && guard.known.includes(id) ? null : id;
    },
    async find(vendor, wanted): Promise<Found> {
      if (guard.part && !guard.begun()) return { kind: "none" };
      const found = await lookup.find(vendor, wanted, guard.known);
      // No request was sent yet, so nothing can be lost. If the cloud is unavailable, the create will report it.
      if (found.kind === "unknown" && !guard.begun()) return { kind: "none" };
      if (found.kind !== "ids") return found;
      const ids = found.ids.filter((id) => !guard.known.includes(id));
      if (ids.length === 0) return { kind: "none" };
      return guard.begun() ? { ...found, ids } : { kind: "unknown", diagnostics: [nameConflict(guard, ids)] };
    },
  };
}

const nameConflict = ({ address, type }: Guard, ids: readonly string[]) =>
  error(
    "name-conflict",
    "An object with this name already exists",
    `Cannot create ${address}: a ${type} with the same name exists (${ids.join(", ")}). It is in neither the state nor the journal of this cluster, so it was not changed. If it belongs to another cluster, rename this cluster. If it is left over from a deleted cluster, delete it.`,
  );
