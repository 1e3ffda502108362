// A handover from constructs to honest_cluster and back on a real OpenStack API, following docs/guides/handover.md. The OpenStack
// provider's private state moves with the objects, and both interfaces can change them afterwards. The handover itself touches no object.
// The steps build on each other, in order.
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addressOf, type StateFile } from "../../../provider/composite/handover/state-file.js";
import { inventory, type Inventory as Left } from "../../support/openstack/inventory.js";
import { objectsOf } from "../../support/openstack/objects.js";
import { type Folder, passphrase, programFolder, tool } from "./handover-folder.js";
import { type ManagedStage, managedStage, required } from "./managed-fixture.js";

let s: ManagedStage;
let before: Left;
let first: Folder;
let second: Folder;
/** Of the vendor's provider, as constructs had it at first. */
let held: Readonly<Record<string, string | undefined>>;

beforeAll(async () => {
  s = await managedStage();
  first = programFolder(s);
  second = programFolder(s);
  before = await inventory(s.member, s.admin);
}, 240_000);
afterAll(async () => {
  await s?.close();
  for (const folder of [first, second]) folder?.close();
}, 240_000);

const apply = ["apply", "-input=false", "-auto-approve"];
/** Kind and id of every single object, the cloud's own for ours too. */
const objects = async (): Promise<readonly string[]> => (await objectsOf(s.member, s.admin)).map(({ label }) => label).sort();
const changes = (): number => s.agents.cluster.requests.filter((request) => !request.startsWith("GET")).length;

/** What the vendor's provider keeps for itself of each object, by address. */
async function vendorsOwn(folder: Folder): Promise<Readonly<Record<string, string | undefined>>> {
  const { resources } = JSON.parse((await folder.terraform("state", "pull")).stdout) as StateFile;
  const vendors = resources.filter(({ mode, type }) => mode === "managed" && type.startsWith("openstack_"));
  return Object.fromEntries(vendors.map((one) => [addressOf(one), one.instances[0]?.private]));
}

const cluster = () => `
    const image = "${s.at.image}";
    const cluster = new Cluster(this, "demo", {
      version: "1.36.3",
      iaas: { openstack: { externalNetwork: "public" } },
      access: { endpoint: "${s.at.endpoint}" },
      vpcConfig: { cidr: "10.98.0.0/24", egress: "nat", publicAccessCidrs: ["192.0.2.0/24"] },
      controlPlane: { replicas: 3, zones: ["a", "b", "c"], instanceType: "m1.small", image, etcdVolume: { sizeGib: 4 } },
      tags: { owner: "constructs" },
      deletionProtection: false,
    });
    cluster.addNodeGroup("web", { image, instanceTypes: ["m1.small"], zones: ["a", "b"], scalingConfig: { desiredSize: 2 } });`;

it("is created by constructs", async () => {
  await first.synth(cluster());
  await first.terraform("init", "-input=false");
  await first.terraform(...apply);
  await first.nothingToDo();
  expect(await s.servers()).toHaveLength(5);
  held = await vendorsOwn(first);
  expect(Object.values(held).filter((one) => one !== undefined).length).toBeGreaterThan(20);
});

it("goes to honest_cluster: nothing to do on either side, every object as it was", async () => {
  const made = await objects();
  const asked = changes();
  await tool(s, first.dir, "handover", "--out", "out");
  const out = join(first.dir, "out");
  copyFileSync(join(out, "demo.bundle"), join(s.dir, "demo.bundle"));
  s.configure({ "versions.tf.json": required, "new.tf": readFileSync(join(out, "new.tf"), "utf8") });
  const planned = await s.engine(["plan", "-input=false"], passphrase);
  expect(planned.stdout + planned.stderr).toContain("2 to import, 0 to add, 0 to change, 0 to destroy");
  const taken = await s.engine(apply, passphrase);
  expect(taken.code, taken.stdout + taken.stderr).toBe(0);
  const again = await s.plan();
  expect(again.code, again.text).toBe(0);
  const other = await s.plan({ OS_USERNAME: "admin", OS_PROJECT_NAME: "admin" });
  expect(other.text).toContain("The credentials belong to another account");

  await first.synth("");
  copyFileSync(join(out, "old.tf"), join(first.stack, "old.tf"));
  expect((await first.terraform(...apply)).stdout).toContain("0 destroyed");
  await first.nothingToDo();
  expect(await objects()).toEqual(made);
  expect(changes()).toBe(asked);
});

it("is changed there: tags on what there is, and a worker more", async () => {
  const made = await objects();
  const over = {
    honest_cluster: { demo: { tags: { owner: "platform" } } },
    honest_node_group: { web: { scaling_config: { desired_size: 3 } } },
  };
  const text = readFileSync(join(s.dir, "new.tf"), "utf8").replace(/^import \{\n[^}]*\}\n/gm, "");
  s.configure({ "versions.tf.json": required, "new.tf": text, "change_override.tf.json": { resource: over } });
  const planned = await s.plan();
  expect(planned.code, planned.text).toBe(2);
  expect(planned.blocks.filter((line) => /^(replace|delete) /.test(line))).toEqual([]);
  expect(planned.blocks.filter((line) => line.endsWith("/machine") && line.startsWith("create"))).toEqual(["create group/web/a/1/machine"]);
  expect((await s.apply()).done).toEqual(planned.blocks);
  const again = await s.plan();
  expect(again.code, again.text).toBe(0);
  expect(await objects()).toEqual(expect.arrayContaining([...made]));
});

it("goes back to constructs: nothing to do on either side, every object as it was", async () => {
  const made = await objects();
  const asked = changes();
  await tool(s, s.dir, "handover", "--out", "back");
  const back = join(s.dir, "back");
  await second.synth(readFileSync(join(back, "new.ts"), "utf8"));
  await second.terraform("init", "-input=false");
  const state = join(second.dir, "demo.tfstate");
  const stated = await tool(s, second.dir, "handover", "state", "--bundle", join(back, "demo.bundle"), "--out", state);
  expect(stated.stdout + stated.stderr).not.toContain("the first plan will show");
  await second.terraform("state", "push", state);
  await second.nothingToDo();
  expect(await vendorsOwn(second)).toMatchObject(held);

  s.configure({ "versions.tf.json": required, "old.tf": readFileSync(join(back, "old.tf"), "utf8") });
  const forgotten = await s.engine(apply);
  expect(forgotten.stdout + forgotten.stderr).toContain("0 destroyed");
  expect(await objects()).toEqual(made);
  expect(changes()).toBe(asked);
});

it("is changed by constructs again, in place", async () => {
  const made = await objects();
  const text = readFileSync(join(s.dir, "back/new.ts"), "utf8");
  await second.synth(text.replace('"platform"', '"constructs again"'));
  expect((await second.terraform(...apply)).stdout).toMatch(/0 added, [1-9]\d* changed, 0 destroyed/);
  await second.nothingToDo();
  expect(await objects()).toEqual(made);
});

it("is destroyed and leaves nothing in any API", async () => {
  await second.terraform("destroy", "-input=false", "-auto-approve");
  expect(await inventory(s.member, s.admin)).toEqual(before);
  expect(before).toEqual({});
});
