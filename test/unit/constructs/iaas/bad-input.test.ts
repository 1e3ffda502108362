// What a user gets wrong, on every cloud where it can be wrong: refused before anything is made, at the place in the spec, with the
// cloud's name where it is the cloud's and with what to do instead.
import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import { betterKnown, unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { mappings } from "../../../../constructs/iaas/registry.js";
import type { ClusterSpec } from "../../../../constructs/spec/gen/spec.js";
import { parse } from "../../../../constructs/spec/parse.js";
import type { Problem } from "../../../../constructs/spec/problem.js";
import { deliveredStage, overBudget, renderUserData } from "../../../../provider/cluster/lifecycle/boot/user-data.js";
import { sampleLate } from "../../../../provider/resources/boot/sample.js";
import { clouds, clusterOn, inputOf, type Skips, theirs, type Want } from "../../../support/fixtures/cloud-specs.js";

type Json = Readonly<Record<string, unknown>>;
type Cloud = (typeof clouds)[number];

/** All that stands against a spec, of the spec itself or of its cloud. */
function problems(cloud: Cloud, want: Want): readonly Problem[] {
  const { spec, problems: found } = parse(inputOf(cloud, want));
  return found ?? unhonoured(spec, mappings[cloud]);
}
const said = (cloud: Cloud, want: Want): readonly string[] => problems(cloud, want).map(({ code, path }) => `${code} ${path.join(".")}`);
const good = (cloud: Cloud): ClusterSpec => {
  const { spec, problems: found } = parse(inputOf(cloud));
  if (!spec) throw new Error(JSON.stringify(found));
  return spec;
};
const control = (cloud: Cloud, over: object): object => ({ ...(inputOf(cloud).control_plane as object), ...over });
const web = (cloud: Cloud, over: object): Readonly<Record<string, object>> => ({
  web: { ...((inputOf(cloud).node_groups as Json).web as object), ...over },
});

const noNetworkOfTheirs: Skips = { local: "the Docker network is always one that the cluster makes" };

describe.each(clouds)("on %s", (cloud) => {
  const { limits, unsupported } = mappings[cloud];
  const spec = good(cloud);
  const [zone = ""] = spec.control_plane.zones;
  const perZone = limits.subnets === "per_zone";

  it("a zone without a subnet, or subnets by zone where one is in all zones", () => {
    const cidrs = { [zone]: { cidr: "10.98.0.0/20" } };
    const found = problems(cloud, { network: { subnets: cidrs } });
    if (limits.subnets === "one") {
      // the spec alone does not know that there are none by zone, and says first what it knows
      const whole = Object.fromEntries([...new Set(spec.control_plane.zones)].map((of, n) => [of, { cidr: `10.98.${n * 16}.0/20` }]));
      const [problem] = problems(cloud, { network: { subnets: whole } });
      expect(problem).toMatchObject({
        code: "cloud.unsupported",
        path: ["vpc_config", "subnets"],
        fix: expect.stringContaining("vpc_config.cidr"),
      });
      expect(problem?.message).toContain(`"${cloud}"`);
    }
    expect(found.map(({ code }) => code)).toContain("zone.no_subnet");
    if (perZone) expect(said(cloud, { network: { subnets: {} } })).toContain(`zone.no_subnet vpc_config.subnets.${zone}`);
  });

  it("three control plane nodes in one zone: allowed, with a warning", () => {
    const one = { zones: [zone] };
    const wanted = parse(inputOf(cloud, { more: { control_plane: control(cloud, one) } })).spec;
    if (!wanted) throw new Error("refused");
    expect(unhonoured(wanted, mappings[cloud])).toEqual([]);
    expect(betterKnown(wanted, mappings[cloud]).map(({ code }) => code)).toContain("zones.one");
    expect(betterKnown(spec, mappings[cloud]).map(({ code }) => code)).not.toContain("zones.one");
  });

  it.skipIf(noNetworkOfTheirs[cloud] !== undefined)("ranges that overlap with those of a network that exists", () => {
    const pods = { kubernetes_network_config: { pod_ipv4_cidr: "10.98.128.0/17" } };
    expect(said(cloud, { own: true, more: pods })).toContain("cidr.overlap kubernetes_network_config.pod_ipv4_cidr");
    const services = { kubernetes_network_config: { service_ipv4_cidr: "10.98.0.0/20" } };
    expect(said(cloud, { own: true, more: services })).toContain("cidr.overlap kubernetes_network_config.service_ipv4_cidr");
    if (limits.subnets === "one") return;
    // a new subnet in a range that an existing one has
    const [a = "", b = "", c = ""] = spec.control_plane.zones;
    const subnets = {
      [a]: { cidr: "10.98.0.0/20", id: theirs(cloud, "subnet") },
      [b]: { cidr: "10.98.8.0/21" },
      [c]: { cidr: "10.98.32.0/20" },
    };
    expect(said(cloud, { own: true, network: { subnets } }).join()).toContain("cidr.overlap");
  });

  it("a public endpoint that allows no source range", () => {
    expect(said(cloud, { network: { endpoint_public_access: true } })).toEqual(["endpoint.nobody vpc_config.public_access_cidrs"]);
  });

  it("an unknown instance type is left for the cloud to validate", () => {
    const type = (inputOf(cloud).control_plane as { readonly instance_type: string }).instance_type;
    const [unknown] = cloud === "local" ? ["64x999999"] : [type.replace(/^[a-z]+/, "zz")];
    expect(said(cloud, { groups: web(cloud, { instance_types: [unknown] }) })).toEqual([]);
  });

  it("names that begin alike and are cut stay two names; one that no cloud takes is refused", () => {
    const [one, two] = ["one", "two"].map((end) => {
      const want = { name: `${"a".repeat(28)}-${end}` };
      expect(said(cloud, want).join()).not.toContain("name.duplicate");
      const names = clusterOn(cloud, want).vendors.flatMap(({ args }) => (typeof args.name === "string" ? [args.name] : []));
      return names.filter((name) => name.startsWith("aaaa"));
    });
    expect(one?.filter((name) => two?.includes(name))).toEqual([]);
    expect(said(cloud, { name: "a".repeat(41) })).toContain("name.invalid name");
  });

  it("user-data over the limit, with the parts by their size", () => {
    const [member] = build(spec).controlPlanes;
    if (!member) throw new Error("no control plane");
    // text that does not pack
    const noise = Array.from({ length: limits.userDataBytes / 32 }, (_, n) => createHash("sha256").update(`${n}`).digest("base64")).join(
      "",
    );
    const parts = { "big.sh": { content_type: "text/x-shellscript", content: `#!/bin/sh\n#${noise}` } } as const;
    const wanted = { ...member.spec, user_data_parts: parts };
    const inputs = { spec: wanted, late: sampleLate(wanted), labels: {}, taints: [], born: false } as const;
    const data = renderUserData(inputs, limits.userDataEncoding, deliveredStage(inputs, limits.userDataEncoding, limits.userDataBytes));
    const words = overBudget(data, limits.userDataBytes, "demo-cp-a") ?? "";
    expect(words).toContain(`this cloud allows at most ${limits.userDataBytes}`);
    expect(words).toMatch(/Compressed size of each part: user_data_parts big\.sh \d+, boot stage \d+, boot document \d+\./);
  });

  it("a field that the cloud does not have, with the cloud's name and what to use instead", () => {
    const asked: readonly (readonly [boolean, string, Want])[] = [
      [limits.rootDisk, "control_plane.disk_size", { more: { control_plane: control(cloud, { disk_size: 40 }) } }],
      [limits.rootDisk, "node_groups.web.disk_size", { groups: web(cloud, { disk_size: 40 }) }],
      [
        limits.diskTypes,
        "control_plane.etcd_volume.type",
        { more: { control_plane: control(cloud, { etcd_volume: { size_gib: 10, type: "fast" } }) } },
      ],
      [
        limits.diskIops,
        "control_plane.etcd_volume.iops",
        { more: { control_plane: control(cloud, { etcd_volume: { size_gib: 10, iops: 3000 } }) } },
      ],
      [limits.capacityTypes.includes("SPOT"), "node_groups.web.capacity_type", { groups: web(cloud, { capacity_type: "SPOT" }) }],
      [limits.instanceTypes > 1, "node_groups.web.instance_types", { groups: web(cloud, { instance_types: ["a1.x", "b1.x"] }) }],
      [limits.tags !== null, "tags", { tags: { team: "x" } }],
      ...(["none", "nat", "nat_per_zone", "public"] as const).map(
        (egress) => [limits.egress.includes(egress), "vpc_config.egress", { network: { egress } }] as const,
      ),
      [
        unsupported["control_plane.extra_disks"] === undefined,
        "control_plane.extra_disks",
        { more: { control_plane: control(cloud, { extra_disks: { logs: { size_gib: 20 } } }) } },
      ],
      [
        unsupported["node_groups.*.extra_disks"] === undefined,
        "node_groups.web.extra_disks",
        { groups: web(cloud, { extra_disks: { data: { size_gib: 20 } } }) },
      ],
      [unsupported["vpc_config.network_id"] === undefined, "vpc_config.network_id", { network: { network_id: theirs(cloud, "network") } }],
      [unsupported["vpc_config.subnet_id"] === undefined, "vpc_config.subnet_id", { own: true, network: { subnet_id: "s", subnets: {} } }],
      [
        limits.publicAddresses !== "none",
        "vpc_config.endpoint_public_addresses",
        { public: true, network: { endpoint_public_addresses: ["a"] } },
      ],
    ];
    for (const [can, path, want] of asked) {
      const refused = problems(cloud, want).filter(({ code, path: at }) => code === "cloud.unsupported" && at.join(".") === path);
      expect(refused.length, path).toBe(can ? 0 : 1);
      for (const { message, fix } of refused) {
        expect(message, path).toContain(`"${cloud}"`);
        expect(fix?.length ?? 0, `${path}: ${fix}`).toBeGreaterThan(9);
      }
    }
  });
});

it("a floating IP where no pool is given", () => {
  const [problem] = problems("openstack", { public: true, more: { iaas: { openstack: {} } } });
  expect(problem).toMatchObject({ path: ["iaas", "openstack", "external_network"], fix: expect.stringContaining("--external") });
  // with an address of theirs in a network of theirs nothing is taken from a pool
  expect(
    problems("openstack", {
      public: true,
      own: true,
      network: { endpoint_public_addresses: ["203.0.113.9"] },
      more: { iaas: { openstack: {} } },
    }),
  ).toEqual([]);
});
