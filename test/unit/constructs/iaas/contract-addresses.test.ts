// A literal address is no reference, so nothing but an explicit dependency orders its resource after the subnet.
import { describe, expect, it } from "vitest";
import { type Arg, refsIn, type VendorResource } from "../../../../constructs/iaas/resource.js";
import { contains, parseCidr } from "../../../../constructs/spec/cidr.js";
import { cases, clusterOn } from "../../../support/fixtures/cloud-specs.js";

const addressesIn = (value: Arg): readonly string[] => {
  if (typeof value === "string") return /^(\d+\.\d+\.\d+\.\d+)(:\d+)?$/.exec(value)?.slice(1, 2) ?? [];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(addressesIn) : [];
};

function covers(range: string, address: string): boolean {
  const whole = parseCidr(range);
  const part = parseCidr(`${address}/32`);
  return whole !== null && part !== null && contains(whole, part);
}

function dependenciesOf(name: string, byName: ReadonlyMap<string, VendorResource>, found = new Set<string>()): ReadonlySet<string> {
  const { args = {}, dependsOn = [] } = byName.get(name) ?? {};
  for (const next of [...refsIn(args), ...dependsOn]) if (!found.has(next)) dependenciesOf(next, byName, found.add(next));
  return found;
}

// the preview's resources take no address from anywhere
it.each(cases.filter(({ cloud }) => cloud !== "preview"))("on $title, what names an address waits for its subnet", ({ cloud, want }) => {
  const { blueprint, byName, vendors } = clusterOn(cloud, want);
  const subnets = blueprint.blocks.filter((block) => block.kind === "subnet");
  const pairs = vendors.flatMap(({ name, args }) =>
    addressesIn(args).flatMap((address) =>
      // where a cloud has no resource for a subnet, the network has its range
      subnets.filter(({ cidr }) => covers(cidr, address)).map(({ id, network }) => ({ name, subnet: byName.has(id) ? id : network })),
    ),
  );
  expect(pairs.length).toBeGreaterThan(3);
  expect(pairs.filter(({ name, subnet }) => name !== subnet && !dependenciesOf(name, byName).has(subnet))).toEqual([]);
});

describe.each(["aws", "k2"] as const)("on %s, a worker with an address of the cloud's choice", (cloud) => {
  // Without a public endpoint nothing else orders it after a load balancer.
  const { blueprint, byName } = clusterOn(cloud);
  const workers = blueprint.blocks.filter((block) => block.kind === "machine").filter(({ address }) => address === null);
  const addresses = blueprint.blocks.filter((block) => block.kind === "address");

  /** Owners of the fixed addresses that a worker could take: neither reserved nor in use when it is created. */
  const unprotected = workers.flatMap(({ id, subnet }) => {
    const before = [...dependenciesOf(id, byName)].flatMap((name) => byName.get(name) ?? []);
    const holds = ({ type, args }: VendorResource, address: string): boolean =>
      type === "aws_ec2_subnet_cidr_reservation"
        ? covers(String(args.cidr_block), address)
        : type === "aws_lb" && addressesIn(args).includes(address);
    return addresses.filter((of) => of.subnet === subnet && !before.some((one) => holds(one, of.address ?? ""))).map(({ owner }) => owner);
  });

  it("cannot take the endpoint's", () => {
    expect(workers).toHaveLength(4);
    expect(unprotected).not.toContain("endpoint/balancer");
  });

  it.runIf(cloud === "aws")("cannot take a control plane node's; K2 has no reservations", () => expect(unprotected).toEqual([]));
});
