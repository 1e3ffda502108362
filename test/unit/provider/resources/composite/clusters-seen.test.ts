import { describe, expect, it } from "vitest";
import { honestCluster } from "../../../../../provider/resources/cluster/resource.js";
import { honestNodeGroup } from "../../../../../provider/resources/node-group/resource.js";
import type { Resource } from "../../../../../provider/terraform/framework/resource.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";

const none = () => expect.fail("nothing is made at validate");
const nothing = (resource: Resource): ObjectValue =>
  Object.fromEntries(Object.keys(resource.schema.attributes).map((name) => [name, null]));
const cluster = honestCluster(none);
const group = honestNodeGroup(none);

const on = (iaas: ObjectValue, more: ObjectValue = {}): ObjectValue => ({
  ...nothing(cluster),
  name: "prod",
  version: "1.36.3",
  iaas,
  ...more,
});
const hetzner = on(
  { hcloud: { public_endpoint: "control_planes" } },
  {
    access: { endpoint: "https://127.0.0.1:1" },
    vpc_config: { public_access_cidrs: ["203.0.113.0/24"] },
    control_plane: { replicas: 1, zones: ["fsn1"], instance_type: "cpx32", image: "debian-12", etcd_volume: { size_gib: 10 } },
  },
);
const openStack = on(
  { openstack: {} },
  {
    access: { endpoint: "https://127.0.0.1:1" },
    control_plane: {
      replicas: 1,
      zones: ["fsn1"],
      instance_type: "m1",
      image: "7f2b8a52-3f0c-4b8e-9c63-1a7a5b5f4f11",
      etcd_volume: { size_gib: 10 },
    },
  },
);
const wanted: ObjectValue = {
  ...nothing(group),
  name: "web",
  cluster: unknown,
  instance_types: ["cpx42"],
  image: "7f2b8a52-3f0c-4b8e-9c63-1a7a5b5f4f12",
  zones: ["fsn1"],
  scaling_config: { desired_size: 1 },
  extra_disks: { data: { size_gib: 10 } },
};

async function told(clusters: readonly ObjectValue[], of: ObjectValue = wanted): Promise<readonly string[]> {
  const context = testContext();
  for (const one of clusters) await cluster.validate?.({ config: one }, context);
  const found = (await group.validate?.({ config: of }, context)) ?? [];
  return found.map(({ severity, summary, detail, path }) => `${severity} ${String(path?.[0])}: ${summary}. ${detail}`);
}

describe("validate of a group", () => {
  it("warns, with the field, of what every cluster of the configuration would refuse", async () => {
    const [first, ...more] = await told([hetzner]);
    expect(first).toMatch(
      /^warning extra_disks: Node group is invalid for every cluster in this configuration\. .*hcloud.*known only at plan time/,
    );
    expect(more).toEqual([]);
  });

  it.each<[string, readonly ObjectValue[]]>([
    ["one of the clusters can have it", [hetzner, openStack]],
    ["there is no cluster in the configuration", []],
    ["a cluster is not known at validate", [hetzner, { ...hetzner, name: unknown }]],
    ["a cluster is not valid itself", [hetzner, { ...hetzner, version: "1" }]],
  ])("is silent when %s", async (_, clusters) => {
    expect(await told(clusters)).toEqual([]);
  });

  it("is an error where the cluster is known", async () => {
    const { name, version, iaas, access, vpc_config, control_plane } = hetzner;
    const spec = JSON.stringify({ name, version, iaas, access, vpc_config, control_plane });
    const [first] = await told([], { ...wanted, cluster: { spec, trust: unknown } });
    expect(first).toMatch(/^error extra_disks: Invalid cluster configuration\. .*hcloud/);
  });
});
