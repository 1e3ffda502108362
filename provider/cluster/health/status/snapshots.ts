// The etcd snapshots, uploads and test restores of each control plane node. Pure.

import { isControlPlane } from "../../lifecycle/facts/node-status.js";
import type { ClusterObjects } from "../../lifecycle/facts/read.js";
import { snapshotsReport } from "../../lifecycle/facts/snapshots-report.js";
import type { SnapshotsFacts } from "../../lifecycle/rollout/facts.js";
import { timeOf } from "./format.js";

export interface SnapshotsReport {
  readonly node: string;
  /** 0 if scheduled snapshots are off. */
  readonly schedule_seconds: number;
  /** The latest verified snapshot on its disk. */
  readonly last: {
    readonly name: string;
    readonly at: string;
    readonly size: number;
    readonly revision: number;
    readonly keys: number;
  } | null;
  /** The number of verified snapshots on its disk. */
  readonly held: number;
  /** Its latest upload; only one node uploads. Also null if there is no backup target. */
  readonly uploaded: { readonly id: string; readonly taken_at: string } | null;
  readonly target: boolean;
  readonly drill: { readonly name: string; readonly at: string; readonly objects: number; readonly seconds: number } | null;
  /** All current errors; null if there are none. */
  readonly problem: string | null;
}

/** One entry for each control plane node that reports snapshots, sorted by name. */
export const snapshotReports = ({ nodes }: ClusterObjects): readonly SnapshotsReport[] =>
  nodes
    .filter(isControlPlane)
    .flatMap((node) => {
      const facts = snapshotsReport(node);
      return facts ? [reportOf(node.metadata.name, facts)] : [];
    })
    .sort((a, b) => (a.node < b.node ? -1 : 1));

const reportOf = (node: string, { last, held, uploaded, drill, ...facts }: SnapshotsFacts): SnapshotsReport => ({
  node,
  schedule_seconds: facts.scheduleSeconds,
  last: last && { ...last, at: timeOf(last.at) },
  held: held.length,
  uploaded: uploaded && { id: uploaded.id, taken_at: timeOf(uploaded.taken) },
  target: facts.target,
  drill: drill && { ...drill, at: timeOf(drill.at) },
  problem: facts.problem,
});
