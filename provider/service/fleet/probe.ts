// Looks at a cluster through its Kubernetes API, with the credentials in its state. It needs neither Terraform nor the cloud.

import type { Access } from "../../clients/kube/access.js";
import { connect, type KubeClient } from "../../clients/kube/client.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { issueClient } from "../../clients/pki/issue.js";
import { onDisks } from "../../cluster/backup/list.js";
import { readMemberNodes } from "../../cluster/lifecycle/facts/member-reports.js";
import { isControlPlane, kubeletVersion, poolOf, readiness } from "../../cluster/lifecycle/facts/node-status.js";
import type { Observation } from "../core/health.js";

export type Probe = (access: Access, hosted: boolean, signal: AbortSignal) => Promise<Observation>;

/** A cluster's administrators can write any number of Nodes, of any size. So only a summary of each page is kept. */
const pageSize = 100;
const mostPages = 50;
const maxBytes = 16 * 2 ** 20;

type Seen = Extract<Observation, { reachable: true }>;

const summaryOf = (all: readonly KubeObject[]): Pick<Seen, "nodes" | "snapshots"> => ({
  nodes: all.map((node) => ({
    name: node.metadata.name,
    ready: readiness(node).ready,
    version: kubeletVersion(node),
    group: isControlPlane(node) ? null : poolOf(node),
  })),
  snapshots: onDisks(all)
    .slice(0, 200)
    .map(({ id, node, taken_at, size }) => ({ id, node, taken_at, size })),
});

interface NodeList {
  readonly items?: readonly KubeObject[];
  readonly metadata?: { readonly continue?: string };
}

async function observe(client: KubeClient, hosted: boolean, signal: AbortSignal): Promise<Observation> {
  const call = { signal, timeoutMs: 10_000 };
  const pages: ReturnType<typeof summaryOf>[] = [];
  let next = "";
  do {
    // This list is read from etcd, so it also fails without a quorum.
    const listed = await client.raw(`/api/v1/nodes?${new URLSearchParams({ limit: String(pageSize), continue: next })}`, call);
    if (!listed.ok) return { reachable: false, reason: describeFailure(listed.failure) };
    const { items = [], metadata } = JSON.parse(listed.value) as NodeList;
    pages.push(summaryOf(items.slice(0, pageSize)));
    next = metadata?.continue ?? "";
  } while (next !== "" && pages.length < mostPages);
  const members = hosted ? await readMemberNodes(client, call) : undefined;
  if (members?.ok) pages.unshift(summaryOf(members.value.slice(0, pageSize)));
  return {
    reachable: true,
    nodes: pages.flatMap(({ nodes }) => nodes),
    snapshots: pages.flatMap(({ snapshots }) => snapshots).slice(0, 200),
  };
}

/** Asks twice before it reports an outage, because a load balancer needs a moment to drop a failed API server. */
export const probeCluster: Probe = async (access, hosted, signal) => {
  const identity = { commonName: "honest-paas:health", organizations: ["system:masters"] };
  const client = connect(access, { issue: issueClient, identity, maxBytes });
  try {
    const first = await observe(client, hosted, signal);
    return first.reachable || signal.aborted ? first : await observe(client, hosted, signal);
  } finally {
    await client.close();
  }
};
