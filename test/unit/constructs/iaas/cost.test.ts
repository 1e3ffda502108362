import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import { describe, expect, it } from "vitest";
import { estimateCost, estimateNodeGroupCost } from "../../../../constructs/iaas/index.js";
import { Cluster, type ClusterProps } from "../../../../constructs/index.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { clusterOn, inputOf, type Want } from "../../../support/fixtures/cloud-specs.js";
import { poolInput } from "../../../support/machines/pool.js";

const costOn = (cloud: CloudName, pricing: object, want: Want = {}) =>
  estimateCost(specOf({ ...inputOf(cloud, want), pricing: { currency: "EUR", ...pricing } }));

describe("counts what the cloud charges for", () => {
  const types = ["m6i.large", "c6i.large", "m5.large", "c5.large", "m1.large", "m1.small", "cpx31", "cpx21"];
  const free = { machines: Object.fromEntries(types.map((type) => [type, 0])), disks: { gp3: 0, gp2: 0, default: 0 } };
  const count = (cloud: CloudName, want: Want, one: object) =>
    costOn(cloud, { ...free, balancers: 0, addresses: 0, nat_gateways: 0, ...one }, want)?.max;
  const sized = {
    web: {
      scaling_config: { desired_size: 1 },
      instance_types: ["m1.small"],
      image: "i",
      disk_size: 50,
      extra_disks: { a: { size_gib: 7 } },
    },
  };

  // Three control plane nodes and four workers, unless the case says otherwise.
  it.each<[CloudName, Want, gib: number, balancers: number, addresses: number, gateways: number]>([
    ["aws", {}, 3 * 10 + 7 * 20, 1, 1, 1],
    ["aws", { public: true, network: { egress: "nat_per_zone" } }, 170, 2, 6, 3],
    ["aws", { network: { egress: "public" } }, 170, 1, 7, 0],
    ["k2", { public: true }, 3 * 16 + 7 * 24, 2, 3, 1],
    ["openstack", { public: true }, 30, 1, 1, 1],
    ["openstack", { groups: sized, network: { egress: "none" } }, 30 + 57, 1, 0, 0],
    ["hcloud", {}, 30, 1, 7, 0],
    ["hcloud", { network: { egress: "none" } }, 30, 1, 0, 0],
  ])("%s, case %#", (cloud, want, ...expected) => {
    const prices = [{ disks: { gp3: 1, gp2: 1, default: 1 } }, { balancers: 1 }, { addresses: 1 }, { nat_gateways: 1 }];
    expect(prices.map((one) => count(cloud, want, one))).toEqual(expected);
  });
});

const hetzner = { machines: { cpx31: 16.49, CPX21: 9.49 }, disks: { default: 0.05 }, balancers: 5.39, addresses: 0.5 };

it("adds the parts up, whatever the case of a type", () => {
  expect(costOn("hcloud", hetzner)).toEqual({
    currency: "EUR",
    min: 118.82,
    max: 118.82,
    unpriced: [],
    controlPlane: { currency: "EUR", min: 57.86, max: 57.86, unpriced: [] },
    nodeGroups: { web: expect.objectContaining({ min: 50.97 }), batch: expect.objectContaining({ min: 9.99 }) },
  });
});

it("takes 730 hours for a month, but not for disks, and numbers in quotes", () => {
  const hourly = { period: "Hour", machines: { cpx31: "0.01", cpx21: 0 }, disks: { default: 1 }, balancers: 0, addresses: 0 };
  expect(costOn("hcloud", hourly)?.min).toBe(73.8);
});

it("never takes a missing price for 0", () => {
  expect(costOn("hcloud", { ...hetzner, machines: { cpx31: 16.49 } })).toMatchObject({
    min: 109.33,
    max: null,
    unpriced: ['machines["cpx21"]'],
  });
  expect(costOn("local", {})).toMatchObject({ min: null, max: null, unpriced: { length: 4 }, nodeGroups: { web: { min: null } } });
  expect(estimateCost(clusterOn("local").spec)).toBeNull();
});

it("prices a full autoscaled group on its most expensive type, and spot machines by their own prices", () => {
  const group = (desired_size: number, spot_machines: object) => {
    const web = { capacity_type: "SPOT", instance_types: ["a.large", "b.large"], scaling_config: { desired_size, max_size: 5 } };
    const pricing = { currency: "USD", machines: { "a.large": 99, "b.large": 99 }, spot_machines, disks: { gp3: 0.1 } };
    return estimateNodeGroupCost(specOf({ ...poolInput("aws", { group: web }), pricing }), "web");
  };
  expect(group(2, { "a.large": 10, "b.large": 20 })).toMatchObject({ min: 2 * 12, max: 2 * 12 + 3 * 22 });
  expect(group(0, { "a.large": 10 })).toMatchObject({ min: 0, max: null, unpriced: ['spot_machines["b.large"]'] });
});

it.each([-1, "1,5", "$3", Number.NaN, Number.POSITIVE_INFINITY])("rejects the price %s", (price) => {
  const { problems } = parse({ ...inputOf("local"), pricing: { currency: "EUR", machines: { a: price } } });
  expect(problems?.map(({ path }) => path)).toEqual([["pricing", "machines", "a"]]);
});

describe("the constructs", () => {
  const pricing = { currency: "EUR", machines: { "local.cpu2.mem2048": 10 }, disks: { default: 1 }, balancers: 2 };
  function synth(props: (stack: TerraformStack) => Partial<ClusterProps>) {
    const stack = new TerraformStack(Testing.app(), "demo");
    const cluster = new Cluster(stack, "demo", { version: "1.36.3", iaas: { local: {} }, ...props(stack) });
    const group = cluster.addNodeGroup("web", { scalingConfig: { desiredSize: 3 } });
    const { output, resource } = JSON.parse(Testing.synth(stack));
    return { cluster, group, resource, output: output.honest_estimated_monthly_cost?.value };
  }

  it("have the estimate with groups that were added later, and change no resource for it", () => {
    const priced = synth(() => ({ pricing }));
    const plain = synth(() => ({}));
    expect([priced.cluster.estimatedMonthlyCost?.min, priced.group.estimatedMonthlyCost?.min]).toEqual([50, 30]);
    expect(priced.output).toMatchObject({ currency: "EUR", max: 50, control_plane: { max: 20 }, node_groups: { web: { max: 30 } } });
    expect([plain.output, plain.cluster.estimatedMonthlyCost, plain.group.estimatedMonthlyCost]).toEqual([undefined, null, null]);
    expect(priced.resource).toEqual(plain.resource);
  });

  it("list a token as unpriced, and refuse one as a price", () => {
    const variable = (stack: TerraformStack) => new TerraformVariable(stack, "v", {});
    const { cluster } = synth((stack) => ({ pricing, controlPlane: { instanceType: variable(stack).stringValue } }));
    expect(cluster.estimatedMonthlyCost).toMatchObject({
      min: 40,
      max: null,
      unpriced: [expect.stringContaining("known only after apply")],
    });
    expect(() => synth((stack) => ({ pricing: { ...pricing, balancers: variable(stack).numberValue } }))).toThrow("must be known at synth");
  });
});
