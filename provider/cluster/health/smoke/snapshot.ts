// The `snapshot` check: an agent takes an etcd snapshot on request and uploads it to the backup target.

import { configMap, type KubeObject } from "../../../clients/kube/object.js";
import { describeFailure } from "../../../clients/kube/outcome.js";
import { requestSnapshot, requestsKey, snapshotRequest, withdrawSnapshotRequest } from "../../../clients/kube/requests.js";
import { policyConfigMap } from "../../components/policy.js";
import { readMemberNodes } from "../../lifecycle/facts/member-reports.js";
import { agentStatus, controlPlaneLabel, isFresh, moment, record, string } from "../../lifecycle/facts/node-status.js";
import { snapshotsReport } from "../../lifecycle/facts/snapshots-report.js";
import type { SnapshotsFacts } from "../../lifecycle/rollout/facts.js";
import { type Context, must, persist } from "./context.js";
import { excerpt, failure, type Problem, passed, skipped, type Verdict } from "./result.js";

/** An upgrade waits this long for the answer to its own request. */
const requestLifetimeMs = 5 * 60_000;

function jsonIn(object: KubeObject | undefined, key: string): Readonly<Record<string, unknown>> {
  try {
    return record(JSON.parse(string(record(object?.data)[key]) ?? "{}"));
  } catch {
    // Agents ignore what does not parse, too.
    return {};
  }
}

interface Agent {
  readonly node: string;
  readonly report: SnapshotsFacts;
}

/** The agents of control plane nodes that are reporting. */
async function readAgents(context: Context): Promise<readonly Agent[]> {
  const { client } = context;
  const nodes = await must(context, (call) => client.list("v1", "Node", { ...call, labelSelector: controlPlaneLabel }));
  return nodes.flatMap((node) => {
    const report = snapshotsReport(node);
    return report && isFresh(agentStatus(node)?.at ?? null, client.now()) ? [{ node: node.metadata.name, report }] : [];
  });
}

const agentProblem = (nodes: readonly string[], message: string): Problem => ({
  code: "agent-not-reporting",
  nodes,
  message,
  cause: "The agent does not run, cannot reach the API, or is busy with an earlier snapshot or a test restore.",
  next_step: "Run honest-paas status and read journalctl -u honest-agent on the control plane node.",
});

const takeProblem = (node: string, error: string): Problem => ({
  code: "snapshot-failed",
  nodes: [node],
  message: `${node} could not take a snapshot: ${excerpt(error)}`,
  cause: "The etcd disk is too full for a snapshot, or the etcd member is unhealthy.",
  next_step: "Run honest-paas status, and enlarge the etcd disk if it is full.",
});

function uploadCause(error: string | undefined): string {
  if (error === undefined) return "The upload is slow, or a firewall drops the connection to the backup target.";
  if (/NoSuchBucket|Redirect|\b(301|404)\b/.test(error)) return "The bucket does not exist at this endpoint or in this region.";
  if (/AccessDenied|AccessKey|Signature|\b40[13]\b/.test(error))
    return "The backup target rejects the access key, or the key may not write.";
  if (/certificate/i.test(error)) return "The node does not trust the TLS certificate of the backup target.";
  return "The control plane nodes cannot reach the backup target: its endpoint is wrong, or they have no egress to it.";
}

const uploadProblem = (node: string, error: string | undefined): Problem => ({
  code: "snapshot-upload",
  nodes: [node],
  message: `${node} took a snapshot but has not uploaded it${error === undefined ? " in time" : `: ${excerpt(error)}`}`,
  cause: uploadCause(error),
  next_step: "Check the backup target (docs/guides/backup.md). After a failed upload the agent waits up to 30 minutes before it retries.",
});

