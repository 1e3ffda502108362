// What autoscaling needs from a cloud: to create, list and delete the elastic machines of one cluster. The manager uses it inside the
// cluster, and the provider uses it to delete the machines of a pool.

/** The cloud of a pool, as the mapping describes it (constructs/iaas/mapping.ts, `Mapping.pool`). */
export interface CloudAccess {
  /** The name under `iaas`. */
  readonly cloud: string;
  readonly cluster: string;
  /** The uid of honest_pki. It tells this cluster's machines from those of another cluster with the same name. */
  readonly clusterUid: string;
  readonly settings: Readonly<Record<string, string>>;
  /** Empty where the cloud authenticates the manager's machine. Never log them. */
  readonly credentials: Readonly<Record<string, string>>;
}

/** What the machines of one pool and zone share and the machine revision does not cover: subnet, security groups, launch template. */
export type MachineTemplate = Readonly<Record<string, string>>;

/** The cloud stores these with the machine in the same request that creates it, and returns them in every list. */
export interface MachineTags {
  /** The node group. */
  readonly pool: string;
  /** The machine revision. */
  readonly revision: string;
}

export interface NewMachine extends MachineTags {
  /** Unique in the cluster and never reused: up to 57 characters of a-z, 0-9 and dashes. */
  readonly name: string;
  readonly zone: string;
  readonly template: MachineTemplate;
  readonly instanceType: string;
  readonly image: string;
  readonly rootDiskGib: number;
  /** Sorted by name. They are deleted with the machine. */
  readonly extraDisks: readonly { readonly name: string; readonly sizeGib: number; readonly type: string | null }[];
  readonly spot: boolean;
  /** Encoded as the mapping's `limits.userDataEncoding` says. It holds the machine's bootstrap token: never log it. */
  readonly userData: string;
  /** The cluster's `tags`. */
  readonly tags: Readonly<Record<string, string>>;
}

export interface CloudMachine extends MachineTags {
  /** The cloud's ID, which is cloud-init's instance ID. */
  readonly id: string;
  readonly name: string;
  readonly zone: string;
  readonly instanceType: string;
  /**
   * "stopped": it exists and does not run. "failed": the cloud accepted the request and could not start the machine. "terminated": the
   * cloud itself has deleted it, and still says why. Only the manager's list has those.
   */
  readonly state: "creating" | "running" | "stopped" | "failed" | "deleting" | "terminated";
  /** Why it failed, on a cloud that reports a lack of capacity only after it has accepted the request. */
  readonly failure?: CloudFailure;
  /** Its address in the cluster's network; null until the cloud has assigned one. */
  readonly address: string | null;
  /** Milliseconds since the epoch. */
  readonly createdAt: number;
}

export interface InstanceTypeInfo {
  readonly cpus: number;
  readonly memoryMib: number;
  readonly gpus: number;
  readonly architecture: "amd64" | "arm64";
  /** The size of the root disk, if the instance type determines it. */
  readonly rootDiskGib: number | null;
}

export interface CloudFailure {
  /**
   * "no-capacity": the zone has no machine of this type now. "quota": a limit of the account. "rejected": any other refusal, such as wrong
   * credentials or a missing image. After these three, the request has created nothing. "unavailable": a timeout, a rate limit or a server
   * error, after which the machine may or may not exist.
   */
  readonly kind: "no-capacity" | "quota" | "rejected" | "unavailable";
  /** The cloud's own words, without credentials or user-data. */
  readonly message: string;
  /** How long the cloud asks its clients to wait. */
  readonly retryAfterMs?: number;
}

export type CloudResult<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly failure: CloudFailure };

/** No method throws or waits for a machine to start or disappear. The caller retries. */
export interface MachineCloud {
  /** Returns the existing machine if an earlier call with this name created one. The caller may change the type after a refusal. */
  create(machine: NewMachine, signal: AbortSignal): Promise<CloudResult<CloudMachine>>;
  /** All elastic machines of the cluster, in every pool, found by their tags. Never a machine that Terraform manages. */
  list(signal: AbortSignal): Promise<CloudResult<readonly CloudMachine[]>>;
  /** Also deletes its ports and disks. Succeeds if the machine is gone already. */
  delete(machine: CloudMachine, signal: AbortSignal): Promise<CloudResult<void>>;
  describeType(instanceType: string, signal: AbortSignal): Promise<CloudResult<InstanceTypeInfo>>;
}

/** "manager": inside the cluster. "provider": on the host that runs Terraform, with that host's credentials if `credentials` is empty. */
export type Caller = "manager" | "provider";

export type MachineCloudFactory = (access: CloudAccess, caller: Caller) => MachineCloud;
