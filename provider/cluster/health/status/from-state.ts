// Reads a cluster from the honest_* resources in a Terraform state, so it works for both constructs and HCL. Pure.

import type { MonthlyCost } from "../../../../constructs/spec/cost.js";
import type { State } from "../../../terraform/runner/state.js";
import { ownDesiredRevision } from "../../lifecycle/rollout/roster.js";
import { type Window, windowState } from "../../lifecycle/rollout/window.js";
import { storedCost } from "./cost.js";
import { type HostedReport, hostedIn, pendingMembersIn } from "./hosted.js";
import { type IssuerState, storedIssuer } from "./issuer.js";

export interface WantedMachine {
  /** The node name of a control plane node, or the prefix of a worker's node name. */
  readonly name: string;
  readonly pool: string;
  readonly role: "control-plane" | "worker";
  /** The machine revision in its user-data. */
  readonly release: string;
  /** The machine revision that the configuration requires. */
  readonly wanted: string;
  readonly pending: boolean;
}
export interface Membership {
  readonly nodeName: string;
  readonly role: "control-plane" | "worker";
  readonly pool: string;
  readonly release: string;
  readonly machineId: string;
  readonly tainted: boolean;
}
export interface ClusterState {
  readonly version: string | null;
  readonly uid: string | null;
  readonly releaseChannel?: string | null;
  readonly issuer?: IssuerState | null;
  readonly cost?: MonthlyCost | null;
  /** @default the control plane is dedicated */
  readonly hosted?: readonly HostedReport[];
  readonly pendingMembers?: ReturnType<typeof pendingMembersIn>;
  readonly machines: readonly WantedMachine[];
  readonly memberships: readonly Membership[];
  readonly window: Window | null;
  /** CA certificates in PEM, by display name. */
  readonly authorities: Readonly<Record<string, string>>;
}

type Values = Readonly<Record<string, unknown>>;
const values = (value: unknown): Values => (value !== null && typeof value === "object" ? (value as Values) : {});
const text = (value: unknown): string => (typeof value === "string" ? value : "");
const roleOf = (value: unknown): "control-plane" | "worker" => (value === "control-plane" ? "control-plane" : "worker");

const authorityNames: Readonly<Record<string, string>> = {
  ca_cert: "cluster CA",
  client_ca_cert: "client CA",
  etcd_ca_cert: "etcd CA",
  front_proxy_ca_cert: "front-proxy CA",
};

export function clusterState(state: State, cluster: string): ClusterState {
  const of = (type: string) =>
    state.resources
      .filter((r) => r.mode === "managed" && r.type === type)
      .flatMap((r) => r.instances)
      .filter((instance) => instance.deposed === undefined)
      .map(({ attributes = {}, status }) => ({ value: attributes, tainted: status === "tainted" }));
  const boots = of("honest_boot").filter(({ value }) => values(value.spec).cluster === cluster);
  const [barrier] = of("honest_barrier").filter(({ value }) => value.cluster === cluster);
  const [pki] = of("honest_pki").filter(({ value }) => value.cluster === cluster);
  const hosted = hostedIn(state, cluster).map(({ report }) => report);
  const planes = of("honest_hosted_control_plane").filter(({ value }) => value.cluster === cluster);
  return {
    ...(hosted.length > 0 ? { hosted, pendingMembers: pendingMembersIn(state, cluster) } : {}),
    version: text(barrier?.value.version) || null,
    releaseChannel: text(barrier?.value.release_channel) || null,
    issuer: storedIssuer(state, cluster),
    cost: storedCost(state, cluster),
    uid: text(barrier?.value.cluster_uid) || null,
    machines: boots.map(({ value }) => machineOf(value)).sort((a, b) => (a.name < b.name ? -1 : 1)),
    memberships: of("honest_node")
      .filter(({ value }) => value.cluster === cluster)
      .map(({ value, tainted }) => membershipOf(value, tainted))
      .sort((a, b) => (a.nodeName < b.nodeName ? -1 : 1)),
    window: [...boots, ...planes].map(({ value }) => windowOf(value.window)).find((window) => window !== null) ?? null,
    authorities: Object.fromEntries(
      Object.entries(authorityNames).flatMap(([attribute, name]) => {
        const pem = text(pki?.value[attribute]);
        return pem === "" ? [] : [[name, pem]];
      }),
    ),
  };
}

/** The configured etcd members. During a move they are at both ends, so only those that vote are reported. */
export function controlPlaneNames({ machines, hosted = [] }: ClusterState): readonly string[] {
  if (hosted.some(({ moving }) => moving)) return [];
  return [...machines.filter(({ role }) => role === "control-plane").map(({ name }) => name), ...hosted.flatMap(({ members }) => members)];
}

function machineOf(boot: Values): WantedMachine {
  const spec = values(boot.spec);
  const name = text(spec.name);
  const release = text(boot.release);
  const wanted = text(ownDesiredRevision(boot)) || release;
  return { name, pool: text(spec.pool), role: roleOf(spec.role), release, wanted, pending: Number(boot.pending_count ?? 0) > 0 };
}

const membershipOf = (node: Values, tainted: boolean): Membership => ({
  nodeName: text(node.node_name) || text(node.name),
  role: roleOf(node.role),
  pool: text(node.pool),
  release: text(node.release),
  machineId: text(node.vm_id),
  tainted,
});

export function windowOf(value: unknown): Window | null {
  const { days, hour, duration_hours, timezone } = values(value);
  if (typeof hour !== "number" || typeof duration_hours !== "number") return null;
  const named = Array.isArray(days) ? days.filter((day): day is string => typeof day === "string") : [];
  return { days: named, hour, durationHours: duration_hours, timezone: text(timezone) || "UTC" };
}

export interface WindowReport {
  readonly days: readonly string[];
  readonly hour: number;
  readonly duration_hours: number;
  readonly timezone: string;
  readonly open: boolean;
  /** When a closed window opens next, such as "2026-12-01T02:00Z". */
  readonly opens: string | null;
}

export function windowReport(window: Window | null, now: number): WindowReport | null {
  if (window === null) return null;
  const { open, opens } = windowState(window, now);
  const { days, hour, durationHours, timezone } = window;
  return { days, hour, duration_hours: durationHours, timezone, open, opens: opens ?? null };
}
