// The input and output of a diagnosis. Evidence is read once and evaluated by pure functions.

import type { Cni } from "../../../../constructs/spec/pod-networks.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import type { Failure } from "../../../clients/kube/outcome.js";
import type { VoterState } from "../../lifecycle/rollout/facts.js";
import type { HostedReport } from "../status/hosted.js";
import type { IssuerEvidence } from "./read-issuer.js";

/** How far a connection to the API endpoint gets. */
export type Reach =
  /** The endpoint's name does not resolve on this host. */
  | { readonly kind: "unresolved"; readonly name: string; readonly words: string }
  /** The TCP connection fails. */
  | { readonly kind: "silent"; readonly code: string; readonly words: string }
  /** The connection is accepted and closed before the TLS handshake completes, as by a load balancer with no healthy target. */
  | { readonly kind: "cut"; readonly words: string }
  | {
      readonly kind: "tls";
      /** The certificate verification error, such as "CERT_HAS_EXPIRED"; null if the certificate is valid. */
      readonly problem: string | null;
      readonly certificate: { readonly notBefore: number; readonly notAfter: number; readonly names: string; readonly issuer: string };
      /** The HTTP status of an anonymous GET /readyz?verbose; null if there was no response. */
      readonly status: number | null;
      readonly body: string;
      /** The server's time in epoch milliseconds; null if it sent none. */
      readonly clock: number | null;
    };

export interface MachineEvidence {
  readonly name: string;
  readonly role: "control-plane" | "worker";
  readonly running: boolean;
  /** Boot progress; null before the first stage. */
  readonly marker: { readonly stage: string; readonly ok: boolean; readonly reason: string } | null;
  /** The fields of the current distress line on its console. */
  readonly distress: Readonly<Record<string, string>> | null;
}

export interface HostedEvidence extends HostedReport {
  /** The pods of the namespace, or why the management cluster could not be read. */
  readonly pods: readonly KubeObject[] | string;
  /** The members' reports, in the shape of Nodes. */
  readonly reports: readonly KubeObject[];
}

export interface Evidence {
  readonly cluster: string;
  readonly endpoint: string;
  /** This host's time in epoch milliseconds. */
  readonly now: number;
  readonly reach: Reach;
  /** Why a request with the cluster's own credentials failed; null if it succeeded. */
  readonly refused: Failure | null;
  readonly nodes: readonly KubeObject[];
  /** etcd members by name, as the agents report them. */
  readonly etcd: Readonly<Record<string, VoterState>>;
  /** Pods that are not running, are in kube-system, or are on cordoned nodes. */
  readonly pods: readonly KubeObject[];
  /** Events of type Warning. */
  readonly events: readonly KubeObject[];
  readonly budgets: readonly KubeObject[];
  /** Deployments and DaemonSets of kube-system; null = they could not be listed. */
  readonly workloads: readonly KubeObject[] | null;
  /** The names of the nodes in the Terraform state. */
  readonly memberships: readonly string[];
  readonly controlPlanes: readonly string[];
  /** @default the control plane is dedicated */
  readonly hosted?: readonly HostedEvidence[];
  /** Node names begin with the names of these machines. */
  readonly workers: readonly string[];
  readonly cni: Cni;
  /** Absent or null without workload identity. */
  readonly issuer?: IssuerEvidence | null;
  /** Absent on other clouds. `wasReady`: an apply has completed. */
  readonly hetzner?: { readonly wasReady: boolean };
  /** Hosts of spec.mirror. */
  readonly mirrors: readonly string[];
  /** Expiry of each CA in epoch milliseconds, by a name such as "cluster CA". */
  readonly authorities: Readonly<Record<string, number>>;
  /** null if the machines of this cloud cannot be inspected. */
  readonly machines: readonly MachineEvidence[] | null;
  /** The local cloud's load balancer; null if it cannot be inspected. */
  readonly balancer: "runs" | "stopped" | "gone" | null;
}

export const causes = [
  "endpoint",
  "clock",
  "disk",
  "certificate",
  "management",
  "hosted-member",
  "no-quorum",
  "mirror",
  "cni",
  "image-pull",
  "autoscaler",
  "dns",
  "pdb",
  "gpu",
  "cloud-controller",
  "issuer",
  "addon",
  "machine",
  "access",
  "unknown",
] as const;
export type Cause = (typeof causes)[number];

export interface Finding {
  readonly cause: Cause;
  /** "certain": a component reported it. "likely": it fits all the evidence. "possible": one of several explanations. */
  readonly sureness: "certain" | "likely" | "possible";
  /** One sentence. */
  readonly text: string;
  /** The observations that support it. */
  readonly evidence: readonly string[];
  readonly fix: readonly string[];
}

/** How to restore a deleted core component: honest_barrier applies all of them whenever it is created or updated. */
export const reinstallAdvice =
  "Run terraform apply -replace=ADDRESS with the address of the honest_barrier. This reinstalls the core components and changes no machine. On a protected cluster, set deletion_protection = false first.";

const agentPods: Readonly<Record<Exclude<Cni, "none">, string>> = {
  "kube-router": "-n kube-system get daemonset,pods -l k8s-app=kube-router",
  cilium: "-n kube-system get daemonset,pods -l k8s-app=cilium",
  calico: "-n calico-system get tigerastatus,daemonset,pods",
};

export const networkFix = (cni: Cni): string =>
  cni === "none"
    ? "This cluster has cni = none. Install a CNI plugin."
    : `Check kubectl ${agentPods[cni]} -o wide. If the DaemonSet is missing: ${reinstallAdvice}`;
