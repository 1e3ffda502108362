import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { interruptedApplies } from "../../../../../provider/composite/handover/interrupted.js";
import { inventoryText, type StoredInventory, writeCheckpoint } from "../../../../../provider/composite/state/checkpoint.js";
import { checkpointFolder } from "../../../../../provider/composite/state/paths.js";
import { openJournal } from "../../../../../provider/terraform/shim/journal.js";

let folder = "";
const owner = { cluster: "prod", iaas: { local: {} }, group: null };
const checkpointDir = (): string => checkpointFolder(owner, folder, {});
const stored = (serial: number): StoredInventory => ({
  serial,
  lineage: "one",
  account: null,
  objects: { net: { current: { type: "thing", schema_version: 0, attributes: { id: "n1" }, private: {}, dependencies: [] }, deposed: [] } },
});
const left = () => interruptedApplies([{ owner, attributes: { inventory: inventoryText(stored(2)) } }], folder, {});
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hp-unheard-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it("is nothing after a successful apply, whose checkpoint is deleted", () => {
  writeCheckpoint(checkpointDir(), stored(2));
  expect(left()).toEqual([]);
  expect(existsSync(join(checkpointDir(), "unsaved.json"))).toBe(false);
});

it("is what an interrupted apply created or may have created", () => {
  writeCheckpoint(checkpointDir(), stored(3));
  expect(left()).toMatchObject([{ where: checkpointDir(), what: expect.stringContaining("interrupted apply") }]);
  rmSync(checkpointDir(), { recursive: true });
  const journal = openJournal(join(checkpointDir(), "journal"));
  const create = { type: "thing", action: "create", hash: "", id: null, vendor: null } as const;
  journal.end({ n: journal.begin({ ...create, address: "net" }), outcome: "done", id: "n1" });
  journal.begin({ ...create, address: "machine" });
  journal.close();
  expect(left()).toMatchObject([{ where: join(checkpointDir(), "journal"), got: "machine" }]);
});
