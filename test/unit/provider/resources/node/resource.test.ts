import { describe, expect, it } from "vitest";
import { planNode } from "../../../../../provider/resources/node/plan.js";
import { removalPlanFrom } from "../../../../../provider/resources/node/private-state.js";
import { honestNode } from "../../../../../provider/resources/node/resource.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { isUnknown, unknown } from "../../../../../provider/terraform/framework/value.js";
import { partial } from "../../../../support/fixtures/values.js";

const prior: ObjectValue = {
  cluster: "demo",
  name: "demo-cp-a",
  role: "control-plane",
  pool: "cp",
  vm_id: "i-1",
  release: "r1",
  node_name: "demo-cp-a",
  membership: "member",
  gen: "abcd",
};
const worker: ObjectValue = { ...prior, name: "demo-w-a-0", role: "worker", node_name: "demo-w-a-0-aaaaa" };
const plan = (before: ObjectValue | null, proposed: ObjectValue | null, seen: Record<string, unknown> = {}, gone = false) =>
  planNode(partial({ prior: before, config: proposed, proposed, private: seen }), gone);

describe("the private state that Plan passes to Delete", () => {
  it.each<[string, ReturnType<typeof plan>, ReturnType<typeof removalPlanFrom>]>([
    [
      "a destroy leaves for good",
      plan(prior, null, { complete: true }),
      { how: "leave", plannedVmId: null, complete: true, markless: false, machineGone: false, members: null },
    ],
    [
      "a new machine replaces",
      plan(prior, { ...prior, vm_id: unknown, members: ["demo-cp-a", "demo-cp-b"] }),
      { how: "replace", plannedVmId: null, complete: false, markless: false, machineGone: false, members: ["demo-cp-a", "demo-cp-b"] },
    ],
    [
      "a raised number restores a snapshot",
      plan({ ...prior, etcd_number: 1 }, { ...prior, etcd_number: 2, vm_id: unknown }, { complete: true }),
      { how: "replace", plannedVmId: null, complete: true, markless: false, machineGone: false, restoring: true, members: [] },
    ],
    [
      "a raised number, also when Terraform plans a second time",
      plan(
        null,
        { ...prior, etcd_number: 2, vm_id: unknown },
        plan({ ...prior, etcd_number: 1 }, { ...prior, etcd_number: 2, vm_id: unknown }).private,
      ),
      { how: "replace", plannedVmId: null, complete: false, markless: false, machineGone: false, restoring: true, members: [] },
    ],
    [
      "a number that stays, when Terraform plans a second time",
      plan(
        null,
        { ...prior, etcd_number: 2, vm_id: unknown },
        plan({ ...prior, etcd_number: 2 }, { ...prior, etcd_number: 2, vm_id: unknown }).private,
      ),
      { how: "replace", plannedVmId: null, complete: false, markless: false, machineGone: false, members: [] },
    ],
    [
      "a number that stays is an ordinary rolling update",
      plan({ ...prior, etcd_number: 2 }, { ...prior, etcd_number: 2, vm_id: unknown }, { complete: true }),
      { how: "replace", plannedVmId: null, complete: true, markless: false, machineGone: false, members: [] },
    ],
    [
      "the same machine is named",
      plan(prior, { ...prior, release: "r2" }),
      { how: "replace", plannedVmId: "i-1", complete: false, markless: false, machineGone: false, members: [] },
    ],
    [
      "Terraform plans a second time, without a prior",
      plan(null, { ...prior, vm_id: unknown }, plan(prior, { ...prior, vm_id: unknown }, { complete: true }).private),
      { how: "replace", plannedVmId: null, complete: true, markless: false, machineGone: false, members: [] },
    ],
    [
      "the cloud reports its machine as deleted, also when Terraform plans a second time",
      plan(null, { ...prior, vm_id: unknown }, plan(prior, { ...prior, vm_id: unknown }, {}, true).private),
      { how: "replace", plannedVmId: null, complete: false, markless: false, machineGone: true, members: [] },
    ],
    [
      "a tainted one has no prior and is no leave",
      plan(null, prior),
      { how: "replace", plannedVmId: "i-1", complete: false, markless: true, machineGone: false, members: [] },
    ],
    [
      "a tainted one that restores a snapshot says to which number",
      plan(null, { ...prior, vm_id: unknown, etcd_number: 1 }),
      { how: "replace", plannedVmId: null, complete: false, markless: true, machineGone: false, number: 1, members: [] },
    ],
  ])("%s", (_, response, marks) => {
    expect(removalPlanFrom(response.private ?? {})).toEqual(marks);
  });

  it("takes nothing, and anything it does not know, for a replacement", () => {
    expect(removalPlanFrom({}).how).toBe("replace");
    expect(removalPlanFrom({ how: "create" }).how).toBe("replace");
    expect(removalPlanFrom({ how: 1, vm_id: 2, complete: "yes" })).toEqual({
      how: "replace",
      plannedVmId: null,
      complete: false,
      markless: true,
      machineGone: false,
      members: null,
    });
  });
});

