import { expect, it } from "vitest";
import { podNetworkValues } from "../../../../../../provider/cluster/addons/catalogue/pod-network-values.js";

const cluster = { endpointName: "api.demo.honest.internal", endpointPort: 6443, podCidr: "10.244.0.0/16" };
const withDataplane = (linuxDataplane: string) => ({ installation: { calicoNetwork: { linuxDataplane } } });

it("runs Calico on nftables, like kube-proxy, unless the user chooses iptables", () => {
  expect(podNetworkValues("calico", cluster, {})).toMatchObject(withDataplane("Nftables"));
  expect(podNetworkValues("calico", cluster, withDataplane("Iptables"))).toMatchObject(withDataplane("Iptables"));
});

it("chains portmap to Cilium, which serves no hostPort beside kube-proxy", () => {
  expect(podNetworkValues("cilium", cluster, {})).toMatchObject({ kubeProxyReplacement: "false", cni: { chainingMode: "portmap" } });
});

it("restarts Cilium's agents and operator when their configuration changes", () => {
  expect(podNetworkValues("cilium", cluster, {})).toMatchObject({ rollOutCiliumPods: true, operator: { rollOutPods: true } });
});
