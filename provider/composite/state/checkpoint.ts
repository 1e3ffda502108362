// The checkpoint of a running apply. Terraform stores a resource only when its apply returns, so a killed apply would otherwise leave
// untracked machines. A checkpoint is trusted only if it has the state's lineage and its serial follows the state's. An unfinished first
// create has no state, so there the file name and serial must identify it.
import {
  closeSync,
  constants,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { attributeJson } from "../../base/json-text.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { type Inventory, isEmptyEntry, nothing } from "../instance.js";

/** The inventory as stored in the state and in checkpoints. `serial` counts the applies. */
export interface StoredInventory {
  readonly serial: number;
  /** Random ID from the first apply, unique even among clusters with the same name. null in states from older versions. */
  readonly lineage: string | null;
  /** The cloud account that owns the objects; null if unknown. */
  readonly account: string | null;
  readonly objects: Inventory;
}

export const empty: StoredInventory = { serial: 0, lineage: null, account: null, objects: nothing };

/** Parses the `inventory` attribute. `value` is null before the first apply. */
export function storedInventoryOf(value: ObjectValue | null): StoredInventory {
  const held = value?.inventory;
  return typeof held === "string" ? parseStored(held) : empty;
}

/** Older versions stored neither account nor lineage. */
const parseStored = (held: string): StoredInventory => ({
  account: null,
  lineage: null,
  ...(JSON.parse(held) as Omit<StoredInventory, "account" | "lineage">),
});

/** Omits an unknown lineage or account, so that the text in an older state does not change. */
export const inventoryText = ({ serial, lineage, account, objects }: StoredInventory): string =>
  attributeJson(JSON.stringify({ serial, ...(lineage === null ? {} : { lineage }), ...(account === null ? {} : { account }), objects }));

/**
 * unsaved: an apply is running or was killed. answered: a create returned and Terraform wrote its state. take-over: the user has assigned
 * the objects to the current state.
 */
const files = { unsaved: "unsaved.json", answered: "answered.json", takeOver: "take-over.json" } as const;

export interface Checkpoint {
  readonly path: string;
  readonly stored: StoredInventory;
}
interface Read extends Checkpoint {
  readonly file: keyof typeof files;
}

export interface Found {
  readonly stored: StoredInventory;
  /** The inventory comes from the checkpoint of an interrupted apply. */
  readonly lost: boolean;
  /** A checkpoint that may belong to another cluster. It is neither used nor overwritten. */
  readonly foreign: Checkpoint | null;
}

export const readCheckpoint = (path: string): Checkpoint | null =>
  existsSync(path) ? { path, stored: parseCheckpoint(readFileSync(path, "utf8")) } : null;

/** A whole inventory, followed by one line for each later change. A kill may have cut off the last line, whose step then did not count. */
export function parseCheckpoint(text: string): StoredInventory {
  const [first = "", ...lines] = text.trimEnd().split("\n");
  let latest = parseStored(first);
  const objects = new Map(Object.entries(latest.objects));
  for (const [n, line] of lines.entries()) {
    try {
      latest = parseStored(line);
    } catch (cause) {
      if (n < lines.length - 1) throw cause;
      break;
    }
    for (const [name, entry] of Object.entries(latest.objects)) objects.set(name, entry);
  }
  const kept = [...objects].filter(([, entry]) => !isEmptyEntry(entry)).sort(([a], [b]) => (a < b ? -1 : 1));
  return { ...latest, objects: Object.fromEntries(kept) };
}

function read(folder: string): Read | null {
  for (const file of ["unsaved", "answered", "takeOver"] as const) {
    const checkpoint = readCheckpoint(join(folder, files[file]));
    if (checkpoint) return { file, ...checkpoint };
  }
  return null;
}

/** Returns the state's inventory, or the checkpoint of an interrupted apply that started from it. Read-only. */
export function findInventory(stored: StoredInventory, folder: string): Found {
  const saved = read(folder);
  if (saved === null) return { stored, lost: false, foreign: null };
  const neverEnded = saved.file === "takeOver" || (saved.file === "unsaved" && saved.stored.serial === 1);
  const ours = stored.serial === 0 ? neverEnded : sameLineage(stored, saved.stored);
  if (!ours) return { stored, lost: false, foreign: saved };
  const lost = stored.serial === 0 || saved.stored.serial === stored.serial + 1;
  return { stored: lost ? saved.stored : stored, lost, foreign: null };
}

/** Like `findInventory`, and deletes a checkpoint that the state has superseded. */
export function currentInventory(value: ObjectValue | null, folder: string): Found {
  const found = findInventory(storedInventoryOf(value), folder);
  if (!found.lost && found.foreign === null) deleteCheckpoint(folder);
  return found;
}

/** A state without a lineage matches a checkpoint if they share an object. */
export const sameLineage = (state: StoredInventory, saved: StoredInventory): boolean =>
  state.lineage === null ? shareAny(idsIn(saved), new Set(idsIn(state))) : state.lineage === saved.lineage;

const shareAny = (ids: readonly string[], others: ReadonlySet<string>): boolean => ids.some((id) => others.has(id));

/** "TYPE ID" of every object. */
export const idsIn = ({ objects }: StoredInventory): readonly string[] =>
  Object.values(objects).flatMap(({ current, deposed }) =>
    [...(current ? [current] : []), ...deposed].map(({ type, attributes }) => `${type} ${String(attributes.id)}`),
  );

/** Writes atomically and syncs before the next step starts. Mode 0600, because it contains private keys. Returns the text's length. */
export function writeCheckpoint(folder: string, stored: StoredInventory): number {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, files.unsaved);
  const next = `${path}.next`;
  const length = writeSynced(openSync(next, "w", 0o600), stored);
  renameSync(next, path);
  return length;
}

/** Adds the entries in `changes` to the checkpoint and syncs. Returns the length of the added text, or null if there is no checkpoint. */
export function appendToCheckpoint(folder: string, changes: StoredInventory): number | null {
  const path = join(folder, files.unsaved);
  return existsSync(path) ? writeSynced(openSync(path, constants.O_WRONLY | constants.O_APPEND), changes) : null;
}

function writeSynced(file: number, stored: StoredInventory): number {
  try {
    const line = `${JSON.stringify(stored)}\n`;
    writeFileSync(file, line);
    fsyncSync(file);
    return line.length;
  } finally {
    closeSync(file);
  }
}

/** Checkpoints of node groups whose create never finished, so that no state has them. `folder`: the cluster's directory. */
export function interruptedGroups(folder: string): readonly (readonly [folder: string, objects: Inventory])[] {
  const groups = join(folder, "groups");
  const folders = existsSync(groups) ? readdirSync(groups).map((name) => join(groups, name)) : [];
  return folders.flatMap((one) => {
    const { stored, lost } = findInventory(empty, one);
    return lost ? [[one, stored.objects] as const] : [];
  });
}

/** Marks the checkpoint of a create whose result Terraform has stored. */
export function markAnswered(folder: string): void {
  const path = join(folder, files.unsaved);
  if (existsSync(path)) renameSync(path, join(folder, files.answered));
}

export function deleteCheckpoint(folder: string): void {
  for (const file of Object.values(files)) rmSync(join(folder, file), { force: true });
}

/** The path to which a user renames an ambiguous checkpoint to assign it to this state. */
export const takeOverPath = (folder: string): string => join(folder, files.takeOver);
