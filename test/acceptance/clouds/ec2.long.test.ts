// A cluster on AWS and on K2 Cloud under a real terraform, which checks references, types, ordering and cycles. The provider is a fake
// built from the schema. Each step ends with an empty plan. No machine boots, and no real cloud API is involved.
import { afterEach, describe, expect, it } from "vitest";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { fakeEc2 } from "../../support/fakes/providers/ec2.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { cloudSchema } from "../../support/fixtures/cloud-schema.js";
import { type Ec2, ec2Input, ec2Stack, zonesOf } from "../../support/fixtures/ec2-cluster.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { changes, order } from "./fixture.js";

type Input = Readonly<Record<string, unknown>>;

const open: Workspace[] = [];
afterEach(async () => {
  for (const w of open.splice(0)) await w.close();
});

const tagged = (object: ObjectValue): string =>
  String((object.tags as Readonly<Record<string, string>> | null)?.Name ?? object.name ?? object.id);

async function start(cloud: Ec2, over: Input = {}) {
  const events: string[] = [];
  const seen = (event: string, object: ObjectValue): void => {
    events.push(`${event} ${event.includes("honest_boot") ? String((object.spec as ObjectValue).name) : tagged(object)}`);
  };
  const vendor = fakeEc2(cloud, seen);
  const honest = await fakeHonest(seen);
  const w = await workspace({ provider: honest.provider, others: { [cloudSchema(cloud).source]: vendor.provider } });
  open.push(w);
  const write = (input: Input) => w.write({ "cdk.tf.json": ec2Stack(cloud, input) });
  write(over);
  await w.init();
  await w.apply();
  await w.expectEmptyPlan();
  return { w, world: vendor.world, events, write, made: events.splice(0) };
}

