// Names, labels and ports of hosted control planes, shared by the blueprint and the provider. Running clusters depend on all of them.

/** The most clusters that one shard can hold. */
export const maxSlots = 500;

/** Holds the shard's settings, its slot claims and its meter. */
export const shardNamespace = (shard: string): string => `honest-shard-${shard}`;
/** The ConfigMap with the shard's settings, in its namespace. */
export const shardConfigMap = "shard";
/** The create-only ConfigMap that claims a slot, in the shard's namespace. */
export const slotName = (slot: number): string => `slot-${String(slot).padStart(3, "0")}`;
/** The non-preempting priority class of the shard's members. */
export const priorityClassOf = (shard: string): string => `honest-shard-${shard}`;

/** The namespace of one cluster's members in one shard. */
export const hostedNamespace = (shard: string, cluster: string): string => `hcp-${shard}-${cluster}`;

export const memberLetters = ["a", "b", "c", "d", "e"] as const;
export type MemberLetter = (typeof memberLetters)[number];

/** The name of a member's StatefulSet and of its own Service. */
export const memberObject = (letter: MemberLetter): string => `member-${letter}`;
/** A member's name in etcd and in reports. It differs between shards, because both have members during a move. */
export const memberName = (cluster: string, shard: string, letter: MemberLetter): string => `${cluster}-${shard}-${letter}`;
/** The host of a member's peer URL. */
export const memberHost = (namespace: string, letter: MemberLetter): string => `${memberObject(letter)}.${namespace}.svc`;

export const hostedLabels = {
  /** On a slot claim and on a cluster's namespace. */
  shard: "honest-paas.dev/shard",
  cluster: "honest-paas.dev/cluster",
  /** The uid of the cluster's honest_pki. */
  uid: "honest-paas.dev/cluster-uid",
  /** On a member's pod: its letter. */
  member: "honest-paas.dev/member",
} as const;

/** Every member's pod has these labels. The Services of the slot select them. */
export const memberSelector = { "app.kubernetes.io/name": "control-plane" } as const;

/** The NodePort Services of a slot. The peer Services exist only during a move. */
export const slotServices = {
  api: "api",
  konnectivity: "konnectivity",
  peer: (letter: MemberLetter): string => `peer-${letter}`,
} as const;

/** The ports on which a member's pod listens. */
export const podPorts = { api: 6443, konnectivity: 8132, etcdPeer: 2380 } as const;

/**
 * During a move between shards, both are behind one load balancer, so each needs its own listeners. A slot takes the port set that
 * the other does not have, and keeps it.
 */
export type PortSet = 0 | 1;

/** The load balancer's port for konnectivity agents. */
export const konnectivityPort = (set: PortSet): number => 8132 + set;
/** The port of a member's peer URL: of its own Service, and of the load balancer during a move. */
export const peerPort = (set: PortSet, letter: MemberLetter): number => 2390 + 5 * set + memberLetters.indexOf(letter);

export type HostedSize = "small" | "medium" | "large";

/** What one member requests and may use, all its containers together. There is no CPU limit. */
export const memberSizes: Readonly<Record<HostedSize, { cpuMillis: number; memoryMib: number; memoryLimitMib: number }>> = {
  small: { cpuMillis: 100, memoryMib: 512, memoryLimitMib: 2048 },
  medium: { cpuMillis: 500, memoryMib: 2048, memoryLimitMib: 8192 },
  large: { cpuMillis: 2000, memoryMib: 8192, memoryLimitMib: 32_768 },
};
