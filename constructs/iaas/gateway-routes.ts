// What a load balancer forwards to the gateways of hosted control planes. The ports come from honest_hosted_slot.
import type { BalancerBlock, Gateway } from "../blueprint/block.js";
import { type Ref, ref } from "./resource.js";

export interface GatewayBackend {
  /** Unique within its listener: "eu-1-0". */
  readonly name: string;
  readonly gateway: Gateway;
  /** The position of `address` among the gateway's. */
  readonly index: number;
  readonly address: string;
  readonly port: Ref;
}

/** Plain TCP, for machines of the cluster only. */
export interface GatewayListener {
  /** "eu-1-konnectivity", "eu-1-peer-a" */
  readonly name: string;
  readonly port: Ref;
  readonly nodePort: Ref;
  readonly backends: readonly GatewayBackend[];
}

const backendsAt = (gateway: Gateway, port: Ref): readonly GatewayBackend[] =>
  gateway.addresses.map((address, index) => ({ name: `${gateway.shard}-${index}`, gateway, index, address, port }));

/** They join the control plane machines, if there are any, behind the API's listener. */
export const apiBackends = ({ gateways = [] }: BalancerBlock): readonly GatewayBackend[] =>
  gateways.flatMap((gateway) => backendsAt(gateway, ref(gateway.slot, "api_node_port")));

export const gatewayListeners = ({ gateways = [] }: BalancerBlock): readonly GatewayListener[] =>
  gateways.flatMap((gateway) => {
    const listener = (purpose: string, port: string, behind: string): GatewayListener => {
      const nodePort = ref(gateway.slot, behind);
      return { name: `${gateway.shard}-${purpose}`, port: ref(gateway.slot, port), nodePort, backends: backendsAt(gateway, nodePort) };
    };
    return [
      listener("konnectivity", "konnectivity_port", "konnectivity_node_port"),
      ...gateway.peers.map((letter) => listener(`peer-${letter}`, `peer_ports.${letter}`, `peer_node_ports.${letter}`)),
    ];
  });
