import { expect, it } from "vitest";
import { diagnose } from "../../../../../../provider/cluster/health/diagnosis/diagnose.js";
import type { Evidence, HostedEvidence } from "../../../../../../provider/cluster/health/diagnosis/evidence.js";

const pod = (status: object) => ({ apiVersion: "v1", kind: "Pod", metadata: { name: "member-a-0" }, status });

/** A hosted cluster whose load balancer has no healthy backend. */
const down = (pods: HostedEvidence["pods"]): Evidence => ({
  cluster: "demo",
  endpoint: "https://127.0.0.1:1",
  now: 0,
  reach: { kind: "cut", words: "reset" },
  refused: { kind: "unreachable", message: "reset" },
  nodes: [],
  etcd: {},
  pods: [],
  events: [],
  budgets: [],
  workloads: null,
  memberships: [],
  controlPlanes: [],
  workers: [],
  cni: "kube-router",
  mirrors: [],
  authorities: {},
  machines: [],
  balancer: "runs",
  hosted: [{ shard: "one", namespace: "hcp-one-demo", members: ["demo-one-a"], moving: false, pods, reports: [] }],
});

it.each<[HostedEvidence["pods"], string, string]>([
  ["connection refused", "management", "connection refused"],
  [[], "hosted-member", "demo-one-a has no pod"],
  [
    [pod({ conditions: [{ type: "PodScheduled", status: "False", message: "0/1 nodes" }] })],
    "hosted-member",
    "cannot be scheduled: 0/1 nodes",
  ],
  [
    [pod({ initContainerStatuses: [{ name: "etcd", lastState: { terminated: { reason: "OOMKilled" } } }] })],
    "hosted-member",
    "out of memory in etcd",
  ],
  [[pod({ conditions: [{ type: "Ready", status: "True" }] })], "endpoint", "reset"],
])("explains an outage with the pods %j", (pods, cause, words) => {
  expect(diagnose(down(pods))).toMatchObject([{ cause, evidence: [expect.stringContaining(words)] }]);
});
