// The output of status --json. Names and meanings are stable; fields may be added.

import type { MonthlyCost } from "../../../../constructs/spec/cost.js";
import type { VoterState } from "../../lifecycle/rollout/facts.js";
import type { ExpiryReport, HealthReport } from "./agent-reports.js";
import type { AvailabilityReport } from "./availability.js";
import type { Time } from "./format.js";
import type { WindowReport } from "./from-state.js";
import type { HostedReport } from "./hosted.js";
import type { Problem } from "./problem.js";

export type { Problem };

import type { FeatureFields } from "../features/registry.js";
import type { SnapshotsReport } from "./snapshots.js";

export interface MemberReport {
  readonly name: string;
  readonly state: VoterState;
  /** null if no agent reports a leader. */
  readonly leader: boolean | null;
  /** The time of the last report from its node's agent. */
  readonly reported_at: Time | null;
}
export interface NodeReport {
  readonly name: string;
  readonly role: "control-plane" | "worker";
  readonly pool: string;
  /** The kubelet version. */
  readonly version: string | null;
  /** The version of its API server pod; null if it has none or pods could not be listed. */
  readonly api_server: string | null;
  readonly kube_proxy: string | null;
  /** The machine revision that its agent reports. */
  readonly release: string | null;
  /** The machine revision in the state; null if the node is not in the state, as an elastic one never is. */
  readonly state_release: string | null;
  readonly ready: boolean;
  /** The reason and message of the Ready condition. */
  readonly reason: string;
  readonly unschedulable: boolean;
  readonly draining: boolean;
  /** When its machine booted. */
  readonly booted_at: Time | null;
  readonly agent_fresh: boolean;
  readonly agent_at: Time | null;
  /** The last transition of the Ready condition. */
  readonly ready_since: Time | null;
  /** Boot progress: "ready", the current stage, or the failed stage with its reason. */
  readonly stage: string | null;
  /** Fixes of this release that the node gets only when its machine is replaced; [] also when its agent has not reported. */
  readonly pending_fixes: readonly string[];
}
export interface CertificateReport {
  readonly name: string;
  /** "state": a CA in the Terraform state. "served": a certificate that an API server presents. */
  readonly source: "state" | "served";
  readonly not_before: Time;
  readonly not_after: Time;
  /** Whether the cluster CA signed it. Always true for a CA. */
  readonly trusted: boolean;
}
export interface StatusReport extends FeatureFields {
  readonly format: 1;
  readonly cluster: string;
  readonly endpoint: string;
  readonly at: Time;
  /** "unreadable": the API request failed, so nodes and members are unknown. */
  readonly verdict: "healthy" | "trouble" | "unreadable";
  /** null if the API responded. */
  readonly api_error: string | null;
  /** The configured Kubernetes version. */
  readonly version: string | null;
  readonly release_channel: string | null;
  /** The version that the release channel offers; null if there is none. */
  readonly available_upgrade: string | null;
  /** As of the last apply, with all node groups; null if the spec has no prices. */
  readonly estimated_monthly_cost: MonthlyCost | null;
  readonly uid: string | null;
  readonly complete: boolean | null;
  readonly torn_down: boolean | null;
  /** The shards that host the control plane; absent if it is dedicated. Their members are in `nodes` too, with the pool "hosted". */
  readonly hosted?: readonly HostedReport[];
  readonly members: readonly MemberReport[];
  readonly nodes: readonly NodeReport[];
  /** The machine that is being removed or replaced. */
  readonly lease: { readonly holder: string; readonly drained: boolean; readonly age_sec: number } | null;
  /** Machines that wait for a rolling update, with their target revision. */
  readonly pending: readonly { readonly name: string; readonly pool: string; readonly release: string }[];
  /** The maintenance window; null if updates may start at any time. */
  readonly window: WindowReport | null;
  readonly certificates: readonly CertificateReport[];
  /** The node certificate that expires first; null if no agent has reported any. */
  readonly nearest_expiry: ExpiryReport | null;
  /** API availability as measured by the agents; empty before the first measurement. */
  readonly availability: readonly AvailabilityReport[];
  /** One entry for each control plane node that reports snapshots. */
  readonly snapshots: readonly SnapshotsReport[];
  /** One entry for each node that reports its health. */
  readonly health: readonly HealthReport[];
  /** The pod network of the last apply; null if the cluster cannot be read or was never ready. */
  readonly cni: string | null;
  /** The issuer of service account tokens; null without workload identity. */
  readonly oidc_issuer: string | null;
  readonly problems: readonly Problem[];
}
