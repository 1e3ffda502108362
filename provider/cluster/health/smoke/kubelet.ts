// The `logs` and `exec` checks: the path from the API server to each kubelet.

import { count } from "../../../base/plural.js";
import { describeFailure, type Failure, type Outcome } from "../../../clients/kube/outcome.js";
import { mtuIn, notRun, outputOf, readMtu } from "./commands.js";
import { attemptAll, type Context, callOptions, mapLimited } from "./context.js";
import type { Probe } from "./pods.js";
import { excerpt, type Problem, type Verdict, verdictOf } from "./result.js";

/** A probe in which commands run. */
export interface LiveProbe extends Probe {
  readonly mtu: number;
}

function kubeletProblem(node: string, error: string): Problem {
  const seen = { nodes: [node], message: `The request to the kubelet of ${node} failed: ${excerpt(error)}` };
  if (/x509|tls: /.test(error))
    return {
      code: "kubelet-certificate",
      ...seen,
      cause: "The kubelet's serving certificate is missing, expired, or not valid for the node's address.",
      next_step: "Look for pending requests with kubectl get csr, and for certificate problems with honest-paas status.",
    };
  if (/Unauthorized|Forbidden|provide credentials/.test(error))
    return {
      code: "kubelet-authorization",
      ...seen,
      cause: "The kubelet does not accept the API server's client certificate, or RBAC denies that user access to the kubelet API.",
      next_step: "Check with honest-paas status for an expired certificate or an unfinished CA rotation, then run terraform apply.",
    };
  if (/dial|timeout|in time|no route|refused/i.test(error))
    return {
      code: "kubelet-unreachable",
      ...seen,
      cause:
        "A firewall blocks TCP port 10250 from the control plane nodes to this node, or the node reports the wrong address. With a hosted control plane, its konnectivity agent is not connected.",
      next_step: "Allow TCP 10250 from the control plane nodes (docs/clouds/firewall.md) and check kubectl get nodes -o wide.",
    };
  return {
    code: "kubelet-error",
    ...seen,
    cause: "The kubelet or containerd cannot serve the request.",
    next_step: "Read journalctl -u kubelet -u containerd on the node.",
  };
}

const readLog = (context: Context, { pod }: Probe): Promise<Outcome<string>> =>
  context.client.raw(`/api/v1/namespaces/${context.namespace}/pods/${pod}/log?limitBytes=4096`, callOptions(context));

const hasStartLine = (log: Outcome<string>): boolean => log.ok && /Started \w+ server/.test(log.value);

export async function checkLogs(context: Context, probes: readonly Probe[]): Promise<Verdict> {
  const logs = await attemptAll(context, probes, (probe) => readLog(context, probe), hasStartLine);
  const problems = logs
    .filter(({ result }) => !hasStartLine(result))
    .map(({ item, result }) =>
      kubeletProblem(item.node.name, result.ok ? `the log lacks the pod's first line: "${result.value}"` : describeFailure(result.failure)),
    );
  return verdictOf(problems, `read a pod's log on ${count(probes.length, "node")}`);
}

/** A rejected WebSocket handshake carries no reason. The log takes the same path without a WebSocket, so it tells the causes apart. */
async function execProblem(context: Context, probe: Probe, failure: Failure): Promise<Problem> {
  const node = probe.node.name;
  if (failure.kind === "status") return kubeletProblem(node, failure.message);
  const log = await readLog(context, probe);
  if (!log.ok) return kubeletProblem(node, describeFailure(log.failure));
  if (failure.kind === "timeout") return notRun(node, failure.message);
  return {
    code: "websocket-blocked",
    nodes: [node],
    message: `Logs of ${node} can be read, but exec fails: ${failure.message}`,
    cause: "A proxy or load balancer in front of the API does not pass WebSocket connections, or an admission policy denies exec.",
    next_step: "Try kubectl exec from this computer. The load balancer must forward TCP without terminating TLS.",
  };
}

export async function checkExec(context: Context, probes: readonly Probe[]): Promise<{ verdict: Verdict; live: readonly LiveProbe[] }> {
  const runs = await attemptAll(
    context,
    probes,
    (probe) => readMtu(context, probe),
    (ran) => mtuIn(ran) !== null,
  );
  const live = runs.flatMap(({ item, result }) => {
    const mtu = mtuIn(result);
    return mtu === null ? [] : [{ ...item, mtu }];
  });
  const problems = await mapLimited(
    runs.filter(({ result }) => mtuIn(result) === null),
    async ({ item, result }) => (result.ok ? notRun(item.node.name, outputOf(result)) : execProblem(context, item, result.failure)),
  );
  return { verdict: verdictOf(problems, `ran a command in a pod on ${count(probes.length, "node")}`), live };
}
