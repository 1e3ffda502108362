// The plan's warning about etcd snapshots.

import type { NodeFacts } from "../../cluster/lifecycle/rollout/facts.js";
import { lastGoodSnapshot, snapshotConcerns } from "../../cluster/lifecycle/rollout/snapshots.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";

/** Shows the last snapshot even if all is well. Opt-in: a provider can print only warnings, and a permanent one would be ignored. */
const showVariable = "HONEST_PAAS_SHOW_SNAPSHOTS";

/** At most one warning for the cluster. */
export function snapshotWarnings(
  cluster: string,
  nodes: Readonly<Record<string, NodeFacts>>,
  now: number,
  env: NodeJS.ProcessEnv = process.env,
): readonly Diagnostic[] {
  const lines = snapshotConcerns(nodes, now);
  const last = lastGoodSnapshot(nodes, now);
  if (lines.length === 0)
    return env[showVariable] === "1"
      ? [warning("snapshot-status", `Snapshots of cluster ${cluster}`, `${last}. Shown because ${showVariable}=1.`)]
      : [];
  return [
    warning(
      "snapshots-need-attention",
      `Snapshots of cluster ${cluster} need attention`,
      `${lines.join(". ")}. ${last}. Changes since the last snapshot cannot be restored. Run honest-paas snapshot list, and see docs/guides/backup.md.`,
    ),
  ];
}
