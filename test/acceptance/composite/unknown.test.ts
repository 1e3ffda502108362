// Inputs that are known only after apply: most are planned and applied, and those that decide the objects are refused with their reason.
import { afterAll, beforeAll, expect, it } from "vitest";
import { mostDown } from "../../support/fakes/kube/most-down.js";
import type { PlanJson } from "../../support/programs/terraform.js";
import { type Managed, managed } from "./fixture.js";

let m: Managed;
beforeAll(async () => {
  m = await managed();
  await m.w.init();
});
afterAll(() => m.close());

const values = { image: "machine:one", tier: "web", cidr: "10.98.7.0/24", version: "v1.36.3", groups: ["admins"], drain: 60, count: 1 };
let generation = 0;
/** Makes every value unknown until the next apply. */
function source(changed: object = {}): void {
  const resources = Object.entries({ ...values, ...changed }).map(([name, input]) => [name, { input, triggers_replace: ++generation }]);
  m.w.write({ "late.tf.json": { resource: { terraform_data: Object.fromEntries(resources) } } });
}
const late = (name: keyof typeof values): string => `\${terraform_data.${name}.output}`;

const cluster = {
  version: late("version"),
  control_plane: { replicas: 3, image: late("image"), drain_timeout_sec: late("drain") },
  vpc_config: { cidr: late("cidr") },
  access_config: { admin_groups: late("groups") },
};
const workers = {
  image: late("image"),
  labels: { tier: `${late("tier")}-1` },
  taint: [{ key: "a", value: late("tier"), effect: "NO_SCHEDULE" }],
};
const wanted = { cluster, groups: { workers } };

const apply = (expectFail = false) => m.w.run(["apply", "-no-color", "-auto-approve", "-input=false"], { expectFail });
const words = (text: string): string => text.replace(/[\s│]+/g, " ");
const ids = (): readonly string[] => [...m.cloud.cluster.machines.living.keys()];
const own = ({ resource_changes = [] }: PlanJson) => resource_changes.filter(({ type }) => type.startsWith("honest_"));

it("refuses a value that decides the number or names of objects, and a known value that is wrong", async () => {
  source();
  m.want({ cluster: { name: late("tier"), control_plane: { replicas: late("count"), zones: [late("tier")] } } });
  const refused = words((await m.w.plan([], { expectFail: true })).text);
  expect(refused).toContain("name is known only after apply, but the plan needs it, because it is part of the name of every resource");
  expect(refused).toContain("replicas is known only after apply, but the plan needs it, because it decides the number of control plane");
  expect(refused).toContain("control_plane.zones.0 is known only after apply");

  const groups = {
    a: { name: late("tier") },
    b: { scaling_config: { desired_size: late("count") } },
    c: { image: late("image"), labels: { tier: "not valid" } },
  };
  m.want({ cluster, groups });
  const ofGroups = words((await m.w.plan([], { expectFail: true })).text);
  expect(ofGroups).toContain("because it is part of the machine names");
  expect(ofGroups).toContain("scaling_config.desired_size is known only after apply, but the plan needs it, because it decides the number");
  expect(ofGroups).toContain("labels.tier: is not a valid label value");
});

it("creates a cluster and a group from unknown values", async () => {
  m.want(wanted);
  await apply();
  await m.w.expectEmptyPlan();
  expect(m.machines()).toEqual(["demo-cp-a", "demo-cp-b", "demo-cp-c", "demo-workers-a-0"]);
  expect(await m.state("honest_node_group.workers")).toMatchObject({ labels: { tier: "web-1" }, status: "ACTIVE" });
});

it("replaces nothing if the values turn out the same, and keeps the endpoint known", async () => {
  const before = ids();
  source();
  const { json, text } = await m.w.plan();
  expect(own(json).map(({ change }) => change.actions)).toEqual([["update"], ["update"]]);
  expect(own(json)[0]?.change.after).toMatchObject({ endpoint: expect.stringMatching(/^https:/), certificate_authority: { data: /./ } });
  expect(text).toContain("Code: plan-incomplete");
  await apply();
  expect(ids()).toEqual(before);
});

it("stops without a change if an immutable value turns out to differ", async () => {
  const before = ids();
  source({ cidr: "10.98.8.0/24" });
  expect(words((await apply(true)).stderr)).toContain("vpc_config.cidr: cannot be changed after the cluster is created");
  expect(ids()).toEqual(before);
});

it("replaces the machines one at a time if the image turns out to differ", async () => {
  const before = ids();
  m.cloud.cluster.machines.events.splice(0);
  source({ image: "machine:two" });
  await apply();
  await m.w.expectEmptyPlan();
  expect(ids().filter((id) => before.includes(id))).toEqual([]);
  expect(ids()).toHaveLength(4);
  expect(mostDown(m.cloud.cluster.machines)).toBe(1);
});
