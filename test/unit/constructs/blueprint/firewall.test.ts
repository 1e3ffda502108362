import { expect, it } from "vitest";
import { firewall } from "../../../../constructs/blueprint/firewall.js";
import { specOf } from "../../../support/fixtures/blueprint.js";

it("says why each port is open", () => {
  for (const row of firewall(specOf(), "network")) expect(row.reason.length, row.id).toBeGreaterThan(15);
});

it("opens etcd and kubelets to control plane nodes only", () => {
  const from = (name: string) => firewall(specOf(), "network").find((row) => row.id === `firewall/${name}`)?.from;
  expect([from("etcd"), from("birth"), from("kubelet")]).toEqual(["control-plane", "control-plane", "control-plane"]);
});

it("opens nothing twice: a cloud would refuse the second rule in the middle of an apply", () => {
  const proxy = { to: "control-plane", protocol: "tcp", from_port: 6443, cidr: "10.244.0.0/16", reason: "what pods may do anyway" };
  const names = (vpc_config: object) =>
    firewall(specOf({ iaas: { preview: {} }, kubernetes_network_config: { pod_ipv4_cidr: proxy.cidr }, vpc_config }), "network").map(
      ({ id }) => id.replace("firewall/", ""),
    );
  const own = { cidr: "10.98.0.0/16", public_access_cidrs: ["10.98.0.0/16", "203.0.113.0/24"] };
  expect(names(own).filter((name) => name.startsWith("endpoint-"))).toEqual(["endpoint-network", "endpoint-203-0-113-0-24"]);
  expect(names({ ...own, endpoint_private_access: false })).toContain("endpoint-10-98-0-0-16");
  const rules = { proxy, other: { ...proxy, from_port: 6444 } };
  expect(names({ security_rules: rules }).filter((name) => name.startsWith("extra-"))).toEqual(["extra-other"]);
});

it.each(["cilium", "calico"])("opens control plane kubelets to workers with %s, which gives pod traffic its node's address", (cni) => {
  const rows = firewall(specOf({ kubernetes_network_config: { cni } }), "network").filter(({ from }) => from === "worker");
  expect(rows).toMatchObject([{ direction: "in", to: "control-plane", protocol: "tcp", ports: [10250, 10250] }]);
});
