// Parses a Node's conditions and the agent's annotations. Pure: the current time is a parameter.

import { conditionOf, specAs, statusAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, prefix } from "../../../clients/kube/object.js";
import type { CertificatesFacts, HealthFacts, TrustFacts } from "../rollout/facts.js";

export const statusAnnotation = `${prefix}status`;
export const certificatesAnnotation = `${prefix}certificates`;
export const trustAnnotation = `${prefix}trust`;
export const healthAnnotation = `${prefix}health`;
/** Set by an operator. While it is present, the agent does not repair the node. */
const maintenanceAnnotation = `${prefix}maintenance`;
export const etcdAnnotation = `${prefix}etcd`;
export const genAnnotation = `${prefix}gen`;
/** A removal has started to drain the node. The value is the membership ID. */
export const drainingAnnotation = `${prefix}draining`;
/** On the Node of a spot machine that its cloud is about to take back: the announced time, in RFC 3339. The node agent writes it. */
export const interruptionAnnotation = `${prefix}interruption`;
export const poolLabel = `${prefix}pool`;
export const controlPlaneLabel = "node-role.kubernetes.io/control-plane";

export interface AgentStatus {
  readonly machineId: string | null;
  readonly release: string | null;
  readonly bootedAt: number | null;
  /** Generation of the boot stage that the machine was created with. */
  readonly bootGeneration: number;
  readonly stage: string | null;
  readonly agent: string | null;
  /** Milliseconds since the epoch. */
  readonly at: number | null;
}
export interface EtcdReport {
  readonly members: readonly {
    readonly name: string;
    readonly id: string;
    readonly learner: boolean;
    readonly answers: boolean;
    /** False too when the agent does not know. */
    readonly leader: boolean;
  }[];
  /** The restore number of its etcd data; 0 if never restored. */
  readonly number: number | null;
  readonly at: number | null;
}

/** The agent reports every 15 s. After four missed reports it counts as not reporting. */
export const freshMs = 60_000;

export const record = (value: unknown): Readonly<Record<string, unknown>> =>
  value !== null && typeof value === "object" ? (value as Record<string, unknown>) : {};
export const string = (value: unknown): string | null => (typeof value === "string" && value !== "" ? value : null);
export const number = (value: unknown): number | null => (typeof value === "number" && Number.isFinite(value) ? value : null);
/** Parses an RFC 3339 time into milliseconds since the epoch. */
export const moment = (value: unknown): number | null => {
  const ms = Date.parse(string(value) ?? "");
  return Number.isNaN(ms) ? null : ms;
};

/** A node can write anything here, so malformed JSON counts as no report, never as an error. */
export function annotation(node: KubeObject, name: string): Readonly<Record<string, unknown>> | null {
  const text = node.metadata.annotations?.[name];
  if (text === undefined) return null;
  try {
    return record(JSON.parse(text));
  } catch {
    return null;
  }
}

export function agentStatus(node: KubeObject): AgentStatus | null {
  const s = annotation(node, statusAnnotation);
  if (!s) return null;
  return {
    machineId: string(s.machine_id),
    release: string(s.release),
    bootGeneration: number(s.boot_generation) ?? 1,
    bootedAt: moment(s.booted_at),
    stage: string(s.stage),
    agent: string(s.agent),
    at: moment(s.at),
  };
}

export function etcdReport(node: KubeObject): EtcdReport | null {
  const report = annotation(node, etcdAnnotation);
  if (!report) return null;
  const members = (Array.isArray(report.members) ? report.members : []).flatMap((raw) => {
    const m = record(raw);
    const name = string(m.name);
    return name
      ? [{ name, id: String(m.id ?? ""), learner: m.learner === true, answers: m.answers === true, leader: m.leader === true }]
      : [];
  });
  return { members, number: number(report.number), at: moment(report.at) };
}

