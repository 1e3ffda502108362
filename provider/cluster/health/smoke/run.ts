// Runs the checks in order, skips those that an earlier failure makes meaningless, and always cleans up.
import { type Clock, systemClock } from "../../../base/clock.js";
import { count } from "../../../base/plural.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import type { Exec } from "../../../clients/kube/exec.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { withTimeLimit } from "../../../clients/kube/time-limit.js";
import { ApiCallFailed, apiProblem, type Context, must } from "./context.js";
import { checkClusterDns, checkOutsideDns, type OutsideDns } from "./dns.js";
import { checkExec, checkLogs, type LiveProbe } from "./kubelet.js";
import type { Limits } from "./limits.js";
import { checkMetadataGuard } from "./metadata-guard.js";
import { checkMtu } from "./mtu.js";
import { cleanUp, newNamespaceName } from "./namespace.js";
import { checkNodes, defaultMaxNodes, noNodes, sampleNodes, type TargetNode } from "./nodes.js";
import { checkPodNetwork } from "./pod-network.js";
import { type Images, type Started, startPods } from "./pods.js";
import {
  type CheckName,
  type CheckResult,
  checkNames,
  failure,
  type Problem,
  type SmokeReport,
  skipped,
  type Verdict,
  verdictOf,
} from "./result.js";
import { checkServices } from "./services.js";
import { checkSnapshot, withdrawOwnRequest } from "./snapshot.js";

export interface SmokeOptions extends Images, OutsideDns {
  readonly client: KubeClient;
  readonly exec: Exec;
  readonly limits: Limits;
  /** Times polls and retries; `limits.totalMs` always uses real time. @default systemClock */
  readonly clock?: Clock;
  /** Runs these checks and the ones that they need. @default all */
  readonly only?: readonly CheckName[] | undefined;
  /** Skips these checks and the ones that need them. */
  readonly skip?: readonly CheckName[] | undefined;
  /** @default 10 */
  readonly maxNodes?: number | undefined;
  /** Stops the checks; the cleanup still runs. */
  readonly signal: AbortSignal;
  /** Stops the cleanup. */
  readonly cleanupSignal?: AbortSignal | undefined;
  readonly onProgress?: (step: CheckName | "cleanup", line: string) => void;
  readonly onResult?: (result: CheckResult) => void;
}

/** What checks leave for later checks and for the cleanup. */
interface Run {
  readonly options: SmokeOptions;
  readonly nodes: readonly KubeObject[];
  readonly sample: readonly TargetNode[];
  started: Started;
  live: readonly LiveProbe[];
  createdNamespace: boolean;
  snapshotRequestAt: string | null;
}

interface Check {
  /** "pods": it needs a running test pod. "exec": it also runs commands in it. */
  readonly needs?: "pods" | "exec";
  /** If one of these has failed, this check would fail too and blame the wrong cause. */
  readonly after?: readonly CheckName[];
  run(context: Context, run: Run): Promise<Verdict>;
}

const checks: Readonly<Record<CheckName, Check>> = {
  nodes: { run: async (_context, { nodes, sample }) => checkNodes(nodes, sample) },
  pods: {
    async run(context, run) {
      if (run.sample.length === 0) return failure([noNodes]);
      run.createdNamespace = true;
      run.started = await startPods(context, run.sample, run.options);
      return verdictOf(run.started.problems, `a pod started on ${count(run.sample.length, "node")}`);
    },
  },
  logs: { needs: "pods", run: (context, { started }) => checkLogs(context, started.probes) },
  exec: {
    needs: "pods",
    async run(context, run) {
      const { verdict, live } = await checkExec(context, run.started.probes);
      run.live = live;
      return verdict;
    },
  },
  "pod-network": { needs: "exec", run: (context, { live, started }) => checkPodNetwork(context, live, started.kubeRouter) },
  mtu: { needs: "exec", after: ["pod-network"], run: (context, { live }) => checkMtu(context, live) },
  services: { needs: "exec", after: ["pod-network"], run: (context, { live }) => checkServices(context, live) },
  "cluster-dns": { needs: "exec", after: ["pod-network", "services"], run: (context, { live }) => checkClusterDns(context, live) },
  "outside-dns": {
    needs: "exec",
    after: ["pod-network", "services", "cluster-dns"],
    run: (context, { live, options }) => checkOutsideDns(context, live, options),
  },
  "metadata-guard": { needs: "exec", run: (context, { live }) => checkMetadataGuard(context, live) },
  snapshot: {
    run(context, run) {
      run.snapshotRequestAt = new Date(context.client.now()).toISOString();
      return checkSnapshot(context, run.snapshotRequestAt);
    },
  },
};

