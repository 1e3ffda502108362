// OpenStack's settings under a real terraform, against a fake provider whose Cinder has other zones than its Nova.
import { afterEach, expect, it } from "vitest";
import { error } from "../../../provider/terraform/framework/diagnostic.js";
import type { Resource } from "../../../provider/terraform/framework/resource.js";
import { fakeCloudProvider } from "../../support/fakes/providers/from-schema.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { cloudSchema } from "../../support/fixtures/cloud-schema.js";
import { synth } from "../../support/fixtures/synth.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { changes } from "./fixture.js";

let w: Workspace | undefined;
afterEach(() => w?.close());

const volume = "openstack_blockstorage_volume_v3";
const server = "openstack_compute_instance_v2";
/** ForceNew in the provider's source. */
const replace = { [volume]: ["availability_zone"], [server]: ["availability_zone", "key_pair", "user_data"] };

/** Cinder without allow_availability_zone_fallback, its default. */
const onlyInNova = (resource: Resource): Resource => ({
  ...resource,
  async create(request, context) {
    const zone = request.config.availability_zone ?? "nova";
    if (resource.name !== volume || zone === "nova") return resource.create(request, context);
    return { state: null, diagnostics: [error("bad-request", "Bad request", `Availability zone '${zone}' is invalid.`)] };
  },
});

function stackOf(openstack: object): object {
  const image = "11111111-2222-4333-8444-555555555555";
  return synth(
    "openstack",
    {
      iaas: { openstack },
      vpcConfig: { egress: "none" },
      controlPlane: { replicas: 1, zones: ["az1"], instanceType: "m1.small", image },
    },
    { web: { instanceTypes: ["m1.small"], image, zones: ["az1"], scalingConfig: { desiredSize: 1 } } },
  );
}

it("creates volumes in Cinder's zone, and replaces nothing for another volume zone, key pair or DNS server", async () => {
  const schema = cloudSchema("openstack");
  const { provider } = fakeCloudProvider(schema, { replace });
  const cloud = { ...provider, resources: provider.resources.map(onlyInNova) };
  w = await workspace({ provider: (await fakeHonest()).provider, others: { [schema.source]: cloud } });
  w.write({ "cdk.tf.json": stackOf({}) });
  await w.init();
  expect((await w.apply([], { expectFail: true })).stderr).toContain("Availability zone 'az1' is invalid");

  w.write({ "cdk.tf.json": stackOf({ volumeZones: { az1: "nova" }, keyPair: "ops" }) });
  await w.apply();
  const keys = (await w.resources()).filter(({ type }) => type === server).map(({ values }) => values.key_pair);
  // the worker is from the first apply
  expect(keys).toEqual(["ops", null]);

  w.write({ "cdk.tf.json": stackOf({ volumeZones: { az1: "ssd" }, keyPair: "other", dnsNameservers: ["10.98.0.2"] }) });
  expect(await changes(w)).toEqual([expect.stringMatching(/^update .*subnet/)]);
});
