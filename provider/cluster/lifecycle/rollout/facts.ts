// The result of reading a cluster once. Plain data: provider/clients/kube fetches it, the rollout rules evaluate it, and honest_boot keeps
// it in private state. The rules have no clock, so ages are computed when the facts are read.

/**
 * The state of an etcd member, as the control plane agents report it.
 * - "answers": a voting member that responds.
 * - "learner": joined, but not yet promoted.
 * - "dead": in the member list, but unreachable for every reporting agent.
 * - "disputed": unreachable in the newest report but not in another, so it counts as neither healthy nor lost.
 * - "absent": not in the member list.
 */
export type VoterState = "answers" | "learner" | "dead" | "disputed" | "absent";

export interface NodeFacts {
  /** The name of the node group, or "cp" for the control plane. */
  readonly pool: string;
  readonly ready: boolean;
  /** The revision that the machine booted with, as its agent reports it; null if no machine has reported. */
  readonly release: string | null;
  readonly version: string | null;
  readonly machineId: string | null;
  /** The Node's spec.providerID; absent if it has none. */
  readonly providerId?: string;
  /** The agent had reported within the last minute when the facts were read. */
  readonly agentFresh: boolean;
  /** The generation marker that honest_node sets at create. */
  readonly gen: string | null;
  readonly unschedulable: boolean;
  /** The agent's certificate report; absent if it never sent one. */
  readonly certificates?: CertificatesFacts;
  /** The node's progress in a CA rotation; absent if it has never seen one. */
  readonly trust?: TrustFacts;
  /** The agent's etcd snapshot report; absent if it never sent one. */
  readonly snapshots?: SnapshotsFacts;
  /** The agent's report on components and disks; absent if it never sent one. */
  readonly health?: HealthFacts;
  /** The kubelet's certificate has expired and the Node is not Ready. It can rejoin only with a new bootstrap token. */
  readonly lockedOut?: boolean;
  /** How long the Node had been NotReady when the facts were read; absent while it is Ready. */
  readonly notReadySec?: number;
  /** The destroy of its honest_node has started to drain it. */
  readonly draining?: boolean;
}

export interface TrustFacts {
  readonly number: number;
  /** "create", "promote", "retire" */
  readonly state: string;
  /** What the node still has to do; null once it has reached that state. */
  readonly waits: string | null;
  /** Its boot document contains the CAs that sign in that state. */
  readonly document: boolean;
}

export interface CertificatesFacts {
  /** Why a renewal failed or has not taken effect; null if there is no problem. */
  readonly problem: string | null;
  /** Expiry by certificate name, in milliseconds since the epoch: the earlier of the certificate on disk and the one served. */
  readonly ends: Readonly<Record<string, number>>;
}

/** Times in milliseconds since the epoch. */
export interface SnapshotsFacts {
  /** 0 if there are no scheduled snapshots. */
  readonly scheduleSeconds: number;
  /** A backup target outside the cluster is configured. */
  readonly target: boolean;
  /** Since when the agent could have taken its first snapshot. */
  readonly since: number | null;
  readonly last: {
    readonly name: string;
    readonly at: number;
    readonly size: number;
    readonly revision: number;
    readonly keys: number;
  } | null;
  /** Names of the verified snapshots on its disk, oldest first. */
  readonly held: readonly string[];
  /** The last uploaded snapshot, and when it was taken. */
  readonly uploaded: { readonly id: string; readonly taken: number } | null;
  readonly drill: { readonly name: string; readonly at: number; readonly objects: number; readonly seconds: number } | null;
  /** Why the last "take", "upload" or "drill" failed. */
  readonly failed: Readonly<Record<string, string>>;
  /** All problems in one message; null if there are none. */
  readonly problem: string | null;
  /** Its response to a request for an on-demand snapshot. */
  readonly asked: { readonly at: string; readonly name: string | null; readonly problem: string | null } | null;
}

export interface HealthFacts {
  /** One message for each problem. */
  readonly problems: readonly string[];
  /** The agent's latest repairs, oldest first. */
  readonly healed: readonly { readonly at: string; readonly what: string }[];
  /** Whether automatic repair is enabled. */
  readonly selfHeal: boolean;
  /** The value of the Node's maintenance annotation; null if it is not set. */
  readonly maintenance: string | null;
}

export interface LeaseFacts {
  /** Node name of the machine that is going down or being replaced. */
  readonly holder: string;
  /** The node is drained, so its machine may be deleted at any moment. */
  readonly drained: boolean;
  /** The age of the lease when the facts were read. */
  readonly ageSec: number;
  /** The machine that was drained, and how long ago. Absent if the lease does not record it. */
  readonly drain?: { readonly machineId: string; readonly ageSec: number };
}

export interface Facts {
  /** The API server responded. If false, all other fields hold the last known values. */
  readonly reachable: boolean;
  /** Why the API server is unreachable, for the warning. */
  readonly unreachable?: string;
  /** The API server has been reached at least once, so no machine may bootstrap the cluster again. */
  readonly born: boolean;
  /** honest_barrier has marked the cluster as ready. */
  readonly complete: boolean;
  /** honest_barrier has begun a teardown. */
  readonly tornDown: boolean;
  /** The shards that the cluster hosts. Absent if there are none. */
  readonly shards?: readonly string[];
  readonly windowOpen: boolean;
  /** When the closed window opens next, formatted for display: "2026-12-01T02:00Z (Tuesday 03:00 Europe/Berlin)". */
  readonly windowOpens?: string;
  /** The window changed after the facts were read. Whether it is open is unknown until the next refresh. */
  readonly windowNew?: boolean;
  readonly lease: LeaseFacts | null;
  /** The restore number that the control plane reports: 0 after bootstrap, increased by each restore. Absent if none is reported. */
  readonly number?: number;
  /** etcd's members by node name. */
  readonly etcd: Readonly<Record<string, VoterState>>;
  /** The Nodes come from a pool summary that cannot tell whether some NotReady ones run the desired revision. */
  readonly revisionsUnclear?: boolean;
  /** Nodes by name. */
  readonly nodes: Readonly<Record<string, NodeFacts>>;
}
