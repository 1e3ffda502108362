// Finds untracked objects: those named like the cluster's but missing from the state. They come from an apply that lost both its result
// and its checkpoint, or from another cluster with the same name. They are reported, never changed.

import type { Diagnostic } from "../terraform/framework/diagnostic.js";
import type { Found } from "../terraform/shim/instance-types.js";
import { lostDiagnostic } from "../terraform/shim/object.js";
import { displayName } from "../terraform/shim/unknown-outcome.js";
import type { Change } from "./change.js";
import { type Inventory, InventoryWriter, nothing } from "./instance.js";
import {
  interruptedCreatesWarning,
  lookupFailedWarning,
  nameConflictWarning,
  possibleOrphansWarning,
  type Untracked,
  untrackedWarning,
} from "./untracked-warnings.js";
import type { Search, VendorOf } from "./vendor.js";
import { walk } from "./walk.js";

export interface SearchInput {
  /** The cluster or node group: "prod", "prod-workers". */
  readonly cluster: string;
  /** The inventory before the refresh, which still lists every object that was created. */
  readonly inventory: Inventory;
  readonly vendorOf: VendorOf;
  readonly signal?: AbortSignal;
  /** Maximum number of concurrent lookups. @default 10 */
  readonly limit?: number;
}

const usualLimit = 10;

export interface SweepInput extends SearchInput {
  /** The inventory that the refresh updates. */
  readonly after: InventoryWriter;
  /** Resolves when `after` is up to date. The cloud is searched meanwhile. @default resolved */
  readonly refreshed?: Promise<unknown>;
}

/** Checks the objects that still exist after a refresh for untracked members of their lists, and for duplicates of billable types. */
export async function findUntracked(input: SweepInput): Promise<readonly Diagnostic[]> {
  const { cluster, inventory, after, vendorOf } = input;
  const before = new InventoryWriter(inventory);
  const duplicates: Untracked[] = [];
  const diagnostics: Diagnostic[] = [];
  const lookups = searchable(before, vendorOf).flatMap(({ name, type, attributes, search }): readonly PendingLookup[] => {
    if (!search.swept.includes(type)) return [];
    const known = before.ids(type);
    const find = () => search.find(type, attributes, known, false);
    return [{ name, type, called: displayName(attributes), known: () => known, untracked: duplicates, find }];
  });
  await Promise.all([runLookups(input, lookups, diagnostics), input.refreshed]);
  const members = searchable(after, vendorOf).flatMap(({ name, type, attributes, search }) => {
    const list = search.lists[type];
    return list ? others(list.ids(attributes), before.ids(list.type)).map((id) => ({ name, type: list.type, called: null, id })) : [];
  });
  const untracked = [...members, ...duplicates.filter(({ name }) => after.current(name) !== null)];
  return [...untrackedWarning(cluster, untracked), ...diagnostics];
}

/** The objects whose cloud can be searched. */
const searchable = (writer: InventoryWriter, vendorOf: VendorOf) =>
  writer.names().flatMap((name) => {
    const instance = writer.current(name);
    const search = instance && !instance.tainted ? vendorOf(instance.type).search : undefined;
    return instance && search ? [{ name, type: instance.type, attributes: instance.attributes, search }] : [];
  });

export interface ConflictSearchInput extends SearchInput {
  readonly changes: readonly Change[];
  /** Objects that are destroyed before the new ones are created. @default none */
  readonly going?: Inventory;
}

