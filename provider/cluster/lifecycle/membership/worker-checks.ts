// Preflight checks for removing a worker. No quorum depends on it, so they only decide whether it needs a drain and whether that is
// possible. Without a surge machine they also enforce max_unavailable: the rollout order respects it, but an operator can force the
// replacement of a whole group in one plan.

import { count } from "../../../base/plural.js";
import type { Facts } from "../rollout/facts.js";
import { neverComplete, type PreflightVerdict } from "../rollout/preflight.js";
import type { Member } from "./member.js";

export interface WorkerCheckInput {
  readonly node: Member;
  readonly how: "leave" | "replace";
  readonly gen: string | null;
  readonly facts: Facts;
  readonly tornDown: boolean;
  /** The cluster is known to have been ready. */
  readonly everComplete: boolean;
  /** The plan had no private state. @default true */
  readonly markless?: boolean;
  readonly lost: boolean;
  /** How many other workers of the group must be Ready; null if a surge machine is Ready instead. */
  readonly minReady: number | null;
  /** Nodes that this run is already removing. */
  readonly goingDown: ReadonlySet<string>;
}

export function checkWorker(input: WorkerCheckInput): PreflightVerdict {
  const { node, how, gen, facts, tornDown, lost, minReady } = input;
  if (lost) return { verdict: "pass", drain: false, rule: "G9" };
  if ((tornDown || facts.tornDown) && how === "leave") return { verdict: "pass", drain: false, rule: "G3" };
  if (!facts.reachable) {
    if (neverComplete(input)) return { verdict: "pass", drain: false, rule: "G3" };
    return { verdict: "wait", reason: `${node.nodeName} cannot be drained: ${facts.unreachable ?? "the Kubernetes API does not answer"}` };
  }
  // The cluster was never ready, so it has no workloads. Only the Node must be deleted.
  if (neverComplete(input)) return { verdict: "pass", drain: false };
  const object = facts.nodes[node.nodeName];
  // The Node belongs to a replacement with the same name, so leave it alone.
  if (object?.gen != null && gen !== null && object.gen !== gen) return { verdict: "skip", rule: "G1" };
  if (!object) return { verdict: "pass", drain: false };
  // Removing a node that is not Ready does not reduce capacity.
  if (how === "replace" && minReady !== null && object.ready) {
    const left = otherReadyWorkers(input);
    if (left < minReady) return { verdict: "wait", reason: tooFew(node.pool, left, minReady) };
  }
  // A dead machine's pods never confirm that they stopped; deleting its Node frees them.
  return { verdict: "pass", drain: object.ready || object.agentFresh };
}

const otherReadyWorkers = ({ node, facts, goingDown }: WorkerCheckInput): number =>
  Object.entries(facts.nodes).filter(
    ([name, { pool, ready, draining }]) =>
      name !== node.nodeName && pool === node.pool && ready && draining !== true && !goingDown.has(name),
  ).length;

const tooFew = (pool: string, left: number, wanted: number): string =>
  `${count(left, "other worker")} of ${pool} ${left === 1 ? "is" : "are"} Ready, and ${wanted} ${wanted === 1 ? "is" : "are"} required (update_config.max_unavailable)`;
