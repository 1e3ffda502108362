// Untracked objects: plans report them and applies leave them alone. Uses real Terraform and processes.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { objects } from "../../support/chaos/configuration.js";
import type { Stage } from "../../support/chaos/life.js";
import { oneStage, words } from "../../support/chaos/one-stage.js";
import { workersIn } from "../../support/chaos/processes.js";
import type { CloudObject } from "../../support/chaos/slow-cloud.js";
import type { Ran } from "../../support/chaos/terraform-process.js";

const open = oneStage();
let stage: Stage;

const machine = "openstack_compute_instance_v2";
const group = "openstack_compute_servergroup_v2";
const disk = "openstack_blockstorage_volume_v3";
const balancer = "openstack_lb_loadbalancer_v2";
/** What the fake of the vendor's data sources looks at for each of its answers. */
const besides = [`GET ${machine}`, "GET openstack_lb_monitor_v2"];
const apply = (): Promise<Ran> => stage.terraform(["apply", "-no-color", "-auto-approve", "-input=false"]);
const plan = (env: Readonly<Record<string, string>> = {}): Promise<Ran> =>
  stage.terraform(["plan", "-no-color", "-input=false", "-detailed-exitcode"], undefined, env);
const theOne = (type: string, name: string): CloudObject => {
  const found = [...stage.cloud.objects.values()].find((one) => one.type === type && one.values.name === name);
  return found ?? expect.fail(`no ${type} ${name}`);
};
const add = (type: string, values: object): string => {
  const id = `00000000-0000-4000-8000-00000000000${stage.cloud.objects.size % 10}`;
  stage.cloud.objects.set(id, { id, type, values: { ...values }, listedAt: 0, readyAt: 0 });
  return id;
};

it("reports untracked objects of a running cluster with one lookup per billable object, and leaves them alone", {
  timeout: 400_000,
}, async () => {
  stage = await open();
  stage.want("create");
  expect((await apply()).code).toBe(0);
  const before = stage.cloud.looks.length;
  const empty = await plan();
  expect([empty.code, words(empty)]).toEqual([0, expect.not.stringMatching(/Code: (untracked-objects|possible-orphans)/)]);
  const looks = stage.cloud.looks.slice(before);
  // each object once, and besides by name what costs money: the volume and the balancer
  expect(looks.filter((line) => line.includes("/"))).toHaveLength(objects.create);
  const lists = looks.filter((line) => !line.includes("/") && !besides.includes(line)).sort();
  expect(lists).toEqual([`GET ${disk}`, `GET ${balancer}`]);

  // its own objects go before the new ones come
  await stage.terraform(["taint", "honest_cluster.this"]);
  const tainted = await plan({ HONEST_PAAS_REPLACE_CLUSTER: "demo" });
  expect([tainted.code, words(tainted)]).toEqual([2, expect.not.stringContaining("Objects with these names already exist")]);
  await stage.terraform(["untaint", "honest_cluster.this"]);

  const second = add(machine, { name: "somebody", scheduler_hints: [{ group: theOne(group, "demo-web").id }] });
  add(disk, theOne(disk, "demo-cp-a-etcd").values);
  const told = await plan();
  expect(told.code, told.text).toBe(0);
  expect(words(told)).toContain("Warning: Untracked objects found: demo-web");
  expect(words(told)).toContain(`shared/server-group/web: ${machine}, ${second}`);
  expect(words(told)).toContain(`${disk} "demo-cp-a-etcd", several matches, IDs not reported`);
  expect((await apply()).code).toBe(0);
  expect(stage.cloud.objects.size).toBe(objects.create + 2);
});

it("reports the objects of an interrupted create at plan: as ours with a checkpoint, as untracked without", {
  timeout: 400_000,
}, async () => {
  stage = await open();
  stage.want("create");
  stage.cloud.onChange = (count) => {
    if (count !== 12) return;
    for (const { pid } of workersIn(stage.dir)) process.kill(pid, "SIGKILL");
  };
  expect((await apply()).code).not.toBe(0);
  stage.cloud.onChange = () => undefined;
  await stage.cloud.idle();
  expect(stage.known()).toEqual([]);
  const left = stage.cloud.objects.size;
  const network = theOne("openstack_networking_network_v2", "demo").id;
  const line = `openstack_networking_network_v2 "demo", ${network}`;

  const ours = words(await plan());
  expect(ours).toContain("Warning: An interrupted apply already created some objects");
  expect(ours).toContain(line);
  expect(ours).not.toContain("Objects with these names already exist");

  rmSync(join(stage.dir, ".terraform/honest-paas"), { recursive: true });
  const theirs = words(await plan());
  expect(theirs).toContain("Warning: Objects with these names already exist");
  expect(theirs).toContain(line);
  expect(theirs).not.toContain("An interrupted apply");
  expect(words(await apply())).toContain("Code: name-conflict");
  expect(stage.cloud.objects.has(network)).toBe(true);
  expect(stage.cloud.objects.size).toBeGreaterThanOrEqual(left);
});
