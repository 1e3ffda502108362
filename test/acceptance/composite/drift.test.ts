// Blocks that somebody else changed, took away or, on the local cloud, stopped: a line of `blocks` each, and what is listed is
// what the vendor is then asked to do. Beside it what a group cannot have on its cloud, and tags that reach every block.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type ManagedHcloud, managedHcloud } from "../../support/fixtures/managed-hcloud.js";
import { blocks, type Managed, managed } from "./fixture.js";

let m: ManagedHcloud;
beforeAll(async () => {
  m = await managedHcloud();
  await m.w.apply();
});
afterAll(() => m.close());

const listed = async (): Promise<readonly string[]> => [...blocks((await m.w.plan()).json)].sort();
const keyOf = (type: string, part = "") => {
  const found = [...m.world.objects].find(([, one]) => one.type === type && String(one.object.name ?? "").includes(part));
  if (!found) throw new Error(`no ${type}`);
  return { key: found[0], object: found[1].object };
};
/** Applies; "update hcloud_network" of every change that the vendor saw. */
async function repair(): Promise<readonly string[]> {
  m.events.length = 0;
  const { stdout } = await m.w.apply();
  expect(stdout).not.toContain("Code: apply-differs-from-plan");
  await m.w.expectEmptyPlan();
  return [...m.events];
}

describe("a block that somebody else", () => {
  it("changed is updated", async () => {
    const { key } = keyOf("hcloud_network");
    m.world.drift(key, { labels: { somebody: "else" } });
    expect(await listed()).toEqual(["update network"]);
    expect(await repair()).toEqual(["update hcloud_network"]);
    expect(keyOf("hcloud_network").object.labels).not.toHaveProperty("somebody");
  });

  it("made of another image is replaced, the new one first", async () => {
    const { key } = keyOf("hcloud_server", "web");
    m.world.drift(key, { image: "somebody-elses" });
    const lines = await listed();
    expect(lines).toContain("replace group/web/fsn1/0/machine");
    const done = await repair();
    expect(done.indexOf("create hcloud_server")).toBeGreaterThan(-1);
    expect(done.indexOf("delete hcloud_server")).toBeGreaterThan(done.indexOf("create hcloud_server"));
  });

  it("deleted is recreated, and only that", async () => {
    m.world.vanish(keyOf("hcloud_load_balancer_target").key);
    expect(await listed()).toEqual(["create endpoint/balancer-target"]);
    expect(await repair()).toEqual(["create hcloud_load_balancer_target"]);
  });

  it("stopped does not show where the vendor's resource takes no wish for it", async () => {
    const { key, object } = keyOf("hcloud_server", "web");
    m.world.drift(key, { status: "off" });
    expect(await listed()).toEqual([]);
    m.world.drift(key, { status: object.status ?? null });
  });
});

it("tags reach every block that takes labels, in place", async () => {
  m.want({ tags: { team: "payments" } });
  const lines = await listed();
  expect(lines.filter((line) => /^(create|replace|delete) /.test(line))).toEqual([]);
  const done = await repair();
  expect(done.length).toBeGreaterThan(3);
  const labelled = [...m.world.objects.values()].filter(({ object }) => object.labels !== null && object.labels !== undefined);
  expect(labelled.length).toBeGreaterThan(4);
  for (const { type, object } of labelled) expect(object.labels, type).toMatchObject({ team: "payments" });
});

it.each([
  ["capacity_type", { capacity_type: "SPOT" }, /the cloud "hcloud" does not support this capacity type .* use ON_DEMAND/],
  ["disk_size", { disk_size: 40 }, /the cloud "hcloud" does not support choosing the root disk size .* choose a larger type/],
  ["extra_disks", { extra_disks: { data: { size_gib: 10 } } }, /the cloud "hcloud" does not support this setting .* Hetzner's CSI driver/],
])("a group's %s that the cloud does not support fails the plan", async (_, group, words) => {
  m.want({ tags: { team: "payments" } }, group);
  const { exitCode, text } = await m.w.plan([], { expectFail: true });
  expect(exitCode).toBe(1);
  expect(text.replace(/[\s│]+/g, " ")).toMatch(words);
});

describe("a machine of the local cloud that somebody else stopped", () => {
  let local: Managed;
  const wanted = { groups: { workers: { scaling_config: { desired_size: 2 } } } };
  beforeAll(async () => {
    local = await managed();
    await local.w.init();
    local.want(wanted);
    await local.w.apply();
  });
  afterAll(() => local.close());
  const idOf = (name: string): string => {
    const found = [...local.cloud.cluster.machines.living].find(([, machine]) => machine.name === name);
    if (!found) throw new Error(`no ${name} runs`);
    return found[0];
  };

  it.each([
    ["a worker", "demo-workers-a-1", "group/workers/a/1/machine"],
    ["the only control plane, and with it the API", "demo-cp-a", "cp/a/machine"],
  ])("is started again: %s", async (_, name, block) => {
    const id = idOf(name);
    const before = local.machines();
    local.cloud.turnOff(id);
    const { json } = await local.w.plan();
    expect(blocks(json)).toEqual([`update ${block}`]);
    const { stdout } = await local.w.apply();
    expect(stdout).not.toContain("Code: apply-differs-from-plan");
    expect(idOf(name)).toBe(id);
    expect(local.machines()).toEqual(before);
    await local.w.expectEmptyPlan();
  });
});