describe.each(["aws", "k2"] as const)("a cluster on %s", (cloud) => {
  const zones = zonesOf[cloud];
  const base = ec2Input(cloud) as Readonly<Record<string, Input>>;
  const worker = `batch-${zones[0]}-0`;
  /** One worker is as good as four: each command costs by the resource. */
  const small = (more: Input = {}): Input => ({ node_groups: { batch: { ...(base.node_groups?.batch as Input), ...more } } });
  const controlPlane = (more: Input): Input => ({ control_plane: { ...base.control_plane, ...more } });

  it("is created, updated, repaired and destroyed, and nothing is left", async () => {
    const { w, world, events, write } = await start(cloud, small());
    const first = (begin: string): string => events.find((event) => event.startsWith(begin)) ?? `no ${begin}`;

    const address = (await w.resources()).find((r) => r.type === "aws_instance" && /cp_b_machine/.test(r.address))?.address;
    const replace = [`-replace=${address}`];
    expect((await changes(w, replace)).filter((change) => !change.startsWith("update"))).toEqual(
      [
        "delete+create cp_b_machine",
        "delete+create cp_b_machine-disk",
        "delete+create cp_b_node",
        ...(cloud === "k2" ? ["delete+create cp_b_machine-target", "delete+create cp_b_machine-target-public"] : []),
      ].sort(),
    );
    await w.apply(replace);
    order(
      events,
      first("delete honest_node"),
      first("delete aws_volume_attachment"),
      "delete aws_instance demo-cp-b",
      "create aws_instance demo-cp-b",
      first("create aws_volume_attachment"),
      first("create honest_node"),
    );
    // its address, its disk and everybody else are where they were
    expect(events.filter((event) => !event.startsWith("update") && /ebs_volume|network_interface|aws_lb /.test(event))).toEqual([]);
    await w.expectEmptyPlan();

    events.length = 0;
    write({ ...small({ image: "other-1" }), ...controlPlane({ instance_type: "m7i.xlarge" }) });
    const rolled = (await changes(w)).filter((change) => /_machine$/.test(change));
    expect(rolled).toEqual([
      `create+delete group_batch_${zones[0]}_0_machine`,
      ...["a", "b", "c"].map((letter) => `delete+create cp_${letter}_machine`),
    ]);
    await w.apply();
    // a machine is never stopped and started with another type
    expect(events.filter((event) => event.startsWith("update aws_instance"))).toEqual([]);
    order(events, `create aws_instance demo-${worker}`, `delete aws_instance demo-${worker}`);
    const controlPlanes = [...world.objects].filter(([, { type, object }]) => type === "aws_instance" && /cp-/.test(tagged(object)));
    expect(new Set(controlPlanes.map(([, { object }]) => object.instance_type))).toEqual(new Set(["m7i.xlarge"]));
    // nor when somebody changed it by hand: three at once would be an outage
    for (const [key] of controlPlanes) world.drift(key, { instance_type: "t3.micro" });
    await w.expectEmptyPlan();

    const [attachment = ""] = [...world.objects].filter(([, { type }]) => type === "aws_volume_attachment").map(([key]) => key);
    world.vanish(attachment);
    expect((await changes(w)).filter((change) => change.startsWith("create"))).toEqual([
      expect.stringMatching(/^create cp_._machine-disk$/),
    ]);
    await w.apply();

    events.length = 0;
    await w.destroy();
    expect([...world.objects.keys()]).toEqual([]);
    expect(events[0]).toMatch(/^delete honest_barrier/);
    order(events, "delete aws_instance demo-cp-a", "delete aws_network_interface demo-cp-a", "delete aws_vpc demo");
  });

  it("scales up, opens its endpoint, loses a node group and closes egress in place, without replacements", async () => {
    const { w, write } = await start(cloud, { ...small(), ...controlPlane({ replicas: 1 }) });
    const three = { ...controlPlane({ replicas: 3 }), ...small() };
    // added by the first step and taken out by the second
    const access = { ...(base.iaas?.[cloud] as Input), key_name: "ops", ...(cloud === "aws" ? { ssm: true } : {}) };
    const steps: readonly Input[] = [
      { ...three, iaas: { [cloud]: access }, vpc_config: { public_access_cidrs: ["203.0.113.0/24", "198.51.100.0/24"] } },
      { ...three, node_groups: {}, tags: { team: "platform" }, vpc_config: { egress: "none" } },
    ];
    // a rule of K2's kind is another one when its range is
    const allowed = cloud === "k2" ? ["delete+create firewall_out"] : [];
    for (const step of steps) {
      write(step);
      const replaced = (await changes(w)).filter((change) => /delete\+create|create\+delete/.test(change));
      expect(replaced.filter((change) => !allowed.includes(change))).toEqual([]);
      await w.apply();
      await w.expectEmptyPlan();
    }
  });

  it("leaves an existing VPC, subnets and security groups alone", async () => {
    const subnets = Object.fromEntries(zones.map((zone, n) => [zone, { cidr: `10.98.${n * 16}.0/20`, id: `subnet-theirs-${n}` }]));
    const { w, world, made } = await start(cloud, {
      ...small(),
      vpc_config: {
        network_id: "vpc-theirs",
        subnets,
        security_group_ids: ["sg-theirs"],
        public_access_cidrs: [],
        endpoint_public_access: false,
      },
    });
    expect(made.filter((event) => /aws_(vpc|subnet|route|route_table|internet_gateway|nat_gateway|eip) /.test(event))).toEqual([]);
    await w.destroy();
    expect([...world.objects.keys()]).toEqual([]);
  });
});

it("keeps its load balancers when a zone is removed from them first, and fails the plan otherwise", async () => {
  const [a, b, c] = zonesOf.aws;
  const of = (zones: readonly string[]): Input => ({
    vpc_config: {
      subnets: Object.fromEntries(zones.map((zone, n) => [zone, { cidr: `10.98.${n * 16}.0/20`, public_cidr: `10.98.24${n}.0/24` }])),
    },
    control_plane: { ...(ec2Input("aws").control_plane as Input), zones: [a, b] },
    node_groups: {},
  });
  const { w, world, write } = await start("aws", of([a, b, c]));
  write({ ...of([a, b]), deletion_protection: true });
  const refused = await w.attempt(["plan", "-no-color", "-input=false"]);
  expect(refused.code).toBe(1);
  expect(refused.stdout + refused.stderr).toMatch(/aws_lb\.\S+ has[\s│]+lifecycle\.prevent_destroy set/);

  // as aws elbv2 set-subnets does
  const gone = new Set(
    [...world.objects.values()].flatMap(({ type, object }) => (type === "aws_subnet" && object.availability_zone === c ? [object.id] : [])),
  );
  for (const [key, { type, object }] of world.objects) {
    if (type !== "aws_lb") continue;
    const mappings = object.subnet_mapping as readonly ObjectValue[];
    world.drift(key, { subnet_mapping: mappings.filter(({ subnet_id }) => !gone.has(subnet_id as string)) });
  }
  expect((await changes(w)).filter((change) => /endpoint_balancer(-public)?$/.test(change))).toEqual([]);
  await w.apply();
  await w.expectEmptyPlan();
  write(of([a, b]));
});
