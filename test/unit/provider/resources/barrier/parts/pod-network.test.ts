import { expect, it } from "vitest";
import { type ObjectValue, unknown } from "../../../../../../provider/terraform/framework/value.js";
import { barrierConfig, planBarrier } from "../../../../../support/fixtures/barrier.js";

const ready = (over: ObjectValue): ObjectValue => ({ ...barrierConfig(over), complete: true });

it.each([
  ["kube-router", "cilium"],
  ["cilium", "calico"],
  ["calico", "kube-router"],
])("refuses to change a ready cluster from %s to %s", async (from, to) => {
  expect((await planBarrier(ready({ cni: from }), { cni: to })).diagnostics).toMatchObject([{ code: "cni-change-refused", path: ["cni"] }]);
});

it.each([
  ["cilium", "none"],
  ["none", "kube-router"],
])("changes from %s to %s", async (from, to) => {
  expect(await planBarrier(ready({ cni: from }), { cni: to })).toMatchObject({ diagnostics: [], planned: { cni: to, cni_version: null } });
});

it("keeps the installed version, and then needs no Helm", async () => {
  const { planned } = await planBarrier(ready({ cni: "cilium", cni_version: "1.20.0" }), { cni: "cilium", version: "1.36.4" });
  expect(planned).toMatchObject({ cni_version: "1.20.0", core_version: expect.stringMatching(/^[0-9a-f]{12}$/) });
});

it("leaves the digest unknown while the values are", async () => {
  expect((await planBarrier(null, { cni: "calico", cni_values: unknown })).planned).toMatchObject({
    cni_version: "3.32.1",
    core_version: unknown,
  });
});

it.each([
  ["cilium", "bpf: { hostLegacyRouting: false }", "bpf.hostLegacyRouting to false. Pods could then bypass the metadata guard"],
  ["cilium", "bpf: null", "bpf.hostLegacyRouting to null"],
  ["cilium", "bpf: { datapathMode: netkit }", 'Allowed: "veth"'],
  ["calico", "installation: { calicoNetwork: { linuxDataplane: BPF } }", 'Allowed: "Iptables", "Nftables"'],
  ["calico", "- a list", "cni_values is not valid YAML or JSON"],
])("refuses for %s the values %s", async (cni, values, message) => {
  const { diagnostics } = await planBarrier(null, { cni, cni_values: values });
  expect(diagnostics).toMatchObject([{ severity: "error", detail: expect.stringContaining(message) }]);
});