function withNeeds(name: CheckName): readonly CheckName[] {
  const { needs } = checks[name];
  return needs ? [name, ...withNeeds(needs)] : [name];
}

function reasonToSkip(name: CheckName, run: Run, results: readonly CheckResult[]): string | null {
  const { only = checkNames, skip = [] } = run.options;
  if (skip.includes(name) || !only.flatMap(withNeeds).includes(name)) return "not selected";
  const unselected = withNeeds(name).find((needed) => skip.includes(needed));
  if (unselected) return `needs the ${unselected} check, which is not selected`;
  const { needs, after = [] } = checks[name];
  if (needs && run.started.probes.length === 0) return "no test pod is running";
  if (needs === "exec" && run.live.length === 0) return "exec works on no node";
  const failed = results.find((result) => result.status === "failed" && after.includes(result.name));
  return failed ? `the ${failed.name} check failed` : null;
}

const timeoutProblem = ({ totalMs }: Limits): Problem => ({
  code: "timeout",
  nodes: [],
  message: `The checks did not finish within ${Math.round(totalMs / 1000)} s`,
  cause: "The cluster is slow, or earlier failures used up the time.",
  next_step: "Raise --timeout, or select this check with --only.",
});

async function runCheck(name: CheckName, context: Context, run: Run): Promise<Verdict> {
  try {
    const verdict = await checks[name].run(context, run);
    // Calls that were cut off look like failures of the cluster.
    if (verdict.status === "failed") context.signal.throwIfAborted();
    return verdict;
  } catch (cause) {
    if (run.options.signal.aborted) return skipped("interrupted");
    if (context.signal.aborted) return failure([timeoutProblem(context.limits)]);
    if (cause instanceof ApiCallFailed) return failure([apiProblem(cause.failure)]);
    throw cause;
  }
}

/** Throws ApiCallFailed if the nodes cannot be listed. Nothing has been created then. */
export async function runSmoke(options: SmokeOptions): Promise<SmokeReport> {
  const { client, exec, limits, clock = systemClock } = options;
  const namespace = newNamespaceName();
  const contextOf = (step: CheckName | "cleanup", signal: AbortSignal): Context => {
    return { client, exec, limits, clock, namespace, signal, progress: (line) => options.onProgress?.(step, line) };
  };
  const nodes = await must(contextOf("nodes", options.signal), (call) => client.list("v1", "Node", call));
  const sample = sampleNodes(nodes, options.maxNodes ?? defaultMaxNodes);
  const started = { probes: [], problems: [], kubeRouter: false };
  const run: Run = { options, nodes, sample, started, live: [], createdNamespace: false, snapshotRequestAt: null };
  const results: CheckResult[] = [];

  const runAll = async (signal: AbortSignal): Promise<void> => {
    for (const name of checkNames) {
      const begun = clock.now();
      const timedOut = results.some(({ problems }) => problems.some(({ code }) => code === "timeout"));
      const reason = options.signal.aborted ? "interrupted" : timedOut ? "the timeout is over" : reasonToSkip(name, run, results);
      const verdict = reason === null ? await runCheck(name, contextOf(name, signal), run) : skipped(reason);
      const result = { name, ...verdict, seconds: Math.round((clock.now() - begun) / 100) / 10 };
      results.push(result);
      options.onResult?.(result);
    }
  };
  const [ran] = await Promise.allSettled([withTimeLimit(limits.totalMs, options.signal, runAll)]);

  const context = contextOf("cleanup", options.cleanupSignal ?? new AbortController().signal);
  const [namespaces, request] = await Promise.all([
    cleanUp(context, run.createdNamespace),
    run.snapshotRequestAt === null ? null : withdrawOwnRequest(context, run.snapshotRequestAt),
  ]);
  if (ran.status === "rejected") throw ran.reason;
  const cleanup = { ...namespaces, remaining: [...namespaces.remaining, ...(request === null ? [] : [request])] };
  const failed = cleanup.remaining.length > 0 || results.some(({ status }) => status === "failed");
  return {
    verdict: options.signal.aborted ? "interrupted" : failed ? "failed" : "passed",
    nodes_total: nodes.length,
    nodes_tested: sample.map(({ name, zone, group }) => ({ name, zone, group })),
    checks: results,
    cleanup,
  };
}
