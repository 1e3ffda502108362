// The settings of Cilium and Calico on honest_barrier.
import { isChartCni } from "../../spec/pod-networks.js";
import type { PartArguments } from "../system-part.js";
import { given } from "../typed.js";

export const podNetwork: PartArguments = {
  attributes: ["cni_version", "cni_values", "cni_mirror"],
  args({ spec: { kubernetes_network_config: network, mirror } }) {
    if (!isChartCni(network.cni)) return {};
    return {
      cni_version: network.cni_version,
      cni_values: network.cni_values,
      cni_mirror: mirror.binaries === null ? null : given({ url: mirror.binaries, ca: mirror.ca }),
    };
  },
};
