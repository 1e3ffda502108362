// Lists the problems in a status report, each with its cause. Pure.

import { bootGeneration } from "../../../../constructs/spec/boot-generation.js";
import type { NodeFacts } from "../../lifecycle/rollout/facts.js";
import { describeTarget, moveOf } from "../../lifecycle/rollout/move-lease.js";
import { snapshotConcerns } from "../../lifecycle/rollout/snapshots.js";
import { mixedVersions } from "../../lifecycle/rollout/versions.js";
import { nodesInTransition } from "../features/autoscaling.js";
import { features } from "../features/registry.js";
import { ago, short, span } from "./format.js";
import type { ClusterState } from "./from-state.js";
import { note, problem, withPeriod } from "./problem.js";
import type { CertificateReport, MemberReport, NodeReport, Problem, StatusReport } from "./shape.js";

type Found = Omit<StatusReport, "verdict" | "problems">;

/** A replacement takes a minute, on slow clouds a few. */
const longLeaseSec = 15 * 60;
const longBootMs = 10 * 60_000;
const dayMs = 86_400_000;

const seeDoctor = "Run honest-paas doctor to check the endpoint and the machines and find the likely cause.";

export function findProblems(
  found: Found,
  state: ClusterState,
  now: number,
  nodes: Readonly<Record<string, NodeFacts>> = {},
): readonly Problem[] {
  const certificates = found.certificates.flatMap((certificate) => ofCertificate(certificate, now));
  if (found.api_error !== null) return [problem(capital(found.api_error)), ...certificates, ...ofPending(found), note(seeDoctor)];
  const scaling = nodesInTransition(found.autoscaling);
  return [
    ...ofLifecycle(found),
    ...ofEtcd(found, now),
    ...found.nodes.flatMap((node) => (scaling.has(node.name) ? [] : ofNode(node, now))),
    ...ofMissing(found, state),
    ...ofLease(found),
    ...certificates,
    ...ofVersions(found),
    ...ofHealth(found),
    ...features.flatMap((feature) => feature.problems(found)),
    ...snapshotConcerns(nodes, now).map((line) => problem(`Snapshots: ${line}.`)),
    ...ofPending(found),
    ...ofFixes(found),
  ];
}

const capital = (sentence: string): string => sentence.charAt(0).toUpperCase() + sentence.slice(1);
const since = (at: string | null, now: number): string => (at === null ? "" : ` since ${at.slice(11, 19)}Z (${ago(at, now)})`);

function ofLifecycle({ complete, torn_down }: Found): readonly Problem[] {
  if (torn_down) return [problem("The cluster is being destroyed. Run terraform destroy again to finish, or terraform apply to keep it.")];
  return complete ? [] : [problem("Cluster creation has not finished. Run terraform apply.")];
}

function ofEtcd(found: Found, now: number): readonly Problem[] {
  const { members } = found;
  const voters = members.filter(({ state }) => state !== "absent");
  if (voters.length === 0) return [problem("No control plane node has reported etcd health within the last minute.")];
  const answering = members.filter(({ state }) => state === "answers").length;
  const quorum = Math.floor(voters.length / 2) + 1;
  const edge = answering > 1 && answering === quorum && answering < voters.length;
  return [
    ...members.flatMap((member) => ofMember(member, found, now)),
    ...(edge
      ? [
          problem(
            `${answering} of ${voters.length} etcd members are healthy. If one more fails, etcd loses quorum and the cluster accepts no writes.`,
          ),
        ]
      : []),
  ];
}

function ofMember({ name, state, reported_at }: MemberReport, { nodes, hosted = [] }: Found, now: number): readonly Problem[] {
  const isHosted = hosted.some(({ members }) => members.includes(name));
  const alive = nodes.some((node) => node.name === name && node.agent_fresh);
  switch (state) {
    case "answers":
      return [];
    case "learner":
      return [problem(`etcd member ${name} is a learner: it has joined but cannot vote yet.`)];
    case "absent":
      return [
        problem(
          `${name} is not an etcd member.${alive ? ` Its ${isHosted ? "pod" : "machine"} is running and should join automatically.` : ""}`,
        ),
      ];
    case "disputed":
      return [problem(`Nodes disagree about etcd member ${name}: the latest report says that it is unreachable. Check again in a minute.`)];
    case "dead":
      if (isHosted) return [problem(`etcd member ${name} is not responding. Run honest-paas doctor to check its pod.`)];
      return [
        problem(
          alive
            ? `etcd member ${name} is not responding, but its machine is running. Check journalctl -u honest-etcd on that node.`
            : `etcd member ${name} is not responding, and its machine has not reported${since(reported_at, now)}. Run terraform apply to repair a stopped or missing machine.`,
        ),
      ];
    default:
      return state satisfies never;
  }
}

