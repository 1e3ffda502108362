import { describe, expect, it } from "vitest";
import { firewallRows } from "../../../../constructs/blueprint/firewall.js";
import { catalogueImages } from "../../../../constructs/iaas/catalogue.js";
import { evaluateCluster, evaluateGroup, evaluateWhole } from "../../../../provider/composite/evaluate.js";
import { checkResolved } from "../../../../provider/resources/spec/check.js";
import { blueprintOf, specOf } from "../../../support/fixtures/blueprint.js";

const group = (more: object) => ({ node_groups: { ml: { scaling_config: { desired_size: 1 }, ...more } } });
const workerOf = (more: object) => blueprintOf(group(more)).groups[0]?.workers[0];
const addonsOf = ({ resources }: ReturnType<typeof evaluateWhole>) => resources.filter(({ type }) => type === "honest_addon");

describe("a GPU node group", () => {
  it("labels and taints its workers, unless it has its own taint", () => {
    expect(workerOf({ gpu: {} })).toMatchObject({
      labels: { "nvidia.com/gpu.present": "true" },
      taints: ["nvidia.com/gpu=present:NoSchedule"],
    });
    expect(workerOf({ gpu: {}, taint: [{ key: "nvidia.com/gpu", effect: "PREFER_NO_SCHEDULE" }] })?.taints).toEqual([
      "nvidia.com/gpu:PreferNoSchedule",
    ]);
  });

  it("changes the machine revision only for the runtime", () => {
    const [plain, image, sliced, operator] = [{}, { gpu: {} }, { gpu: { time_slicing: 4 } }, { gpu: { driver: "operator" } }].map(workerOf);
    expect(image?.release).not.toBe(plain?.release);
    expect([sliced?.release, operator?.release]).toEqual([image?.release, plain?.release]);
  });

  it("owns its device plugin, which keeps its name when the group is renamed", () => {
    const spec = specOf(group({ gpu: { time_slicing: 4 }, original_name: "old" }));
    expect(addonsOf(evaluateCluster(spec))).toEqual([]);
    const [addon] = addonsOf(evaluateGroup(spec, "ml"));
    expect(addon).toMatchObject({ name: "group/old/device-plugin", args: { addon_name: "device-plugin-old" } });
    expect(JSON.parse(String(addon?.args.configuration_values))).toMatchObject({ nodeGroup: "old", timeSlicing: 4 });
    expect(addonsOf(evaluateWhole(specOf(group({ gpu: { driver: "operator" } }))))).toEqual([]);
  });

  it("tells its machine pool about the GPUs", () => {
    const scaled = { gpu: { time_slicing: 4 }, autoscaling: { enabled: true }, scaling_config: { desired_size: 0, max_size: 2 } };
    expect(blueprintOf(group(scaled)).groups[0]?.elastic).toMatchObject({
      accelerator: { resource: "nvidia.com/gpu", unitsPerDevice: 4 },
      spec: { gpu_runtime: "nvidia" },
      taints: ["nvidia.com/gpu=present:NoSchedule"],
    });
  });

  it.each([
    [{ gpu: { driver: "operator", plugin_env: { A: "b" } } }, 'plugin_env: cannot be combined with driver "operator"'],
    [{ gpu: { plugin_version: "0.9.0" } }, "0.20.2, or another patch"],
    [{ gpu: { resource_name: "gpu" } }, "DOMAIN/NAME"],
    [{ gpu: {}, labels: { "nvidia.com/gpu.present": "no" } }, 'must be "true"'],
  ])("refuses %j", (more, message) => {
    expect(() => specOf(group(more))).toThrow(message);
  });
});

describe("a pod network from the catalogue", () => {
  const network = (more: object) => specOf({ kubernetes_network_config: more });

  it.each([
    ["cilium", ["udp 8472", "tcp 4240", "tcp 10250"]],
    ["calico", ["udp 4789", "tcp 5473", "tcp 10250"]],
  ])("opens the ports of %s", (cni, ports) => {
    const usual = firewallRows(specOf()).map(({ name }) => name);
    const added = firewallRows(network({ cni })).filter(({ name }) => !usual.includes(name));
    expect(added.map((row) => `${row.protocol} ${row.ports?.[0]}`)).toEqual(ports);
  });

  it("has settings that no other has", () => {
    expect(() => network({ cni_values: "a: b" })).toThrow('applies only to Cilium and Calico, but cni is "kube-router"');
    expect(() => network({ cni: "cilium", cni_version: "1.9.0" })).toThrow("1.20.2, or another patch");
  });

  it("cannot be a token's value, because its firewall rules would be missing", () => {
    const template = { name: "demo", version: "1.36.3", iaas: { local: {} }, kubernetes_network_config: { cni: null } };
    const errorsOf = (cni: string) =>
      checkResolved({ template, values: new Map([["/kubernetes_network_config/cni", cni]]), secrets: [] }).errors;
    expect(errorsOf("cilium")).toMatchObject([{ code: "reference.cni" }]);
    expect(errorsOf("none")).toEqual([]);
  });
});

it("lists the images of catalogue addons, and of no others", () => {
  const addons = { top: { catalogue_name: "metrics-server" }, velero: { manifest: "{}" } };
  expect(catalogueImages(specOf({ addons }))).toEqual(["registry.k8s.io/metrics-server/metrics-server:v0.8.1"]);
});
