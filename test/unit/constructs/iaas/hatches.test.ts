// Ways past the kit on every cloud: each resource is reached from the construct and takes an argument of the vendor's, parts of
// user-data and disks of the user's, and tags on all that can carry them.
import { TerraformStack, Testing } from "cdktf";
import { describe, expect, it } from "vitest";
import { Cluster, type ClusterProps } from "../../../../constructs/index.js";
import { clusterSchema } from "../../../../constructs/spec/schema.js";
import type { StackJson } from "../../../support/checks/stack-graph.js";
import { cloudSchema, type CloudName as Vendor } from "../../../support/fixtures/cloud-schema.js";
import { clouds, clusterOn, inputOf, type Skips, type Want } from "../../../support/fixtures/cloud-specs.js";
import { cloudFixtures } from "../../../support/fixtures/clouds.js";
import { inCamelCase } from "../../../support/fixtures/ec2-cluster.js";

function made(cloud: (typeof clouds)[number], want: Want) {
  const stack = new TerraformStack(Testing.app(), "demo");
  const cluster = new Cluster(stack, "demo", inCamelCase(inputOf(cloud, want), clusterSchema) as ClusterProps);
  return { cluster, json: () => JSON.parse(Testing.synth(stack, true)) as StackJson };
}

const noSchema: Skips = {
  local: "its resources are the kit's own and carry no tags",
  preview: "null_resource has one argument, in which the tags are",
};

