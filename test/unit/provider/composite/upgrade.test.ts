import { describe, expect, it } from "vitest";
import type { VendorResource } from "../../../../constructs/iaas/resource.js";
import { type Instance, type Inventory, InventoryWriter } from "../../../../provider/composite/instance.js";
import { type Reconciled, reconcile } from "../../../../provider/composite/reconcile.js";
import { fakeVendor } from "../../../support/fakes/clouds/in-memory.js";
import { testClock } from "../../../support/harness/clock.js";

/** As an older version of its vendor's provider left it: what is `id` today was `number` then. */
const old = (number: string): Instance => ({
  type: "thing",
  schema_version: 0,
  private: {},
  dependencies: [],
  attributes: { number, name: "machine", value: "v", fixed: "f", needs: [] },
});

function cloudOf(...ids: readonly string[]) {
  const cloud = fakeVendor();
  for (const id of ids) cloud.objects.set(id, { id, name: "machine", value: "v", fixed: "f", needs: [] });
  const upgrade: typeof cloud.upgrade = (_, { number, ...rest }, version) => {
    if (version === 1 && number !== undefined) throw new Error("upgraded twice");
    return version === 0 ? { ...rest, id: number ?? null } : rest;
  };
  return { ...cloud, schemaVersion: () => 1, upgrade };
}

const turn = (cloud: ReturnType<typeof cloudOf>, inventory: Inventory, resources: readonly VendorResource[]): Promise<Reconciled> =>
  reconcile({
    resources,
    writer: new InventoryWriter(inventory),
    log: () => undefined,
    tracksCluster: () => true,
    signal: new AbortController().signal,
    vendorsOf: () => () => cloud,
    outside: () => undefined,
    clock: testClock(),
  });

describe("an object that an older version of the vendor's provider made", () => {
  it("is upgraded to the current schema before it is deleted as a deposed object", async () => {
    const cloud = cloudOf("vm-0");
    await turn(cloud, { machine: { current: null, deposed: [old("vm-0")] } }, []);
    expect([...cloud.objects.keys()]).toEqual([]);
  });

  it("is replaced in today's shape when its create had failed half-way", async () => {
    const cloud = cloudOf("vm-0");
    const machine: VendorResource = { type: "thing", name: "machine", args: { name: "machine", value: "v", fixed: "f" } };
    await turn(cloud, { machine: { current: { ...old("vm-0"), tainted: true }, deposed: [] } }, [machine]);
    expect([...cloud.objects.keys()]).toEqual(["id-1"]);
  });
});
