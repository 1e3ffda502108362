// The interface that each cloud implements: its limits and a translation for every kind of block. A new kind of block does not compile
// until every mapping handles it. Mappings are pure and depend on neither CDKTF nor Terraform. docs/internals/add-a-cloud.md explains how to
// write one; test/unit/constructs/iaas/contract*.test.ts checks the guarantees that all of them give.
import type { Block, BlockKind, BlockOf, Egress } from "../blueprint/block.js";
import type { Blueprint, Member } from "../blueprint/blueprint.js";
import type { MachinePool } from "../blueprint/pool.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import type { Problem } from "../spec/problem.js";
import type { Billing } from "./cost/billing.js";
import type { Quota } from "./quotas.js";
import type { Arg, Args, Ref, Text, VendorResource } from "./resource.js";

/** A cloud's rules for the names of one resource type. */
export interface NameLimit {
  /** Maximum length in characters. `fitName` truncates a longer name and appends a digest. */
  readonly length: number;
  readonly pattern: RegExp;
  /** Description of the pattern, for error messages. */
  readonly allowed: string;
  /** The argument that holds the name. @default "name" */
  readonly argument?: string;
}

/** What a cloud supports. A spec that exceeds these limits is rejected before anything is created. */
export interface Limits {
  /** Maximum size of user-data in bytes, as the cloud counts them. */
  readonly userDataBytes: number;
  /**
   * "gzip_base64": gzip, then base64; the limit applies to the gzip (EC2: 16384; Nova: 49149, which is 65535 in base64).
   * "gzip_base64_text": the same, but the limit applies to the base64 text (Hetzner: 32768). "plain": the MIME text.
   */
  readonly userDataEncoding: "gzip_base64" | "gzip_base64_text" | "plain";
  /**
   * Seconds that the endpoint's load balancer needs, at most, to stop sending new connections to an API server whose /readyz
   * fails. A stopping API server keeps serving for longer than this. @default 0
   */
  readonly balancerDetectionSeconds?: number;
  /** Whether control plane nodes can sign S3 requests with an IAM role (backup.target.s3.instance_profile). @default false */
  readonly instanceProfile?: boolean;
  /** What the endpoint's load balancer needs to reach a hosted control plane. @default hosted control planes are refused */
  readonly hosted?: {
    /** Fields of the shard's gateway that are required. */
    readonly gatewayNeeds: readonly ("network_id" | "subnet_id" | "cluster")[];
    /** Whether the cluster must be in the management cluster's network, because targets are machines and not addresses. */
    readonly sameNetwork: boolean;
    /** Whether one listener can have backends on different ports, as a move needs. */
    readonly moves: boolean;
  };
  /** Maximum length of a machine's name. */
  readonly nameLength: number;
  /** Name rules by resource type, where they differ from the default: up to 63 characters of a-z, 0-9 and dashes. */
  readonly names?: Readonly<Record<string, NameLimit>>;
  /** Supported values of a node group's capacity_type. */
  readonly capacityTypes: readonly string[];
  /** Whether the spec may choose the size of a root disk. */
  readonly rootDisk: boolean;
  /** Whether the spec may choose the etcd volume's type. */
  readonly diskTypes: boolean;
  /** Whether the spec may set the etcd volume's IOPS. */
  readonly diskIops: boolean;
  /** Maximum number of instance types in a node group. */
  readonly instanceTypes: number;
  /** Format of an instance type; null: not checked before the cloud's API sees it. */
  readonly instanceType: { readonly pattern: RegExp; readonly allowed: string } | null;
  /** "one": a single subnet spans all zones. "per_zone": vpc_config.subnets needs an entry for each zone. "either": the spec chooses. */
  readonly subnets: "one" | "per_zone" | "either";
  /** Supported values of vpc_config.egress. */
  readonly egress: readonly Egress[];
  /** "routed": the cloud delivers packets with pod addresses within a subnet. "tunnelled": all pod traffic needs IP-in-IP. */
  readonly podTraffic: "routed" | "tunnelled";
  /** How many existing public addresses the endpoint can use: none, one, or one for each public subnet. */
  readonly publicAddresses: "none" | "one" | "per_zone";
  /** The cloud's rules for tags, with `most` as the maximum count; null: tags are not supported. */
  readonly tags: { readonly key: RegExp; readonly value: RegExp; readonly allowed: string; readonly most: number } | null;
}

/**
 * Spec fields that the cloud does not support, by path ("vpc_config.network_id", "node_groups.*.extra_disks"), each with the fix to show. A
 * field counts as set unless it is null, false or empty.
 */
export type Unsupported = Readonly<Record<string, string>>;

/** A machine's inputs. All come from honest_boot, so that they change only with the machine revision. */
export interface BootOutputs {
  readonly instanceType: Ref;
  readonly image: Ref;
  readonly rootDiskGib: Ref;
  readonly userData: Ref;
}

/** What a mapping can look up while it translates a block. */
export interface Context {
  readonly spec: ClusterSpec;
  readonly blueprint: Blueprint;
  readonly block: (id: string) => Block;
  /** All blocks of a kind, in the blueprint's order. */
  readonly blocks: <K extends BlockKind>(kind: K) => readonly BlockOf<K>[];
  /** The cluster member that a machine block belongs to. */
  readonly member: (machine: string) => Member;
  readonly boot: (machine: string) => BootOutputs;
  /** A block's cloud id: the existing id from the spec, or else `attribute` (default "id") of the resource named after the block. */
  readonly idOf: (block: string, attribute?: string) => Arg;
}

export type MapBlock<K extends BlockKind> = (block: BlockOf<K>, context: Context) => readonly VendorResource[];

