// The agents' reports on health, repairs and certificates. Pure.

import type { KubeObject } from "../../../clients/kube/object.js";
import { certificatesReport, healthReport } from "../../lifecycle/facts/node-status.js";
import { type Time, timeOf } from "./format.js";

export interface HealthReport {
  readonly node: string;
  readonly problems: readonly string[];
  /** Repairs that the agent made. */
  readonly healed: readonly string[];
}
export interface ExpiryReport {
  readonly node: string;
  readonly name: string;
  readonly not_after: Time;
}

export const healthReports = (nodes: readonly KubeObject[]): readonly HealthReport[] =>
  nodes.flatMap((node) => {
    const report = healthReport(node);
    if (report === null) return [];
    const healed = report.healed.map(({ what }) => what);
    return [{ node: node.metadata.name, problems: readable(report.problems), healed: readable(healed) }];
  });

/** A node can write anything, so the number and length of messages are limited. */
const readable = (sentences: readonly string[]): readonly string[] =>
  sentences.slice(0, 20).flatMap((sentence) => sentence.replace(/\s+/g, " ").trim().slice(0, 300) || []);

/** The node certificate that expires first. An agent's last report stays valid after it stops reporting. */
export function nearestExpiry(nodes: readonly KubeObject[]): ExpiryReport | null {
  const all = nodes.flatMap((node) =>
    Object.entries(certificatesReport(node)?.ends ?? {}).map(([name, end]) => ({ node: node.metadata.name, name, end })),
  );
  const [first] = all.sort((a, b) => a.end - b.end || (a.node < b.node ? -1 : 1));
  return first ? { node: first.node, name: first.name, not_after: timeOf(first.end) } : null;
}