describe("the plan", () => {
  it("passes min_ready to the preflight checks, and plans no update for that value alone", () => {
    const before = { ...worker, node_name: "demo-w-a-0-f105b", min_ready: 2 };
    const grown = plan(before, { ...before, min_ready: 3 });
    expect([grown.planned, removalPlanFrom(grown.private ?? {}).minReady]).toEqual([before, 3]);
    // the first and the last time it is a change: Terraform lets nothing be kept where either side has nothing
    expect(plan(worker, { ...worker, min_ready: 3 }).planned).toMatchObject({ min_ready: 3 });
    expect(plan(before, { ...worker, min_ready: null }).planned).toMatchObject({ min_ready: null });
    expect(plan(before, { ...before, min_ready: 3, vm_id: unknown }).planned).toMatchObject({ min_ready: 3 });
  });

  it("changes nothing when nothing changed", () => {
    expect(plan(prior, prior).planned).toEqual(prior);
  });

  it("repairs a node after an interrupted destroy", () => {
    expect(plan({ ...prior, membership: "going down" }, { ...prior, membership: "going down" }).planned).toEqual(prior);
  });

  it("readmits a worker whose certificate expired while it was off", () => {
    expect(plan({ ...worker, membership: "locked out" }, { ...worker, membership: "locked out" }).planned).toMatchObject({
      membership: "member",
      gen: "abcd",
    });
  });

  it("keeps the membership ID in an update and leaves it unknown for a new membership", () => {
    expect(plan(prior, { ...prior, pool: "other", gen: unknown }).planned?.gen).toBe("abcd");
    expect(isUnknown(plan(prior, { ...prior, vm_id: "i-2" }).planned?.gen)).toBe(true);
    expect(isUnknown(plan(null, prior).planned?.gen)).toBe(true);
  });

  it("knows a control plane node's name always, a worker's with its machine", () => {
    expect(plan(null, { ...prior, vm_id: unknown }).planned?.node_name).toBe("demo-cp-a");
    expect(plan(null, { ...worker, vm_id: "i-1" }).planned?.node_name).toMatch(/^demo-w-a-0-[0-9a-f]{5}$/);
    expect(isUnknown(plan(null, { ...worker, vm_id: unknown }).planned?.node_name)).toBe(true);
  });
});

describe("validate", () => {
  const context = {} as Parameters<NonNullable<typeof honestNode.validate>>[1];
  const summaries = async (change: ObjectValue) =>
    (await honestNode.validate?.({ config: { ...prior, ...change } }, context))?.map((d) => d.summary);

  it.each<[string, ObjectValue, string[]]>([
    ["nothing wrong", { taints: ["a=b:NoSchedule", "a:NoExecute"], timeouts: { create: "1h" } }, []],
    ["an unknown role", { role: unknown }, []],
    ["another role", { role: "master" }, ["Invalid node role"]],
    ["a taint without effect", { taints: ["a=b"] }, ["Invalid taint"]],
    ["a timeout without unit", { timeouts: { create: "20" } }, ["Invalid timeout"]],
  ])("%s", async (_, change, expected) => {
    expect(await summaries(change)).toEqual(expected);
  });
});
