// The hosted parts of a control plane: one for each shard that it runs in, so two during a move between shards.
import type { ClusterSpec, ShardHandleSpec } from "../spec/gen/spec.js";
import { sourceShard, targetShard } from "../spec/hosted.js";
import { konnectivityPort, type MemberLetter, memberLetters, memberName, peerPort, podPorts } from "../spec/hosted-names.js";
import type { FirewallBlock, Gateway } from "./block.js";

export interface HostedControlPlane {
  /** Path below the cluster: "hosted/eu-1". */
  readonly id: string;
  readonly shard: ShardHandleSpec;
  /** False for the shard that a move leaves. */
  readonly isTarget: boolean;
  readonly members: readonly { readonly letter: MemberLetter; readonly name: string }[];
}

/** The source of a move comes first. */
export function hostedControlPlanes({ name: cluster, control_plane: wanted }: ClusterSpec): readonly HostedControlPlane[] {
  const target = targetShard(wanted);
  return [sourceShard(wanted), target].flatMap((shard) => {
    if (shard === null) return [];
    const members = memberLetters.slice(0, wanted.replicas).map((letter) => ({ letter, name: memberName(cluster, shard.name, letter) }));
    return [{ id: `hosted/${shard.name}`, shard, isTarget: shard === target, members }];
  });
}

export const slotId = ({ id }: HostedControlPlane): string => `${id}/slot`;

export const gatewayOf = (hosted: HostedControlPlane, moving: boolean): Gateway => {
  const { addresses, cidr, network_id: networkId, subnet_id: subnetId, cluster } = hosted.shard.gateway;
  const peers = moving ? hosted.members.map(({ letter }) => letter) : [];
  return { shard: hosted.shard.name, slot: slotId(hosted), addresses, cidr, networkId, subnetId, cluster, peers };
};

type Row = Omit<FirewallBlock, "kind" | "id" | "network">;

/** The rules cover both port sets, because the slot chooses one only when it is created. */
export function hostedRows(spec: ClusterSpec): readonly Row[] {
  if (hostedControlPlanes(spec).length === 0) return [];
  const fromNodes = { direction: "in", from: "all", cidr: null, protocol: "tcp" } as const;
  const konnectivity: Row = {
    ...fromNodes,
    name: "konnectivity",
    to: "balancer",
    ports: [konnectivityPort(0), konnectivityPort(1)],
    reason: "konnectivity agents reach the hosted control plane",
  };
  if (spec.control_plane.move === null) return [konnectivity];
  return [
    konnectivity,
    {
      ...fromNodes,
      name: "move-peers",
      to: "balancer",
      ports: [peerPort(0, "a"), peerPort(1, "e")],
      reason: "etcd members reach hosted ones during a migration",
    },
    {
      ...fromNodes,
      name: "move-etcd",
      to: "control-plane",
      ports: [podPorts.etcdPeer, podPorts.etcdPeer],
      reason: "hosted etcd members reach the others through konnectivity during a migration",
    },
  ];
}
