// Hosted control planes from the spec to each cloud's resources.
import { describe, expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import { unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { mapCluster } from "../../../../constructs/iaas/map.js";
import { mappingOf } from "../../../../constructs/iaas/registry.js";
import { ref, refsIn, type VendorResource } from "../../../../constructs/iaas/resource.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { parse } from "../../../../constructs/spec/parse.js";
import type { Json } from "../../../../provider/base/json.js";
import { forGroups } from "../../../../provider/composite/evaluate.js";
import { inOrder } from "../../../../provider/composite/graph.js";
import { constructsProgram, managedConfiguration } from "../../../../provider/composite/handover/configuration.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { inputOf } from "../../../support/fixtures/cloud-specs.js";
import { hostedInput, shardOn } from "../../../support/hosted/specs.js";

const slot = "hosted/one/slot";

function problemsOf(input: object): readonly string[] {
  const { spec, problems = [] } = parse(input);
  return (spec ? unhonoured(spec, mappingOf(spec)) : problems).map(({ code, path }) => `${code} ${path.join(".")}`);
}

function resourcesOf(input: object): readonly VendorResource[] {
  expect(problemsOf(input)).toEqual([]);
  const spec = specOf(input);
  return mapCluster(spec, build(spec), mappingOf(spec));
}

const argsOf = (resources: readonly VendorResource[], type: string) => resources.filter((one) => one.type === type).map(({ args }) => args);

/** Everything that a resource waits for, directly or not. */
function before(resources: readonly VendorResource[], name: string, found = new Set<string>()): ReadonlySet<string> {
  const { args = {}, dependsOn = [] } = resources.find((one) => one.name === name) ?? {};
  for (const other of [...refsIn(args), ...dependsOn]) if (!found.has(other)) before(resources, other, found.add(other));
  return found;
}

describe.each<CloudName>(["local", "openstack", "aws", "k2", "hcloud"])("on %s", (cloud) => {
  const resources = resourcesOf(hostedInput(cloud));

  it("has no control plane machine, and forwards the API and konnectivity to the slot's node ports", () => {
    expect(resources.filter(({ name }) => name.startsWith("cp/"))).toEqual([]);
    expect(inOrder(resources)).toHaveLength(new Set(resources.map(({ name }) => name)).size);
    const balancer = JSON.stringify(resources.filter(({ name }) => name.startsWith("endpoint/balancer")));
    for (const port of ["api_node_port", "konnectivity_port", "konnectivity_node_port"])
      expect(balancer).toContain(JSON.stringify(ref(slot, port)));
    expect(balancer).not.toContain("peer");
  });

  it("makes no worker depend on the shard, whose resources must not be created before they are destroyed", () => {
    const surging = resources.filter(({ lifecycle }) => lifecycle?.createBeforeDestroy);
    expect(surging.length).toBeGreaterThan(0);
    expect(surging.flatMap(({ name }) => [...before(resources, name)]).filter((name) => name.startsWith("hosted/"))).toEqual([]);
  });

  it("keeps the revisions of a dedicated cluster's workers", () => {
    const revisions = (input: object) => build(specOf(input)).groups.flatMap(({ workers }) => workers.map(({ release }) => release));
    expect(revisions(hostedInput(cloud))).toEqual(revisions(inputOf(cloud)));
  });

  it("gives node groups nothing of the management cluster", () => {
    const shared = forGroups(hostedInput(cloud) as Json);
    expect(JSON.stringify(shared)).not.toMatch(/-----BEGIN|management|10\.97\./);
    expect(problemsOf(shared)).toEqual([]);
  });
});

it("puts Octavia's members into the gateway's subnet", () => {
  const members = argsOf(resourcesOf(hostedInput("openstack")), "openstack_lb_member_v2");
  expect(members.map(({ address, subnet_id }) => `${address} ${subnet_id}`)).toEqual(
    ["10.97.0.11", "10.97.0.12", "10.97.0.11", "10.97.0.12"].map((address) => `${address} subnet-theirs-7`),
  );
});

it("registers addresses outside the VPC for all zones on AWS, opens the way to them, and creates no control plane role", () => {
  const resources = resourcesOf(hostedInput("aws"));
  expect(argsOf(resources, "aws_lb_target_group_attachment").map((args) => args.availability_zone)).toEqual(Array(4).fill("all"));
  expect(argsOf(resources, "aws_vpc_security_group_egress_rule").filter(({ cidr_ipv4 }) => cidr_ipv4 === "10.97.0.0/24")).toHaveLength(2);
  expect(argsOf(resources, "aws_iam_role")).toEqual([]);
});

it("selects the management cluster's control plane nodes on Hetzner", () => {
  expect(argsOf(resourcesOf(hostedInput("hcloud")), "hcloud_load_balancer_target")).toMatchObject([
    { label_selector: "honest-paas/cluster=management,honest-paas/role=control-plane" },
  ]);
});

it("has both ends of a move behind the load balancer, with a listener for each hosted member", () => {
  const [toHosted] = argsOf(resourcesOf(hostedInput("local", { move: { from: "dedicated" } })), "honest_local_balancer");
  expect(Object.keys(toHosted?.backends ?? {})).toEqual(["demo-cp-a", "demo-cp-b", "demo-cp-c", "one-0", "one-1"]);
  expect(Object.keys(toHosted?.listeners ?? {})).toEqual(["one-konnectivity", "one-peer-a", "one-peer-b", "one-peer-c"]);
  const between = resourcesOf(hostedInput("local", { move: { from: "hosted", shard: shardOn("local", "old") } }));
  expect(argsOf(between, "honest_hosted_slot").map((args) => args.other_port_set)).toEqual([undefined, ref("hosted/old/slot", "port_set")]);
});

it("shows no key of the management cluster in a preview", () => {
  expect(JSON.stringify(resourcesOf(hostedInput("preview", { move: { from: "dedicated" } })))).not.toContain("-----BEGIN");
});

describe("refuses", () => {
  const withGateway = (cloud: CloudName, gateway: object) =>
    hostedInput(cloud, { hosted: { shard: { ...shardOn(cloud), gateway: { ...shardOn(cloud).gateway, ...gateway } } } });
  const cases: readonly (readonly [string, object])[] = [
    ["field.missing control_plane.hosted", hostedInput("local", { hosted: null })],
    ["field.unused control_plane.hosted", hostedInput("local", { mode: "dedicated" })],
    ["field.unused control_plane.instance_type", hostedInput("aws", { instance_type: "m6i.large" })],
    ["field.unused control_plane.etcd_volume.type", hostedInput("aws", { etcd_volume: { type: "gp3" } })],
    ["field.missing control_plane.move.shard", hostedInput("local", { move: { from: "hosted" } })],
    ["move.nowhere control_plane.move.shard.name", hostedInput("local", { move: { from: "hosted", shard: shardOn("local") } })],
    ["move.nowhere control_plane.move.from", hostedInput("local", { mode: "dedicated", hosted: null, move: { from: "dedicated" } })],
    ["hosted.overlap vpc_config.cidr", withGateway("local", { addresses: ["10.98.7.11"], cidr: "10.98.7.0/24" })],
    ["shard.invalid control_plane.hosted.shard.gateway.addresses.0", withGateway("local", { addresses: ["10.1.0.11"] })],
    ["hosted.itself control_plane.hosted.shard", withGateway("local", { cluster: "demo" })],
    ["field.missing control_plane.hosted.shard.gateway.subnet_id", withGateway("openstack", { subnet_id: null })],
    ["cloud.unsupported vpc_config.network_id", withGateway("k2", { network_id: "another" })],
    ["cloud.unsupported control_plane.move", hostedInput("hcloud", { move: { from: "dedicated" } })],
    ["field.missing cloud_integration.credentials.access_key_id", hostedInput("aws", {}, { cloud_integration: {} })],
  ];
  it.each(cases)("%s", (problem, input) => expect(problemsOf(input)[0]).toBe(problem));
});

it("prints no key of the management cluster in the configuration of a handover", () => {
  const found = { cluster: "demo", input: hostedInput("local") as Json, groups: {} };
  expect(managedConfiguration(found, "demo.bundle")).toContain("= var.control_plane_hosted_shard_access_client_ca_key");
  expect(managedConfiguration(found, "demo.bundle") + constructsProgram(found)).not.toContain("-----BEGIN");
});
