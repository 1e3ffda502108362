import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  currentInventory,
  deleteCheckpoint,
  inventoryText,
  markAnswered,
  type StoredInventory,
  takeOverPath,
  writeCheckpoint,
} from "../../../../../provider/composite/state/checkpoint.js";

describe("checkpoints", () => {
  let folder = "";
  const stored = (serial: number, lineage: string | null = "ours", id = "n1"): StoredInventory => ({
    serial,
    lineage,
    account: null,
    objects: { net: { current: { type: "thing", schema_version: 0, attributes: { id }, private: {}, dependencies: [] }, deposed: [] } },
  });
  const stateOf = (state: StoredInventory) => ({ inventory: inventoryText(state) });
  const file = (name = "unsaved.json"): string => join(folder, name);
  beforeEach(() => {
    folder = join(mkdtempSync(join(tmpdir(), "hp-unsaved-")), "below");
  });
  afterEach(() => rmSync(join(folder, ".."), { recursive: true, force: true }));

  it("are believed when the state is the one that the apply began with", () => {
    writeCheckpoint(folder, stored(4));
    expect(currentInventory(stateOf(stored(3)), folder)).toEqual({ stored: stored(4), lost: true, foreign: null });
    expect(existsSync(file())).toBe(true);
  });

  it.each([4, 5, 2])("are forgotten when the state is number %i of an apply that began with 3", (serial) => {
    writeCheckpoint(folder, stored(4));
    expect(currentInventory(stateOf(stored(serial)), folder)).toEqual({ stored: stored(serial), lost: false, foreign: null });
    expect(existsSync(file())).toBe(false);
  });

  it("of another lineage are neither taken nor forgotten, whatever their number", () => {
    writeCheckpoint(folder, stored(4, "theirs"));
    const found = currentInventory(stateOf(stored(3)), folder);
    expect(found).toEqual({ stored: stored(3), lost: false, foreign: expect.objectContaining({ path: file() }) });
    expect(existsSync(file())).toBe(true);
  });

  it("are of a state from before there were lineages when both have an object", () => {
    writeCheckpoint(folder, stored(4));
    expect(currentInventory(stateOf(stored(3, null)), folder).lost).toBe(true);
    expect(currentInventory(stateOf(stored(3, null, "n2")), folder)).toMatchObject({ lost: false, foreign: { path: file() } });
    expect(currentInventory(stateOf(stored(4, null)), folder)).toMatchObject({ lost: false, foreign: null });
    expect(existsSync(file())).toBe(false);
  });

  it("are believed without a state when its create never ended", () => {
    writeCheckpoint(folder, stored(1));
    expect(currentInventory(null, folder)).toEqual({ stored: stored(1), lost: true, foreign: null });
  });

  it("are not when Terraform had the answer, or when there was a state once; unless the user assigns them", () => {
    writeCheckpoint(folder, stored(1));
    markAnswered(folder);
    expect(currentInventory(null, folder)).toMatchObject({ stored: { serial: 0 }, lost: false, foreign: { path: file("answered.json") } });
    writeCheckpoint(folder, stored(4));
    expect(currentInventory(null, folder)).toMatchObject({ lost: false, foreign: { path: file() } });
    rmSync(file("answered.json"));
    renameSync(file(), takeOverPath(folder));
    expect(currentInventory(null, folder)).toMatchObject({ stored: { lineage: "ours" }, lost: true });
  });

  it("are whole or the ones before: a torn one has another name", () => {
    writeCheckpoint(folder, stored(4));
    writeFileSync(`${file()}.next`, '{"serial":');
    expect(currentInventory(stateOf(stored(3)), folder).stored).toEqual(stored(4));
  });

  it("say which account the objects are in; those of before say nothing of it", () => {
    writeCheckpoint(folder, { ...stored(4), account: "p1" });
    expect(currentInventory(stateOf(stored(3)), folder).stored.account).toBe("p1");
    const { account, ...before } = stored(4);
    writeFileSync(file(), JSON.stringify(before));
    expect(currentInventory(stateOf(stored(3)), folder).stored.account).toBeNull();
  });

  it("are their owner's only, and none are no error", () => {
    writeCheckpoint(folder, stored(4));
    expect(statSync(file()).mode & 0o777).toBe(0o600);
    markAnswered(folder);
    deleteCheckpoint(folder);
    deleteCheckpoint(folder);
    markAnswered(folder);
    expect(readdirSync(folder)).toEqual([]);
    expect(currentInventory(stateOf(stored(3)), folder)).toEqual({ stored: stored(3), lost: false, foreign: null });
  });
});
