// The blueprint: a cloud-neutral description of everything that a cluster consists of. Pure data, produced by build().
import type { Cni } from "../spec/pod-networks.js";
import type { Block } from "./block.js";
import type { HostedControlPlane } from "./hosted.js";
import type { MachineSpec } from "./machine-spec.js";
import type { Letter } from "./names.js";
import type { MachinePool } from "./pool.js";

/** A node and its machine. A control plane node keeps its name, address and disk when its machine is replaced. */
export interface Member {
  /** Path below the cluster: "cp/a", "group/workers/a/0". */
  readonly id: string;
  /** The node name of a control plane node, or the node name prefix of a worker. */
  readonly name: string;
  readonly pool: string;
  readonly role: "control-plane" | "worker";
  readonly zone: string;
  readonly spec: MachineSpec;
  /** The machine revision: a hash of `spec`. */
  readonly release: string;
  /** ID of the machine block. */
  readonly machine: string;
  readonly labels: Readonly<Record<string, string>>;
  /** "key=value:Effect" */
  readonly taints: readonly string[];
  /** The extended resource that must be allocatable before the node is in service. */
  readonly gpuResource?: string | null;
  readonly drainTimeoutSec: number;
  /** Whether the replacement is Ready before this node is removed. The machine, honest_boot and honest_node all follow this order. */
  readonly successorFirst: boolean;
  /** The endpoint's address in this machine's zone. */
  readonly endpointAddress: string;
}

export interface ControlPlane extends Member {
  readonly role: "control-plane";
  readonly letter: Letter;
  readonly address: string;
  /** Id of the disk block of its etcd member. */
  readonly disk: string;
}

export interface NodeGroup {
  /** The name under which the group was created. */
  readonly name: string;
  /** The zones over which the workers are spread automatically; empty if the spec places every worker. */
  readonly spreadOver: readonly string[];
  /** Number of workers replaced at a time using surge machines; 0 for no surge. */
  readonly maxSurge: number;
  /** Number of workers replaced at a time without surge machines; null with surge. */
  readonly maxUnavailable: number | null;
  /** Minutes that a node must be NotReady before its machine is replaced; null if node repair is off. */
  readonly repairAfterMinutes: number | null;
  readonly workers: readonly Member[];
  /** Absent unless the group is autoscaled. */
  readonly elastic?: MachinePool;
}

export interface Window {
  readonly days: readonly string[];
  readonly hour: number;
  readonly duration_hours: number;
  readonly timezone: string;
}

/** etcd snapshot settings, in the format of honest_barrier. Intervals are durations or "off". */
export interface Backup {
  readonly schedule: string;
  readonly keep: number;
  readonly drill_every: string;
  readonly target: {
    readonly s3: {
      readonly endpoint: string;
      readonly bucket: string;
      readonly prefix: string;
      readonly region: string;
      readonly access_key_id: string | null;
      readonly secret_access_key: string | null;
      readonly session_token: string | null;
      /** null instead of false, so that the barrier of a cluster that does not use it plans no change. */
      readonly instance_profile: boolean | null;
      readonly ca: string | null;
    };
    readonly passphrase: string;
    readonly keep: number;
  } | null;
}

export interface Blueprint {
  readonly cluster: string;
  readonly version: string;
  readonly podCidr: string;
  readonly serviceCidr: string;
  readonly cni: Cni;
  readonly endpoint: {
    /** The API's internal DNS name. Nodes resolve it to `address` and connect to `port`. */
    readonly name: string;
    readonly port: number;
    readonly address: string;
    /** URL for the host that runs Terraform; null to use the public address, which is known only after apply. */
    readonly url: string | null;
    readonly public: boolean;
    /** TLS server name to verify at that URL; null for the URL's host. */
    readonly serverName: string | null;
  };
  /** Existing security groups to attach to all machines. */
  readonly securityGroupIds: readonly string[];
  /** With "own" there are no firewall blocks, and the mapping creates no security groups. */
  readonly firewall: "managed" | "own";
  readonly tags: Readonly<Record<string, string>>;
  readonly certificates: {
    readonly caHours: number;
    /** Durations: "8760h". */
    readonly lifetime: string;
    readonly renewBefore: string;
    readonly ticketMinutes: number;
    readonly rotation: { readonly number: number; readonly state: "create" | "promote" | "retire" } | null;
  };
  readonly backup: Backup;
  readonly roll: "one_per_apply" | "in_one_apply";
  readonly window: Window | null;
  /** Sequence number of the last restore; 0 if there was none. */
  readonly restoreNumber: number;
  /** Source of the snapshot to restore; null if none is to be downloaded. */
  readonly restore: { readonly url: string; readonly passphrase: string | null; readonly not_after: string } | null;
  readonly protected: boolean;
  readonly onDestroyVolumes: "keep" | "delete";
  /** Groups bound to the cluster-admin role. */
  readonly adminGroups: readonly string[];
  /** Whether the node agent repairs failed components. */
  readonly selfHeal: boolean;
  /** The cloud's controllers and drivers; null if the spec asks for none. */
  readonly integration: {
    readonly loadBalancers: boolean;
    readonly volumes: boolean;
    readonly defaultClass: boolean;
    readonly volumeType: string | null;
  } | null;
  /** Sorted by letter. Empty if the control plane is hosted and not moving from machines. */
  readonly controlPlanes: readonly ControlPlane[];
  /** Empty if the control plane is dedicated and not moving from a shard. */
  readonly hosted: readonly HostedControlPlane[];
  /** Sorted by name. */
  readonly groups: readonly NodeGroup[];
  /** In dependency order: a block refers only to earlier blocks. */
  readonly blocks: readonly Block[];
}
