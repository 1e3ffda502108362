import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { VendorFactory } from "../../../../../provider/resources/composite/session.js";
import { readWork } from "../../../../../provider/resources/composite/work.js";
import { fakeVendor } from "../../../../support/fakes/clouds/in-memory.js";
import { specOf } from "../../../../support/fixtures/blueprint.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial } from "../../../../support/fixtures/values.js";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hp-read-"));
  process.env.TF_DATA_DIR = folder;
});
afterEach(() => {
  delete process.env.TF_DATA_DIR;
  rmSync(folder, { recursive: true, force: true });
});

it("takes no account for a cluster's in which nothing of it is: that state came from a bundle, or from before accounts were kept", async () => {
  const attributes = { id: "n1", name: "net" };
  const objects = { net: { current: { type: "thing", schema_version: 0, attributes, private: {}, dependencies: [] }, deposed: [] } };
  const state = { inventory: JSON.stringify({ serial: 1, objects }) };
  const cloud = fakeVendor();
  const vendorFactory =
    (credentials: string): VendorFactory =>
    (_, __, account) =>
    () => {
      account.verify(credentials);
      return cloud;
    };
  const kept = { key: "demo", owner: { cluster: "demo", iaas: { openstack: {} }, group: null }, spec: null };
  const wrong = await readWork(partial(state), kept, testContext(), vendorFactory("theirs"));
  expect(wrong.diagnostics.map(({ severity, summary }) => [severity, summary])).toEqual([
    ["error", "The credentials may belong to another account"],
  ]);
  expect(wrong.inventory).toBe(state.inventory);
  cloud.objects.set("n1", attributes);
  const right = await readWork(partial(state), kept, testContext(), vendorFactory("ours"));
  expect([right.diagnostics, JSON.parse(right.inventory).account]).toEqual([[], "ours"]);
});

describe("a cluster of which something is gone", () => {
  const thing = (type: string, name: string) => ({
    current: { type, schema_version: 0, attributes: { id: name, name }, private: {}, dependencies: [] },
    deposed: [],
  });
  const objects = { net: thing("thing", "net"), machine: thing("other", "machine"), pki: thing("honest_pki", "pki") };
  const told = async (key: string, ...there: readonly string[]) => {
    const cloud = fakeVendor();
    for (const name of there) cloud.objects.set(name, { id: name, name });
    const kept = { key, owner: { cluster: "demo", iaas: { openstack: {} }, group: null }, spec: specOf() };
    const { diagnostics } = await readWork(
      partial({ inventory: JSON.stringify({ serial: 1, objects }) }),
      kept,
      testContext(),
      () => () => cloud,
    );
    return diagnostics.map(({ severity, summary }) => `${severity} ${summary}`);
  };

  it("warns when nothing of it is there any more: to another project's credentials it would look the same", async () => {
    expect(await told("demo", "pki")).toEqual(["warning All objects of the cluster are missing: demo"]);
  });

  it("says nothing of one that vanished, nor of a group whose last machine did", async () => {
    expect(await told("demo", "pki", "net")).toEqual([]);
    expect(await told("demo-web", "pki")).toEqual([]);
  });
});
