// A cluster as a management cluster: the gateway through which the load balancers of hosted clusters reach its node ports.
import type { Blueprint } from "../blueprint/blueprint.js";
import { networkId } from "../blueprint/network.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { type Arg, ref } from "./resource.js";

export type GatewayArgs = {
  readonly addresses: readonly string[];
  readonly cidr: string;
  readonly network_id: Arg;
  readonly subnet_id: Arg;
  readonly cluster: string;
};

/** The control plane nodes, whose addresses outlive their machines. null if there are none. */
export function gatewayArgs({ name, vpc_config, iaas }: ClusterSpec, { controlPlanes, blocks }: Blueprint): GatewayArgs | null {
  if (controlPlanes.length === 0) return null;
  // Only Octavia needs it, and there one subnet spans all zones.
  const subnet = iaas.openstack ? blocks.find((block) => block.kind === "subnet") : undefined;
  return {
    addresses: controlPlanes.map(({ address }) => address),
    cidr: vpc_config.cidr,
    network_id: vpc_config.network_id ?? ref(networkId, "id"),
    subnet_id: subnet ? (subnet.existing ?? ref(subnet.id, "id")) : null,
    cluster: name,
  };
}
