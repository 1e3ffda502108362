// Hetzner's real provider under a real terraform, against a fake of its API on loopback. Long, because it compiles the provider.

import { TerraformStack, Testing } from "cdktf";
import { afterEach, expect, it } from "vitest";
import { Cluster, type ClusterProps } from "../../../constructs/index.js";
import { expectStatesApart, expectUntaggedKept } from "../../support/checks/two-states.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { fakeHetzner } from "../../support/hetzner/fake-api.js";
import { pinnedHcloud } from "../../support/hetzner/provider.js";
import { cliConfigFor, providerBinary } from "../../support/programs/provider-binary.js";
import { extractSchema, schemaFile } from "../../support/programs/schema-extract.js";
import { workspace } from "../../support/programs/terraform.js";
import { changes } from "./fixture.js";

const open: { close(): Promise<void> }[] = [];
afterEach(async () => {
  for (const one of open.splice(0)) await one.close();
});

interface Wanted {
  readonly props?: Partial<ClusterProps>;
  readonly replicas?: 1 | 3;
  readonly image?: string;
  readonly workerType?: string;
}

function stackOf({ props = {}, replicas = 3, image = "debian-12", workerType = "cpx42" }: Wanted): object {
  const stack = new TerraformStack(Testing.app(), "demo");
  const cluster = new Cluster(stack, "demo", {
    version: "1.36.3",
    iaas: { hcloud: { publicEndpoint: "control_planes" } },
    access: { endpoint: "https://127.0.0.1:1" },
    vpcConfig: { publicAccessCidrs: ["203.0.113.0/24"] },
    controlPlane: { replicas, zones: ["fsn1", "nbg1", "hel1"], instanceType: "cpx32", image, etcdVolume: { sizeGib: 10 } },
    ...props,
  });
  cluster.addNodeGroup("web", { instanceTypes: [workerType], image, zones: ["fsn1"], scalingConfig: { desiredSize: 2 } });
  return JSON.parse(Testing.synth(stack, true)) as object;
}

async function start(first: Wanted) {
  const { missing, mirror } = await providerBinary(pinnedHcloud, () => undefined);
  expect(missing).toBeNull();
  const api = await fakeHetzner();
  const env = { HCLOUD_ENDPOINT: api.endpoint, HETZNER_ENDPOINT: api.endpoint, HCLOUD_TOKEN: "t".repeat(64) };
  const w = await workspace({ provider: (await fakeHonest()).provider, cliConfig: cliConfigFor(pinnedHcloud.source, mirror), env });
  open.push(w, api);
  w.write({ "cdk.tf.json": stackOf(first) });
  await w.init();
  const apply = async (wanted: Wanted): Promise<void> => {
    w.write({ "cdk.tf.json": stackOf(wanted) });
    await w.apply();
    await w.expectEmptyPlan();
  };
  const field = (collection: string, name: string): readonly unknown[] => api.project.all(collection).map((object) => object[name]);
  return { w, apply, field, project: api.project };
}

it("has the schema that the fake provider is made of", async () => {
  await expect(await extractSchema("hcloud", pinnedHcloud)).toMatchFileSnapshot(schemaFile("hcloud"));
});

it("creates, updates, scales down and destroys a protected cluster", async () => {
  const { w, apply, field, project } = await start({});
  await apply({});
  await expectStatesApart(w);
  expect(field("primary_ips", "assignee_type")).toEqual(["server", "server", "server"]);
  const [servers, addresses, volumes] = ["servers", "primary_ips", "volumes"].map((collection) => field(collection, "id"));

  const props = { iaas: { hcloud: { publicEndpoint: "control_planes", sshKeys: ["ops"] } }, tags: { team: "a" }, vpcConfig: {} } as const;
  await apply({ props });
  expect(field("servers", "id")).toEqual(servers);
  expect(JSON.stringify(field("firewalls", "rules"))).not.toContain("203.0.113.0/24");

  await apply({ props, image: "debian-13" });
  expect(field("servers", "id").filter((id) => servers?.includes(id))).toEqual([]);
  expect([field("primary_ips", "id"), field("volumes", "id")]).toEqual([addresses, volumes]);

  await apply({ props, image: "debian-13", replicas: 1 });
  expect(project.all("volumes")).toMatchObject([{ protection: { delete: true } }]);
  expect(project.all("primary_ips")).toMatchObject([{ protection: { delete: true } }]);
  expect(project.actions.filter((action) => /^(poweroff|detach_from_network) /.test(action))).toEqual([]);

  await apply({ props: { ...props, deletionProtection: false }, image: "debian-13", replicas: 1 });
  await w.destroy();
  expect(project.size).toBe(0);
});

it("starts servers without a public address in a small network", async () => {
  const wanted: Wanted = { replicas: 1, props: { iaas: { hcloud: {} }, vpcConfig: { cidr: "10.98.0.64/26", egress: "none" } } };
  const { apply, field } = await start(wanted);
  await apply(wanted);
  expect(field("servers", "status")).toEqual(["running", "running", "running"]);
  expect(field("load_balancers", "public_net")).toMatchObject([{ enabled: false }]);
});

it("leaves the objects of an earlier release as they are", async () => {
  const { w } = await start({ replicas: 1 });
  await expectUntaggedKept(w, "cdk.tf.json", stackOf({ replicas: 1 }));
});

it("refuses a withdrawn server type only at apply", async () => {
  const { w } = await start({ replicas: 1, workerType: "cpx41" });
  expect(await changes(w)).toContain("create group_web_fsn1_0_machine");
  const { stderr } = await w.apply([], { expectFail: true });
  expect(stderr.replace(/[\s│]+/g, " ")).toContain('Server Type "cpx41" is unavailable in "fsn1"');
});