/** Attributes of a created block that other resources refer to. */
export interface Outputs {
  /** The cloud's id of a machine, which is cloud-init's instance id. */
  readonly machineId: (machine: string) => Ref;
  readonly machineAddress: (machine: string) => Ref;
  /** Link or id by which a machine finds the disk. */
  readonly diskDevice: (disk: string) => Ref | Text;
  /**
   * Public IP address or DNS name of the endpoint. It must come from a resource that does not depend on machines, because honest_pki and
   * every honest_node depend on it. Omit it if the cloud has no public endpoint.
   */
  readonly publicHost?: (blueprint: Blueprint, context: Context) => Arg;
}

/** The cloud's Terraform provider, for required_providers and the provider block. Credentials come from its environment. */
export interface VendorProvider {
  /** Prefix of its resource types: "aws". */
  readonly type: string;
  readonly source: string;
  /** Constraint: "~> 6.0". */
  readonly version: string;
  readonly args: (spec: ClusterSpec) => Args;
}

/** Classifies the arguments of the cloud's machine resource. Each argument that a mapping sets is in exactly one list. */
export interface MachineArguments {
  /** A change replaces or restarts the machine, and the spec can cause one. These must come from honest_boot's outputs. */
  readonly boot: readonly string[];
  /** A change would also replace or restart the machine, but the values are stable (names, zones, addresses, ids) or ignored. */
  readonly fixed: readonly string[];
  /** The cloud's provider applies a change to the running machine. */
  readonly inPlace: readonly string[];
}

/**
 * What the manager needs to create the elastic machines of one pool. All values are strings or references to strings, and reach the
 * cloud's client (provider/clouds/NAME/machines.ts) as they are. Image, instance type, disks and user-data come from the pool itself.
 */
export interface MappedPool {
  /** Launch template, role policy and the like, named "POOL_ID-purpose". The pool depends on them. */
  readonly resources: readonly VendorResource[];
  /** Region and endpoints. */
  readonly settings: Args;
  /** Empty if the cloud authenticates the control plane node on which the manager runs. */
  readonly credentials: Args;
  /** For each zone of the pool: subnet, security groups and whatever else a create request needs. */
  readonly templates: Readonly<Record<string, Args>>;
}

/** A data source that lists objects, and returns an empty list if there are none. */
export interface NameLookup {
  /** Unique among the cloud's lookups. */
  readonly name: string;
  readonly type: string;
  readonly args: Args;
  /** Path of the list of IDs in its result. */
  readonly ids: string;
}

/** How a cloud's objects name the Terraform state that created them. */
export interface Ownership {
  /** Adds the state's ID with `withStateAt`. A resource without a place for it is returned as it is. */
  readonly tag: (resource: VendorResource) => VendorResource;
  /** List objects that show a cluster of this name, for as many specs as possible. With `state`, only those tagged with it. */
  readonly lookups: (context: Context, state: Arg) => readonly NameLookup[];
  /** Data sources that the lookups refer to. Names begin with "name-check/". */
  readonly lookupInputs?: readonly VendorResource[];
  /** What the lookups return for this resource; null if they cannot find it. The cloud must assign it, so that it is unique. */
  readonly idOf: (resource: VendorResource) => Ref | null;
}

/** Translates the cloud-neutral blueprint into the resources of one cloud. */
export interface Mapping {
  readonly name: string;
  readonly limits: Limits;
  readonly unsupported: Unsupported;
  /** null: the honest provider creates the blocks too. */
  readonly provider: VendorProvider | null;
  /**
   * The resources of a block; none if the block already exists or the cloud needs none. The resource that has the block's cloud id is named
   * after the block. Others append a dash and their purpose ("network-router").
   */
  readonly map: { readonly [K in BlockKind]: MapBlock<K> };
  /** Resources that belong to no single block: security groups, anti-affinity groups, roles. Names begin with "shared/". */
  readonly shared?: (context: Context) => readonly VendorResource[];
  /**
   * Settings and credentials of the cloud's controllers, as maps of strings for honest_barrier; null values are dropped. Called only if the
   * spec has cloud_integration, which a mapping without this rejects. Resources that the controllers need belong in `shared`.
   */
  readonly integration?: (context: Context) => { readonly settings: Args; readonly credentials?: Args };
  /** Omit it if the cloud has no client for elastic machines; autoscaling is then rejected. */
  readonly pool?: (pool: MachinePool, context: Context) => MappedPool;
  /** Omit it if the honest provider creates the blocks, which then name their state themselves. */
  readonly ownership?: Ownership;
  readonly outputs: Outputs;
  /** By the resource type of a machine. */
  readonly machines: Readonly<Record<string, MachineArguments>>;
  /** Substitutes another resource for each honest_* resource. Only for a cloud without real machines. */
  readonly standIn?: (resource: VendorResource) => VendorResource;
  /** Cloud-specific errors in a spec. */
  readonly check?: (spec: ClusterSpec) => readonly Problem[];
  /** The pod traffic mode, if the spec can choose it. @default limits.podTraffic */
  readonly podTraffic?: (spec: ClusterSpec) => Limits["podTraffic"];
  /** Cloud-specific warnings. The constructs report them at synth, the managed resources at plan. */
  readonly warn?: (spec: ClusterSpec) => readonly Problem[];
  /** The quotas that a cluster can exceed in a new account. Each needs a field in iaas.NAME.quotas. */
  readonly quotas?: readonly Quota[];
  /** For cost estimates and invoices. @default only machines and their data volumes have a price */
  readonly billing?: Billing;
}
