// Two states with one cluster name, from the constructs, under a real Terraform and against fake providers.
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { expectStatesApart, expectUntaggedKept, inOneLine } from "../../support/checks/two-states.js";
import { fakeEc2 } from "../../support/fakes/providers/ec2.js";
import { fakeHcloud } from "../../support/fakes/providers/hcloud.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { cloudSchema } from "../../support/fixtures/cloud-schema.js";
import { ec2Stack, zonesOf } from "../../support/fixtures/ec2-cluster.js";
import { synth } from "../../support/fixtures/synth.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

let w: Workspace;
afterEach(async () => {
  vi.unstubAllEnvs();
  await w?.close();
});

const file = "cdk.tf.json";

it("refuses a second state, and the destroy of a state whose names another has taken since", async () => {
  const { provider, world } = fakeEc2("aws");
  w = await workspace({ provider: (await fakeHonest()).provider, others: { [cloudSchema("aws").source]: provider } });
  const zones = zonesOf.aws.slice(0, 1);
  const vpc_config = { subnets: { [zonesOf.aws[0]]: { cidr: "10.98.0.0/20" } }, egress: "none", public_access_cidrs: [] };
  w.write({
    [file]: ec2Stack("aws", { vpc_config, control_plane: { replicas: 1, zones, image: "ami-0123456789abcdef0" }, node_groups: {} }),
  });
  await w.init();
  await w.apply();
  await expectStatesApart(w);

  copyFileSync(join(w.dir, "terraform.tfstate"), join(w.dir, "old.tfstate"));
  await w.destroy();
  vi.stubEnv("HONEST_PAAS_STATE", "the successor");
  await w.apply();
  const before = [...world.objects.keys()];
  expect(before.join()).toContain("aws_iam_role demo-");
  vi.unstubAllEnvs();
  const { stderr } = await w.destroy(["-state=old.tfstate"], { expectFail: true });
  expect(inOneLine(stderr)).toContain("remove its resources with terraform state rm");
  expect([...world.objects.keys()]).toEqual(before);
});

it("leaves the objects of an earlier release as they are, and recognizes them from a second state", async () => {
  w = await workspace({ provider: (await fakeHonest()).provider, others: { "hetznercloud/hcloud": fakeHcloud().provider } });
  const controlPlane = { replicas: 1 as const, zones: ["fsn1"], instanceType: "cpx32", image: "debian-12", etcdVolume: { sizeGib: 10 } };
  const stack = synth("hcloud", { iaas: { hcloud: {} }, access: { endpoint: "https://127.0.0.1:1" }, controlPlane }, {});
  w.write({ [file]: stack });
  await w.init();
  await expectUntaggedKept(w, file, stack);
});
