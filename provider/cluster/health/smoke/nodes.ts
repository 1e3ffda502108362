// The `nodes` check, and the choice of the nodes that get test pods.

import { count } from "../../../base/plural.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { internalAddress, isControlPlane, isUnschedulable, kubeletVersion, poolOf, readiness } from "../../lifecycle/facts/node-status.js";
import { excerpt, type Problem, type TestedNode, type Verdict, verdictOf } from "./result.js";

export interface TargetNode extends TestedNode {
  readonly controlPlane: boolean;
  readonly address: string;
  readonly version: string;
}

export const defaultMaxNodes = 10;

function targetOf(node: KubeObject): TargetNode {
  return {
    name: node.metadata.name,
    zone: node.metadata.labels?.["topology.kubernetes.io/zone"] ?? "",
    group: poolOf(node),
    controlPlane: isControlPlane(node),
    address: internalAddress(node) ?? "",
    version: kubeletVersion(node) ?? "",
  };
}

/** A cordoned node is left alone: a test pod would get in the way of its drain. */
const candidates = (nodes: readonly KubeObject[]): readonly TargetNode[] =>
  nodes
    .filter((node) => readiness(node).ready && !isUnschedulable(node))
    .map(targetOf)
    .sort((a, b) => (a.name < b.name ? -1 : 1));

/** At most `limit` nodes: first one of every zone and node group, then evenly over their combinations. */
export function sampleNodes(nodes: readonly KubeObject[], limit: number): readonly TargetNode[] {
  const all = candidates(nodes);
  const chosen: TargetNode[] = [];
  const novelty = (node: TargetNode): number => {
    const inZone = chosen.filter(({ zone }) => zone === node.zone);
    const inGroup = chosen.filter(({ group }) => group === node.group);
    return Number(inZone.length === 0) + Number(inGroup.length === 0) - inZone.filter((other) => inGroup.includes(other)).length;
  };
  while (chosen.length < Math.min(limit, all.length))
    chosen.push(all.filter((node) => !chosen.includes(node)).reduce((best, node) => (novelty(node) > novelty(best) ? node : best)));
  return all.filter((node) => chosen.includes(node));
}

export const noNodes: Problem = {
  code: "no-nodes",
  nodes: [],
  message: "No node is Ready and schedulable",
  cause: "The nodes have not joined the cluster, are down, or are all cordoned.",
  next_step: "Run honest-paas doctor.",
};

export function checkNodes(nodes: readonly KubeObject[], sample: readonly TargetNode[]): Verdict {
  const problems = nodes
    .filter((node) => !readiness(node).ready)
    .map(
      (node): Problem => ({
        code: "node-not-ready",
        nodes: [node.metadata.name],
        message: `${node.metadata.name} is not Ready: ${excerpt(readiness(node).reason)}`,
        cause: "The machine is down, or its kubelet or network plugin does not run.",
        next_step: "Run honest-paas doctor.",
      }),
    );
  const covered = (key: "zone" | "group", noun: string): string => {
    const [tested = 0, all = 0] = [sample, nodes.map(targetOf)].map((list) => new Set(list.map((node) => node[key])).size);
    return tested === all ? count(all, noun) : `${tested} of ${count(all, noun)}`;
  };
  const proven = `${count(nodes.length, "node")} Ready; testing ${sample.length} in ${covered("zone", "zone")} and ${covered("group", "node group")}`;
  return verdictOf(nodes.length === 0 ? [noNodes] : problems, proven);
}
