// The lifecycle of a managed cluster with three control plane nodes on a real OpenStack API, from the first apply to the last destroy. Each
// plan is compared with what its apply did, according to the log and the cloud. The steps build on each other, in order.

import { afterAll, beforeAll, expect, it } from "vitest";
import { eventually } from "../../support/clusters/demo-project.js";
import { mostDown } from "../../support/fakes/kube/most-down.js";
import { inventory, type Inventory as Left } from "../../support/openstack/inventory.js";
import type { Planned } from "../../support/programs/managed-folder.js";
import { type ManagedStage, managedStage, type Wanted } from "./managed-fixture.js";

let s: ManagedStage;
let before: Left;

beforeAll(async () => {
  s = await managedStage();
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
/** What the groups have come to be. */
const web = { zones: ["a", "b", "c"], instance_types: ["m1.medium"], scaling_config: { desired_size: 3 } };
const batch = { zones: ["c"], labels: { tier: "batch" }, taint: [{ key: "batch", effect: "NO_SCHEDULE" }] };
const machines = ({ blocks }: Planned): readonly string[] => blocks.filter((line) => line.endsWith("/machine"));
const idsOf = async (): Promise<Readonly<Record<string, string>>> =>
  Object.fromEntries((await s.servers()).map(({ id, name }) => [String(name), id]));

it("is created with two node groups by one apply, and the second plan is empty", async () => {
  const planned = await go({ groups: { web: {}, batch: { zones: ["c"] } } });
  expect(planned.blocks.every((line) => line.startsWith("create "))).toBe(true);
  expect(machines(planned)).toEqual([
    ...["cp/a", "cp/b", "cp/c", "group/batch/c/0", "group/web/a/0"].map((name) => `create ${name}/machine`),
  ]);
  expect(Object.keys(await idsOf()).sort()).toEqual(["demo-batch-c-0", "demo-cp-a", "demo-cp-b", "demo-cp-c", "demo-web-a-0"]);
  expect(await s.state("honest_cluster.this")).toMatchObject({ status: "ACTIVE", pending: [] });
});

it("starts a server that was stopped outside Terraform", async () => {
  const first = await idsOf();
  const id = first["demo-web-a-0"];
  await s.member.send("POST", "compute", `/servers/${id}/action`, { "os-stop": null });
  await eventually("it is off", 30, async () => (await s.servers()).find((one) => one.id === id && one.status === "SHUTOFF"));
  expect((await go({ groups: { web: {}, batch: { zones: ["c"] } } })).blocks).toEqual(["update group/web/a/0/machine"]);
  expect((await s.servers()).map(({ status }) => status)).toEqual(Array(5).fill("ACTIVE"));
  expect(await idsOf()).toEqual(first);
});

it("scales one group, labels and taints the other: nothing else is touched", async () => {
  const first = await idsOf();
  const planned = await go({ groups: { web: { scaling_config: { desired_size: 2 } }, batch } });
  expect(machines(planned)).toEqual(["create group/web/b/0/machine"]);
  expect(planned.blocks).toContain("update group/batch/c/0/node");
  expect(await idsOf()).toMatchObject(first);
});

it("recreates a server that was deleted outside Terraform, and rolls out a new instance type and a zone by surge", async () => {
  const first = await idsOf();
  await s.member.send("DELETE", "compute", `/servers/${first["demo-batch-c-0"]}`);
  await eventually("it is gone", 30, async () => ((await s.servers()).some(({ id }) => id === first["demo-batch-c-0"]) ? undefined : true));
  s.agents.cluster.machines.events.length = 0;
  const planned = await go({ groups: { web, batch } });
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
  const last = await idsOf();
  for (const name of ["demo-cp-a", "demo-cp-b", "demo-cp-c"]) expect(last[name]).toBe(first[name]);
  expect(mostDown(s.agents.cluster.machines)).toBe(0);
});

it("moves to the next version: control plane nodes one after another on their addresses and disks, then workers", async () => {
  const first = await idsOf();
  const disks = await attached();
  const held = s.agents.cluster.machines;
  held.events.length = 0;
  const planned = await go({ cluster: { version: "1.37.2" }, groups: { web, batch } });
  const names = ["cp/a", "cp/b", "cp/c", "group/batch/c/0", "group/web/a/0", "group/web/b/0", "group/web/c/0"];
  expect(machines(planned)).toEqual(names.map((name) => `replace ${name}/machine`));
  for (const zone of ["a", "b", "c"])
    expect(planned.steps).toContain(`demo-cp-${zone}: replaced, etcd disk kept; drained first (at most 10m)`);

  const stopped = held.events.filter((event) => event.startsWith("stop ")).map((event) => event.replace(/^stop (demo-\w+-\w).*/, "$1"));
  expect(stopped.slice(0, 3)).toEqual(["demo-cp-a", "demo-cp-b", "demo-cp-c"]);
  expect(stopped.slice(3).sort()).toEqual(["demo-batch-c", "demo-web-a", "demo-web-b", "demo-web-c"]);
  expect(mostDown(held)).toBe(1);
  const last = await idsOf();
  expect(Object.keys(last).sort()).toEqual(Object.keys(first).sort());
  expect(Object.values(last).filter((id) => Object.values(first).includes(id))).toEqual([]);
  expect(await attached()).toEqual(disks);
  expect([...held.living.values()].map(({ version }) => version)).toEqual(names.map(() => "1.37.2"));
  const { versions } = await s.state("honest_cluster.this");
  expect(versions).toEqual({ "demo-cp-a": "1.37.2", "demo-cp-b": "1.37.2", "demo-cp-c": "1.37.2" });
});

it("is destroyed and leaves nothing in any API", async () => {
  const destroyed = await s.engine(["destroy", "-input=false", "-auto-approve"]);
  expect(destroyed.code, destroyed.stdout + destroyed.stderr).toBe(0);
  expect(await inventory(s.member, s.admin)).toEqual(before);
  expect(before).toEqual({});
});

/** Names of the servers by the volume that each has. */
async function attached(): Promise<Readonly<Record<string, string | undefined>>> {
  const names = new Map((await s.servers()).map(({ id, name }) => [id, name]));
  const volumes = await s.member.list("volumev3", "/volumes/detail", "volumes");
  return Object.fromEntries(
    volumes.map(({ id, attachments }) => {
      const [one] = attachments as readonly { readonly server_id: string }[];
      return [id, names.get(one?.server_id ?? "")];
    }),
  );
}