/** Checks planned creates for name conflicts and for objects from an interrupted run. `inventory` must include that run's checkpoint. */
export async function findNameConflicts(input: ConflictSearchInput): Promise<readonly Diagnostic[]> {
  const { cluster, inventory, changes, vendorOf, going = nothing } = input;
  const writer = new InventoryWriter(inventory);
  const before = new InventoryWriter(going);
  const theirs: Untracked[] = [];
  const ours: Untracked[] = [];
  const diagnostics: Diagnostic[] = [];
  const journals = new Map<Search, JournalEntries>();
  const lookups = changes.flatMap(({ name, type, action, planned }): readonly PendingLookup[] => {
    const search = action === "create" && planned !== null ? vendorOf(type).search : undefined;
    if (!search || planned === null) return [];
    // Read the journal file once, not once per object.
    if (!journals.has(search)) journals.set(search, readJournal(search, diagnostics));
    const found = journals.get(search)?.get(name);
    const entry = found?.type === type ? found : undefined;
    const mine = idsOf(inventory, name);
    const begun = entry !== undefined || mine.length > 0;
    const known = () => [...writer.ids(type).filter((id) => !mine.includes(id)), ...before.ids(type)];
    const { id = null } = entry ?? {};
    const find = async (): Promise<Found | null> => (id === null ? search.find(type, planned, [], begun) : { kind: "ids", ids: [id] });
    return [{ name, type, called: displayName(planned), known, untracked: begun ? ours : theirs, find }];
  });
  await runLookups(input, lookups, diagnostics);
  return [...interruptedCreatesWarning(cluster, ours), ...nameConflictWarning(cluster, theirs), ...diagnostics];
}

interface PendingLookup {
  readonly name: string;
  readonly type: string;
  readonly called: string | null;
  /** IDs to ignore. Listed only if there is a match, which is rare. */
  readonly known: () => readonly string[];
  /** The list that receives the matches. */
  readonly untracked: Untracked[];
  readonly find: () => Promise<Found | null>;
}

async function runLookups(
  { signal, limit = usualLimit }: SearchInput,
  lookups: readonly PendingLookup[],
  diagnostics: Diagnostic[],
): Promise<void> {
  const steps = lookups.map(({ name, type, called, known, untracked, find }) => ({
    id: name,
    after: [],
    run: async () => {
      const found = await find();
      if (found?.kind === "ids") untracked.push(...others(found.ids, known()).map((id) => ({ name, type, called, id })));
      if (found?.kind !== "unknown" || found.why === "nothing to go by") return;
      if (found.why === "several") untracked.push({ name, type, called, id: null });
      else diagnostics.push(lookupFailedWarning(name, type, found.diagnostics));
    },
  }));
  await walk(steps, { limit, ...(signal ? { signal } : {}), good: () => true });
}

/** Reports interrupted creates that are in neither the state nor the configuration. `types` selects the provider to ask. */
export function findUnownedCreates(
  { cluster, inventory, vendorOf }: SearchInput,
  wanted: ReadonlySet<string>,
  types: readonly string[],
): readonly Diagnostic[] {
  const search = types.map((type) => vendorOf(type).search).find((one) => one !== undefined);
  if (!search) return [];
  const diagnostics: Diagnostic[] = [];
  const writer = new InventoryWriter(inventory);
  const open = [...readJournal(search, diagnostics)].flatMap(([name, { type, id }]): readonly Untracked[] =>
    wanted.has(name) || (id !== null && writer.ids(type).includes(id)) ? [] : [{ name, type, called: null, id }],
  );
  return [...possibleOrphansWarning(cluster, open), ...diagnostics];
}

type JournalEntries = ReturnType<Search["noted"]>;

/** An unreadable journal is an error during apply, but only a warning during plan. */
function readJournal(search: Search, diagnostics: Diagnostic[]): JournalEntries {
  try {
    return search.noted();
  } catch (cause) {
    diagnostics.push({ ...lostDiagnostic(cause), severity: "warning" });
    return new Map();
  }
}

const idsOf = (inventory: Inventory, name: string): readonly string[] => {
  const { current, deposed = [] } = inventory[name] ?? {};
  return [...(current ? [current] : []), ...deposed].flatMap(({ attributes: { id } }) => (typeof id === "string" ? [id] : []));
};

function others(found: readonly string[], known: readonly string[]): readonly string[] {
  const ours = new Set(known);
  return found.filter((id) => !ours.has(id));
}
