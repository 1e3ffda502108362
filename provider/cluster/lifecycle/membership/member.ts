// What the membership operations know about one node, and what the operations of one run share.

export interface Member {
  readonly cluster: string;
  /** Control plane node: the Node's name. Worker: the prefix of it. */
  readonly name: string;
  readonly nodeName: string;
  readonly role: "control-plane" | "worker";
  readonly pool: string;
  readonly vmId: string;
  /** Machine revision. */
  readonly release: string;
  /** Number of the restore that the machine was created for. 0 if the cluster was never restored. */
  readonly etcdNumber: number;
  readonly addresses: readonly string[];
  /** Names of all control plane nodes. */
  readonly members: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly string[];
  readonly tokenSeed: string;
  readonly drainTimeoutMs: number;
}

/** A node that was created before the cluster was ready. Its labels and taints are applied with the core components. */
export interface PendingNode {
  readonly nodeName: string;
  readonly vmId: string;
  readonly pool: string;
  readonly gen: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly string[];
}
