// Warnings for clusters that need more than the account's quotas.
import { describe, expect, it } from "vitest";
import { betterKnown } from "../../../../constructs/iaas/capabilities.js";
import { mappingOf } from "../../../../constructs/iaas/registry.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { wordProblem } from "../../../../constructs/spec/problem.js";
import { markOf } from "../../../../constructs/spec/reference.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { clusterOn, inputOf, type Want } from "../../../support/fixtures/cloud-specs.js";
import { withValue } from "../../../support/fixtures/eks-arguments.js";

type Changes = Readonly<Record<string, unknown>>;

/** The warning of each exceeded quota, by its field. */
function exceeded(cloud: CloudName, changes: Changes = {}, want: Want = {}): Readonly<Record<string, string>> {
  const spec = specOf(Object.entries(changes).reduce<Changes>((input, [path, to]) => withValue(input, path, to), inputOf(cloud, want)));
  const found = betterKnown(spec, mappingOf(spec)).filter(({ code }) => code === "quota.exceeded");
  return Object.fromEntries(found.map((problem) => [problem.path.at(-1), wordProblem(problem)]));
}

/** What the first apply needs and the peak, as a warning reports them for a quota of 0. */
function needs(cloud: CloudName, field: string, changes: Changes = {}, want: Want = {}): readonly number[] {
  const warning = exceeded(cloud, { ...changes, [`iaas.${cloud}.quotas.${field}`]: 0 }, want)[field] ?? "";
  const [, first = 0, peak = first] = /needs (\d+)(?:, and up to (\d+))?/.exec(warning) ?? [];
  return [Number(first), Number(peak)];
}

const autoscaled = (max_size: unknown): Changes => ({
  "node_groups.web.autoscaling": { enabled: true },
  "node_groups.web.scaling_config.max_size": max_size,
});

it("names the quota, the need and the fix", () => {
  expect(exceeded("hcloud")).toEqual({
    servers:
      "iaas.hcloud.quotas.servers: is not set, and the default quota of 5 servers is too low: the cluster needs 7, and up to 9 with surge and " +
      "autoscaled machines. Fix: request a higher limit on the Limits page of the Hetzner Console, and set this field to the quota that you have",
  });
});

it("compares with the quota that the spec states", () => {
  const at = (servers: unknown) => exceeded("hcloud", { "iaas.hcloud.quotas.servers": servers }).servers;
  expect(at(8)).toMatch(/is too low: the cluster needs 7, and up to 9 .*\(got 8; allowed: 9 or more\)/);
  expect([at(9), at(-1), at(markOf({ handle: "limit" }))]).toEqual([undefined, undefined, undefined]);
});

it("counts max_size only with autoscaling, and only what is known", () => {
  expect(needs("hcloud", "servers", { "node_groups.web.scaling_config.max_size": 12 })).toEqual([7, 9]);
  expect(needs("hcloud", "servers", autoscaled(12))).toEqual([7, 19]);
  expect(needs("hcloud", "servers", autoscaled(markOf({ handle: "size" })))).toEqual([7, 9]);
  expect(needs("hcloud", "servers", { "node_groups.web.update_config": { max_unavailable: 1 } })).toEqual([7, 8]);
});

describe("on AWS", () => {
  it.each<[Want, boolean]>([
    [{ public: true, network: { egress: "nat_per_zone" } }, true],
    [{ public: true, network: { egress: "public" } }, true],
    [{ public: true, network: { egress: "nat" } }, false],
    [{ public: true, network: { egress: "nat_per_zone", endpoint_public_addresses: ["eipalloc-1"] } }, false],
    [{ network: { egress: "nat_per_zone" } }, false],
    [{ public: true, own: true }, false],
    [{ network: { egress: "none" } }, false],
  ])("%j needs the Elastic IPs that it creates, and warns: %s", (want, warns) => {
    const created = clusterOn("aws", want).resources.filter(({ type }) => type === "aws_eip").length;
    expect(needs("aws", "elastic_ips", {}, want)).toEqual([created, created]);
    expect("elastic_ips" in exceeded("aws", {}, want)).toBe(warns);
  });

  it.each([
    ["t3.small", 2],
    ["t2.small", 1],
    ["m7g.medium", 1],
    ["m7i-flex.large", 2],
    ["im4gn.xlarge", 4],
    ["c7i.12xlarge", 48],
    ["m7i.metal-24xl", 96],
    ["g5.xlarge", 0],
    ["inf2.xlarge", 0],
    ["trn1.2xlarge", 0],
  ])("%s takes %i standard vCPUs", (type, vcpus) => {
    const spot = { "node_groups.batch.capacity_type": "SPOT", "node_groups.batch.instance_types": [type] };
    expect(needs("aws", "spot_vcpus", spot)).toEqual([vcpus, 2 * vcpus]);
    expect(needs("aws", "on_demand_vcpus", spot)).toEqual([12, 14]);
  });
});

describe("on OpenStack", () => {
  it("counts cores and memory of the standard flavors only", () => {
    expect([needs("openstack", "cores"), needs("openstack", "ram")]).toEqual([
      [25, 30],
      [51_200, 61_440],
    ]);
    expect(needs("openstack", "cores", { "control_plane.instance_type": "b3-8" })).toEqual([13, 18]);
  });

  it("counts the members of each server group apart", () => {
    expect(needs("openstack", "server_groups")).toEqual([3, 3]);
    const warns = (size: number) => "server_group_members" in exceeded("openstack", autoscaled(size));
    expect([warns(8), warns(9)]).toEqual([false, true]);
  });

  it("counts etcd, root and extra volumes", () => {
    const disks = { "node_groups.web.disk_size": 50, "node_groups.web.extra_disks": { data: { size_gib: 100 } } };
    expect([needs("openstack", "volumes", disks), needs("openstack", "gigabytes", disks)]).toEqual([
      [9, 11],
      [480, 630],
    ]);
  });
});
