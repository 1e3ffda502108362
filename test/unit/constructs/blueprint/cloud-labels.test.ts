import { expect, it } from "vitest";
import { ref } from "../../../../constructs/iaas/resource.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { bootDocument } from "../../../../provider/cluster/lifecycle/boot/document.js";
import { honestBoot } from "../../../../provider/resources/boot/resource.js";
import { sampleLate } from "../../../../provider/resources/boot/sample.js";
import { integrationOn } from "../../../support/fixtures/cloud-integration.js";
import { clusterOn, inputOf } from "../../../support/fixtures/cloud-specs.js";
import { problemsOf } from "../../../support/fixtures/values.js";

const integrated = (cloud: CloudName, more: object = {}) =>
  clusterOn(cloud, { more: { cloud_integration: integrationOn(cloud), ...more } });
const region = "topology.kubernetes.io/region";
const instanceType = "node.kubernetes.io/instance-type";

it.each<[CloudName, string]>([
  ["aws", "aws:///ZONE/"],
  ["k2", "aws:///ZONE/"],
  ["openstack", "openstack:///"],
  ["hcloud", "hcloud://"],
  ["local", "local://"],
])("on %s, replaces only workers and gives them the provider ID %sID", (cloud, prefix) => {
  const off = clusterOn(cloud).blueprint;
  const on = integrated(cloud).blueprint;
  expect(on.controlPlanes.map(({ release }) => release)).toEqual(off.controlPlanes.map(({ release }) => release));
  for (const { labels } of on.controlPlanes) expect(labels["node.kubernetes.io/exclude-from-external-load-balancers"]).toBe("");
  const revisions = off.groups.flatMap(({ workers }) => workers.map(({ release }) => release));
  for (const { spec, labels, zone, release } of on.groups.flatMap(({ workers }) => workers)) {
    expect(revisions).not.toContain(release);
    expect(labels[instanceType]).toBe(spec.shape.instance_type);
    const { kubelet } = bootDocument({ spec, labels, taints: [], late: sampleLate(spec), born: true, runtime: {} });
    expect(kubelet).toMatchObject({ id_prefix: prefix.replace("ZONE", zone) });
  }
});

it("names the region, which on Hetzner is the machine's location", () => {
  const [aws] = integrated("aws").blueprint.controlPlanes;
  expect(aws?.labels[region]).toBe((inputOf("aws").iaas as { aws: { region: string } }).aws.region);
  for (const { labels, zone } of integrated("hcloud").blueprint.controlPlanes) expect(labels[region]).toBe(zone);
});

it("labels a node with the type that its machine has, not the one that it waits for", () => {
  const nodes = integrated("local").resources.filter(({ type }) => type === "honest_node");
  for (const { name, args } of nodes)
    expect(args.labels).toMatchObject({ [instanceType]: ref(name.replace(/node$/, "boot"), "instance_type") });
});

it("refuses a kubelet flag that would replace the provider ID, and a pattern without the machine's ID", async () => {
  const groups = { web: { scaling_config: { desired_size: 1 }, component_flags: { "kubelet.provider-id": "mine" } } };
  expect(parse(inputOf("local", { groups })).problems).toBeUndefined();
  expect(parse(inputOf("local", { groups, more: { cloud_integration: {} } })).problems).toMatchObject([{ code: "flag.conflict" }]);
  const summaries = async (provider_id: string) => (await problemsOf(honestBoot, { spec: { provider_id } })).map(({ summary }) => summary);
  expect(await summaries("aws:///{zone}/{id}")).toEqual([]);
  expect(await summaries("aws:///{id}/{zone}")).toEqual(["Invalid value for provider_id"]);
});

it("leaves out a flavor that is not a label's value", () => {
  const control_plane = { ...(inputOf("openstack").control_plane as object), instance_type: "4 cores" };
  expect(integrated("openstack", { control_plane }).blueprint.controlPlanes[0]?.labels).not.toHaveProperty([instanceType]);
});
