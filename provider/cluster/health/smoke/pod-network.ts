// The `pod-network` check: every probe connects to every other one. The nodes' routes show where a failed connection was lost.

import { count } from "../../../base/plural.js";
import { connectTcp, isOk, notRun, outputOf, type Reply, routeGet } from "./commands.js";
import { attemptAll, type Context, mapLimited } from "./context.js";
import type { Probe } from "./pods.js";
import { type Problem, skipped, type Verdict, verdictOf } from "./result.js";

export interface Path<P extends Probe = Probe> {
  readonly from: P;
  readonly to: P;
}

/** Both directions of every pair. */
export const pathsBetween = <P extends Probe>(probes: readonly P[]): readonly Path<P>[] =>
  probes.flatMap((from) => probes.filter((to) => to !== from).map((to) => ({ from, to })));

export const needsTwoNodes = skipped("needs test pods on two nodes");

type Route = "direct" | "tunnel" | "missing" | "unknown";

async function routeOf(context: Context, { from, to }: Path): Promise<Route> {
  if (typeof from.inspector !== "string") return "unknown";
  const ran = await routeGet(context, from.inspector, [to.ip]);
  const route = outputOf(ran);
  if (!ran.ok) return "unknown";
  if (ran.value.code !== 0) return /unreachable/i.test(route) ? "missing" : "unknown";
  if (/ dev tun/.test(route)) return "tunnel";
  // Any other next hop is the default route.
  return route.includes(` via ${to.node.address} `) ? "direct" : "missing";
}

const explanations: Readonly<Record<Route, Pick<Problem, "code" | "cause" | "next_step">>> = {
  missing: {
    code: "pod-route-missing",
    cause: "A node has no route to the other node's pods: a firewall blocks BGP between the nodes, or kube-router does not run.",
    next_step: "Allow TCP 179 between all nodes (docs/clouds/firewall.md) and read kubectl -n kube-system logs -l k8s-app=kube-router.",
  },
  tunnel: {
    code: "tunnel-blocked",
    cause: "The route is an IP-in-IP tunnel, and a firewall or the cloud's network drops IP protocol 4.",
    next_step: "Allow IP protocol 4 between all nodes in security groups and network ACLs (docs/clouds/firewall.md).",
  },
  direct: {
    code: "pod-traffic-dropped",
    cause: "The routes exist, but packets with pod addresses are dropped by the cloud's source/destination check or by a firewall.",
    next_step:
      "Turn off the source/destination check (OpenStack: port security) of the machines, and allow the pod range in the firewall (docs/clouds/firewall.md).",
  },
  unknown: {
    code: "pod-network",
    cause: "A firewall, the cloud's source/destination check, a cluster-wide network policy or the network plugin drops pod traffic.",
    next_step: "Compare the firewall with what the network plugin needs, and read the plugin's log on these nodes.",
  },
};

async function pathProblem(context: Context, { from, to }: Path, reply: Reply, kubeRouter: boolean): Promise<Problem> {
  if (reply.kind === "not-run") return notRun(from.node.name, reply.text);
  // Other network plugins route in other ways.
  const [out, back] = kubeRouter ? [await routeOf(context, { from, to }), await routeOf(context, { from: to, to: from })] : [];
  const { code, ...advice } = explanations[back === "missing" ? back : (out ?? "unknown")];
  const message = `A pod on ${from.node.name} cannot connect to ${to.ip}:${to.port} on ${to.node.name}: ${reply.text}`;
  return { code, nodes: [from.node.name, to.node.name], message, ...advice };
}

export async function checkPodNetwork(context: Context, probes: readonly Probe[], kubeRouter: boolean): Promise<Verdict> {
  const paths = pathsBetween(probes);
  if (paths.length === 0) return needsTwoNodes;
  const replies = await attemptAll(context, paths, ({ from, to }) => connectTcp(context, from, to.ip, to.port), isOk);
  const problems = await mapLimited(
    replies.filter(({ result }) => !isOk(result)),
    ({ item, result }) => pathProblem(context, item, result, kubeRouter),
  );
  const acrossZones = paths.filter(({ from, to }) => from.node.zone !== to.node.zone).length;
  return verdictOf(problems, `${count(paths.length, "path")} between ${count(probes.length, "node")}, ${acrossZones} across zones`);
}