/** The agent's certificate report; null if it has never sent one. */
export function certificatesReport(node: KubeObject): CertificatesFacts | null {
  const report = annotation(node, certificatesAnnotation);
  if (!report) return null;
  const ends = Object.entries(record(report.items)).flatMap(([name, raw]) => {
    const times = [moment(record(raw).not_after), moment(record(raw).served)].filter((ms) => ms !== null);
    return times.length > 0 ? [[name, Math.min(...times)] as const] : [];
  });
  return { problem: string(report.problem), ends: Object.fromEntries(ends) };
}

/** The agent's progress in a CA rotation; null if it knows of none. */
export function trustReport(node: KubeObject): TrustFacts | null {
  const report = annotation(node, trustAnnotation);
  const number = report?.number;
  const state = string(report?.state);
  if (typeof number !== "number" || state === null) return null;
  // only an explicit null says that nothing is left to do
  return {
    number,
    state,
    waits: report?.waits === null ? null : (string(report?.waits) ?? "its report cannot be read"),
    document: report?.document === true,
  };
}

/**
 * The agent's health report; null if there is none and the node is not in maintenance. Maintenance is read from the operator's
 * annotation, not from the report, because an agent that is down cannot report it.
 */
export function healthReport(node: KubeObject): HealthFacts | null {
  const report = annotation(node, healthAnnotation);
  const maintenance = node.metadata.annotations?.[maintenanceAnnotation] ?? null;
  if (!report) return maintenance === null ? null : { problems: [], healed: [], selfHeal: true, maintenance };
  const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
  return {
    problems: list(report.problems).flatMap((words) => string(words) ?? []),
    healed: list(report.healed).flatMap((raw) => {
      const { at, what } = record(raw);
      return typeof at === "string" && typeof what === "string" ? [{ at, what }] : [];
    }),
    selfHeal: report.self_heal !== false,
    maintenance,
  };
}

/**
 * Whether the kubelet cannot recover by itself: its client certificate, as last reported, has expired and the node is not Ready. It then
 * falls back to its bootstrap token, which works only after the token's Secret is recreated.
 */
export const isLockedOut = (node: KubeObject, now: number): boolean => {
  const end = certificatesReport(node)?.ends["kubelet-client"];
  return end !== undefined && end < now && !readiness(node).ready;
};

export const isFresh = (at: number | null, now: number): boolean => at !== null && now - at < freshMs;

export interface Readiness {
  readonly ready: boolean;
  /** The kubelet's reason and message. */
  readonly reason: string;
  /** Time of the kubelet's last heartbeat. */
  readonly at: number | null;
  /** Time of the last transition of the Ready condition. */
  readonly since: number | null;
  /** Only the network plugin is missing. */
  readonly onlyNetworkMissing: boolean;
}

export function readiness(node: KubeObject): Readiness {
  const condition = conditionOf(node, "Ready");
  const reason = condition ? `${condition.reason ?? "NotReady"}: ${condition.message ?? ""}`.trim() : "the kubelet has not reported";
  return {
    ready: condition?.status === "True",
    reason,
    at: moment(condition?.lastHeartbeatTime),
    since: moment(condition?.lastTransitionTime),
    onlyNetworkMissing:
      condition?.status === "False" && /NetworkPluginNotReady|cni plugin not initialized|NetworkReady=false/i.test(reason),
  };
}

export function internalAddress(node: KubeObject): string | null {
  const { addresses = [] } = statusAs("Node", node);
  return addresses.find(({ type }) => type === "InternalIP")?.address ?? null;
}

export const isUnschedulable = (node: KubeObject): boolean => specAs("Node", node).unschedulable === true;
export const isControlPlane = (node: KubeObject): boolean => node.metadata.labels?.[controlPlaneLabel] !== undefined;
export const poolOf = (node: KubeObject): string => node.metadata.labels?.[poolLabel] ?? (isControlPlane(node) ? "cp" : "");
export const genOf = (node: KubeObject): string | null => node.metadata.annotations?.[genAnnotation] ?? null;
export const kubeletVersion = (node: KubeObject): string | null =>
  statusAs("Node", node).nodeInfo?.kubeletVersion?.replace(/^v/, "") ?? null;
