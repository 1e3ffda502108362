// The Kubernetes versions last seen in the cluster. They are kept in private state, so that a plan without a refresh can check skew.
import type { NodeFacts } from "../../cluster/lifecycle/rollout/facts.js";
import { clusterVersionProblem, oldestOf, workerVersionProblem } from "../../cluster/lifecycle/rollout/versions.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Private } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { versionRefused } from "../shared/messages.js";
import { isRestoreAhead } from "./control-plane.js";
import type { Barrier } from "./schema.js";
import { decodeBarrier } from "./schema.js";

export interface SeenVersions {
  /** The version of each control plane node that has reported one. */
  readonly running: Readonly<Record<string, string>>;
  /** The oldest kubelet of each node group. */
  readonly kubelets: Readonly<Record<string, string>>;
}

export const seenVersions = (data: Private): SeenVersions => ({
  running: (data as Partial<SeenVersions>).running ?? {},
  kubelets: (data as Partial<SeenVersions>).kubelets ?? {},
});

export function versionsIn(nodes: Readonly<Record<string, NodeFacts>>, members: readonly string[]): SeenVersions {
  const all = Object.entries(nodes).flatMap(([name, node]) => (node.version === null ? [] : [{ name, pool: node.pool, is: node.version }]));
  const running = all.filter(({ name }) => members.includes(name)).map(({ name, is }) => [name, is] as const);
  const byPool = new Map<string, Set<string>>();
  for (const { pool, is } of all) byPool.set(pool, (byPool.get(pool) ?? new Set<string>()).add(is));
  const pools = [...new Set(all.filter(({ name, pool }) => !members.includes(name) && pool !== "").map(({ pool }) => pool))].sort();
  const kubelets = pools.map((pool) => [pool, oldestOf([...(byPool.get(pool) ?? [])])] as const);
  return {
    running: Object.fromEntries(running),
    kubelets: Object.fromEntries(kubelets.filter((e): e is [string, string] => e[1] !== null)),
  };
}

/** Version changes that the skew policy forbids. Reported at plan time, before anything changes. */
export function refusedVersions(prior: Barrier | null, proposed: Barrier, seen: SeenVersions): readonly Diagnostic[] {
  const { cluster, workers: configured } = decodeBarrier(proposed);
  const version = known(proposed.version);
  if (version === null) return [];
  const workers = Object.entries(configured).flatMap(([name, { version: of }]) => {
    const path = ["workers", name, "version"];
    const problem = of === null ? null : workerVersionProblem(version, of, path);
    return problem ? [versionRefused(cluster, problem, path)] : [];
  });
  // A cluster that was never ready has no version yet. In a restore, the nodes check the snapshot's version.
  if (prior?.complete !== true || isRestoreAhead(prior, proposed)) return workers;
  const problem = clusterVersionProblem(version, seen);
  return problem ? [versionRefused(cluster, problem, ["version"]), ...workers] : workers;
}
