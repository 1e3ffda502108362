// What goes wrong with managed resources: machines that do not come, a closed window, wrong input, a lost answer.
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { openTofu } from "../../support/programs/open-tofu.js";
import { type Managed, managed } from "./fixture.js";

const tofu = await openTofu();
let m: Managed;
afterEach(() => m.close());

const machines = () => m.machines();
const oneLine = (text: string): string => text.replace(/\s+/g, " ");
async function open(): Promise<void> {
  m = await managed();
  await m.w.init();
}

describe("a machine that never comes", () => {
  it("fails the group within its timeout, with everything kept; the next apply recreates it and leaves nothing behind", async () => {
    await open();
    m.want({});
    await m.w.apply();
    m.cloud.broken.add("demo-workers-a-0");
    m.want({ groups: { workers: { timeouts: { create: "6s" } } } });
    const failed = await m.w.apply([], { expectFail: true });
    expect(oneLine(failed.stderr)).toContain("terraform untaint");
    const [group] = (await m.w.resources()).filter(({ type }) => type === "honest_node_group");
    expect(group).toMatchObject({ tainted: true, values: { status: "FAILED" } });
    expect(machines()).toEqual(["demo-cp-a", "demo-workers-a-0"]);

    m.cloud.broken.clear();
    await m.w.apply();
    await m.w.expectEmptyPlan();
    expect(machines()).toEqual(["demo-cp-a", "demo-workers-a-0"]);
  });

  it("continues after untaint and keeps the created objects", async () => {
    await open();
    m.cloud.broken.add("demo-cp-a");
    m.want({ cluster: { timeouts: { create: "6s" } } });
    await m.w.apply([], { expectFail: true });
    const before = (await m.state("honest_cluster.this")).admin_access;
    m.cloud.broken.clear();
    // fix the machine, as an operator at its console would
    for (const [id, { name }] of m.cloud.cluster.machines.living) if (name === "demo-cp-a") m.cloud.cluster.stop(id);
    await m.w.run(["untaint", "-no-color", "honest_cluster.this"]);
    m.want({});
    await m.w.apply();
    await m.w.expectEmptyPlan();
    expect((await m.state("honest_cluster.this")).admin_access).toEqual(before);
  });

  it("leaves nothing when the failed cluster is destroyed", async () => {
    await open();
    m.cloud.broken.add("demo-cp-a");
    m.want({ cluster: { timeouts: { create: "6s" } } });
    await m.w.apply([], { expectFail: true });
    expect(machines()).toEqual(["demo-cp-a"]);
    await m.w.destroy();
    expect(machines()).toEqual([]);
    expect([...m.cloud.objects]).toEqual([]);
  });
});

it("an apply that failed when all was made is ended by the next one", async () => {
  await open();
  m.want({ groups: { workers: {} } });
  await m.w.apply();
  const machinesBefore = [...m.cloud.cluster.machines.living.keys()];
  const file = join(m.w.dir, "terraform.tfstate");
  writeFileSync(file, readFileSync(file, "utf8").replaceAll('"status": "ACTIVE"', '"status": "FAILED"'));
  await m.w.apply();
  for (const address of ["honest_cluster.this", "honest_node_group.workers"]) expect((await m.state(address)).status).toBe("ACTIVE");
  await m.w.expectEmptyPlan();
  expect([...m.cloud.cluster.machines.living.keys()]).toEqual(machinesBefore);
});

describe("a result that Terraform never stored", () => {
  const ids = () => [...m.cloud.cluster.machines.living.keys()].sort();
  const stateFile = () => join(m.w.dir, "terraform.tfstate");

  it("of a create: the next apply adopts the created objects without duplicates", async () => {
    await open();
    m.want({ groups: { workers: {} } });
    await m.w.apply();
    const before = ids();
    rmSync(stateFile());
    const again = await m.w.apply();
    expect(oneLine(again.stdout)).toContain("An earlier apply was interrupted");
    expect(ids()).toEqual(before);
    await m.w.expectEmptyPlan();
    await m.w.destroy();
    expect(ids()).toEqual([]);
    expect([...m.cloud.objects]).toEqual([]);
  });

  it("of an update: the same, and what the plan shows is what is still to be done", async () => {
    await open();
    m.want({ groups: { workers: {} } });
    await m.w.apply();
    await m.w.run(["refresh", "-no-color", "-input=false"]);
    const old = readFileSync(stateFile());
    m.want({ groups: { workers: { scaling_config: { desired_size: 3 } } } });
    await m.w.apply();
    const before = ids();
    writeFileSync(stateFile(), old);
    await m.w.apply();
    expect(ids()).toEqual(before);
    await m.w.expectEmptyPlan();
  });

  it("of a cluster that was destroyed from elsewhere since is none: the next apply bootstraps a new cluster", async () => {
    await open();
    m.want({});
    await m.w.apply();
    const notes = join(m.w.dir, ".terraform/honest-paas/default/local/demo/unsaved.json");
    const old = readFileSync(notes);
    await m.w.destroy();
    expect(existsSync(notes)).toBe(false);
    writeFileSync(notes, old);
    // the fake serves the authorities of its first cluster only: the second one's API is not believed
    m.want({ cluster: { timeouts: { create: "6s" } } });
    const { stdout } = await m.w.attempt(["apply", "-no-color", "-auto-approve", "-input=false"]);
    expect(stdout).not.toContain("An earlier apply was interrupted");
  });

  it("is not made up: the checkpoint of an apply that is in the state is deleted", async () => {
    await open();
    m.want({});
    await m.w.apply();
    const notes = join(m.w.dir, ".terraform/honest-paas/default/local/demo/unsaved.json");
    expect(statSync(notes).mode & 0o777).toBe(0o600);
    await m.w.expectEmptyPlan();
    expect(existsSync(notes)).toBe(false);
  });
});

