// What a cloud charges for besides its machines. Each mapping has its own.
import type { ClusterSpec } from "../../spec/gen/spec.js";

/** The fields of `pricing` that hold a single price. */
export type FlatPrice = "balancers" | "addresses" | "nat_gateways";

export interface Billing {
  /** Whether a root disk is a volume: "sized" if only one with a configured size is. */
  readonly rootDisk: "included" | "sized" | "always";
  /** The type of a volume for which the spec names none. */
  readonly diskType: string;
  /** Whether a machine gets a public IPv4 address that is not a resource of its own. */
  readonly hasAddress: (spec: ClusterSpec, role: "control-plane" | "worker") => boolean;
  /** By resource type; for a Kubernetes manifest, by "TYPE KIND". */
  readonly pricedTypes: Readonly<Record<string, FlatPrice>>;
  /** By resource type, the attribute with the instance type. The service meters these. @default none */
  readonly machineTypes?: Readonly<Record<string, string>>;
  /** By resource type, the attribute with the size in GiB. The service meters these. @default none */
  readonly volumeTypes?: Readonly<Record<string, string>>;
}

/** "default" is the key of `pricing.disks` on a cloud whose default volume type has no name that honest-paas knows. */
export const plainBilling: Billing = { rootDisk: "included", diskType: "default", hasAddress: () => false, pricedTypes: {} };
