// The `cluster-dns` and `outside-dns` checks. Names are only resolved; nothing connects to them.

import { count } from "../../../base/plural.js";
import { isOk, notRun, resolveName, runIn } from "./commands.js";
import { attemptAll, type Context, mapLimited } from "./context.js";
import { serviceName } from "./manifests.js";
import type { Probe } from "./pods.js";
import { type Problem, skipped, type Verdict, verdictOf } from "./result.js";
import { createService } from "./services.js";

/** Nodes without a mirror pull their images from it. */
export const defaultOutsideName = "registry.k8s.io";

const corednsLog = "kubectl -n kube-system logs -l k8s-app=kube-dns";

async function failedLookups(context: Context, probes: readonly Probe[], name: string) {
  const replies = await attemptAll(context, probes, (probe) => resolveName(context, probe, name), isOk);
  return replies
    .filter(({ result }) => !isOk(result))
    .map(({ item: probe, result: reply }) => {
      const seen = { nodes: [probe.node.name], message: `A pod on ${probe.node.name} cannot resolve ${name}: ${reply.text}` };
      return { probe, reply, seen };
    });
}

export async function checkClusterDns(context: Context, probes: readonly Probe[]): Promise<Verdict> {
  await createService(context, probes);
  const name = `${serviceName}.${context.namespace}.svc.cluster.local`;
  const problems = (await failedLookups(context, probes, name)).map(({ probe, reply, seen }): Problem => {
    if (reply.kind === "not-run") return notRun(probe.node.name, reply.text);
    if (/no such host|server misbehaving/.test(reply.text))
      return {
        code: "dns-record-missing",
        ...seen,
        cause: "CoreDNS answers but does not know a new Service: it cannot watch the API, or its Corefile was changed.",
        next_step: `Read ${corednsLog}.`,
      };
    return {
      code: "dns-unreachable",
      ...seen,
      cause: "CoreDNS does not run, or a firewall or network policy blocks port 53 to its pods.",
      next_step: "Check kubectl -n kube-system get pods -l k8s-app=kube-dns, and allow UDP and TCP 53 from the pod range to all nodes.",
    };
  });
  return verdictOf(problems, `a new Service's name resolves on ${count(probes.length, "node")}`);
}

/** With the node's own resolver. null: there is no way to tell. */
async function nodeResolves(context: Context, { inspector }: Probe, name: string): Promise<boolean | null> {
  if (typeof inspector !== "string") return null;
  const ran = await runIn(context, inspector, ["getent", "hosts", `${name}.`]);
  // getent exits with 2 for a name that it cannot find.
  return ran.ok && [0, 2].includes(ran.value.code) ? ran.value.code === 0 : null;
}

export interface OutsideDns {
  /** A name that must resolve. Without one, the check is skipped where the nodes cannot resolve public names either. */
  readonly outsideName?: string | undefined;
  /** Why the cluster is known to have no egress. */
  readonly noEgress?: string | undefined;
}

export async function checkOutsideDns(context: Context, probes: readonly Probe[], { outsideName, noEgress }: OutsideDns): Promise<Verdict> {
  const hint = "pass --outside-name with a name that its resolver knows";
  if (outsideName === undefined && noEgress !== undefined) return skipped(`${noEgress}; ${hint}`);
  const name = outsideName ?? defaultOutsideName;
  const failed = await failedLookups(context, probes, name);
  const onNodes = await mapLimited(failed, ({ probe }) => nodeResolves(context, probe, name));
  if (outsideName === undefined && failed.length === probes.length && onNodes.every((resolves) => resolves === false))
    return skipped(`the nodes cannot resolve ${name} either, so the cluster has no egress or no public resolver; ${hint}`);
  const problems = failed.map(({ probe, reply, seen }, index): Problem => {
    if (reply.kind === "not-run") return notRun(probe.node.name, reply.text);
    if (onNodes[index] === false)
      return {
        code: "node-resolver",
        ...seen,
        cause: "The node cannot resolve the name either: the name does not exist, or the network's resolver is unreachable.",
        next_step: "Check the name, the DNS servers of the network (DHCP options), and egress on port 53.",
      };
    return {
      code: "pod-resolver",
      ...seen,
      cause: "CoreDNS has no working upstream resolver, or packets from pods do not reach that resolver.",
      next_step: `Read ${corednsLog}, and compare /etc/honest-paas/resolv.conf with resolvectl dns on the nodes that run CoreDNS.`,
    };
  });
  return verdictOf(problems, `${name} resolves on ${count(probes.length, "node")}`);
}
