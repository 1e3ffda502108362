// What a plan lists is what its apply does: `blocks` and `steps` against what the machines of the fake have seen, and the
// events that the cluster keeps of it.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { PlanJson } from "../../support/programs/terraform.js";
import { type Managed, managed, type Wanted } from "./fixture.js";

interface Told {
  readonly blocks: readonly { readonly name: string; readonly action: string }[];
  readonly steps: readonly string[];
}
/** Of every managed resource that changes. */
const toldBy = ({ resource_changes = [] }: PlanJson): readonly Told[] =>
  resource_changes
    .filter(({ type, change }) => /^honest_(cluster|node_group)$/.test(type) && change.actions.join() !== "no-op")
    .map(({ change }) => change.after as unknown as Told);

describe("what a plan lists", () => {
  let m: Managed;
  beforeAll(async () => {
    m = await managed();
    await m.w.init();
  });
  afterAll(() => m.close());

  const living = () => [...m.cloud.cluster.machines.living.values()];
  const ids = (part: string) =>
    living()
      .filter(({ name }) => name.includes(part))
      .map(({ id }) => id);
  const eventsSince = (mark: number) => m.cloud.cluster.machines.events.slice(mark).map((event) => event.replace(/-[0-9a-f]{5}$/, ""));
  const reasonsOf = (name: string) =>
    m.cloud.cluster.store
      .list("api/v1/events")
      .filter(({ involvedObject }) => String((involvedObject as { name: string }).name).startsWith(name))
      .map(({ reason }) => String(reason));

  /** Plans and applies; what was told, and what the machines have seen. */
  async function go(wanted: Wanted) {
    m.want(wanted);
    const { json } = await m.w.plan();
    const told = toldBy(json);
    const mark = m.cloud.cluster.machines.events.length;
    const before = new Set(living().map(({ id }) => id));
    const { stdout } = await m.w.apply();
    expect(stdout).not.toContain("Code: apply-differs-from-plan");
    const blocks = told.flatMap((one) => one.blocks);
    const machines = (...actions: readonly string[]) =>
      blocks.filter(({ name, action }) => name.endsWith("/machine") && actions.includes(action)).length;
    const after = living().map(({ id }) => id);
    // an account of its own: what is there now and was not, and the other way round
    expect(after.filter((id) => !before.has(id))).toHaveLength(machines("create", "replace"));
    expect([...before].filter((id) => !after.includes(id))).toHaveLength(machines("delete", "replace"));
    return { blocks, steps: told.flatMap((one) => one.steps), seen: eventsSince(mark) };
  }

  const group = (more: object = {}, size = 2) => ({ workers: { scaling_config: { desired_size: size }, ...more } });

  it("is made, and the cluster keeps an event of each step", async () => {
    const { steps } = await go({ groups: group() });
    expect(steps).toEqual(["demo-cp-a: new control plane node", "demo-workers-a-0: new worker", "demo-workers-a-1: new worker"]);
    expect(reasonsOf("demo-cp-a")).toEqual(expect.arrayContaining(["MachineMade", "Joined"]));
    expect(reasonsOf("demo-workers-a-0")).toEqual(["Joined"]);
    expect(reasonsOf("honest-paas")).toEqual(expect.arrayContaining(["HandedOver", "MachineMade"]));
  });

  it("is changed in place without a machine being touched", async () => {
    const { blocks, steps, seen } = await go({ groups: group({ labels: { tier: "web" } }) });
    expect(blocks.filter(({ action }) => action !== "no-op").map(({ name }) => name.split("/").at(-1))).not.toContain("machine");
    expect(steps).toEqual([
      "demo-workers-a-0: labels, taints or addresses changed in place",
      "demo-workers-a-1: labels, taints or addresses changed in place",
    ]);
    expect(seen.filter((event) => /^(start|stop) /.test(event))).toEqual([]);
    expect(reasonsOf("demo-workers-a-0")).toEqual(["Joined", "Changed"]);
  });

  it("is replaced by surge, one at a time, each by one that is there first", async () => {
    const { steps, seen } = await go({ groups: group({ instance_types: ["local.cpu1.mem1024"] }) });
    const replaced = "replaced, drained after its replacement is Ready (at most 10m)";
    expect(steps).toEqual([`demo-workers-a-0: ${replaced}`, `demo-workers-a-1: ${replaced}`]);
    expect(seen.filter((event) => /^(start|register|stop) /.test(event))).toEqual(
      ["demo-workers-a-0", "demo-workers-a-1"].flatMap((name) => [`start ${name}`, `register ${name}`, `stop ${name}`]),
    );
    expect(reasonsOf("demo-workers-a-0")).toEqual(expect.arrayContaining(["Drained"]));
  });

  it("is replaced as many at a time as max_surge says", async () => {
    await go({ groups: group({ instance_types: ["local.cpu1.mem1024"], update_config: { max_surge: 2 } }, 4) });
    const { seen } = await go({ groups: group({ update_config: { max_surge: 2 } }, 4) });
    let now = 4;
    let most = 4;
    for (const event of seen) {
      if (event.startsWith("start ")) now += 1;
      if (event.startsWith("stop ")) now -= 1;
      most = Math.max(most, now);
      expect(now, seen.join("\n")).toBeGreaterThanOrEqual(4);
    }
    expect(most, seen.join("\n")).toBe(6);
  });

  it("of a control plane keeps the disk of its etcd", async () => {
    const disks = () => [...m.cloud.objects].filter(([, type]) => type === "honest_local_disk").map(([id]) => id);
    const before = disks();
    const { steps } = await go({ cluster: { control_plane: { instance_type: "local.cpu1.mem1024" } }, groups: group({}, 4) });
    expect(steps).toEqual(["demo-cp-a: replaced, etcd disk kept; drained first (at most 10m)"]);
    expect(disks()).toEqual(before);
    expect(reasonsOf("demo-cp-a")).toEqual(expect.arrayContaining(["MachineReplaced", "MachineRemoved"]));
  });
  const cluster = { control_plane: { instance_type: "local.cpu1.mem1024" } };

  it("goes when the group is smaller", async () => {
    const { steps, seen } = await go({ cluster, groups: group() });
    expect(steps.map((line) => line.replace(/-[0-9a-f]{5}:/, ":"))).toEqual([
      "demo-workers-a-2: drained, then deleted",
      "demo-workers-a-3: drained, then deleted",
    ]);
    expect(seen.filter((event) => event.startsWith("stop ")).sort()).toEqual(["stop demo-workers-a-2", "stop demo-workers-a-3"]);
  });

  it("adds machines in a zone that is appended, and moves none", async () => {
    const before = living().map(({ id }) => id);
    const { steps } = await go({
      cluster: { control_plane: { ...cluster.control_plane, zones: ["a", "b"] } },
      groups: group({ zones: ["a", "b"] }, 3),
    });
    expect(steps).toEqual(["demo-workers-b-0: new worker"]);
    expect(living().map(({ id }) => id)).toEqual(expect.arrayContaining(before));
  });
  const zones: Wanted = {
    cluster: { control_plane: { ...cluster.control_plane, zones: ["a", "b"] } },
    groups: group({ zones: ["a", "b"] }, 3),
  };

  it("replaces a worker whose Node stays NotReady, and only that one, where the group asks for it", async () => {
    const [sick] = living().filter(({ name }) => name === "demo-workers-b-0");
    if (!sick) throw new Error("no worker in zone b");
    Object.assign(sick, { sick: true, sickForMs: 10 * 60_000 });
    m.want(zones);
    await m.w.expectEmptyPlan();
    const repaired = {
      ...zones,
      groups: group({ zones: ["a", "b"], node_repair_config: { enabled: true, min_repair_wait_time_mins: 5 } }, 3),
    };
    const others = ids("workers").filter((id) => id !== sick.id);
    m.want(repaired);
    expect((await m.w.plan()).text).toContain("Code: node-auto-repair");
    const { steps } = await go(repaired);
    expect(steps).toEqual([expect.stringMatching(/^demo-workers-b-0: replaced, drained after its replacement is Ready/)]);
    await m.w.expectEmptyPlan();
    expect(ids("workers")).not.toContain(sick.id);
    expect(ids("workers")).toEqual(expect.arrayContaining(others));
    expect(ids("workers")).toHaveLength(3);
  });
});
