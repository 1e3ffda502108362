// Inputs of the installation of the core components.
import type { Cni } from "../../../constructs/spec/pod-networks.js";
import type { PendingNode } from "../lifecycle/membership/member.js";
import type { PartOptions, PartToInstall } from "./install-parts.js";

export interface ExpectedWorker {
  /** The Node's name without the suffix that comes from the machine ID. */
  readonly prefix: string;
  readonly nodeName: string;
  readonly vmId: string;
  /** Machine revision. */
  readonly release: string;
  readonly address: string | null;
}

/** The cluster as configured. */
export interface DesiredCluster {
  readonly cluster: string;
  readonly uid: string;
  readonly cni: Cni;
  /** Addresses of the control plane nodes, by name. */
  readonly members: Readonly<Record<string, string>>;
  /** Names of the members of a hosted control plane, which have no Nodes. @default none */
  readonly hostedMembers?: readonly string[];
  readonly workers: readonly ExpectedWorker[];
  readonly tokenSeed: string;
  /** honest_pki.rotation_set; null if the CAs were never rotated. */
  readonly rotation: string | null;
}

/** `everyMs` defaults to 500, except in the wait for a CA rotation. */
export interface InstallOptions extends PartOptions {
  /** Labels and taints of nodes that were created before the cluster was ready. */
  readonly pendingNodes: ReadonlyMap<string, PendingNode>;
  /** This run changes the CA rotation, so it waits even for agents that are not reporting. @default true */
  readonly rotates?: boolean;
  /** Every system part, also those that are off. @default none */
  readonly parts?: readonly PartToInstall[];
}
