// A project: one cloud account, and the operator's settings for everything that tenants cannot choose.
import type { Json } from "../../base/json.js";

export const quotaNames = ["clusters", "machines", "cpus", "memory_gib", "disk_gib", "addresses"] as const;
/** Machines are the control plane nodes, plus each node group at its maximum size and its surge. Disks are their volumes. */
export type Quota = { readonly [Name in (typeof quotaNames)[number]]?: number };

export interface MachineSize {
  readonly cpus: number;
  readonly memory_gib: number;
}

/** As in `vpc_config`. */
export interface NetworkSettings {
  readonly cidr: string;
  readonly egress?: string;
  readonly subnets?: Json;
}

/** An origin that the service may fetch OIDC documents from. */
export interface IssuerHost {
  readonly origin: string;
  /** PEM. @default the system's CAs */
  readonly ca?: string;
}

/** What tenants may set a field to. "locked": nothing but the project's own value. */
export type Bound =
  | "locked"
  | {
      readonly min?: number;
      readonly max?: number;
      /** For a list, its items. */
      readonly allowed?: readonly (string | number | boolean)[];
      /** For IPv4 ranges: each must lie in one of these. */
      readonly within?: readonly string[];
    };

/** By the field's path in the spec, such as "backup.keep". */
export type Bounds = Readonly<Record<string, Bound>>;

export interface ProjectSettings {
  /** Arguments of honest_cluster. A cluster copies them when it is created, and those that tenants can set are defaults. */
  readonly cluster: Json;
  /** The kinds of cluster that tenants can choose. Each argument in an offering's `cluster` replaces that of the project. */
  readonly offerings?: Readonly<Record<string, { readonly description?: string; readonly cluster: Json }>>;
  /** For a request that names none. @default the project's own `cluster` */
  readonly default_offering?: string;
  /** Whether a drift check recreates missing machines. @default true */
  readonly auto_repair?: boolean;
  /** Whether owners get a cluster's state. @default false */
  readonly export_state?: boolean;
  /** Whether owners who get the state may also detach a cluster, which ends its bill. @default true */
  readonly allow_detach?: boolean;
  /** Arguments of honest_node_group. A node group copies them when it is created. */
  readonly node_group?: Json;
  readonly bounds?: { readonly cluster?: Bounds; readonly node_group?: Bounds };
  /** How runners reach the API endpoints of clusters in a cloud. */
  readonly runners?: {
    /** Added to every allow-list of a public endpoint. @default the project's own public_access_cidrs */
    readonly cidrs?: readonly string[];
    /** Whether they reach a private endpoint. @default whether the project's own endpoint is private */
    readonly private_access?: boolean;
  };
  /** Whether developers get `edit` in every cluster and `cluster-admin` in those that they create, and set addons' values. @default false */
  readonly trusted_developers?: boolean;
  /** The zones that node groups may use. Each appears as one subnet. */
  readonly zones: readonly string[];
  /** The instance types that tenants may name, each with the cloud's own type. */
  readonly instance_types?: Readonly<Record<string, string>>;
  /** By the cloud's instance type, for quotas. Those of the local cloud are known. */
  readonly machine_sizes?: Readonly<Record<string, MachineSize>>;
  /** The network that the service creates for all of the project's clusters. Without it, each cluster creates its own. */
  readonly network?: NetworkSettings;
  /** The OIDC issuers that tenants may add to their clusters. */
  readonly cluster_issuers?: readonly { readonly url: string; readonly ca?: string }[];
  /** Requests a second in each API process. */
  readonly rate?: { readonly reads?: number; readonly writes?: number };
}

export interface Project {
  readonly id: string;
  readonly organization_id: string;
  readonly name: string;
  readonly settings: ProjectSettings;
  readonly quota: Quota;
}

export const isLocal = (clusterSpec: Json): boolean => Object.hasOwn((clusterSpec.iaas as Json | undefined) ?? {}, "local");

/** The settings of the project that `serve` creates at its first start. */
export const localSettings: ProjectSettings = {
  cluster: { iaas: { local: {} } },
  export_state: true,
  zones: ["a", "b", "c"],
  instance_types: {
    "t3.small": "local.cpu2.mem2048",
    "t3.medium": "local.cpu2.mem4096",
    "t3.large": "local.cpu2.mem8192",
    "t3.xlarge": "local.cpu4.mem16384",
  },
};
