// What honest_cluster says of a configuration before anything is planned.
import { expect, it } from "vitest";
import { honestCluster } from "../../../../../provider/resources/cluster/resource.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";

const { validate, schema } = honestCluster({} as never);
const said = async (config: object) =>
  (await validate?.({ config: { name: "demo", version: "1.36.3", iaas: { local: {} }, ...config } } as never, testContext())) ?? [];

it("finds nothing to say of a cluster that is all right", async () => {
  expect(await said({})).toEqual([]);
});

it("names the field of what is wrong", async () => {
  expect(await said({ version: "1.2.3" })).toMatchObject([{ severity: "error", path: ["version"] }]);
});

it("gives the same warnings as the constructs at synth time", async () => {
  expect(await said({ control_plane: { replicas: 3 } })).toMatchObject([{ severity: "warning", path: ["control_plane", "zones"] }]);
  const machines = { instance_type: "cpx32", image: "debian-12", zones: ["fsn1", "nbg1", "hel1"], etcd_volume: { size_gib: 10 } };
  const network = { network_id: "4711", cidr: "10.0.0.0/16" };
  expect(await said({ iaas: { hcloud: {} }, control_plane: { ...machines, replicas: 3 }, vpc_config: network })).toMatchObject([
    { severity: "warning", path: ["vpc_config", "network_id"], detail: expect.stringContaining("does not filter traffic inside it") },
  ]);
});

it.each<[string, ObjectValue, boolean | typeof unknown]>([
  ["aws", {}, true],
  ["k2", {}, false],
  ["k2", { load_balancers: true }, true],
  ["k2", { images: { cloud_controller: "registry.example.com/controller:v1" } }, true],
  ["k2", { images: { cloud_controller: null, csi_driver: unknown } }, false],
  ["k2", { images: unknown }, unknown],
  ["k2", { images: { cloud_controller: unknown } }, unknown],
  ["aws", { images: unknown }, true],
])("on %s plans cloud_integration %j with load_balancers = %s, as the constructs do", (cloud, cloud_integration, load_balancers) => {
  const config = { name: "demo", iaas: { [cloud]: { region: "one" } }, cloud_integration };
  expect(proposePlan(schema, config, null).cloud_integration).toMatchObject({ load_balancers });
});

it.each([unknown, { k2: unknown, aws: unknown }])("leaves load_balancers open while iaas is %j", (iaas) => {
  const { cloud_integration } = proposePlan(schema, { name: "demo", iaas, cloud_integration: {} }, null);
  expect((cloud_integration as ObjectValue).load_balancers).toBe(unknown);
});
