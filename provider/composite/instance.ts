// The inventory: a managed resource's own state of the objects it created. It is JSON, stored in the `inventory` attribute.
import type { ObjectValue } from "../terraform/framework/value.js";

/** One object as its provider returned it. `private` is opaque and is passed back unchanged. */
export interface Instance {
  readonly type: string;
  readonly schema_version: number;
  readonly attributes: ObjectValue;
  readonly private: unknown;
  /** Dependencies at the last apply. They order the destroy when the configuration no longer has the object. */
  readonly dependencies: readonly string[];
  /** The create failed partway, so the next plan replaces the object. */
  readonly tainted?: true;
}

/** The objects stored under one blueprint name. */
export interface InventoryEntry {
  /** null: only deposed objects remain. */
  readonly current: Instance | null;
  /** Replaced objects that have not been destroyed yet. */
  readonly deposed: readonly Instance[];
}

export type Inventory = Readonly<Record<string, InventoryEntry>>;

export const nothing: Inventory = {};

/** Receives the entries that changed since its last call, a removed one as an empty entry. `whole` builds the full inventory. */
export type OnChange = (changes: Inventory, whole: () => Inventory) => void;

export const isEmptyEntry = ({ current, deposed }: InventoryEntry): boolean => current === null && deposed.length === 0;

const idsIn = (entry: InventoryEntry | undefined, type: string): readonly string[] =>
  [entry?.current, ...(entry?.deposed ?? [])].flatMap((one) =>
    one?.type === type && typeof one.attributes.id === "string" ? [one.attributes.id] : [],
  );

/** A mutable inventory, updated one object at a time. Calls `changed` after every change. */
export class InventoryWriter {
  private readonly held = new Map<string, InventoryEntry>();
  private readonly unreported = new Map<string, InventoryEntry>();
  private readonly idsByType = new Map<string, readonly string[]>();

  constructor(
    inventory: Inventory,
    private readonly changed: OnChange = () => undefined,
  ) {
    for (const [name, held] of Object.entries(inventory)) this.held.set(name, held);
  }

  current(name: string): Instance | null {
    return this.held.get(name)?.current ?? null;
  }

  /** IDs of all objects of a type, including deposed ones. */
  ids(type: string): readonly string[] {
    const known = this.idsByType.get(type);
    if (known) return known;
    const ids = [...this.held.values()].flatMap((entry) => idsIn(entry, type));
    this.idsByType.set(type, ids);
    return ids;
  }

  names(): readonly string[] {
    return [...this.held.keys()].sort();
  }

  deposed(name: string): readonly Instance[] {
    return this.held.get(name)?.deposed ?? [];
  }

  /** null removes the current object. */
  set(name: string, current: Instance | null): void {
    this.put(name, { current, deposed: this.deposed(name) });
  }

  /** Records the result of a refresh without calling `changed`. */
  seen(name: string, current: Instance | null): void {
    this.put(name, { current, deposed: this.deposed(name) }, false);
  }

  /** Deposes the current object before its replacement is created under the same name. */
  depose(name: string): void {
    const { current, deposed } = this.held.get(name) ?? { current: null, deposed: [] };
    this.put(name, { current: null, deposed: current ? [...deposed, current] : deposed });
  }

  /** Undoes `depose` when the replacement was not created. */
  restore(name: string): void {
    const deposed = this.deposed(name);
    this.put(name, { current: deposed.at(-1) ?? null, deposed: deposed.slice(0, -1) });
  }

  /** Records the destroy of a deposed object. `kept`: what remains after a failure, or null. */
  settle(name: string, gone: Instance, kept: Instance | null): void {
    const deposed = this.deposed(name).flatMap((one) => (one !== gone ? [one] : kept ? [kept] : []));
    this.put(name, { current: this.current(name), deposed });
  }

  inventory(): Inventory {
    return Object.fromEntries(this.names().flatMap((name) => [[name, this.held.get(name) as InventoryEntry]]));
  }

  private put(name: string, held: InventoryEntry, tell = true): void {
    const before = this.held.get(name);
    if (isEmptyEntry(held)) this.held.delete(name);
    else this.held.set(name, held);
    for (const [type, ids] of this.idsByType) {
      const was = idsIn(before, type);
      const is = idsIn(held, type);
      if (was.join() === is.join()) continue;
      // Two entries can have the same ID, so only one occurrence goes.
      const next = ids.concat(is);
      for (const id of was) next.splice(next.indexOf(id), 1);
      this.idsByType.set(type, next);
    }
    this.unreported.set(name, held);
    if (!tell) return;
    const changes = Object.fromEntries(this.unreported);
    this.unreported.clear();
    this.changed(changes, () => this.inventory());
  }
}
