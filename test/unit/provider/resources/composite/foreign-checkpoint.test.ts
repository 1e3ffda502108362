import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { inventoryText, type StoredInventory, takeOverPath, writeCheckpoint } from "../../../../../provider/composite/state/checkpoint.js";
import { checkpointFolder } from "../../../../../provider/composite/state/paths.js";
import { checkForeignCheckpoint } from "../../../../../provider/resources/composite/foreign-checkpoint.js";
import { openJournal } from "../../../../../provider/terraform/shim/journal.js";
import { fakeVendor } from "../../../../support/fakes/clouds/in-memory.js";
import { testContext } from "../../../../support/fixtures/context.js";

describe("checkpoints that may belong to another cluster", () => {
  let data = "";
  let cloud = fakeVendor();
  const folder = () => checkpointFolder({ cluster: "demo", iaas: { local: {} }, group: null });
  const stored = (serial: number, lineage: string | null): StoredInventory => ({
    serial,
    lineage,
    account: null,
    objects: {
      net: { current: { type: "thing", schema_version: 0, attributes: { id: "n1" }, private: {}, dependencies: [] }, deposed: [] },
    },
  });
  const told = async (state: StoredInventory | null) => {
    const asked = { prior: state && { inventory: inventoryText(state) }, key: "demo", cluster: "demo", folder: folder(), spec: null };
    return (await checkForeignCheckpoint(asked, testContext(), () => () => cloud))?.summary ?? null;
  };
  /** As versions left them that knew no workspaces. */
  const earlier = (): string => join(data, "honest-paas", "demo.unsaved.json");
  const leaveEarlier = (serial: number): void => {
    mkdirSync(join(data, "honest-paas"), { recursive: true });
    writeFileSync(earlier(), inventoryText(stored(serial, null)));
  };
  const another = "Found a checkpoint of another cluster with this name: demo";

  beforeEach(() => {
    data = mkdtempSync(join(tmpdir(), "hp-foreign-"));
    process.env.TF_DATA_DIR = data;
    cloud = fakeVendor();
    cloud.objects.set("n1", { id: "n1" });
  });
  afterEach(() => {
    delete process.env.TF_DATA_DIR;
    rmSync(data, { recursive: true, force: true });
  });

  it("block changes only while one of their objects exists", async () => {
    writeCheckpoint(folder(), stored(3, "theirs"));
    expect(await told(stored(2, "ours"))).toBe(another);
    expect(await told(null)).toBe(another);
    cloud.objects.clear();
    expect(await told(stored(2, "ours"))).toBeNull();
  });

  it("of an earlier version are taken for ours only by a state that has an object of them", async () => {
    leaveEarlier(2);
    expect(await told(null)).toBe(another);
    expect(await told(stored(1, null))).toBeNull();
    expect([existsSync(earlier()), existsSync(takeOverPath(folder()))]).toEqual([false, true]);
    leaveEarlier(1);
    expect(await told(stored(1, null))).toBeNull();
    expect(existsSync(earlier())).toBe(false);
  });

  it("of an earlier version's journal are reported while it has unfinished entries", async () => {
    const journal = openJournal(join(data, "honest-paas", "demo.journal"));
    journal.begin({ address: "net", type: "thing", action: "create", hash: "", id: null, vendor: null });
    journal.close();
    expect(await told(stored(1, null))).toBe("An apply by an older provider version was interrupted: demo");
  });
});