function ofNode(node: NodeReport, now: number): readonly Problem[] {
  const { name, ready, reason, agent_fresh, agent_at, ready_since, unschedulable, draining, release, state_release } = node;
  return [
    ...(ready
      ? []
      : [problem(`Node ${name} is not Ready${since(ready_since, now)}: ${reason.replace(/[.:]$/, "") || "the kubelet gives no reason"}.`)]),
    ...(agent_fresh
      ? []
      : [
          problem(
            agent_at === null
              ? `The agent on ${name} has never reported.`
              : `The agent on ${name} has not reported${since(agent_at, now)}.`,
          ),
        ]),
    ...ofStage(node, now),
    ...(unschedulable ? [note(draining ? `Node ${name} is being drained.` : `Node ${name} is cordoned.`)] : []),
    ...(state_release !== null && release !== null && release !== state_release
      ? [
          problem(
            `${name} runs machine revision ${short(release)}, but the state has ${short(state_release)}. An apply is in progress or was interrupted; if interrupted, apply again.`,
          ),
        ]
      : []),
  ];
}

/** A failed stage has the form "STAGE: reason". */
function ofStage({ name, stage, booted_at }: NodeReport, now: number): readonly Problem[] {
  if (stage === null || stage === "ready") return [];
  const late = booted_at !== null && now - Date.parse(booted_at) > longBootMs;
  if (stage.includes(": ")) return [problem(`The boot of ${name} failed at stage ${stage}.`)];
  return late
    ? [problem(`The boot of ${name} has been at stage ${stage} for ${ago(booted_at, now)}.`)]
    : [note(`${name} is booting: stage ${stage}.`)];
}

function ofMissing({ nodes }: Found, { memberships }: ClusterState): readonly Problem[] {
  return memberships.flatMap(({ nodeName, tainted }) => [
    ...(nodes.some((node) => node.name === nodeName)
      ? []
      : [problem(`Node ${nodeName} is in the Terraform state but not in the cluster. Run terraform apply to repair it.`)]),
    ...(tainted ? [problem(`The honest_node of ${nodeName} is tainted because its creation did not finish. Apply again.`)] : []),
  ]);
}

function ofLease({ lease }: Found): readonly Problem[] {
  if (lease === null) return [];
  const move = moveOf(lease.holder);
  if (move?.finished)
    return [note(`The control plane has migrated to ${describeTarget(move)}. Remove control_plane.move and apply to delete the old one.`)];
  if (move) return [note(`The control plane has been migrating to ${describeTarget(move)} for ${span(lease.age_sec * 1000)}.`)];
  const text = `Replacement or removal of ${lease.holder} has been in progress for ${span(lease.age_sec * 1000)}${lease.drained ? " (node drained)" : ""}`;
  return [lease.age_sec > longLeaseSec ? problem(`${text}. An apply was interrupted; apply again.`) : note(`${text}.`)];
}

function ofCertificate({ name, not_before, not_after, trusted, source }: CertificateReport, now: number): readonly Problem[] {
  const what = `The certificate of ${source === "state" ? "the " : ""}${name}`;
  const wrong = trusted ? [] : [problem(`${what} is not signed by the cluster's CA. Another cluster or a proxy serves the endpoint.`)];
  const left = Date.parse(not_after) - now;
  if (left <= 0) return [...wrong, problem(`${what} expired at ${not_after}.`)];
  // Warn in the last tenth of the validity period, but at most 90 days ahead for a CA and 30 days for a leaf certificate.
  const validity = Date.parse(not_after) - Date.parse(not_before);
  const soon = Math.min(validity / 10, (source === "state" ? 90 : 30) * dayMs);
  return left < soon ? [...wrong, problem(`${what} expires at ${not_after}, in ${span(left)}.`)] : wrong;
}

/** Versions differ during an upgrade. The allowed skew is enforced in rollout/versions.ts. */
function ofVersions({ nodes }: Found): readonly Problem[] {
  const apiServers = mixedVersions(nodes.flatMap(({ api_server }) => api_server ?? []));
  return apiServers.length > 0 ? [note(`API servers run ${apiServers.length} different versions: ${apiServers.join(", ")}.`)] : [];
}

const ofHealth = ({ health }: Found): readonly Problem[] =>
  health.flatMap(({ node, problems, healed }) => [
    ...problems.map((what) => problem(`${node}: ${withPeriod(what)}`)),
    ...healed.map((what) => note(`The agent on ${node} made a repair: ${withPeriod(what)}`)),
  ]);

function ofPending({ pending, window }: Found): readonly Problem[] {
  if (pending.length === 0) return [];
  const who = pending.length === 1 ? `${pending[0]?.name} is waiting` : `${pending.length} machines are waiting`;
  const closed =
    window && !window.open
      ? ` The maintenance window ${window.opens === null ? "does not open within a week" : `opens at ${window.opens}`}.`
      : "";
  return [note(`${who} for a rolling update. Run honest-paas converge to continue.${closed}`)];
}

function ofFixes({ nodes }: Found): readonly Problem[] {
  const behind = nodes.filter(({ pending_fixes }) => pending_fixes.length > 0);
  if (behind.length === 0) return [];
  const fixes = [...new Set(behind.flatMap(({ pending_fixes }) => pending_fixes))];
  const who = behind.length > 3 ? `${behind.length} nodes` : behind.map(({ name }) => name).join(", ");
  return [
    note(`These fixes need a rolling update of ${who}: ${fixes.join("; ")}.`),
    note(`To start it, set templateEpoch: ${bootGeneration} (template_epoch in HCL) and run honest-paas converge.`),
  ];
}
