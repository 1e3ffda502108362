// A managed cluster on a real OpenStack API through the real provider: each apply does what its plan listed, and each object is found by
// its lookup. The steps build on each other. test/e2e/openstack repairs and upgrades three control plane nodes.
import { afterAll, beforeAll, expect, it } from "vitest";
import { openstack } from "../../../provider/clouds/openstack/lookups.js";
import type { Inventory } from "../../../provider/composite/instance.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { launchVendor } from "../../../provider/terraform/shim/launch.js";
import type { Vendor } from "../../../provider/terraform/shim/vendor.js";
import { eventually } from "../../support/clusters/demo-project.js";
import { mostDown } from "../../support/fakes/kube/most-down.js";
import { inventory, type Inventory as Left } from "../../support/openstack/inventory.js";
import type { Planned } from "../../support/programs/managed-folder.js";
import { type ManagedStage, managedStage, type Wanted } from "./managed-fixture.js";

const rule = "openstack_networking_secgroup_rule_v2";
const small: Wanted = { controlPlane: { replicas: 1, zones: ["a"] }, groups: { web: {}, batch: { zones: ["c"] } } };
let s: ManagedStage;
let before: Left;

beforeAll(async () => {
  s = await managedStage({ first: small });
  before = await inventory(s.member, s.admin);
}, 240_000);
afterAll(() => s?.close(), 240_000);

/** Plans, applies, plans again: the apply did what the plan listed, and nothing is left to do. */
async function go(wanted: Wanted): Promise<Planned> {
  s.want(wanted);
  const planned = await s.plan();
  expect(planned.code, planned.text).toBe(2);
  const { done, text } = await s.apply();
  expect(done).toEqual(planned.blocks);
  expect(text).not.toContain("Apply differed from the plan");
  const again = await s.plan();
  expect(again.code, again.text).toBe(0);
  return planned;
}
const machines = ({ blocks }: Planned): readonly string[] => blocks.filter((line) => line.endsWith("/machine"));
const idsOf = async (): Promise<Readonly<Record<string, string>>> =>
  Object.fromEntries((await s.servers()).map(({ id, name }) => [String(name), id]));

it("is created with two node groups by one apply", async () => {
  const planned = await go(small);
  expect(planned.blocks.every((line) => line.startsWith("create "))).toBe(true);
  expect(machines(planned)).toEqual(["cp/a", "group/batch/c/0", "group/web/a/0"].map((name) => `create ${name}/machine`));
  expect((await s.servers()).map(({ name }) => name).sort()).toEqual(["demo-batch-c-0", "demo-cp-a", "demo-web-a-0"]);
  expect(await s.state("honest_cluster.this")).toMatchObject({ status: "ACTIVE", pending: [] });
});

it("finds each of its objects again by what the mapping says of it", async () => {
  const env = { ...process.env, ...s.lab.environment };
  const vendor = await launchVendor({ program: s.program, name: "openstack", log: () => undefined, env });
  try {
    expect(await vendor.configure({})).toEqual([]);
    const resources = ["honest_cluster.this", "honest_node_group.web", "honest_node_group.batch"];
    const inventories = await Promise.all(resources.map(async (address) => (await s.state(address)).inventory as string));
    const objects = inventories.flatMap((text) => Object.entries((JSON.parse(text) as { objects: Inventory }).objects));
    const ours = objects.flatMap(([name, { current }]) => (current?.type.startsWith("openstack_") ? [{ name, ...current }] : []));
    expect(new Set(ours.map(({ type }) => type)).size).toBeGreaterThan(15);
    for (const { name, type, attributes } of ours) {
      const found = openstack.lookups(type, attributes)?.lookup;
      if (type === rule) expect(found?.refusedFor?.(await second(vendor, attributes)), name).toBe(attributes.id);
      else expect(await found?.find(vendor, attributes), name).toEqual({ kind: "ids", ids: [attributes.id] });
    }
  } finally {
    await vendor.close();
  }
});

/** What Neutron says to a second rule of the same content. */
async function second(vendor: Vendor, { id, ...config }: ObjectValue) {
  const planned = { ...config, id: null };
  const answer = await vendor.apply(rule, { config: planned, prior: null, planned, private: new Uint8Array() });
  return answer.diagnostics;
}

it("detects invalid credentials, or those of another account, at plan, and keeps its state", async () => {
  const wrong = await s.plan({ OS_PASSWORD: "wrong" });
  expect(wrong.code).toBe(1);
  expect(wrong.text).toContain("Cloud credentials rejected or cloud unreachable");
  const other = await s.plan({ OS_USERNAME: "admin", OS_PROJECT_NAME: "admin" });
  expect(other.code).toBe(1);
  expect(other.text).toContain("The credentials belong to another account");
  expect(other.text).toContain(`the cluster was created in ${s.member.projectId}`);
  expect((await s.plan()).code).toBe(0);
});

const tainted = { zones: ["c"], labels: { tier: "batch" }, taint: [{ key: "batch", effect: "NO_SCHEDULE" }] };

it("scales one group, labels and taints the other: nothing else is touched", async () => {
  const first = await idsOf();
  const planned = await go({ ...small, groups: { web: { scaling_config: { desired_size: 2 } }, batch: tainted } });
  expect(machines(planned)).toEqual(["create group/web/b/0/machine"]);
  expect(planned.blocks).toContain("update group/batch/c/0/node");
  expect(await idsOf()).toMatchObject(first);
});

it("recreates a server that was deleted outside Terraform, and rolls out a new instance type and a zone by surge", async () => {
  const first = await idsOf();
  await s.member.send("DELETE", "compute", `/servers/${first["demo-batch-c-0"]}`);
  await eventually("it is gone", 30, async () => ((await s.servers()).some(({ id }) => id === first["demo-batch-c-0"]) ? undefined : true));
  s.agents.cluster.machines.events.length = 0;
  const web = { zones: ["a", "b", "c"], instance_types: ["m1.medium"], scaling_config: { desired_size: 3 } };
  const planned = await go({ ...small, groups: { web, batch: tainted } });
  expect(machines(planned)).toEqual([
    "create group/batch/c/0/machine",
    "create group/web/c/0/machine",
    "replace group/web/a/0/machine",
    "replace group/web/b/0/machine",
  ]);
  expect(planned.steps).toContain("demo-web-a-0: replaced, drained after its replacement is Ready (at most 10m)");
  const { events } = s.agents.cluster.machines;
  const workers = events.filter((event) => /^(register|stop) demo-web-a-0/.test(event)).map((event) => event.split(" ")[0]);
  expect(workers).toEqual(["register", "stop"]);
  expect((await idsOf())["demo-cp-a"]).toBe(first["demo-cp-a"]);
  expect(mostDown(s.agents.cluster.machines)).toBe(0);
});

it("is destroyed and leaves nothing in any API", async () => {
  const destroyed = await s.engine(["destroy", "-input=false", "-auto-approve"]);
  expect(destroyed.code, destroyed.stdout + destroyed.stderr).toBe(0);
  expect(await inventory(s.member, s.admin)).toEqual(before);
  expect(before).toEqual({});
});
