import { describe, expect, it } from "vitest";
import { betterKnown } from "../../../../../constructs/iaas/capabilities.js";
import { mappingOf } from "../../../../../constructs/iaas/registry.js";
import { wordProblem } from "../../../../../constructs/spec/problem.js";
import { type Ec2, ec2, ec2Input, ec2Problems, ec2Spec } from "../../../../support/fixtures/ec2-cluster.js";

const web = (cloud: Ec2, more: object) => ({
  node_groups: { web: { ...(ec2Input(cloud).node_groups as { readonly web: object }).web, ...more } },
});
const found = (cloud: Ec2, over: Readonly<Record<string, unknown>>) =>
  ec2Problems(cloud, over).map(({ code, path, fix }) => `${code} ${path.join(".")}: ${fix}`);
const disks = (count: number) => ({ extra_disks: Object.fromEntries(Array.from({ length: count }, (_, n) => [`d${n}`, { size_gib: 8 }])) });

it.each([
  ["k2", 24],
  ["aws", 20],
] as const)("the default root disk on %s has %i GiB", (cloud, size) => {
  const boots = ec2(cloud).all.filter(({ type }) => type === "honest_boot");
  expect(boots).toHaveLength(7);
  for (const { args } of boots) expect(args.spec).toMatchObject({ shape: { root_disk_gib: size } });
});

describe("on K2", () => {
  it("root, etcd and extra disks are multiples of 8 GiB", () => {
    const control_plane = { disk_size: 20, etcd_volume: { size_gib: 10 }, extra_disks: { logs: { size_gib: 1 } } };
    expect(found("k2", { control_plane, ...web("k2", { disk_size: 50, extra_disks: { cold: { size_gib: 16, type: "st2" } } }) })).toEqual([
      "disk.size control_plane.etcd_volume.size_gib: set it to 16",
      "disk.size control_plane.disk_size: set it to 24",
      "disk.size control_plane.extra_disks.logs.size_gib: set it to 8",
      "disk.size node_groups.web.disk_size: set it to 56",
      "disk.size node_groups.web.extra_disks.cold.size_gib: set it to 32",
    ]);
    expect(found("aws", { control_plane })).toEqual([]);
  });

  it("the error names the value, the rule and the fix", () => {
    expect(ec2Problems("k2", { control_plane: { disk_size: 20 } }).map(wordProblem)).toEqual([
      'control_plane.disk_size: is not a valid size for a gp2 volume on the cloud "k2" (got 20; allowed: multiples of 8 GiB, at least 8 GiB). Fix: set it to 24',
    ]);
  });

  it("a machine has 16 volumes, including root and etcd", () => {
    expect(found("k2", { control_plane: disks(14), ...web("k2", disks(15)) })).toEqual([]);
    expect(ec2Problems("k2", { control_plane: disks(15), ...web("k2", disks(16)) })).toMatchObject([
      { code: "disk.too_many", path: ["control_plane", "extra_disks"], allowed: "at most 14" },
      { code: "disk.too_many", path: ["node_groups", "web", "extra_disks"], allowed: "at most 15" },
    ]);
  });
});

describe("on AWS", () => {
  it("HDD volumes have a minimum size", () => {
    const cold = (size_gib: number) => found("aws", web("aws", { extra_disks: { cold: { size_gib, type: "sc1" } } }));
    expect([cold(124), cold(125)]).toEqual([["disk.size node_groups.web.extra_disks.cold.size_gib: set it to 125"], []]);
  });

  it("gp3 has 500 IOPS per GiB, and 3000 at any size", () => {
    const allowed = (size_gib: number, iops: number) =>
      ec2Problems("aws", { control_plane: { etcd_volume: { size_gib, iops } } }).map((problem) => problem.allowed);
    expect([allowed(2, 3000), allowed(8, 4000), allowed(8, 4001)]).toEqual([[], [], ["at most 4000"]]);
  });

  it("an extra disk that needs provisioned IOPS gets a warning", () => {
    const spec = ec2Spec("aws", web("aws", { extra_disks: { fast: { size_gib: 8, type: "io2" }, plain: { size_gib: 8 } } }));
    const warnings = betterKnown(spec, mappingOf(spec)).filter(({ code }) => code === "disk.iops");
    expect(warnings.map(({ path }) => path.join("."))).toEqual(["node_groups.web.extra_disks.fast.type"]);
  });
});