/** What a type calls its tags. */
const tagArguments = ["tags", "labels", "metadata"];
describe.each(clouds)("on %s", (cloud) => {
  const want: Want = cloud === "local" ? {} : { public: true };
  const { mapping, blueprint, vendors } = clusterOn(cloud, want);
  const type = mapping.provider?.type ?? "honest_local";

  it("every cloud resource is reachable, and accepts an argument that honest-paas does not set", () => {
    const { cluster, json } = made(cloud, want);
    const paths = ["cp", "group", "endpoint", "network", "subnet", "firewall", "shared", "pki", "barrier"];
    const reached = new Map(paths.flatMap((path) => [...cluster.resourcesOf(path)]));
    const mine = vendors.filter(({ data }) => data !== true).map(({ name }) => name);
    for (const name of mine) {
      const element = reached.get(name);
      if (!element) throw new Error(`${name} is not reached`);
      element.override("timeouts.create", "9m");
    }
    const all = Object.values(json().resource ?? {}).flatMap((resources) => Object.values(resources));
    expect(all.filter(({ timeouts }) => (timeouts as { create?: string } | undefined)?.create === "9m")).toHaveLength(mine.length);
  });

  it("machines, disks, balancer and network have names of their own in the construct", () => {
    const { cluster } = made(cloud, want);
    for (const letter of ["a", "b", "c"]) {
      expect(cluster.controlPlane(letter).machine.terraformResourceType.startsWith(`${type}_`)).toBe(true);
      expect(cluster.controlPlane(letter).disk.terraformResourceType.startsWith(`${type}_`)).toBe(true);
    }
    expect([...cluster.machinesOf("web").values()]).toHaveLength(3);
    expect(cluster.balancer.terraformResourceType).toMatch(/_(lb|loadbalancer_v2|load_balancer|local_balancer|resource|manifest)$/);
    expect(cluster.network.terraformResourceType).toMatch(/_(network|network_v2|vpc|local_network|resource|manifest)$/);
  });

  it("overriding a machine's inputs is rejected: it would restart machines out of turn", () => {
    const { cluster } = made(cloud, want);
    const { machine } = cluster.controlPlane("a");
    for (const argument of mapping.machines[machine.terraformResourceType]?.boot ?? [])
      expect(() => machine.override(argument, "x"), argument).toThrow(/part of the machine revision, which honest_boot/);
  });

  it.skipIf(cloudFixtures[cloud].noRootDisk !== undefined)("the root disk of a machine is open, but for its size", () => {
    const { cluster, json } = made(cloud, want);
    const { machine } = cluster.controlPlane("a");
    machine.override("root_block_device.0.volume_type", "io2").override("root_block_device.0.iops", 4000);
    for (const path of ["root_block_device", "root_block_device.0", "root_block_device.0.volume_size"])
      expect(() => machine.override(path, {}), path).toThrow(/part of the machine revision, which honest_boot/);
    expect(() => machine.override("root_block_device.iops", 4000)).toThrow(/root_block_device is a list\. Use an index/);
    const written = json().resource?.aws_instance?.[machine.friendlyUniqueId]?.root_block_device;
    expect(written).toMatchObject([{ volume_type: "io2", iops: 4000, volume_size: expect.stringMatching(/honest_boot.*root_disk_gib/) }]);
  });

  it("parts of user-data go to the machines that they are for", () => {
    const part = { "motd.sh": { content_type: "text/x-shellscript", content: "#!/bin/sh\necho hello\n" } };
    const input = inputOf(cloud, want);
    const groups = input.node_groups as { readonly web: object };
    const { blueprint: of } = clusterOn(cloud, {
      ...want,
      groups: { web: { ...groups.web, user_data_parts: part } },
      more: { control_plane: { ...(input.control_plane as object), user_data_parts: part } },
    });
    const members = [...of.controlPlanes, ...of.groups.flatMap(({ workers }) => workers)];
    const partsOf = (id: string) => members.find((member) => member.id === id)?.spec.user_data_parts;
    expect(partsOf("cp/a")).toEqual(part);
    for (const { workers, name } of of.groups)
      for (const { id } of workers) expect(Object.keys(partsOf(id) ?? {}), id).toEqual(name === "web" ? ["motd.sh"] : []);
  });

  it.skipIf(mapping.unsupported["node_groups.*.extra_disks"] !== undefined)("disks of the user's are the machine's, of that size", () => {
    const input = inputOf(cloud, want);
    const groups = input.node_groups as { readonly web: object };
    const { byName } = clusterOn(cloud, {
      ...want,
      groups: { web: { ...groups.web, extra_disks: { scratch: { size_gib: 217 } } } },
      more: { control_plane: { ...(input.control_plane as object), extra_disks: { logs: { size_gib: 119 } } } },
    });
    const machines = blueprint.groups.find(({ name }) => name === "web")?.workers ?? [];
    const argumentsOf = (machine: string): string => JSON.stringify([machine, `${machine}-vm`].map((name) => byName.get(name)?.args));
    for (const { machine } of machines) expect(argumentsOf(machine), machine).toContain("217");
    for (const { machine, disk } of blueprint.controlPlanes) {
      expect(argumentsOf(machine), machine).toContain("119");
      // the etcd disk stays what it is
      expect(JSON.stringify(byName.get(disk)), disk).toBe(JSON.stringify(clusterOn(cloud, want).byName.get(disk)));
    }
  });

  it.skipIf(noSchema[cloud] !== undefined)("tags are on all that takes some", () => {
    const { resources } = cloudSchema(cloud as Vendor);
    const tagged = clusterOn(cloud, { ...want, tags: { team: "platform" } }).vendors.filter(({ data }) => data !== true);
    const takes = tagged.filter(
      ({ type: of }) =>
        cloudFixtures[cloud].tagsEverywhere || tagArguments.some((argument) => resources[of]?.attributes[argument]?.optional),
    );
    expect(takes.length).toBeGreaterThan(10);
    for (const { name, type: of, args } of takes) expect(JSON.stringify(args), `${name} (${of})`).toContain("platform");
  });
});

it.each(["override", "addOverride"] as const)("an argument that holds the state's ID is no longer ignored after %s", (method) => {
  const { cluster, json } = made("openstack", {});
  const { disk, machine } = cluster.controlPlane("a");
  const written = ({ terraformResourceType, friendlyUniqueId }: typeof disk) =>
    json().resource?.[terraformResourceType]?.[friendlyUniqueId];
  expect(written(disk)?.lifecycle).toMatchObject({ ignore_changes: ["availability_zone", "description"] });
  const ofMachine = written(machine)?.lifecycle;

  disk[method]("description", "etcd of the shop");
  disk[method]("availability_zone", "other");
  machine[method]("metadata.team", "shop");

  expect(written(disk)).toMatchObject({ description: "etcd of the shop", lifecycle: { ignore_changes: ["availability_zone"] } });
  expect(written(machine)?.lifecycle).toEqual(ofMachine);
});
