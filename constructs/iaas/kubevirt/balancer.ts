// The API endpoint: OVN load balancers on the subnet's switch and, for a public endpoint, on the VPC's router. Both check only the port.
import { networkId } from "../../blueprint/network.js";
import type { MapBlock } from "../mapping.js";
import { ref } from "../resource.js";
import { nameAttribute, nameOf } from "./network.js";
import { ovnResource, scopedName, settings } from "./objects.js";

export const mapBalancer: MapBlock<"balancer"> = (block, context) => {
  const { spec } = context;
  const vpc = nameOf(networkId, context);
  // Without these, Kube-OVN derives the network from the backends' pods, which do not exist yet.
  const annotations = { "ovn.kubernetes.io/logical_router": vpc, "ovn.kubernetes.io/logical_switch": nameOf(block.subnet, context) };
  const rule = {
    namespace: settings(spec).namespace,
    endpoints: Object.values(block.backends).map((backend) => backend.slice(0, backend.lastIndexOf(":"))),
    ports: [{ name: "api", protocol: "TCP", port: block.port, targetPort: block.port }],
  };
  const name = scopedName(spec, block.name);
  return [
    ovnResource(block.id, spec, { kind: "SwitchLBRule", name, annotations, spec: { ...rule, vip: block.address } }),
    ...block.publicAddresses.map((address) =>
      ovnResource(`${block.id}-public`, spec, {
        kind: "RouterLBRule",
        name,
        annotations,
        spec: { ...rule, vpc, ovnEip: ref(address, nameAttribute) },
      }),
    ),
  ];
};
