// What the mapping of OpenStack promises beyond the contract of all clouds.
import { describe, expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import { betterKnown, unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { mapCluster } from "../../../../constructs/iaas/map.js";
import { openstack } from "../../../../constructs/iaas/openstack/index.js";
import { allocationPool } from "../../../../constructs/iaas/openstack/network.js";
import { isRef, type VendorResource } from "../../../../constructs/iaas/resource.js";
import type { ClusterSpec } from "../../../../constructs/spec/gen/spec.js";
import { parse } from "../../../../constructs/spec/parse.js";

const image = "11111111-2222-4333-8444-555555555555";

interface Asked {
  readonly network?: Readonly<Record<string, unknown>>;
  readonly controlPlane?: Readonly<Record<string, unknown>>;
  readonly group?: Readonly<Record<string, unknown>>;
  readonly iaas?: Readonly<Record<string, unknown>>;
  readonly rest?: Readonly<Record<string, unknown>>;
}

function specOf({
  network = {},
  controlPlane = {},
  group = {},
  iaas = { external_network: "public" },
  rest = {},
}: Asked = {}): ClusterSpec {
  const { spec, problems } = parse({
    name: "demo",
    version: "1.36.3",
    iaas: { openstack: iaas },
    vpc_config: { cidr: "10.98.0.0/24", public_access_cidrs: ["192.0.2.0/24"], ...network },
    control_plane: { replicas: 3, zones: ["a", "b", "c"], instance_type: "m1.small", image, ...controlPlane },
    node_groups: { web: { scaling_config: { desired_size: 2 }, zones: ["a", "b"], instance_types: ["m1.small"], image, ...group } },
    ...rest,
  });
  if (!spec) throw new Error(JSON.stringify(problems));
  return spec;
}
const resourcesOf = (asked?: Asked): readonly VendorResource[] => {
  const spec = specOf(asked);
  return mapCluster(spec, build(spec), openstack);
};
const named = (resources: readonly VendorResource[], name: string): VendorResource => {
  const found = resources.find((one) => one.name === name);
  if (!found) throw new Error(`no ${name} among ${resources.map((one) => one.name).join(", ")}`);
  return found;
};
const ofType = (resources: readonly VendorResource[], type: string) => resources.filter((one) => one.type === `openstack_${type}`);
const problemsOf = (asked: Asked) =>
  unhonoured(specOf(asked), openstack).map(({ path, got, message }) => ({ at: path.join("."), got, message }));

describe("network", () => {
  it.each([
    ["10.98.0.0/24", 10, { start: "10.98.0.16", end: "10.98.0.254" }],
    ["10.98.0.0/16", 10, { start: "10.98.0.16", end: "10.98.255.254" }],
    ["192.168.7.32/27", 10, { start: "192.168.7.48", end: "192.168.7.62" }],
    ["10.98.0.0/24", 100, { start: "10.98.0.106", end: "10.98.0.254" }],
  ])("of %s gives none of the fixed addresses away", (cidr, offset, pool) => {
    expect(allocationPool(cidr, offset)).toEqual(pool);
  });

  it("has a router where machines call out or the endpoint is public, and none in a network of the user's", () => {
    const routers = (network: Readonly<Record<string, unknown>>) => ofType(resourcesOf({ network }), "networking_router_v2").length;
    expect(routers({ egress: "nat" })).toBe(1);
    expect(routers({ egress: "none" })).toBe(1);
    expect(routers({ egress: "none", public_access_cidrs: [] })).toBe(0);
    expect(routers({ network_id: "net", subnet_id: "sub" })).toBe(0);
  });

  it("of the user's is unchanged: only the cluster's own resources are created in it", () => {
    const made = resourcesOf({ network: { network_id: "net", subnet_id: "sub", security_group_ids: ["own"] } });
    const types = new Set(made.map(({ type }) => type.replace("openstack_networking_", "")));
    for (const type of ["network_v2", "subnet_v2", "router_v2", "router_interface_v2"]) expect(types).not.toContain(type);
    expect(named(made, "cp/a/address").args).toMatchObject({ network_id: "net", fixed_ip: [{ subnet_id: "sub" }] });
    expect(named(made, "endpoint/balancer").args.vip_subnet_id).toBe("sub");
    // as the data source itself has it; the resource of the same type has no such argument
    expect(named(made, "shared/own-security-group/own")).toMatchObject({ data: true, args: { secgroup_id: "own" } });
  });
});

describe("firewall", () => {
  it("matches machines by security group and exposes nothing to the internet", () => {
    const rules = ofType(resourcesOf(), "networking_secgroup_rule_v2").filter(({ args }) => args.direction === "ingress");
    expect(rules.length).toBeGreaterThan(8);
    const byRange = rules.filter(({ args }) => args.remote_ip_prefix !== undefined).map(({ args }) => args.remote_ip_prefix);
    expect(byRange).toEqual(["10.98.0.0/24"]);
    expect(rules.every(({ args }) => typeof args.description === "string")).toBe(true);
  });

  it("allows the machines and the spec's ranges at the load balancer", () => {
    expect(named(resourcesOf(), "endpoint/balancer-listener").args.allowed_cidrs).toEqual(["10.98.0.0/24", "192.0.2.0/24"]);
  });

  it("creates no security groups when the user manages them", () => {
    const made = resourcesOf({ network: { firewall: "own", security_group_ids: ["own"] } });
    expect(ofType(made, "networking_secgroup_v2").map(({ data }) => data)).toEqual([true]);
    expect(ofType(made, "networking_secgroup_rule_v2")).toEqual([]);
    expect((named(made, "cp/a/address").args.security_group_ids as readonly unknown[]).length).toBe(1);
    // who reaches the endpoint is no rule of a machine
    expect(named(made, "endpoint/balancer-listener").args.allowed_cidrs).toEqual(["10.98.0.0/24", "192.0.2.0/24"]);
  });
});

describe("machines", () => {
  it("take what restarts them from their boot data, and another machine type replaces them", () => {
    const { args, lifecycle } = named(resourcesOf(), "cp/a/machine");
    for (const name of ["image_id", "flavor_name", "user_data"]) expect(isRef(args[name])).toBe(true);
    expect(lifecycle?.replaceTriggeredBy).toEqual([args.flavor_name]);
    expect(lifecycle?.createBeforeDestroy ?? false).toBe(false);
  });

  it("have a port that outlives a control plane, and one that comes and goes with a worker", () => {
    const made = resourcesOf();
    expect(Object.keys((named(made, "cp/b/machine").args.network as readonly object[])[0] ?? {})).toEqual(["port"]);
    expect(Object.keys((named(made, "group/web/a/0/machine").args.network as readonly object[])[0] ?? {})).toEqual(["uuid"]);
    expect(named(made, "group/web/a/0/machine").lifecycle?.createBeforeDestroy).toBe(true);
    expect(ofType(made, "networking_port_v2")).toHaveLength(3);
  });

  it("are in a server group: anti-affinity for control plane nodes, soft anti-affinity for workers", () => {
    const policies = ofType(resourcesOf(), "compute_servergroup_v2").map(({ args }) => [args.name, args.policies]);
    expect(policies).toEqual([
      ["demo-cp", ["anti-affinity"]],
      ["demo-web", ["soft-anti-affinity"]],
    ]);
  });

  it("leave the cluster before their disk is detached", () => {
    expect(named(resourcesOf(), "cp/a/node").dependsOn).toContain("cp/a/machine-disk");
  });

  it.each([
    ["the flavor's own disk", {}, undefined],
    [
      "a volume of that size",
      { disk_size: 40 },
      [{ source_type: "image", destination_type: "volume", boot_index: 0, delete_on_termination: true }],
    ],
    [
      "the flavor's own disk beside others",
      { extra_disks: { data: { size_gib: 5 } } },
      [{ destination_type: "local" }, { volume_size: 5 }],
    ],
  ])("have as root %s", (_what, group, expected) => {
    const { block_device: devices, image_id: image } = named(resourcesOf({ group }), "group/web/a/0/machine").args;
    if (expected === undefined) expect(devices).toBeUndefined();
    else expect(devices).toMatchObject(expected);
    // the vendor's provider reads back another image_id of a root volume, and answers the difference with a rebuild
    expect(image === undefined).toBe("disk_size" in group);
  });

  it("are not all rebuilt or replaced at once by a first or last disk: the rolling update replaces them in turn", () => {
    const lifecycles = [{}, { disk_size: 40 }, { extra_disks: { data: { size_gib: 5 } } }].map(
      (group) => named(resourcesOf({ group }), "group/web/a/0/machine").lifecycle,
    );
    for (const lifecycle of lifecycles)
      expect(lifecycle?.ignoreChanges).toEqual(["image_id", "block_device", "key_pair", 'metadata["honest-paas:state"]']);
  });

  it("carry tags in the form of each service", () => {
    const made = resourcesOf({ rest: { tags: { team: "x", owner: "y" } } });
    expect(named(made, "network").args.tags).toEqual(["owner=y", "team=x"]);
    expect(named(made, "cp/a/disk").args.metadata).toEqual({ team: "x", owner: "y" });
  });
});

it("warns of a network of the user's, in which workers may land in another subnet", () => {
  const warned = (network: Asked["network"] = {}) => betterKnown(specOf({ network }), openstack).map(({ code }) => code);
  expect(warned({ network_id: "net", subnet_id: "sub" })).toEqual(["openstack.other_subnets"]);
  expect(warned()).toEqual([]);
});

const withSettings = (iaas: object, network: Asked["network"] = {}): Asked => ({ iaas: { external_network: "public", ...iaas }, network });
const warningsOf = (asked: Asked) => betterKnown(specOf(asked), openstack);

it("names the fixed addresses that the allocation pools of an existing subnet must exclude", () => {
  const warning = warningsOf({ network: { network_id: "net", subnet_id: "sub" } }).find(({ code }) => code === "openstack.other_subnets");
  expect(warning?.fix).toContain("exclude 10.98.0.10 to 10.98.0.15");
});

it.each([
  ["without a router", { egress: "none", public_access_cidrs: [] }],
  ["in an existing network", { network_id: "net", public_access_cidrs: [] }],
])("creates a worker after its subnet %s", (_, network) => {
  expect(named(resourcesOf({ network }), "group/web/a/0/machine").dependsOn).toEqual(["subnet"]);
});

it("states how long its health monitor takes to notice a failure", () => {
  const { delay, max_retries_down, timeout } = named(resourcesOf(), "endpoint/balancer-monitor").args;
  expect(openstack.limits.balancerDetectionSeconds).toBe(Number(delay) * Number(max_retries_down) + Number(timeout));
});

it("gives the key pair to every machine", () => {
  const keys = (asked?: Asked) => new Set(ofType(resourcesOf(asked), "compute_instance_v2").map(({ args }) => args.key_pair));
  expect(keys(withSettings({ key_pair: "ops" }))).toEqual(new Set(["ops"]));
  expect(keys()).toEqual(new Set([undefined]));
});

describe("load_balancer_provider", () => {
  const balancer = (asked?: Asked) => named(resourcesOf(asked), "endpoint/balancer");

  it("selects the provider of a new load balancer and replaces none", () => {
    expect(balancer(withSettings({ load_balancer_provider: "amphora" }))).toMatchObject({
      args: { loadbalancer_provider: "amphora" },
      lifecycle: { ignoreChanges: ["loadbalancer_provider", "description"] },
    });
    expect(balancer().args).not.toHaveProperty("loadbalancer_provider");
  });

  it("cannot be OVN", () => {
    expect(unhonoured(specOf(withSettings({ load_balancer_provider: "ovn" })), openstack)).toMatchObject([
      { path: ["iaas", "openstack", "load_balancer_provider"], got: "ovn", fix: expect.stringContaining("provider list") },
    ]);
  });
});

describe("dns_nameservers", () => {
  it("are the subnet's, in their order", () => {
    const dns_nameservers = ["192.0.2.53", "169.254.169.253", "10.98.0.2"];
    expect(named(resourcesOf(withSettings({ dns_nameservers })), "subnet").args).toMatchObject({ dns_nameservers });
    expect(problemsOf(withSettings({ dns_nameservers }))).toEqual([]);
    for (const iaas of [{}, { dns_nameservers: [] }])
      expect(named(resourcesOf(withSettings(iaas)), "subnet").args).not.toHaveProperty("dns_nameservers");
  });

  it.each([
    ["dns.example.com", "not an IPv4 address"],
    ["192.0.2.53:53", "not an IPv4 address"],
    ["2001:db8::53", "not an IPv4 address"],
    ["127.0.0.53", "another host"],
    ["0.0.0.0", "another host"],
    ["10.244.0.5", "pod or service range"],
    ["10.96.0.10", "pod or service range"],
  ])("refuses %s", (got, why) => {
    expect(problemsOf(withSettings({ dns_nameservers: ["192.0.2.53", got] }))).toEqual([
      { at: "iaas.openstack.dns_nameservers.1", got, message: expect.stringContaining(why) },
    ]);
  });

  it("is refused for an existing subnet", () => {
    const asked = withSettings({ dns_nameservers: ["192.0.2.53"] }, { network_id: "net", subnet_id: "sub" });
    expect(problemsOf(asked)).toMatchObject([{ at: "iaas.openstack.dns_nameservers" }]);
  });

  it("warns of a server outside a network without egress", () => {
    const iaas = { dns_nameservers: ["10.98.0.2", "192.0.2.53"] };
    expect(warningsOf(withSettings(iaas, { egress: "none" }))).toContainEqual(
      expect.objectContaining({ code: "openstack.dns_unreachable", got: "192.0.2.53" }),
    );
    expect(warningsOf(withSettings(iaas)).map(({ code }) => code)).not.toContain("openstack.dns_unreachable");
  });
});

describe("volume_zones", () => {
  it("maps a compute zone to a volume zone, to none, or to itself", () => {
    const made = resourcesOf(withSettings({ volume_zones: { a: "nova", b: "none" } }));
    expect(ofType(made, "blockstorage_volume_v3").map(({ args }) => args.availability_zone)).toEqual(["nova", undefined, "c"]);
    expect(named(made, "cp/a/machine").args.availability_zone).toBe("a");
  });

  it("keeps existing volumes where they are, even when it is empty or removed", () => {
    const lifecycle = (iaas: object) => named(resourcesOf(withSettings(iaas)), "cp/a/disk").lifecycle;
    expect(lifecycle({ volume_zones: {} })).toEqual({ ignoreChanges: ["availability_zone", "description"], preventDestroy: true });
    expect(lifecycle({})).toEqual({ ignoreChanges: ["availability_zone", "description"], preventDestroy: true });
  });

  it("warns of an unused key only while a zone has no entry", () => {
    const unused = (volume_zones: object) =>
      warningsOf(withSettings({ volume_zones })).flatMap(({ code, got }) => (code === "openstack.volume_zone_unused" ? [got] : []));
    expect(unused({ nova: "a" })).toEqual(["nova"]);
    expect(unused({ a: "nova", b: "nova", c: "nova", d: "nova" })).toEqual([]);
  });
});

describe("rejects, naming the field and the fix for this cloud", () => {
  const noPool = { iaas: {} };
  it.each<[string, Asked, string]>([
    ["a public endpoint without a pool of floating IPs", noPool, "iaas.openstack.external_network"],
    [
      "egress without an external network",
      { ...noPool, network: { public_access_cidrs: [], egress: "nat" } },
      "iaas.openstack.external_network",
    ],
    [
      "a public endpoint in a new subnet of the user's network, which no router joins to the world",
      { network: { network_id: "net" } },
      "vpc_config.subnet_id",
    ],
    ["an image by its name", { controlPlane: { image: "Debian 12" } }, "control_plane.image"],
    ["a group's image by its name", { group: { image: "Debian 12" } }, "node_groups.web.image"],
    ["spot machines", { group: { capacity_type: "SPOT" } }, "node_groups.web.capacity_type"],
    ["disk IOPS", { controlPlane: { etcd_volume: { iops: 3000 } } }, "control_plane.etcd_volume.iops"],
    ["a public address for every machine", { network: { egress: "public" } }, "vpc_config.egress"],
    [
      "subnets by zone",
      { network: { subnets: { a: { cidr: "10.98.0.0/26" }, b: { cidr: "10.98.0.64/26" }, c: { cidr: "10.98.0.128/26" } } } },
      "vpc_config.subnets",
    ],
  ])("%s", (_what, asked, at) => {
    expect(problemsOf(asked).map((one) => one.at)).toContain(at);
  });

  it("nothing of a spec that is right", () => {
    expect(problemsOf({})).toEqual([]);
    expect(problemsOf({ iaas: {}, network: { public_access_cidrs: [], egress: "none" } })).toEqual([]);
    // an external network has the name that its operator gave it, be it that of the cluster
    for (const external_network of ["Ext-Net", "external_network", "demo"]) expect(problemsOf({ iaas: { external_network } })).toEqual([]);
    expect(problemsOf({ network: { network_id: "net", subnet_id: "sub" } })).toEqual([]);
    expect(problemsOf({ network: { network_id: "net", public_access_cidrs: [] } })).toEqual([]);
  });
});
