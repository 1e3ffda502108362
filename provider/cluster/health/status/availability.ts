// Availability of the Kubernetes API, as measured by the node agents. Pure.
// Nodes of one role are summarized by the median and the worst node. An average would hide one isolated node, and the worst alone
// would blame the API for that node's network. With an even count, the median is the lower middle value. Percentages are rounded down,
// so 100 means that no probe failed.

import type { KubeObject } from "../../../clients/kube/object.js";
import { annotation, isControlPlane, moment, number, record } from "../../lifecycle/facts/node-status.js";
import { type Time, timeOf } from "./format.js";

const availabilityAnnotation = "honest-paas.dev/availability";
/** Agents report every 15 s. An older report no longer covers the last day. */
const lateMs = 5 * 60_000;

export interface SpanReport {
  /** Percentage of successful probes. */
  readonly median_percent: number;
  readonly worst_percent: number;
  readonly worst_node: string;
  /** The longest outage that any node observed. */
  readonly longest_gap_seconds: number;
  /** The start of the oldest measurement. */
  readonly since: Time;
  /** Percentage of the time since then that was measured, on the node with the least coverage. The rest is unknown. */
  readonly measured_percent: number;
}
export interface AvailabilityReport {
  /** Workers probe the cluster endpoint; control plane nodes probe their own API server. */
  readonly seen_from: "worker" | "control-plane";
  readonly asks: "endpoint" | "own API server";
  /** The number of nodes that contributed. */
  readonly nodes: number;
  readonly day: SpanReport | null;
  readonly month: SpanReport | null;
}

interface ProbeCounts {
  readonly node: string;
  readonly probes: number;
  readonly failed: number;
  readonly gap: number;
  readonly since: number;
  readonly at: number;
  readonly pace: number;
}

const toPercent = (share: number): number => Math.floor(share * 100_000) / 1_000;
const sorted = (numbers: readonly number[]): readonly number[] => [...numbers].sort((a, b) => a - b);
export function availabilityReports(nodes: readonly KubeObject[], now: number): readonly AvailabilityReport[] {
  return (["worker", "control-plane"] as const).flatMap((kind) => {
    const group = nodes.filter((node) => isControlPlane(node) === (kind === "control-plane"));
    const day = group.flatMap((node) => probeCounts(node, "day", now));
    if (day.length === 0) return [];
    const month = group.flatMap((node) => probeCounts(node, "month", now));
    const asks = kind === "worker" ? ("endpoint" as const) : ("own API server" as const);
    return [{ seen_from: kind, asks, nodes: day.length, day: summarize(day), month: summarize(month) }];
  });
}

function probeCounts(node: KubeObject, span: "day" | "month", now: number): readonly ProbeCounts[] {
  const report = annotation(node, availabilityAnnotation);
  const at = moment(report?.at);
  if (!report || at === null || Math.abs(now - at) > lateMs) return [];
  const part = record(report[span]);
  const probes = number(part.probes);
  const failed = number(part.failed);
  const gap = number(part.longest_gap);
  const pace = number(report.pace);
  const since = moment(part.since);
  // A node can write anything here, so invalid counts are ignored.
  if (probes === null || failed === null || gap === null || pace === null || since === null) return [];
  if (probes <= 0 || failed < 0 || failed > probes || gap < 0 || pace <= 0 || since > at) return [];
  return [{ node: node.metadata.name, probes, failed, gap, since, at, pace }];
}

function summarize(all: readonly ProbeCounts[]): SpanReport | null {
  const share = ({ probes, failed }: ProbeCounts): number => (probes - failed) / probes;
  const [worst] = [...all].sort((a, b) => share(a) - share(b) || (a.node < b.node ? -1 : 1));
  if (!worst) return null;
  const median = sorted(all.map(share))[Math.floor((all.length - 1) / 2)] ?? share(worst);
  const measured = all.map((c) => Math.min(1, (c.probes * c.pace * 1000) / Math.max(c.at - c.since, c.pace * 1000)));
  return {
    median_percent: toPercent(median),
    worst_percent: toPercent(share(worst)),
    worst_node: worst.node,
    longest_gap_seconds: Math.max(...all.map((c) => c.gap)),
    since: timeOf(Math.min(...all.map((c) => c.since))),
    measured_percent: Math.floor(Math.min(...measured) * 1000) / 10,
  };
}
