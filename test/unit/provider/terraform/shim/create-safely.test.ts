// Edge cases of a create: an unwritable journal, an id that is known before the object exists, and a failure without a reason.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { configOf } from "../../../../../provider/terraform/shim/config.js";
import { createExecutor } from "../../../../../provider/terraform/shim/executor.js";
import type { Lookups, ObjectPlan } from "../../../../../provider/terraform/shim/instance-types.js";
import { type Journal, openJournal } from "../../../../../provider/terraform/shim/journal.js";
import { planObject } from "../../../../../provider/terraform/shim/object.js";
import { type LosingCloud, losingCloud } from "../../../../support/fakes/providers/losing-vendor.js";

const type = "toy_thing";
let dir = "";
let journal: Journal;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "honest-create-"));
  journal = openJournal(join(dir, "journal"));
});
afterEach(() => rmSync(dir, { recursive: true }));

async function made(cloud: LosingCloud, lookups: Lookups = cloud.lookups) {
  const vendor = await cloud.pool.get();
  const { plan } = await planObject(vendor, type, configOf(await vendor.schema(type), { name: "a" }).config, null);
  const timing = { settleMs: 100, pollMs: 5 };
  return createExecutor({ vendors: cloud.pool, journal, lookups, log: () => undefined, timing, clock: cloud.clock }).apply(
    "machine.a",
    plan as ObjectPlan,
  );
}
const done = { outcome: "done", state: { value: { name: "a" } } };

it("keeps the result if the disk fills up during the create", async () => {
  const end = (): never => {
    throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  };
  journal = { ...journal, end };
  expect(await made(losingCloud())).toMatchObject(done);
});

it("keeps a lookup's marks, so that a run without a plan finds and reads the object by them", async () => {
  const cloud = losingCloud();
  const vendor = await cloud.pool.get();
  const { plan } = await planObject(vendor, type, configOf(await vendor.schema(type), { name: "a", size: 3 }).config, null);
  const usual = { vendors: cloud.pool, log: () => undefined, timing: { settleMs: 1, pollMs: 1 } };
  const lookups = { [type]: { marks: ["size"], find: async () => ({ kind: "none" }) as const } };
  await createExecutor({ ...usual, journal, lookups }).apply("route", plan as ObjectPlan);
  journal.close();
  // like a route or a pool member, it cannot be read by id alone
  const read: typeof vendor.read = async (of, object) =>
    object.state.size === 3 ? vendor.read(of, object) : { ...object, state: null, diagnostics: [] };
  const vendors = { ...cloud.pool, get: async () => ({ ...vendor, read }) };
  expect(cloud.objects.size).toBe(1);
  expect(await createExecutor({ ...usual, vendors, journal: openJournal(journal.path), lookups }).clear("route")).toEqual([]);
  expect(cloud.objects.size).toBe(0);
});

it("creates an object whose id is known in advance if it does not exist yet", async () => {
  const cloud = losingCloud();
  cloud.losses.push("before");
  expect(await made(cloud, { [type]: { find: async () => ({ kind: "ids", ids: ["a/b"] }) } })).toMatchObject(done);
});

it.each([
  ["gives", true, "The cloud reports for machine.a: No valid host was found."],
  ["cannot be asked for", false, ""],
])("reports an object that always fails, when the cloud %s the reason", async (_what, reachable, detail) => {
  const cloud = losingCloud({
    async create({ planned }) {
      const state = { ...planned, id: "t-1", serial: 1 };
      cloud.objects.set("t-1", state);
      return { state, diagnostics: [{ severity: "error" as const, summary: "unexpected state 'ERROR'", detail: "" }] };
    },
  });
  const lookup: Lookups[string] = {
    find: async () => ({ kind: "none" }),
    ready: () => "failed",
    async whyFailed(_vendor, id) {
      if (!reachable) throw new Error("unreachable");
      return cloud.objects.has(id) ? "No valid host was found." : null;
    },
  };
  const applied = await made(cloud, { [type]: lookup });
  expect(applied.outcome).toBe("failed");
  expect(applied.diagnostics.at(-1)).toEqual({ severity: "error", summary: "unexpected state 'ERROR'", detail });
  expect(cloud.objects.size).toBe(0);
});
