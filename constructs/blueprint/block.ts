// Blocks are the cloud-neutral resources of a blueprint. A mapping (constructs/iaas) translates each into a cloud's Terraform resources.
// IDs are paths of names within the cluster ("cp/a/disk"), never indexes, so removing or reordering one element affects no other.

interface Common {
  /** Path within the cluster. Construct IDs and Terraform addresses derive from it, so it must never change. */
  readonly id: string;
  /** Name in the cloud. A mapping truncates it if the cloud has a lower limit. */
  readonly name: string;
}

/** A block that may refer to an existing resource: `existing` is its ID or address, or null if the cluster creates it. */
interface Owned extends Common {
  readonly existing: string | null;
}

/** Internet access of machines: none, one NAT gateway, a NAT gateway in each zone, or a public address on each machine. */
export type Egress = "none" | "nat" | "nat_per_zone" | "public";

export interface NetworkBlock extends Owned {
  readonly kind: "network";
  readonly cidr: string;
  readonly egress: Egress;
}

export interface SubnetBlock extends Owned {
  readonly kind: "subnet";
  readonly network: string;
  readonly cidr: string;
  /** null for a single subnet that spans all zones. */
  readonly zone: string | null;
  /** A "public" subnet holds load balancers and gateways, and no machines. */
  readonly side: "private" | "public";
}

export type MachineSet = "control-plane" | "worker" | "all";

/** One firewall rule. Each is a separate block, so that changing it affects no machine. */
export interface FirewallBlock extends Common {
  readonly kind: "firewall";
  readonly network: string;
  /** "in": an ingress rule on `to`. "out": an egress rule on `from`. */
  readonly direction: "in" | "out";
  readonly to: MachineSet | "balancer" | "pods" | "world";
  readonly from: MachineSet | "balancer" | "pods" | "network" | "world";
  /** CIDR range of the side that is "pods", "network" or "world"; null if neither side is. */
  readonly cidr: string | null;
  readonly protocol: "tcp" | "udp" | "icmp" | "ipip" | "all";
  /** First and last port; null for all ports, or for a protocol without ports. */
  readonly ports: readonly [number, number] | null;
  readonly reason: string;
}

/**
 * An address that outlives its owner: the endpoint's in each subnet, each control plane node's, or the endpoint's public address. The
 * mapping chooses the resource that holds it (a port, network interface or floating IP), or none if the machine can request the address
 * itself.
 */
export interface AddressBlock extends Owned {
  readonly kind: "address";
  readonly subnet: string;
  /** null if the cloud assigns it, which applies only to public addresses. */
  readonly address: string | null;
  readonly side: "private" | "public";
  /** ID of the load balancer or machine block that uses the address. */
  readonly owner: string;
  readonly zone: string | null;
}

export interface DiskBlock extends Common {
  readonly kind: "disk";
  readonly zone: string;
  readonly sizeGib: number;
  readonly type: string | null;
  readonly iops: number | null;
}

/** A disk that is created and deleted with its machine. */
export interface ExtraDisk {
  readonly name: string;
  readonly sizeGib: number;
  readonly type: string | null;
}

export interface MachineBlock extends Common {
  readonly kind: "machine";
  readonly role: "control-plane" | "worker";
  /**
   * Whether the replacement is created and Ready before this machine is deleted. Derive createBeforeDestroy from this, not from the role.
   */
  readonly successorFirst: boolean;
  readonly zone: string;
  /** The subnet of its zone. */
  readonly subnet: string;
  /**
   * Fixed address, or null if the cloud assigns one. Workers have none, because a worker and its replacement can run at the same time.
   */
  readonly address: string | null;
  /** ID of the address block that holds `address`. */
  readonly addressBlock: string | null;
  /** Ids of disk blocks. */
  readonly disks: readonly string[];
  /** Sorted by name. They are part of the machine revision, so list any argument derived from them in ignoreChanges. */
  readonly extraDisks: readonly ExtraDisk[];
}

/** The management nodes through which a load balancer reaches the members in one shard. */
export interface Gateway {
  readonly shard: string;
  /** Name of the honest_hosted_slot, which has the ports. */
  readonly slot: string;
  readonly addresses: readonly string[];
  readonly cidr: string;
  readonly networkId: string | null;
  readonly subnetId: string | null;
  /** Name of the management cluster. */
  readonly cluster: string | null;
  /** Letters of the members that need a listener for etcd peers; empty outside a move. */
  readonly peers: readonly string[];
}

export interface BalancerBlock extends Common {
  readonly kind: "balancer";
  /** The subnet of the first control plane node; `places` lists all subnets. */
  readonly subnet: string;
  readonly address: string;
  /** The load balancer's fixed address in each subnet that holds machines. Machines use the one in their zone. */
  readonly places: readonly { readonly zone: string | null; readonly subnet: string; readonly address: string }[];
  readonly port: number;
  /** Node name to "address:port". The addresses are fixed, so the load balancer depends on no machine. */
  readonly backends: Readonly<Record<string, string>>;
  /** Absent unless a control plane is hosted. iaas/gateway-routes.ts derives the listeners and backends. */
  readonly gateways?: readonly Gateway[];
  /** IDs of its public address blocks; empty for a private endpoint. */
  readonly publicAddresses: readonly string[];
}

export type Block = NetworkBlock | SubnetBlock | FirewallBlock | AddressBlock | DiskBlock | MachineBlock | BalancerBlock;
export type BlockKind = Block["kind"];
export type BlockOf<K extends BlockKind> = Extract<Block, { readonly kind: K }>;
