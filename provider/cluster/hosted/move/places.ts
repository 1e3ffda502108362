// The two places of a move, their etcd members, and the steps between them. Pure.
import {
  hostedNamespace,
  konnectivityPort,
  memberHost,
  memberLetters,
  memberName,
  type PortSet,
  peerPort,
  podPorts,
} from "../../../../constructs/spec/hosted-names.js";
import type { KubeClient } from "../../../clients/kube/client.js";

interface Machines {
  readonly kind: "dedicated" | "adopted";
  /** By node name. */
  readonly addresses: Readonly<Record<string, string>>;
}
export interface InShard {
  readonly kind: "hosted";
  readonly shard: string;
  readonly replicas: number;
  readonly portSet: PortSet;
  readonly management: KubeClient;
}
export type ControlPlanePlace = Machines | InShard;

export interface Move {
  readonly cluster: string;
  readonly version: string;
  readonly endpoint: { readonly name: string; readonly address: string; readonly port: number };
  readonly from: ControlPlanePlace;
  readonly to: ControlPlanePlace;
  /** The old members stay until this is false. */
  readonly hold: boolean;
  readonly client: KubeClient;
}

export const namespaceOf = (cluster: string, { shard }: InShard): string => hostedNamespace(shard, cluster);

export function membersOf(cluster: string, place: ControlPlanePlace): readonly { readonly name: string; readonly peer_url: string }[] {
  if (place.kind !== "hosted")
    return Object.entries(place.addresses).map(([name, address]) => ({ name, peer_url: `https://${address}:${podPorts.etcdPeer}` }));
  return memberLetters.slice(0, place.replicas).map((letter) => ({
    name: memberName(cluster, place.shard, letter),
    peer_url: `https://${memberHost(namespaceOf(cluster, place), letter)}:${peerPort(place.portSet, letter)}`,
  }));
}

export const shardsOf = ({ from, to }: Move): readonly InShard[] => [from, to].filter((place) => place.kind === "hosted");
export const tunnelPorts = (move: Move): readonly number[] => shardsOf(move).map(({ portSet }) => konnectivityPort(portSet));

/** As move_step.py takes them, except that the old members leave in the order in which their agents ask. */
export function moveSteps(from: readonly string[], to: readonly string[], hold: boolean): readonly string[] {
  const leaving = hold ? [] : from.map((name) => `${name}: drains its API server, hands over leadership and leaves etcd`);
  // How many have left once `joined` new members serve: all that are too many.
  const gone = (joined: number): number => (joined === 0 ? 0 : Math.max(0, from.length + joined - to.length));
  return [
    "check that all etcd members are healthy and that no update, CA rotation or restore is in progress",
    "take an etcd snapshot and connect the nodes to konnectivity",
    ...to.flatMap((name, n) => [
      `${name}: joins etcd as a learner, is promoted, and serves behind the load balancer`,
      ...leaving.slice(gone(n), gone(n + 1)),
    ]),
  ];
}
