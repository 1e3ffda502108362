import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Inventory } from "../../../../../provider/composite/instance.js";
import { writeCheckpoint } from "../../../../../provider/composite/state/checkpoint.js";
import { checkpointFolder } from "../../../../../provider/composite/state/paths.js";
import { destroyAll } from "../../../../../provider/resources/composite/destroy.js";
import { VendorProblem } from "../../../../../provider/terraform/shim/vendor.js";
import { fakeVendor } from "../../../../support/fakes/clouds/in-memory.js";
import { specOf } from "../../../../support/fixtures/blueprint.js";
import { testContext } from "../../../../support/fixtures/context.js";

const thing = (type: string, name: string, needs: readonly string[] = []): Inventory[string] => ({
  current: {
    type,
    schema_version: 0,
    private: {},
    dependencies: needs,
    attributes: { id: name, name, value: "v", fixed: "f", needs },
  },
  deposed: [],
});
const objects: Inventory = { net: thing("thing", "net"), machine: thing("other", "machine", ["net"]) };

describe("destroying a cluster", () => {
  let folder = "";
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "hp-work-"));
    process.env.TF_DATA_DIR = folder;
  });
  afterEach(() => {
    delete process.env.TF_DATA_DIR;
    rmSync(folder, { recursive: true, force: true });
  });
  const prior = { inventory: JSON.stringify({ serial: 1, lineage: "one", objects }) };
  const owner = { cluster: "demo", iaas: { local: {} }, group: null };
  const kept = { key: "demo", owner, spec: null, resources: [] };

  it("takes what depends on others first", async () => {
    const cloud = fakeVendor();
    for (const { current } of Object.values(objects)) if (current) cloud.objects.set(String(current.attributes.id), current.attributes);
    const taken = await destroyAll(prior, kept, testContext(), 10_000, () => () => cloud);
    expect(taken).toEqual({ inventory: null, diagnostics: [] });
    expect(cloud.calls).toEqual(["delete machine", "delete net"]);
  });

  it("deletes nothing when a provider is unavailable, and reports why", async () => {
    const cloud = fakeVendor();
    const vendorFactory = () => (type: string) => {
      if (type === "other") throw new VendorProblem("It is not installed", "Run terraform init.");
      return cloud;
    };
    const taken = await destroyAll(prior, kept, testContext(), 10_000, vendorFactory);
    expect(taken.diagnostics.map(({ summary }) => summary)).toEqual(["It is not installed"]);
    expect(JSON.parse(taken.inventory ?? "null").objects).toEqual(objects);
    expect(cloud.calls).toEqual([]);
  });

  it("removes the journal entries of objects that an interrupted destroy already deleted", async () => {
    writeCheckpoint(checkpointFolder(owner), { serial: 2, lineage: "one", account: null, objects: {} });
    const forgotten: string[] = [];
    const cloud = { ...fakeVendor(), settled: (name: string) => void forgotten.push(name) };
    const taken = await destroyAll(prior, { ...kept, spec: specOf() }, testContext(), 10_000, () => () => cloud);
    expect(taken.inventory).toBeNull();
    expect(cloud.calls).toEqual([]);
    expect(forgotten.sort()).toEqual(["machine", "net"]);
  });
});
