import { expect, it } from "vitest";
import { checkQuota, footprintOf, sumOf } from "../../../../../provider/service/core/quota.js";
import { cluster, resource } from "../../../../support/service/resources.js";

const onAws = resource("cluster", "prod", {
  version: "1.36.3",
  iaas: { aws: { region: "eu-central-1" } },
  control_plane: { replicas: 3, instance_type: "big", zones: ["a"], disk_size: 30, etcd_volume: { size_gib: 10 } },
});
const sizes = { machine_sizes: { big: { cpus: 4, memory_gib: 16 }, small: { cpus: 1, memory_gib: 2 } } };
const group = (max_size: number, more: object = {}) =>
  resource("node-group", "workers", { instance_types: ["small"], scaling_config: { desired_size: 0, max_size }, ...more });

it("counts the defaults of the local cloud", () => {
  expect(footprintOf([cluster()], {})).toEqual({
    clusters: 1,
    machines: 1,
    cpus: 2,
    memory_gib: 2,
    disk_gib: 8,
    addresses: 0,
    unsized: [],
  });
});

it("counts a group at its maximum size plus its surge, with its volumes", () => {
  const workers = group(4, { update_config: { max_surge: 2 }, extra_disks: { data: { size_gib: 100 } } });
  expect(footprintOf([onAws, workers], sizes)).toMatchObject({ machines: 9, cpus: 18, memory_gib: 60, disk_gib: 3 * 40 + 6 * 120 });
  expect(footprintOf([onAws, group(4, { update_config: { max_unavailable: 1 } })], sizes).machines).toBe(7);
});

it("counts a group that shrinks at its old size, and at its largest instance type", () => {
  expect(footprintOf([onAws, { ...group(1), applied: group(5).config }], sizes).machines).toBe(9);
  expect(footprintOf([onAws, group(1, { instance_types: ["small", "big"] })], sizes).cpus).toBe(20);
});

it("counts a hosted control plane as no machine", () => {
  const hosted = resource("cluster", "prod", { ...cluster().config.spec, control_plane: { mode: "hosted", replicas: 3 } });
  expect(footprintOf([hosted], {})).toMatchObject({ clusters: 1, machines: 0, cpus: 0 });
});

it("refuses growth past a limit or of unknown size, and lets an owner above its quota shrink", () => {
  const less = footprintOf([onAws], sizes);
  const more = footprintOf([onAws, group(1)], sizes);
  expect(() => checkQuota("project", { cpus: 13 }, less, more)).toThrow("the project would have 14 CPUs, and may have 13");
  expect(() => checkQuota("project", { cpus: 1 }, more, less)).not.toThrow();
  expect(() => checkQuota("organization", { memory_gib: 99 }, sumOf([]), footprintOf([onAws], {}))).toThrow("the size of big is not known");
});
