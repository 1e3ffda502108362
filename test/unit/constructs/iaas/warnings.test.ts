import { Construct, RootConstruct } from "constructs";
import { describe, expect, it } from "vitest";
import { joinApp } from "../../../../constructs/cdktf/neighbors.js";
import { betterKnown, unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { collisions, tenantOf } from "../../../../constructs/iaas/collisions.js";
import { mappingOf } from "../../../../constructs/iaas/registry.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import type { ClusterSpec } from "../../../../constructs/spec/gen/spec.js";
import type { Problem } from "../../../../constructs/spec/problem.js";
import { createPki } from "../../../../provider/clients/pki/create.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { clouds, inputOf, publicControlPlanes, type Want } from "../../../support/fixtures/cloud-specs.js";
import { withValue } from "../../../support/fixtures/eks-arguments.js";

const ca = createPki("mirror", 24_000).ca.cert;
const bucket = { bucket: "bucket", access_key_id: "id", secret_access_key: "secret" };

type Changes = Readonly<Record<string, unknown>>;

function changed(cloud: CloudName, changes: Changes, want: Want = {}): ClusterSpec {
  const spec = specOf(
    Object.entries(changes).reduce<Changes>((input, [path, value]) => withValue(input, path, value), inputOf(cloud, want)),
  );
  expect(unhonoured(spec, mappingOf(spec))).toEqual([]);
  return spec;
}
const brief = (all: readonly Problem[]): readonly string[] => all.map(({ code, path }) => `${code} ${path.at(-1)}`);

/** The warnings that `changes` adds, except those of quotas.test.ts. */
function added(cloud: CloudName, changes: Changes, want: Want = {}): readonly string[] {
  const [before = [], after = []] = [{}, changes]
    .map((one) => changed(cloud, one, want))
    .map((spec) => brief(betterKnown(spec, mappingOf(spec))));
  return after.filter((warning) => !before.includes(warning) && !warning.startsWith("quota."));
}

describe.each(clouds)("the control plane on %s", (cloud) => {
  const [a, b, c] = (inputOf(cloud).control_plane as { readonly zones: readonly string[] }).zones;
  it.each([
    [3, [a, b], ["zones.quorum zones"]],
    [5, [a, b], ["zones.quorum zones"]],
    [3, [a, b, a, c], ["zones.quorum zones"]],
    [5, [a], ["zones.one zones"]],
    [5, [a, b, c], []],
    [1, [a, b], []],
  ])("with %i nodes in %j warns of %j", (replicas, zones, all) => {
    expect(added(cloud, { "control_plane.replicas": replicas, "control_plane.zones": zones })).toEqual(all);
  });
});

it("warns of a public endpoint in one zone", () => {
  const zones = ["b", "c"].map((letter) => [`vpc_config.subnets.eu-central-1${letter}.public_cidr`, null]);
  expect(added("aws", Object.fromEntries(zones), { public: true })).toEqual(["zones.endpoint subnets"]);
});

describe("an allow-list", () => {
  const own = { "vpc_config.firewall": "own", "vpc_config.security_group_ids": ["sg-1"] };
  const closed = { "vpc_config.endpoint_private_access": false };
  const rule = (cidr: string, to = "all") => ({
    "vpc_config.security_rules.x": { to, protocol: "tcp", from_port: 6000, to_port: 7000, cidr, reason: "x" },
  });

  it.each<readonly [CloudName, Changes, readonly string[]]>([
    ["aws", own, ["endpoint.unenforced public_access_cidrs"]],
    ["aws", { ...own, "vpc_config.public_access_cidrs": ["0.0.0.0/0"] }, []],
    ["aws", { ...own, ...closed }, ["endpoint.unenforced public_access_cidrs", "endpoint.unenforced endpoint_private_access"]],
    ["aws", closed, []],
    ["aws", rule("0.0.0.0/0"), []],
    ["openstack", own, []],
    ["openstack", closed, ["endpoint.unenforced endpoint_private_access"]],
    ["k2", { "vpc_config.public_access_cidrs": ["203.0.113.0/24", "0.0.0.0/0"] }, ["endpoint.unrestricted public_access_cidrs"]],
  ])("on %s with %j warns of %j", (cloud, changes, all) => expect(added(cloud, changes, { public: true })).toEqual(all));

  it.each([
    [rule("0.0.0.0/0"), ["endpoint.bypassed x"]],
    [rule("0.0.0.0/0", "worker"), []],
    [rule("203.0.113.8/32"), []],
  ])("of public control plane nodes with %j warns of %j", (changes, all) =>
    expect(added("hcloud", changes, publicControlPlanes)).toEqual(all),
  );
});

describe("a setting and the address ranges", () => {
  const mask = { "kubernetes_network_config.node_cidr_mask": 26 };
  const flag = (name: string, value: string) => ({ "control_plane.component_flags": { [name]: value } });
  const proxy = (exempt: string) => ({
    "node_groups.web.user_data_parts.proxy": {
      content_type: "text/x-shellscript",
      content: `#!/bin/sh\necho 'DefaultEnvironment=HTTPS_PROXY=http://proxy:3128 NO_PROXY=${exempt}' >> /etc/systemd/system.conf\n`,
    },
  });

  it.each([
    ["kubelet.max-pods", "254", "253"],
    ["kubelet.cluster-dns", "10.100.0.10", "10.96.0.10"],
    ["kubelet.cluster-dns", "10.96.0.11", "169.254.20.10"],
    ["kubelet.cluster-domain", "example.org", "cluster.local"],
    ["kubelet.node-ip", "10.98.0.99", "0.0.0.0"],
    ["kube-apiserver.advertise-address", "10.98.0.99", "0.0.0.0"],
    ["kube-apiserver.secure-port", "443", "6443"],
    ["kube-controller-manager.allocate-node-cidrs", "false", "true"],
  ])("%s warns at %s, but not at %s", (name, wrong, right) => {
    expect([wrong, right].map((value) => added("local", flag(name, value)))).toEqual([[`flag.contradiction ${name}`], []]);
  });

  it.each<readonly [Changes, readonly string[]]>([
    [flag("kubelet.pod-cidr", "10.1.0.0/24"), ["flag.contradiction kubelet.pod-cidr"]],
    [
      flag("kube-controller-manager.node-cidr-mask-size-ipv4", "25"),
      ["flag.contradiction kube-controller-manager.node-cidr-mask-size-ipv4"],
    ],
    [{ ...mask, "node_groups.web.component_flags": { "kubelet.max-pods": "61" } }, ["cidr.pods component_flags"]],
    [{ ...mask, "kubernetes_network_config.cni": "none" }, []],
    [{ "mirror.images": "https://10.244.3.4:5000" }, ["cidr.shadowed images"]],
    [{ "mirror.binaries": "https://10.96.0.4" }, ["cidr.shadowed binaries"]],
    [{ "mirror.binaries": "https://10.98.0.4" }, []],
    [proxy("localhost,10.98.0.0/16"), ["proxy.ranges content"]],
    [proxy("localhost,10.0.0.0/8"), []],
  ])("%j warns of %j", (changes, all) => expect(added("local", changes)).toEqual(all));
});

it.each<readonly [CloudName, Changes, readonly string[]]>([
  ["local", { "kubernetes_network_config.cni": "none", "component_versions.kube_router": "2.5.0" }, ["field.unused kube_router"]],
  ["local", { "kubernetes_network_config.cni": "none", "iaas.local.pod_traffic": "tunnelled" }, ["field.unused pod_traffic"]],
  ["local", { "node_groups.web.node_repair_config": { min_repair_wait_time_mins: 9 } }, ["field.unused min_repair_wait_time_mins"]],
  ["local", { "node_groups.web.node_repair_config": { min_repair_wait_time_mins: 9, enabled: true } }, []],
  [
    "openstack",
    { "vpc_config.egress": "none", "mirror.images": "http://m", "mirror.binaries": "http://m" },
    ["field.unused external_network"],
  ],
  ["aws", { "vpc_config.network_id": "vpc-1", "vpc_config.subnets.eu-central-1a.public_id": "subnet-1" }, ["field.unused public_id"]],
  ["local", { mirror: { images: "http://m", binaries: "http://m", ca } }, ["field.unused ca"]],
  ["local", { mirror: { images: "http://m", binaries: "https://m", ca } }, []],
  ["local", { "backup.target": { passphrase: "sixteen characters", s3: { ...bucket, endpoint: "http://s3", ca } } }, ["field.unused ca"]],
  ["aws", { tags: { Team: "a", team: "b", name: "c" } }, ["tag.collision name", "tag.collision team"]],
  ["k2", { tags: { Team: "a", team: "b" } }, []],
])("on %s, unused setting %# is reported", (cloud, changes, all) => expect(added(cloud, changes)).toEqual(all));

describe("two clusters", () => {
  const withGroup = (cloud: CloudName, name: string, group: string, more: Changes = {}): ClusterSpec => {
    const { web } = inputOf(cloud).node_groups as Changes;
    return changed(cloud, { name, node_groups: { [group]: web }, ...more });
  };
  const between = (a: ClusterSpec, b: ClusterSpec): readonly string[] => brief(collisions(tenantOf(b), [tenantOf(a)]));

  it.each(clouds.filter((cloud) => cloud !== "preview"))("on %s collide if cluster and group join to one name", (cloud) => {
    const apart = { "vpc_config.cidr": cloud === "local" ? "10.99.0.0/16" : "10.98.0.0/16" };
    const first = withGroup(cloud, "aa", "b-c");
    expect(between(first, withGroup(cloud, "aa-b", "c", apart))).toEqual(["name.collision name"]);
    expect(between(first, withGroup(cloud, "aa-b", "d", apart))).toEqual([]);
    expect(between(first, withGroup(cloud, "aa", "d", apart))).toEqual(["name.duplicate name"]);
  });

  it("with long names that differ at the end do not collide", () => {
    const a = withGroup("aws", "a".repeat(29), "w");
    const b = withGroup("aws", `${"a".repeat(29)}-b`, "w");
    expect(between(a, b)).toEqual([]);
  });

  it("may have one name in two regions", () => {
    expect(between(changed("openstack", {}), changed("openstack", { "iaas.openstack.region": "other" }))).toEqual([]);
  });

  it("on one Docker Engine need their own port and range", () => {
    const [a, b] = ["aa", "bb"].map((name) => changed("local", { name, "iaas.local.published_port": 24_000 })) as [
      ClusterSpec,
      ClusterSpec,
    ];
    expect(between(a, b)).toEqual(["port.collision published_port", "cidr.collision cidr"]);
  });

  it.each([
    [15, ["address.collision address_offset"]],
    [16, []],
  ])("in one subnet at the offsets 10 and %i give %j", (offset, all) => {
    const second = changed("aws", { name: "other", "vpc_config.address_offset": offset }, { own: true });
    expect(between(changed("aws", {}, { own: true }), second)).toEqual(all);
  });

  it("are compared across the stacks of an app, but not across apps", () => {
    const app = new RootConstruct();
    const other = new RootConstruct();
    const stacks = [new Construct(app, "a"), new Construct(app, "b"), new Construct(other, "c")];
    const spec = changed("aws", {});
    expect(stacks.map((stack) => brief(joinApp(stack, () => spec)()))).toEqual([[], ["name.duplicate name"], []]);
  });
});
