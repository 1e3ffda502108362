// Every field of the spec on every cloud: it is honoured, or an error that names the cloud and what to do instead. Never is it
// taken and forgotten. A new field does not pass before it stands in one of the two tables.
import { describe, expect, it } from "vitest";
import { unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { mappings } from "../../../../constructs/iaas/registry.js";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { parse } from "../../../../constructs/spec/parse.js";
import type { Problem } from "../../../../constructs/spec/problem.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "../../../../constructs/spec/schema.js";
import { clouds, inputOf, theirs } from "../../../support/fixtures/cloud-specs.js";
import { cloudFixtures } from "../../../support/fixtures/clouds.js";

/** Fields that no cloud has a say in: they are about the cluster, its nodes and the kit. By their first parts. */
const everywhere: readonly string[] = [
  "name",
  "version",
  "template_epoch",
  "component_versions",
  "iaas",
  "access",
  "access_config",
  "kubernetes_network_config",
  "upgrade_policy",
  "workload_identity",
  "cloud_integration",
  "encryption_config",
  "enabled_cluster_log_types",
  "audit",
  "pricing",
  "autoscaler",
  "addons",
  "node_groups.*.autoscaling",
  "certificates",
  "backup",
  "mirror",
  "restore",
  "deletion_protection",
  "on_destroy",
  // hosted.test.ts has what each cloud refuses of these.
  ...["mode", "hosted", "move", "adopt"].map((name) => `control_plane.${name}`),
  "vpc_config.cidr",
  "vpc_config.address_offset",
  ...["replicas", "instance_type", "image", "zones", "etcd_volume.size_gib"].map((name) => `control_plane.${name}`),
  ...["component_flags", "user_data_parts", "drain_timeout_sec", "self_heal"].map((name) => `control_plane.${name}`),
  ...["scaling_config", "image", "version", "zones", "labels", "taint", "update_config"].map((name) => `node_groups.*.${name}`),
  ...["node_repair_config", "component_flags", "user_data_parts", "drain_timeout_sec"].map((name) => `node_groups.*.${name}`),
  ...["workers_per_zone", "original_name"].map((name) => `node_groups.*.${name}`),
];

type Change = (cloud: CloudName) => object;
interface Field {
  /** A configuration in which it says something that not every cloud has. */
  readonly say: Change;
  /** The problem may stand at another field that goes with it. */
  readonly at?: string;
}
const one = "web";
const network = (more: object): { readonly network: object } => ({ network: more });
const group =
  (more: (cloud: CloudName) => object): Change =>
  (cloud) => ({
    groups: { [one]: { ...(inputOf(cloud).node_groups as Record<string, object>)[one], ...more(cloud) } },
  });
const volume =
  (more: object): Change =>
  (cloud) => ({
    more: { control_plane: { ...(inputOf(cloud).control_plane as object), etcd_volume: { size_gib: 16, ...more } } },
  });
const otherType: Change = (cloud) => {
  const { web, batch } = inputOf(cloud).node_groups as Record<string, { readonly instance_types: readonly string[] }>;
  return { instance_types: [web?.instance_types[0], batch?.instance_types[0]] };
};
const world = { endpoint_public_access: true, public_access_cidrs: ["0.0.0.0/0"] };

const byCloud: Readonly<Record<string, Field>> = {
  tags: { say: () => ({ tags: { team: "payments" } }) },
  "control_plane.disk_size": {
    say: (cloud) => ({ more: { control_plane: { ...(inputOf(cloud).control_plane as object), disk_size: 40 } } }),
  },
  "control_plane.extra_disks": {
    say: (cloud) => ({ more: { control_plane: { ...(inputOf(cloud).control_plane as object), extra_disks: { data: { size_gib: 16 } } } } }),
  },
  "control_plane.etcd_volume.type": {
    say: (cloud) => volume({ type: cloud === "aws" ? "gp3" : "io2" })(cloud),
  },
  "control_plane.etcd_volume.iops": { say: volume({ type: "io2", iops: 3000 }) },
  "node_groups.*.disk_size": { say: group(() => ({ disk_size: 40 })) },
  "node_groups.*.capacity_type": { say: group(() => ({ capacity_type: "SPOT" })) },
  "node_groups.*.gpu": { say: group(() => ({ gpu: {} })) },
  "node_groups.*.instance_types": { say: group(otherType) },
  "node_groups.*.extra_disks": { say: group(() => ({ extra_disks: { data: { size_gib: 16 } } })) },
  "vpc_config.subnets": { say: (cloud) => ({ network: { subnets: subnetsOf(cloud) } }) },
  "vpc_config.network_id": { say: (cloud) => network({ network_id: theirs(cloud, "network") }) },
  // a subnet of one zone stands in vpc_config.subnets
  "vpc_config.subnet_id": {
    say: (cloud) => network({ network_id: theirs(cloud, "network"), subnet_id: cloud === "hcloud" ? "4711-10.98.0.0/16" : "subnet" }),
    at: "vpc_config",
  },
  "vpc_config.security_group_ids": { say: (cloud) => network({ security_group_ids: [theirs(cloud, "group")] }) },
  "vpc_config.firewall": {
    say: (cloud) => network({ firewall: "own", security_group_ids: [theirs(cloud, "group")] }),
    at: "vpc_config",
  },
  "vpc_config.security_rules": {
    say: () => network({ security_rules: { ssh: { to: "all", protocol: "tcp", from_port: 22, cidr: "10.0.0.0/8", reason: "people" } } }),
  },
  "vpc_config.egress": { say: () => network({ egress: "public" }) },
  "vpc_config.endpoint_public_access": { say: () => network(world) },
  "vpc_config.endpoint_private_access": { say: () => network({ endpoint_private_access: false }) },
  "vpc_config.public_access_cidrs": {
    say: () => network({ endpoint_public_access: true, public_access_cidrs: ["203.0.113.0/24"] }),
    at: "vpc_config",
  },
  "vpc_config.endpoint_public_addresses": {
    say: () => network({ ...world, endpoint_public_addresses: ["address"] }),
  },
};

function subnetsOf(cloud: CloudName): object {
  const { zones } = inputOf(cloud).control_plane as { readonly zones: readonly string[] };
  return Object.fromEntries(zones.map((zone, n) => [zone, { cidr: `10.98.${n * 16}.0/20`, public_cidr: `10.98.${240 + n}.0/26` }]));
}

function problemsOf(cloud: CloudName, change: object): readonly Problem[] {
  const { more, network: wanted, ...rest } = change as { readonly more?: object; readonly network?: object };
  const { spec, problems = [] } = parse(inputOf(cloud, { ...rest, ...(wanted ? { network: wanted } : {}), ...(more ? { more } : {}) }));
  return spec ? unhonoured(spec, mappings[cloud]) : problems;
}

/** "node_groups.*.taint": the fields of the schema, as deep as the tables name them. */
function fieldsBelow(given: SchemaNode, path: string): readonly string[] {
  const node = follow(given);
  const known = [...everywhere, ...Object.keys(byCloud)];
  if (path !== "" && (known.includes(path) || !known.some((one) => one.startsWith(`${path}.`)))) return [path];
  const below = (name: string): string => (path === "" ? name : `${path}.${name}`);
  if (isMap(node)) return fieldsBelow(memberOf(node, "x") ?? {}, below("*"));
  return Object.entries(node.properties ?? {}).flatMap(([name, member]) => fieldsBelow(member, below(name)));
}

it("every field of the spec is in one of the tables", () => {
  const fields = fieldsBelow(clusterSchema, "");
  expect(fields.filter((field) => !everywhere.includes(field) && !Object.hasOwn(byCloud, field))).toEqual([]);
  expect([...everywhere, ...Object.keys(byCloud)].filter((field) => !fields.includes(field))).toEqual([]);
});

describe.each(Object.entries(byCloud))("%s", (field, { say, at = field }) => {
  it.each(clouds)("on %s", (cloud) => {
    const problems = problemsOf(cloud, say(cloud));
    if (!cloudFixtures[cloud].refuses.includes(field)) return expect(problems).toEqual([]);
    const words = problems.map(({ path, message, fix = "" }) => ({ path: path.join("."), message, fix }));
    const [first] = words.filter(({ path }) => path.replace(/^node_groups\.web/, "node_groups.*").startsWith(at));
    expect(first, JSON.stringify(words)).toBeDefined();
    // what to do instead, and no cloud that is not this one
    expect(first?.fix).not.toBe("");
    for (const other of clouds.filter((name) => name !== cloud)) expect(first?.message).not.toContain(`"${other}"`);
    return undefined;
  });
});
