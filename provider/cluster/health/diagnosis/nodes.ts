// Findings from Node objects: etcd members, disks, clocks, certificates and the pod network. Pure.

import { statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { agentStatus, certificatesReport, isLockedOut, readiness } from "../../lifecycle/facts/node-status.js";
import { healthReports } from "../status/agent-reports.js";
import { timeOf } from "../status/format.js";
import { type Evidence, type Finding, networkFix } from "./evidence.js";
import { bootReasons, reportsFullDisk } from "./node-messages.js";

/** Agents report every 15 s. A report this far in the future comes from a wrong clock. */
const aheadMs = 60_000;

export function ofNodes(evidence: Evidence): readonly Finding[] {
  if (evidence.refused !== null) return ofAuthorities(evidence);
  return [
    ...ofMembers(evidence),
    ...ofAuthorities(evidence),
    ...evidence.nodes.flatMap((node) => [
      ...ofDisk(node),
      ...ofClock(node, evidence),
      ...ofCertificates(node, evidence.now),
      ...ofNetwork(node, evidence.cni),
    ]),
    ...ofHealth(evidence.nodes),
  ];
}

function ofMembers({ etcd, hosted }: Evidence): readonly Finding[] {
  const all = Object.entries(etcd).filter(([, state]) => state !== "learner");
  const dead = all.filter(([, state]) => state === "dead").map(([name]) => name);
  if (dead.length === 0) return [];
  const quorum = Math.floor(all.length / 2) + 1;
  const responding = all.length - dead.length;
  return [
    {
      cause: "no-quorum",
      sureness: responding < quorum ? "certain" : "likely",
      text:
        responding < quorum
          ? "etcd has no quorum."
          : responding === quorum
            ? "etcd is one member away from losing its quorum."
            : "An etcd member is not responding.",
      evidence: [`${responding} of ${all.length} members respond; unreachable: ${dead.join(", ")}`],
      fix: [
        hosted
          ? "In the management cluster, read the logs of the member's containers agent and etcd."
          : "Run terraform apply to repair stopped or missing machines. On a running machine, check journalctl -u honest-etcd.",
      ],
    },
  ];
}

/** No client trusts a certificate of an expired CA. That includes the provider, which performs the rotation. */
const fixOfAuthority = (name: string): string =>
  name === "front-proxy CA"
    ? "Rotate the CAs; see docs/guides/ca-rotation.md. Until then, only aggregated APIs fail."
    : "It is too late for a CA rotation, which needs a working API. An expired CA cannot be renewed in place. The cluster's data is in its latest etcd snapshot; see docs/guides/ca-rotation.md.";

const ofAuthorities = ({ authorities, now }: Evidence): readonly Finding[] =>
  Object.entries(authorities)
    .filter(([, end]) => end <= now)
    .map(([name, end]) => ({
      cause: "certificate",
      sureness: "certain",
      text: `The ${name} expired at ${timeOf(end)}.`,
      evidence: ["according to the Terraform state"],
      fix: [fixOfAuthority(name)],
    }));

function ofDisk(node: KubeObject): readonly Finding[] {
  const { conditions = [] } = statusAs("Node", node);
  const stage = agentStatus(node)?.stage ?? "";
  const name = node.metadata.name;
  const observations = [
    ...conditions.filter((c) => c.type === "DiskPressure" && c.status === "True").map((c) => `DiskPressure: ${c.message ?? ""}`),
    ...(bootReasons.diskFull.test(stage) ? [`boot stage ${stage}`] : []),
  ];
  if (observations.length === 0) return [];
  return [
    {
      cause: "disk",
      sureness: "certain",
      text: `The disk of node ${name} is full.`,
      evidence: observations.map((line) => `${name}: ${line}`),
      fix: [
        `Free space on ${name} (crictl rmi --prune, journalctl --vacuum-size=200M), or increase disk_size, which starts a rolling update.`,
      ],
    },
  ];
}

/** From the agents' health reports (docs/guides/control-plane.md). */
const ofHealth = (nodes: readonly KubeObject[]): readonly Finding[] =>
  healthReports(nodes).flatMap(({ node, problems }) =>
    problems.filter(reportsFullDisk).map((problem) => ({
      cause: "disk",
      sureness: "certain",
      text: `The agent of ${node} reports a full disk or etcd database.`,
      evidence: [`${node}: ${problem}`],
      fix: [`Read the agent's message above. On ${node}, check df -h and journalctl -u honest-etcd.`],
    })),
  );

function ofClock(node: KubeObject, { now, reach }: Evidence): readonly Finding[] {
  const at = agentStatus(node)?.at ?? null;
  // Prefer the API server's time, because this host's clock may be the wrong one.
  const reference = (reach.kind === "tls" ? reach.clock : null) ?? now;
  if (at === null || at - reference < aheadMs) return [];
  const name = node.metadata.name;
  return [
    {
      cause: "clock",
      sureness: "likely",
      text: `The clock of node ${name} is ${Math.round((at - reference) / 1000)} s ahead.`,
      evidence: [`its report is dated ${timeOf(at)}; the current time is ${timeOf(reference)}`],
      fix: [`Allow ${name} to reach an NTP server (udp/123). Check with chronyc tracking or timedatectl on the node.`],
    },
  ];
}

function ofCertificates(node: KubeObject, now: number): readonly Finding[] {
  const name = node.metadata.name;
  const report = certificatesReport(node);
  if (report === null) return [];
  const expired = Object.entries(report.ends).filter(([, end]) => end <= now);
  const observations = [
    ...expired.map(([what, end]) => `${what} expired at ${timeOf(end)}`),
    ...(report.problem === null ? [] : [report.problem]),
  ];
  if (observations.length === 0) return [];
  const locked = isLockedOut(node, now);
  return [
    {
      cause: "certificate",
      sureness: "certain",
      text: locked
        ? `Node ${name} cannot authenticate: its certificate expired while it was stopped.`
        : `Certificates on ${name} have expired or could not be renewed.`,
      evidence: observations.map((line) => `${name}: ${line}`),
      fix: locked
        ? ["Run terraform apply to rejoin it. Nothing is replaced."]
        : [`Check journalctl -u honest-agent on ${name} for the renewal error.`],
    },
  ];
}

function ofNetwork(node: KubeObject, cni: Evidence["cni"]): readonly Finding[] {
  const { onlyNetworkMissing, reason } = readiness(node);
  const name = node.metadata.name;
  if (!onlyNetworkMissing) return [];
  return [
    {
      cause: "cni",
      sureness: "certain",
      text: `Node ${name} has no pod network.`,
      evidence: [`${name}: ${reason}`],
      fix: [networkFix(cni)],
    },
  ];
}
