// Looks at a cluster through its Kubernetes API, with the credentials in its state. It needs neither Terraform nor the cloud.

import type { Access } from "../../clients/kube/access.js";
import { connect, type KubeClient } from "../../clients/kube/client.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { issueClient } from "../../clients/pki/issue.js";
import { onDisks } from "../../cluster/backup/list.js";
import { readMemberNodes } from "../../cluster/lifecycle/facts/member-reports.js";
import { isControlPlane, kubeletVersion, poolOf, readiness } from "../../cluster/lifecycle/facts/node-status.js";
import type { Observation } from "../core/health.js";

export type Probe = (access: Access, hosted: boolean, signal: AbortSignal) => Promise<Observation>;

/** A cluster's administrators can write any number of Nodes with any names. */
const mostNodes = 5_000;

async function observe(client: KubeClient, hosted: boolean, signal: AbortSignal): Promise<Observation> {
  const call = { signal, timeoutMs: 10_000 };
  // This list is read from etcd, so it also fails without a quorum.
  const [listed, members] = await Promise.all([client.list("v1", "Node", call), hosted ? readMemberNodes(client, call) : undefined]);
  if (!listed.ok) return { reachable: false, reason: describeFailure(listed.failure) };
  const all = [...(members?.ok ? members.value : []), ...listed.value].slice(0, mostNodes);
  const nodes = all.map((node) => ({
    name: node.metadata.name,
    ready: readiness(node).ready,
    version: kubeletVersion(node),
    group: isControlPlane(node) ? null : poolOf(node),
  }));
  const snapshots = onDisks(all).map(({ id, node, taken_at, size }) => ({ id, node, taken_at, size }));
  return { reachable: true, nodes, snapshots: snapshots.slice(0, 200) };
}

/** Asks twice before it reports an outage, because a load balancer needs a moment to drop a failed API server. */
export const probeCluster: Probe = async (access, hosted, signal) => {
  const client = connect(access, { issue: issueClient, identity: { commonName: "honest-paas:health", organizations: ["system:masters"] } });
  try {
    const first = await observe(client, hosted, signal);
    return first.reachable || signal.aborted ? first : await observe(client, hosted, signal);
  } finally {
    await client.close();
  }
};