const smaller = "local.cpu1.mem1024";
it.each([
  ["control plane nodes", "honest_cluster.this", "cp/a", { control_plane: { instance_type: smaller } }, {}],
  ["workers of a group", "honest_node_group.workers", "group/workers/a/0", {}, { instance_types: [smaller] }],
])(
  "lets %s wait while the window is closed: the apply says so, the next plan is empty, an open window goes on",
  async (_, address, member, cluster, workers) => {
    await open();
    const hour = (new Date().getUTCHours() + 12) % 24;
    const closed = { upgrade_policy: { maintenance_window: { hour, duration_hours: 1 } } };
    m.want({ cluster: closed, groups: { workers: {} } });
    await m.w.apply();
    const before = [...m.cloud.cluster.machines.living.keys()];
    m.want({ cluster: { ...closed, ...cluster }, groups: { workers } });
    const waited = await m.w.apply();
    expect(oneLine(waited.stdout)).toContain("Code: rollout-outside-window");
    expect(await m.state(address)).toMatchObject({ status: "PENDING", pending: [expect.stringContaining(member)] });
    const { exitCode, text } = await m.w.plan();
    expect(exitCode, text).toBe(0);
    expect(oneLine(text)).toContain("the maintenance window is closed");
    expect([...m.cloud.cluster.machines.living.keys()]).toEqual(before);

    m.want({ cluster, groups: { workers } });
    await m.w.apply();
    await m.w.expectEmptyPlan();
    expect(await m.state(address)).toMatchObject({ status: "ACTIVE", pending: [] });
    expect([...m.cloud.cluster.machines.living.keys()]).not.toEqual(before);
  },
);

describe("wrong input", () => {
  it.each([
    ["an unknown version", { version: "1.2.3" }, "version"],
    ["a cloud without machines", { iaas: { preview: {} } }, "honest_cluster does not support it"],
    ["a machine type of another cloud", { control_plane: { instance_type: "m5.large" } }, "control_plane.instance_type"],
    ["a number that no control plane has", { control_plane: { replicas: 2 } }, "allowed: 1, 3, 5"],
    ["a name that no cluster has", { name: "Demo" }, "name"],
    ["a limit that is no duration", { timeouts: { create: "soon" } }, "Code: invalid-timeout"],
  ])("%s is an error of validate", async (_, cluster, words) => {
    await open();
    m.want({ cluster });
    const { stdout, stderr } = await m.w.run(["validate", "-no-color"], { expectFail: true });
    expect(oneLine(stdout + stderr)).toContain(words);
  });

  it("a size that is only known after apply is an error of plan", async () => {
    await open();
    m.want({ groups: { workers: { scaling_config: { desired_size: "$" + "{terraform_data.size.output}" } } } });
    m.w.write({ "size.tf.json": { resource: { terraform_data: { size: { input: 2 } } } } });
    const { exitCode, text } = await m.w.plan([], { expectFail: true });
    expect(exitCode).toBe(1);
    expect(oneLine(text)).toContain("scaling_config.desired_size is known only after apply, but the plan needs it");
  });
});

it.skipIf(tofu.missing)(`works the same under OpenTofu${tofu.missing ? ` (skipped: ${tofu.missing})` : ""}`, async () => {
  m = await managed({ engine: "tofu", program: tofu.path });
  await m.w.init();
  m.want({ groups: { workers: {} } });
  await m.w.apply();
  await m.w.expectEmptyPlan();
  m.want({ groups: { workers: { scaling_config: { desired_size: 2 } } } });
  await m.w.apply();
  await m.w.expectEmptyPlan();
  await m.w.destroy();
  expect(machines()).toEqual([]);
});
