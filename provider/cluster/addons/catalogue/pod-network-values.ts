// The chart values of Cilium and Calico. Both run over VXLAN, which every cloud forwards, and leave Services to kube-proxy.
import { valueAt } from "../../../../constructs/spec/deferred.js";
import type { ChartCni } from "../../../../constructs/spec/pod-networks.js";
import { UserError } from "../../../base/user-error.js";
import { mergeValues, type Values } from "../../../clients/helm/values.js";
import type { CoreInput } from "../../components/parts.js";

export type PodNetworkInput = Pick<CoreInput, "endpointName" | "endpointPort" | "podCidr">;

const defaults: Readonly<Record<ChartCni, (cluster: PodNetworkInput) => Values>> = {
  cilium: ({ endpointName, endpointPort }) => ({
    // Agent and operator use the host's network, where the endpoint's name resolves before any Service works.
    k8sServiceHost: endpointName,
    k8sServicePort: endpointPort,
    ipam: { mode: "kubernetes" },
    kubeProxyReplacement: "false",
    // Cilium serves hostPort itself only when it replaces kube-proxy.
    cni: { chainingMode: "portmap" },
    // The chart's default, which it drops with any chained plugin.
    dnsProxy: { enableTransparentMode: true },
    // Agents and operator read their ConfigMap only at startup.
    rollOutCiliumPods: true,
    routingMode: "tunnel",
    tunnelProtocol: "vxlan",
    bpf: { hostLegacyRouting: true },
    // The proxy connects as root from the host's network, which the metadata guard lets pass.
    l7Proxy: false,
    envoy: { enabled: false },
    // Its certificates would be new at each rendering.
    hubble: { enabled: false },
    // Two replicas need two nodes. Running pods keep their network while the operator is down.
    operator: { replicas: 1, rollOutPods: true, image: { useDigest: false } },
    // A mirror serves tags, and only the architectures that it was built for.
    image: { useDigest: false },
  }),
  calico: ({ podCidr }) => ({
    installation: {
      flexVolumePath: "None",
      calicoNetwork: {
        bgp: "Disabled",
        // Calico must use the same packet filter as kube-proxy.
        linuxDataplane: "Nftables",
        nodeAddressAutodetectionV4: { kubernetes: "NodeInternalIP" },
        ipPools: [{ cidr: podCidr, encapsulation: "VXLAN", natOutgoing: "Enabled" }],
      },
    },
    apiServer: { enabled: false },
    goldmane: { enabled: false },
    whisker: { enabled: false },
  }),
};

/** The metadata guard is a routing rule. Any other value of these settings forwards pod traffic without the kernel's routing. */
const guarded: Readonly<Record<ChartCni, Readonly<Record<string, readonly unknown[]>>>> = {
  cilium: {
    "bpf.hostLegacyRouting": [true],
    "bpf.datapathMode": [undefined, null, "veth"],
    "extraConfig.enable-host-legacy-routing": [undefined, null, "true"],
  },
  calico: {
    "installation.calicoNetwork.linuxDataplane": ["Iptables", "Nftables"],
    "defaultFelixConfiguration.bpfEnabled": [undefined, null, false],
  },
};

/** @throws UserError if the user's values would let pods bypass the metadata guard */
export function podNetworkValues(cni: ChartCni, cluster: PodNetworkInput, given: Values): Values {
  const values = mergeValues(defaults[cni](cluster), given);
  for (const [path, allowed] of Object.entries(guarded[cni])) {
    const got = valueAt(values, path.split("."));
    if (allowed.includes(got)) continue;
    throw new UserError(
      `cni_values sets ${path} to ${JSON.stringify(got ?? null)}. Pods could then bypass the metadata guard and read the CA keys in a control plane ` +
        `node's user-data. Allowed: ${allowed.flatMap((one) => (one == null ? [] : JSON.stringify(one))).join(", ")}.`,
    );
  }
  return values;
}
