import { expect, it } from "vitest";
import { parseDeclaration } from "../../../../../provider/service/tenancy/declaration.js";

const withProject = (more: object): string =>
  JSON.stringify({ organizations: { acme: { projects: { web: { cluster: { iaas: { local: {} } }, zones: ["a"], ...more } } } } });

it.each([
  ["a: [", /^In f, line 1 is not valid YAML/],
  ["", /^f: The document: must be object/],
  ["shards: { a: { capacity: 501 } }", /^f: shards\.a\.capacity: must be <= 500; got 501/],
  [withProject({ quotas: {} }), /projects\.web\.quotas: unknown field\. Allowed: cluster, /],
  [withProject({ service_accounts: { ci: { role: "root" } } }), /role: got "root"\. Allowed: admin, developer, viewer/],
  [withProject({ cluster: { iaas: { local: {} }, control_plane: { replicas: 2 } } }), /projects\.web\.cluster\.control_plane\.replicas: /],
  [withProject({ instance_types: { a: "local.cpu2.mem2048", b: "m5.large" } }), /projects\.web\.node_group\.instance_types.*m5\.large/],
  [withProject({ cluster: { iaas: { local: {} }, vpc_config: { cidr: "10.1.0.0/24" } } }), /needs a range of its own/],
])("says what is wrong with %s", (source, message) => {
  expect(() => parseDeclaration(source, "f")).toThrow(message);
});

it("accepts local clusters that share a network", () => {
  const cluster = { iaas: { local: {} }, vpc_config: { network_id: "shared", cidr: "10.1.0.0/24" } };
  expect(parseDeclaration(withProject({ cluster }), "f").organizations?.acme?.projects.web?.cluster).toEqual(cluster);
});

it("takes numbers and booleans in quotes", () => {
  const { organizations } = parseDeclaration(withProject({ quota: { clusters: "2" }, auto_repair: "false", zones: ["1"] }), "f");
  expect(organizations?.acme?.projects.web).toMatchObject({ quota: { clusters: 2 }, auto_repair: false, zones: ["1"] });
});
