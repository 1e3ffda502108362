import { expect, it } from "vitest";
import { betterKnown, unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { valueAt } from "../../../../constructs/spec/deferred.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { clusterOn, inputOf, type Want } from "../../../support/fixtures/cloud-specs.js";

const manifest = (name: string, want: Want = {}): unknown => clusterOn("kubevirt", want).byName.get(name)?.args.manifest;
const settings = (kubevirt: object): Want => ({ more: { iaas: { kubevirt: { namespace: "team-a", ...kubevirt } } } });

function problems(want: Want): readonly string[] {
  const { mapping } = clusterOn("kubevirt");
  return unhonoured(specOf(inputOf("kubevirt", want)), mapping).map(({ code, path }) => `${code} ${path.join(".")}`);
}

it.each<[Want, string]>([
  [settings({}), "field.missing iaas.kubevirt.external_subnet"],
  [{ ...settings({}), public: true, network: { egress: "none" } }, "field.missing iaas.kubevirt.external_subnet"],
  [settings({ external_subnet: "external" }), "field.missing iaas.kubevirt.external_gateway"],
  [settings({ external_subnet: "external", external_gateway: "gateway" }), "address.invalid iaas.kubevirt.external_gateway"],
  [{ ...settings({ dns_nameservers: ["dns"] }), network: { egress: "none" } }, "address.invalid iaas.kubevirt.dns_nameservers.0"],
  [{ more: { cloud_integration: {} } }, "cloud.unsupported cloud_integration"],
])("rejects %j", (want, problem) => expect(problems(want)).toEqual([problem]));

it("needs no external subnet for a private cluster without egress", () => {
  const want = { ...settings({}), network: { egress: "none" } };
  expect(problems(want)).toEqual([]);
  expect(valueAt(manifest("network", want), ["spec"])).toEqual({});
});

it("warns that an existing VPC gets no route", () => {
  const { spec, mapping } = clusterOn("kubevirt", { own: true });
  expect(betterKnown(spec, mapping)).toContainEqual(expect.objectContaining({ path: ["iaas", "kubevirt", "external_gateway"] }));
});

it.each([
  [{ own: true }, true],
  [{ own: true, public: true }, false],
  [{ network: { egress: "none" } }, false],
])("with %j, warns that the external subnet is unused: %s", (want, warns) => {
  const { spec, mapping } = clusterOn("kubevirt", want);
  expect(betterKnown(spec, mapping).some(({ path }) => path.at(-1) === "external_subnet")).toBe(warns);
});

it("keeps the gateway and all fixed addresses from workers", () => {
  const { blueprint } = clusterOn("kubevirt", { replicas: 5 });
  const last = blueprint.controlPlanes.at(-1)?.address;
  expect(manifest("subnet")).toMatchObject({ spec: { gateway: "10.98.0.1", excludeIps: [`10.98.0.1..${last}`] } });
});

it("gives clusters of one name in two namespaces different network objects", () => {
  const names = (namespace: string) =>
    clusterOn("kubevirt", { ...settings({ namespace, external_subnet: "external", external_gateway: "192.0.2.1" }), public: true })
      .vendors.map(({ args }) => valueAt(args, ["manifest", "metadata", "name"]))
      .filter((name) => typeof name === "string");
  const one = names(`${"n".repeat(62)}1`);
  const other = names(`${"n".repeat(62)}2`);
  expect(one).toHaveLength(10);
  expect(one.filter((name) => other.includes(name) || name.length > 56)).toEqual([]);
});

it("admits the public ranges on control plane nodes, and only those nodes to etcd", () => {
  const rules = valueAt(manifest("shared/security-group/control-plane", { public: true }), ["spec", "ingressRules"]) as readonly object[];
  expect(rules).toContainEqual(expect.objectContaining({ remoteAddress: "203.0.113.0/24", portRangeMin: 6443, portRangeMax: 6443 }));
  expect(rules.filter((rule) => valueAt(rule, ["portRangeMin"]) === 2379)).toMatchObject([
    { remoteSecurityGroup: "demo-control-plane-team-a" },
  ]);
  // Kube-OVN takes a protocol that it does not know for all protocols.
  const all = ["all", "control-plane", "worker"].map((set) => JSON.stringify(manifest(`shared/security-group/${set}`))).join();
  expect(new Set(all.match(/(?<="protocol":")\w+/g))).toEqual(new Set(["tcp", "udp", "all"]));
});

it("selects nodes by zone, except in the zone any", () => {
  const selector = ["spec", "template", "spec", "nodeSelector"];
  expect(valueAt(manifest("cp/b/machine-vm"), selector)).toEqual({ "topology.kubernetes.io/zone": "b" });
  const web = { scaling_config: { desired_size: 1 }, instance_types: ["u1.large"], image: "debian-12", zones: ["any"] };
  const anywhere = manifest("group/web/any/0/machine-vm", { groups: { web } });
  expect([valueAt(anywhere, ["kind"]), valueAt(anywhere, selector)]).toEqual(["VirtualMachine", undefined]);
});
