// The load balancers of Services on AWS and K2 Cloud: whether they are installed, and which clients and zones they reach.
import { describe, expect, it } from "vitest";
import { betterKnown } from "../../../../../constructs/iaas/capabilities.js";
import { mappingOf } from "../../../../../constructs/iaas/registry.js";
import { contains, parseCidr } from "../../../../../constructs/spec/cidr.js";
import { integrationOn } from "../../../../support/fixtures/cloud-integration.js";
import { type Ec2, ec2, ec2Spec, zonesOf } from "../../../../support/fixtures/ec2-cluster.js";

const integrated = (cloud: Ec2, more: object = {}) => ({ cloud_integration: { ...integrationOn(cloud), ...more } });
const ownController = { images: { cloud_controller: "registry.example.com/controller:v1" } };

function warningsOf(code: string, ...asked: Parameters<typeof ec2Spec>) {
  const spec = ec2Spec(...asked);
  return betterKnown(spec, mappingOf(spec)).filter((problem) => problem.code === code);
}

it.each<[Ec2, object, boolean, number]>([
  ["k2", {}, false, 0],
  ["k2", { images: { csi_driver: "registry.example.com/driver:v1" } }, false, 0],
  ["k2", { load_balancers: true }, true, 1],
  ["k2", ownController, true, 0],
  ["k2", { ...ownController, load_balancers: false }, false, 0],
  ["aws", {}, true, 0],
])("on %s, cloud_integration %j installs the controller: %s, with %i warnings", (cloud, more, load_balancers, count) => {
  expect(ec2(cloud, integrated(cloud, more)).args("barrier").cloud_integration).toMatchObject({ load_balancers, volumes: true });
  expect(warningsOf("integration.k2-controller", cloud, integrated(cloud, more))).toHaveLength(count);
});

describe("the network ACL of K2's public subnets", () => {
  interface Rule {
    readonly rule_no: number;
    readonly action: string;
    readonly protocol: string;
    readonly cidr_block: string;
    readonly from_port: number;
    readonly to_port: number;
  }
  const range = (text: string) => parseCidr(text) ?? expect.fail(`${text} is not a range`);

  /** The matching rule with the lowest number decides, and a flow without one is denied. */
  function admits(load_balancers: boolean, client: string, protocol: string, port: number): boolean {
    const { ingress } = ec2("k2", integrated("k2", { load_balancers })).args("endpoint/balancer-public-access");
    const rules = (ingress as unknown as readonly Rule[]).toSorted((a, b) => a.rule_no - b.rule_no);
    expect(new Set(rules.map(({ rule_no }) => rule_no)).size).toBe(rules.length);
    const first = rules
      .filter((rule) => contains(range(rule.cidr_block), range(`${client}/32`)))
      .find((rule) => rule.protocol === "-1" || (rule.protocol === protocol && rule.from_port <= port && port <= rule.to_port));
    return first?.action === "allow";
  }

  it.each([
    ["tcp", 443],
    ["tcp", 6442],
    ["tcp", 6444],
    ["udp", 53],
  ])("admits any client to %s port %i only if Services have load balancers", (protocol, port) => {
    expect([true, false].map((on) => admits(on, "198.51.100.7", protocol, port))).toEqual([true, false]);
  });

  it.each([true, false])("admits only public_access_cidrs and the VPC to the API (load_balancers: %s)", (on) => {
    expect(["198.51.100.7", "203.0.113.7", "10.98.0.7"].map((client) => admits(on, client, "tcp", 6443))).toEqual([false, true, true]);
  });
});

describe.each(["aws", "k2"] as const)("workers on %s in a zone without a public subnet", (cloud) => {
  const [, second, third] = zonesOf[cloud];
  function warned(publicZones: number, network: object = {}, load_balancers = true) {
    const subnet = (n: number) => ({ cidr: `10.98.${n * 16}.0/20`, ...(n < publicZones ? { public_cidr: `10.98.24${n}.0/24` } : {}) });
    const subnets = Object.fromEntries(zonesOf[cloud].map((zone, n) => [zone, subnet(n)]));
    const vpc_config = { subnets, public_access_cidrs: [], ...network };
    return warningsOf("zones.load_balancers", cloud, { ...integrated(cloud, { load_balancers }), vpc_config });
  }

  it("give a warning that names the group and the zones", () => {
    expect(warned(1)).toMatchObject([{ path: ["node_groups", "web", "zones"], message: expect.stringContaining(`${second}, ${third}`) }]);
    expect(warned(2)).toMatchObject([{ fix: expect.stringContaining(`vpc_config.subnets.${third}.public_cidr`) }]);
    expect(warned(3)).toEqual([]);
  });

  it("give none without load balancers, in a private cluster, or in a VPC whose other subnets are unknown", () => {
    expect([warned(1, {}, false), warned(0, { egress: "none" }), warned(1, { network_id: "vpc-1" })]).toEqual([[], [], []]);
  });

  if (cloud === "aws") it("give none if the machines' own subnets are public", () => expect(warned(1, { egress: "public" })).toEqual([]));
});
