// Cloud errors: an exhausted address pool, an exceeded quota, no host for an anti-affinity group, an API restart. In each case the cloud's
// own message is shown, nothing is lost, and the next apply finishes.
import { afterAll, beforeAll, expect, it } from "vitest";
import { mostDown } from "../../support/fakes/kube/most-down.js";
import { type Inventory, inventory } from "../../support/openstack/inventory.js";
import { openStage, type Stage, words } from "./fixture.js";

const names = ["demo-cp-a", "demo-cp-b", "demo-cp-c"];
let s: Stage;
let before: Inventory;

beforeAll(async () => {
  s = await openStage();
  before = await inventory(s.member, s.admin);
  // a lab whose last run was cut off may have kept another end
  await pool("198.51.100.10");
}, 240_000);
afterAll(async () => {
  if (!s) return;
  await pool("198.51.100.10");
  await volumes(-1);
  await s.w.attempt(["destroy", "-no-color", "-auto-approve", "-input=false"]);
  await s.close();
}, 240_000);

/** The last address that the pool "scarce" gives; its first is .10. */
async function pool(end: string): Promise<void> {
  const [network] = await s.admin.list("network", "/networks?name=scarce", "networks");
  const [subnet] = await s.admin.list("network", `/subnets?network_id=${network?.id}`, "subnets");
  const allocation_pools = [{ start: "198.51.100.10", end }];
  await s.admin.send("PUT", "network", `/subnets/${subnet?.id}`, { subnet: { allocation_pools } });
}

/** How many volumes the project may have; -1: as many as it likes. */
const volumes = (most: number): Promise<unknown> =>
  s.admin.send("PUT", "volumev3", `/os-quota-sets/${s.member.projectId}`, { quota_set: { volumes: most } });

it("reports an exhausted pool and an exceeded quota, and keeps what was created", async () => {
  // one address, for the router and the floating IP; volumes for two of three control planes
  await volumes(2);
  s.want({ externalNetwork: "scarce", wait: "30s" });
  const said = words(await s.w.apply([], { expectFail: true }));
  expect(said).toMatch(/No more IP addresses available on network/);
  expect(said).toMatch(/Maximum number of volumes allowed \(2\) exceeded/);
  const made = (await s.member.list("volumev3", "/volumes", "volumes")).map(({ id }) => id);
  expect(made).toHaveLength(2);
  const known = (await s.w.resources()).filter(({ type }) => type === "openstack_blockstorage_volume_v3");
  expect(known.map(({ values }) => values.id).sort()).toEqual([...made].sort());
});

it("reports the machine that a full anti-affinity group cannot place, and keeps the others", async () => {
  await pool("198.51.100.20");
  await volumes(-1);
  // three control planes on two hosts
  s.want({ externalNetwork: "scarce", zones: ["a", "b"], wait: "30s" });
  // a and c want the same host. Were c first, the next apply would ask for it again while c is still leaving for its own zone.
  const first = Object.keys((await s.plan()).changes).find((address) => /^openstack_compute_instance_v2\..*cp_a/.test(address));
  if (first) await s.w.apply([`-target=${first}`]);
  const said = words(await s.w.apply([], { expectFail: true }));
  const waited = /Error waiting for instance \(([0-9a-f-]{36})\) to become ready: unexpected state 'ERROR', wanted target 'ACTIVE'/;
  const id = waited.exec(said)?.[1];
  expect(id, said).toBeDefined();
  // the vendor's provider leaves the reason out; docs/clouds/openstack.md tells how to ask for it
  const { server } = await s.member.get<{ server: { fault?: { message: string } } }>("compute", `/servers/${id}`);
  // the second: the scheduler had not heard of a yet, and the host itself found that the group is full
  expect(server.fault?.message).toMatch(/^(No valid host was found|Exceeded maximum number of retries)/);
  const active = (await s.servers()).filter(({ status }) => status === "ACTIVE").map(({ id }) => id);
  expect(active).toHaveLength(2);
});

it("finishes with the next apply once the cloud has capacity", async () => {
  s.want({ externalNetwork: "scarce" });
  await s.w.apply();
  await s.w.expectEmptyPlan();
  expect((await s.servers()).map(({ name }) => name).sort()).toEqual(names);
  expect(await s.member.list("network", "/floatingips", "floatingips")).toHaveLength(1);
});

it("survives APIs that restart while a control plane node is replaced", async () => {
  const machine = await s.address("openstack_compute_instance_v2", "cp_a");
  const others = (await s.servers()).filter(({ name }) => name !== "demo-cp-a").map(({ id }) => id);
  const volume = await s.id("openstack_blockstorage_volume_v3", "cp_a");
  const running = s.w.attempt(["apply", "-no-color", "-auto-approve", "-input=false", `-replace=${machine}`]);
  // in the middle: the old one is out of service, its successor not made yet
  await expect.poll(() => s.agents.cluster.machines.events, { interval: 100, timeout: 180_000 }).toContain("retire demo-cp-a");
  await s.lab.stop("nova-api", "cinder-api");
  await new Promise((wake) => setTimeout(wake, 3_000));
  await s.lab.start("nova-api", "cinder-api");
  const ran = await running;
  if (ran.code !== 0) expect(words(ran)).toMatch(/connection refused|EOF|reset by peer|503/);
  await s.toTheEnd();
  await s.w.expectEmptyPlan();
  expect(await s.id("openstack_blockstorage_volume_v3", "cp_a")).toBe(volume);
  const after = await s.servers();
  expect(others.every((id) => after.some((one) => one.id === id))).toBe(true);
  expect(after.map(({ name }) => name).sort()).toEqual(names);
  // none, when the old one could not be taken away before the APIs were
  expect(mostDown(s.agents.cluster.machines)).toBeLessThanOrEqual(1);
});

it("is destroyed and leaves nothing", async () => {
  await s.w.destroy();
  expect(await inventory(s.member, s.admin)).toEqual(before);
  expect(before).toEqual({});
});
