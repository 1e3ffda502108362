// No cloud, in any of its modes, accepts a field and ignores it: another value changes the resources, warns or is rejected.
import { expect, it } from "vitest";
import type { CloudName } from "../../../constructs/spec/defaults.js";
import { createPki } from "../../../provider/clients/pki/create.js";
import { effectsOn, variedFields } from "../../support/checks/field-effects.js";
import { clouds, publicControlPlanes, theirs, type Want } from "../../support/fixtures/cloud-specs.js";

const ca = createPki("mirror", 24_000).ca.cert;
const ownFirewall = (cloud: CloudName): Want => ({
  public: true,
  network: { firewall: "own", security_group_ids: [theirs(cloud, "group")] },
});

const real = clouds.filter((cloud) => cloud !== "preview");
const hosted = real.filter((cloud) => cloud !== "local");
const modes: readonly (readonly [CloudName, string, Want])[] = [
  ...real.map((cloud) => [cloud, "a private endpoint", {}] as const),
  ...real.map((cloud) => [cloud, "one control plane node", { replicas: 1 }] as const),
  ...hosted.map((cloud) => [cloud, "a public endpoint", { public: true }] as const),
  ...hosted.map((cloud) => [cloud, "no egress", { network: { egress: "none" } }] as const),
  ...hosted.map((cloud) => [cloud, "an existing network", { own: true }] as const),
  ...(["aws", "openstack"] as const).map((cloud) => [cloud, "its own firewall", ownFirewall(cloud)] as const),
  ["k2", "its own firewall", { ...ownFirewall("k2"), public: false }],
  ["hcloud", "public control plane nodes", publicControlPlanes],
];

/** Fields that only limit others, or whose one valid value is what happens anyway. */
const constraints = [
  "kubernetes_network_config.ip_family",
  "upgrade_policy.max_unavailable",
  "node_groups.web.scaling_config.min_size",
  "node_groups.web.scaling_config.max_size",
];

/** K2's and Kube-OVN's rules have no description, and the spec requires a reason on every cloud. */
const excused = (cloud: CloudName, field: string): boolean =>
  constraints.includes(field) || (["k2", "kubevirt"].includes(cloud) && field === "vpc_config.security_rules.x.reason");

/** Fields that are valid only together with another change. */
const coupled = [
  "iaas.aws.region",
  "iaas.k2.region",
  "iaas.hcloud.network_zone",
  "addons.x.depends_on",
  "control_plane.adopt.endpoint",
  "control_plane.adopt.pki_folder",
  "vpc_config.endpoint_public_access",
  "backup.target.s3.instance_profile",
  "audit.target.s3.instance_profile",
  "control_plane.mode",
  "node_groups.web.node_repair_config.min_repair_wait_time_mins",
];

const used = new Set<string>();

it.each(modes)("%s with %s ignores no field", (cloud, _, want) => {
  const all = effectsOn(cloud, want, ca);
  for (const [field, effect] of all) if (effect === "changes resources") used.add(field);
  expect(all.filter(([field, effect]) => effect === "is ignored" && !excused(cloud, field)).map(([field]) => field)).toEqual([]);
});

it("every other field has changed the resources somewhere, so no sample is simply invalid", () => {
  expect(variedFields.flatMap(([field]) => (used.has(field) || [...constraints, ...coupled].includes(field) ? [] : [field]))).toEqual([]);
});
