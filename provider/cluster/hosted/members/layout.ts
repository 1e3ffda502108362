// What the provider and a member's pod agree on: object names, paths and ports. cloud-init/honest_member/member.py has the same values.
// The paths are those of a control plane machine, so that the agent's duties run unchanged in both.
import { type MemberLetter, memberObject, podPorts } from "../../../../constructs/spec/hosted-names.js";
import { reportsName } from "../../lifecycle/facts/member-reports.js";

/** Objects in the cluster's namespace of the management cluster. */
export const memberObjects = {
  /** ServiceAccount, Role, RoleBinding and PodDisruptionBudget. */
  common: "control-plane",
  /** Secret: what changes without a restart. */
  settings: "settings",
  /** ConfigMap: requests to the agents, by member name. */
  requests: "requests",
  /** ConfigMap: each member's report, by member name. */
  reports: reportsName,
  /** ConfigMap: the nonce of the volume that bootstrapped etcd, by restore number. */
  bootstrap: "bootstrap",
} as const;

export const podName = (letter: MemberLetter): string => `${memberObject(letter)}-0`;

/** On a pod: its revision. On the immutable objects that pods mount: "source". */
export const revisionLabel = "honest-paas.dev/revision";

export const memberPaths = {
  /** In memory, written by the agent, read-only for the other containers. */
  config: "/etc/kubernetes",
  pki: "/etc/kubernetes/pki",
  etcdConfig: "/etc/kubernetes/etcd.json",
  state: "/var/lib/honest-paas",
  /** Resolves once the agent has written all keys and configuration files. */
  installed: "/var/lib/honest-paas/boot.json",
  volume: "/var/lib/honest-paas/etcd-disk",
  audit: "/var/log/kubernetes/audit",
  /** The rest is mounted only in the agent. */
  code: "/opt/honest-paas/agent",
  etcdImage: "/opt/honest-paas/etcd",
  document: "/run/honest-paas/document",
  settings: "/run/honest-paas/settings",
  management: "/run/honest-paas/management",
} as const;

export const memberPorts = {
  ...podPorts,
  etcdClient: 2379,
  etcdMetrics: 2381,
  agent: 2382,
  controllerManager: 10_257,
  scheduler: 10_259,
} as const;

/** Paths on the agent's port. */
export const agentPaths = {
  /** The liveness probe. The agent listens once all keys and configuration files are written. */
  keys: "/keys",
  /** 200 once etcd may start. */
  admitted: "/admitted",
  /** etcd's preStop hook. */
  stopping: "/stopping",
} as const;
