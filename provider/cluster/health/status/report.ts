// Builds the status report from the data that was read. Pure.

import { X509Certificate } from "node:crypto";
import { fixesAfter } from "../../../../constructs/spec/boot-generation.js";
import { markerFrom } from "../../../clients/kube/marker.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { isMemberNode } from "../../lifecycle/facts/member-reports.js";
import { agentStatus, isControlPlane, isFresh, readiness } from "../../lifecycle/facts/node-status.js";
import { type ClusterObjects, factsOf, freshReports } from "../../lifecycle/facts/read.js";
import { type FeatureFields, unreadFeatures } from "../features/registry.js";
import { healthReports, nearestExpiry } from "./agent-reports.js";
import { availabilityReports } from "./availability.js";
import { type Time, timeOf } from "./format.js";
import { type ClusterState, controlPlaneNames, windowReport } from "./from-state.js";
import { findProblems } from "./problems.js";
import type { RunningVersions } from "./running.js";
import type { CertificateReport, MemberReport, NodeReport, StatusReport } from "./shape.js";
import { snapshotReports } from "./snapshots.js";
import { availableUpgrade } from "./upgrade.js";

export interface StatusInput {
  readonly cluster: string;
  readonly endpoint: string;
  readonly state: ClusterState;
  /** A string is the reason why the API could not be read. */
  readonly snapshot: ClusterObjects | string;
  readonly served: readonly X509Certificate[];
  readonly running: RunningVersions;
  /** @default none is in use */
  readonly features?: FeatureFields;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

const maybe = (ms: number | null): Time | null => (ms === null ? null : timeOf(ms));

export function reportOf(read: StatusInput): StatusReport {
  const { cluster, endpoint, state, snapshot, now } = read;
  const unread = typeof snapshot === "string";
  const objects = unread ? [] : snapshot.nodes;
  const facts = unread ? null : factsOf(snapshot);
  const nodes = unread ? [] : snapshot.nodes.map((node) => nodeReport(node, read, snapshot.at)).sort(byRoleAndName);
  const lease = facts?.lease ?? null;
  const found = {
    format: 1 as const,
    cluster,
    endpoint,
    at: timeOf(now),
    api_error: unread ? snapshot : null,
    version: state.version,
    release_channel: state.releaseChannel ?? null,
    available_upgrade: availableUpgrade(state),
    estimated_monthly_cost: state.cost ?? null,
    oidc_issuer: state.issuer?.url ?? null,
    uid: state.uid,
    complete: facts?.complete ?? null,
    torn_down: facts?.tornDown ?? null,
    members: unread ? [] : memberReports(snapshot, state),
    nodes,
    lease: lease && { holder: lease.holder, drained: lease.drained, age_sec: lease.ageSec },
    pending: [
      ...(state.pendingMembers ?? []),
      ...state.machines.filter((m) => m.pending).map(({ name, pool, wanted }) => ({ name, pool, release: wanted })),
    ],
    ...(state.hosted ? { hosted: state.hosted } : {}),
    window: windowReport(state.window, now),
    certificates: certificates(read),
    nearest_expiry: nearestExpiry(objects),
    availability: availabilityReports(objects, now),
    snapshots: unread ? [] : snapshotReports(snapshot),
    health: healthReports(objects),
    cni: unread ? null : markerFrom(snapshot.marker).cni,
    ...(read.features ?? unreadFeatures),
  };
  const problems = findProblems(found, state, now, facts?.nodes);
  const trouble = problems.some(({ severity }) => severity === "problem");
  return { ...found, verdict: unread ? "unreadable" : trouble ? "trouble" : "healthy", problems };
}

const byRoleAndName = (a: NodeReport, b: NodeReport): number =>
  (a.role === b.role ? 0 : a.role === "control-plane" ? -1 : 1) || (a.name < b.name ? -1 : 1);

function nodeReport(node: KubeObject, { state, running }: StatusInput, now: number): NodeReport {
  const agent = agentStatus(node);
  const { ready, reason, since } = readiness(node);
  const name = node.metadata.name;
  const facts = factsOf({ nodes: [node], lease: undefined, marker: undefined, at: now }).nodes[name];
  const membership = state.memberships.find((m) => m.nodeName === name);
  return {
    name,
    role: isControlPlane(node) ? "control-plane" : "worker",
    pool: isMemberNode(node) ? "hosted" : facts?.pool || (membership?.pool ?? ""),
    version: facts?.version ?? null,
    api_server: (isMemberNode(node) ? facts?.version : running.apiServers[name]) ?? null,
    kube_proxy: running.proxies[name] ?? null,
    release: agent?.release ?? null,
    state_release: membership?.release ?? null,
    ready,
    reason,
    unschedulable: facts?.unschedulable === true,
    draining: facts?.draining === true,
    booted_at: maybe(agent?.bootedAt ?? null),
    agent_fresh: isFresh(agent?.at ?? null, now),
    agent_at: maybe(agent?.at ?? null),
    ready_since: maybe(since),
    stage: agent?.stage ?? null,
    pending_fixes: agent?.at && !isMemberNode(node) ? fixesAfter(agent.bootGeneration, isControlPlane(node)) : [],
  };
}

/** The members in etcd's member list, plus those in the configuration. */
function memberReports(snapshot: ClusterObjects, state: ClusterState): readonly MemberReport[] {
  const { etcd } = factsOf(snapshot);
  const wanted = controlPlaneNames(state);
  const leads = freshReports(snapshot)[0]?.members.find((member) => member.leader)?.name ?? null;
  return [...new Set([...Object.keys(etcd), ...wanted])].sort().map((name) => {
    const node = snapshot.nodes.find((n) => n.metadata.name === name);
    return {
      name,
      state: etcd[name] ?? "absent",
      leader: leads === null ? null : name === leads,
      reported_at: maybe(node ? (agentStatus(node)?.at ?? null) : null),
    };
  });
}

function certificates({ state, served }: StatusInput): readonly CertificateReport[] {
  const times = (certificate: X509Certificate) => ({
    not_before: timeOf(Date.parse(certificate.validFrom)),
    not_after: timeOf(Date.parse(certificate.validTo)),
  });
  const authorities = Object.entries(state.authorities).map(([name, pem]) => ({
    name,
    source: "state" as const,
    ...times(new X509Certificate(pem)),
    trusted: true,
  }));
  const ca = state.authorities["cluster CA"];
  const key = ca === undefined ? undefined : new X509Certificate(ca).publicKey;
  const names = controlPlaneNames(state);
  const shown = served.map((certificate) => {
    const alternatives = (certificate.subjectAltName ?? "").split(", ");
    const of = names.find((name) => alternatives.includes(`DNS:${name}`));
    const name = of === undefined ? "API server" : `API server ${of}`;
    return { name, source: "served" as const, ...times(certificate), trusted: key === undefined || certificate.verify(key) };
  });
  return [...authorities, ...shown.sort((a, b) => (a.name < b.name ? -1 : 1))];
}
