// What a smoke test returns. `honest-paas smoke --json` prints it as it is, so names and codes are a public interface.

/** In the order in which they run. */
export const checkNames = [
  "nodes",
  "pods",
  "logs",
  "exec",
  "pod-network",
  "mtu",
  "services",
  "cluster-dns",
  "outside-dns",
  "metadata-guard",
  "snapshot",
] as const;
export type CheckName = (typeof checkNames)[number];

export type ProblemCode =
  | "api-error"
  | "timeout"
  | "node-not-ready"
  | "no-nodes"
  | "admission-denied"
  | "image-pull"
  | "pod-sandbox"
  | "pod-not-ready"
  | "kubelet-certificate"
  | "kubelet-unreachable"
  | "kubelet-authorization"
  | "kubelet-error"
  | "websocket-blocked"
  | "probe-failed"
  | "pod-route-missing"
  | "tunnel-blocked"
  | "pod-traffic-dropped"
  | "pod-network"
  | "mtu-too-large"
  | "udp-blocked"
  | "service-no-endpoints"
  | "service-unreachable"
  | "api-service-unreachable"
  | "dns-unreachable"
  | "dns-record-missing"
  | "pod-resolver"
  | "node-resolver"
  | "guard-missing"
  | "agent-not-reporting"
  | "snapshot-failed"
  | "snapshot-upload";

export interface Problem {
  readonly code: ProblemCode;
  /** The nodes that are affected; empty if the problem is not tied to a node. */
  readonly nodes: readonly string[];
  /** What was observed. */
  readonly message: string;
  readonly cause: string;
  readonly next_step: string;
}

export interface Verdict {
  readonly status: "passed" | "failed" | "skipped";
  /** What was proven, what failed, or why the check was skipped. */
  readonly summary: string;
  readonly problems: readonly Problem[];
}

export interface CheckResult extends Verdict {
  readonly name: CheckName;
  readonly seconds: number;
}

export interface TestedNode {
  readonly name: string;
  readonly zone: string;
  readonly group: string;
}

export interface Cleanup {
  /** Namespaces that are confirmed gone, those of earlier runs included. */
  readonly deleted: readonly string[];
  /** What may still exist, each with the reason. */
  readonly remaining: readonly string[];
}

export interface SmokeReport {
  readonly verdict: "passed" | "failed" | "interrupted";
  readonly nodes_total: number;
  readonly nodes_tested: readonly TestedNode[];
  readonly checks: readonly CheckResult[];
  readonly cleanup: Cleanup;
}

export const skipped = (summary: string): Verdict => ({ status: "skipped", summary, problems: [] });
export const passed = (summary: string): Verdict => ({ status: "passed", summary, problems: [] });

/** Problems with the same code and cause become one, so that a fault on every node is reported once. */
export function failure(found: readonly Problem[]): Verdict {
  const groups = new Map<string, Problem[]>();
  for (const problem of found) {
    const key = `${problem.code} ${problem.cause}`;
    groups.set(key, [...(groups.get(key) ?? []), problem]);
  }
  const problems = [...groups.values()].flatMap(([first, ...rest]) => {
    if (!first) return [];
    const nodes = [...new Set([first, ...rest].flatMap((problem) => problem.nodes))].sort();
    return [{ ...first, nodes, message: rest.length > 0 ? `${first.message} (and ${rest.length} more)` : first.message }];
  });
  return { status: "failed", summary: [...new Set(problems.map(({ code }) => code))].join(", "), problems };
}

export const verdictOf = (problems: readonly Problem[], proven: string): Verdict =>
  problems.length > 0 ? failure(problems) : passed(proven);

/** Nodes and pods can write anything: one short line without control characters is kept of it. */
export const excerpt = (text: string): string =>
  text
    .replace(/[\s\p{Cc}]+/gu, " ")
    .trim()
    .slice(0, 400);