async function awaitUpload(context: Context, node: string, at: string): Promise<Verdict> {
  const { limits, signal, progress, clock } = context;
  const deadline = clock.now() + limits.snapshotMs;
  let lastHope = clock.now();
  for (;;) {
    const agents = await readAgents(context);
    const report = agents.find((agent) => agent.node === node)?.report;
    const answer = report?.asked?.at === at ? report.asked : null;
    if (answer?.problem) return failure([takeProblem(node, answer.problem)]);
    // An id starts with the snapshot's time. A newer upload by another node makes this node's upload unnecessary.
    const upload = agents.map((agent) => agent.report.uploaded?.id).find((id) => id && answer?.name && id >= answer.name);
    if (upload) return passed(`snapshot ${excerpt(upload)} is at the backup target`);
    // The error may be that of an earlier upload, so the new one gets some time to succeed.
    const error = answer ? report?.failed.upload : undefined;
    if (error === undefined) lastHope = clock.now();
    if (clock.now() > Math.min(deadline, lastHope + limits.retryMs))
      return failure([answer ? uploadProblem(node, error) : agentProblem([node], `${node} did not answer the request for a snapshot`)]);
    progress(`waiting for ${node} to ${answer ? "upload the" : "take a"} snapshot`);
    await clock.sleep(limits.pauseMs, signal);
  }
}

/** Hosted members take no requests from their cluster, so their last upload is judged. null if the control plane is dedicated. */
async function ofHostedMembers(context: Context): Promise<Verdict | null> {
  const members = await must(context, (call) => readMemberNodes(context.client, call));
  if (members.length === 0) return null;
  const reports = members.map((member) => ({ node: member.metadata.name, report: snapshotsReport(member) }));
  const failing = reports.find(({ report }) => report?.failed.upload !== undefined);
  if (failing) {
    const next_step = "Check the backup target, and that the shard's egress_cidrs include it (docs/guides/hosted.md).";
    return failure([{ ...uploadProblem(failing.node, failing.report?.failed.upload), next_step }]);
  }
  const newest = reports
    .flatMap(({ report }) => report?.uploaded?.id ?? [])
    .sort()
    .at(-1);
  return newest
    ? passed(`snapshot ${excerpt(newest)} is at the backup target`)
    : skipped("the hosted members have not uploaded a scheduled snapshot yet");
}

/** `at` identifies the request; pass it to `withdrawOwnRequest` afterwards. */
export async function checkSnapshot(context: Context, at: string): Promise<Verdict> {
  const { client } = context;
  const policy = await must(context, (call) => client.get(configMap(policyConfigMap), call));
  if (!jsonIn(policy, "backup").target) return skipped("the cluster has no backup target, so its snapshots stay on the etcd disks");
  const agents = await readAgents(context);
  const [agent] = agents;
  if (!agent)
    return (await ofHostedMembers(context)) ?? failure([agentProblem([], "No agent of a control plane node reports on snapshots")]);
  // There is room for one request, and an upgrade may be waiting for the answer to it.
  const other = jsonIn(await must(context, (call) => client.get(requestsKey, call)), snapshotRequest);
  const isRecent = client.now() - (moment(other.at) ?? 0) < requestLifetimeMs;
  if (isRecent && !agents.some(({ report }) => report.asked?.at === other.at))
    return skipped("another request for a snapshot is pending; run the test again when it is answered");
  await must(context, (call) => requestSnapshot(client, agent.node, at, { ...call, signal: undefined }));
  return awaitUpload(context, agent.node, at);
}

/** Returns the reason if the request may still exist. */
export async function withdrawOwnRequest(context: Context, at: string): Promise<string | null> {
  const { client } = context;
  const found = await persist(context, (call) => client.get(requestsKey, call));
  if (found.ok && jsonIn(found.value, snapshotRequest).at !== at) return null;
  const withdrawn = found.ok ? await persist(context, (call) => withdrawSnapshotRequest(client, call)) : found;
  return withdrawn.ok ? null : `the snapshot request in ConfigMap ${requestsKey.name}: ${describeFailure(withdrawn.failure)}`;
}
