// The `services` check: every probe reaches a new Service, and the API through its Service.

import { count } from "../../../base/plural.js";
import { specAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { connectTcp, isOk, notRun } from "./commands.js";
import { attemptAll, type Context, must } from "./context.js";
import { service, serviceName, servicePort } from "./manifests.js";
import type { Probe } from "./pods.js";
import { type Problem, type Verdict, verdictOf } from "./result.js";

const clusterIpOf = (object: KubeObject | undefined): string => specAs("Service", object).clusterIP ?? "";

/** Returns the cluster IP. The backend is on a worker where there is one, as workloads are. */
export async function createService(context: Context, probes: readonly Probe[]): Promise<string> {
  const backend = probes.find(({ node }) => !node.controlPlane) ?? probes[0];
  if (!backend) throw new Error("A Service needs a probe as its backend");
  return clusterIpOf(await must(context, (call) => context.client.apply(service(context.namespace, backend.pod, backend.port), call)));
}

async function hasEndpoints(context: Context): Promise<boolean> {
  const where = { namespace: context.namespace, labelSelector: `kubernetes.io/service-name=${serviceName}` };
  const slices = await must(context, (call) => context.client.list("discovery.k8s.io/v1", "EndpointSlice", { ...call, ...where }));
  return slices.some(({ endpoints }) => Array.isArray(endpoints) && endpoints.length > 0);
}

export async function checkServices(context: Context, probes: readonly Probe[]): Promise<Verdict> {
  const own = { api: false, ip: await createService(context, probes), port: servicePort };
  const key = { apiVersion: "v1", kind: "Service", namespace: "default", name: "kubernetes" };
  const api = { api: true, ip: clusterIpOf(await must(context, (call) => context.client.get(key, call))), port: 443 };
  const attempts = probes.flatMap((from) => [own, api].map((to) => ({ from, to })));
  const replies = await attemptAll(context, attempts, ({ from, to }) => connectTcp(context, from, to.ip, to.port), isOk);
  const failed = replies.filter(({ result }) => !isOk(result));
  const noEndpoints = failed.some(({ item }) => !item.to.api) && !(await hasEndpoints(context));

  const problems = failed.map(({ item: { from, to }, result }): Problem => {
    const node = from.node.name;
    if (result.kind === "not-run") return notRun(node, result.text);
    const seen = { nodes: [node], message: `A pod on ${node} cannot connect to the Service at ${to.ip}:${to.port}: ${result.text}` };
    if (!to.api && noEndpoints)
      return {
        code: "service-no-endpoints",
        ...seen,
        cause: "The Service has no endpoints although its pod is ready: kube-controller-manager does not work.",
        next_step: "Run honest-paas doctor and read the log of kube-controller-manager.",
      };
    if (to.api && !failed.some(({ item }) => item.from === from && !item.to.api))
      return {
        code: "api-service-unreachable",
        ...seen,
        cause: "Services work, but a firewall or the source/destination check drops packets from pods to the control plane nodes.",
        next_step: "Allow the API server's port from the pod range and from all nodes (docs/clouds/firewall.md).",
      };
    return {
      code: "service-unreachable",
      ...seen,
      cause: "kube-proxy has not programmed the Service on this node, or the kernel module br_netfilter is not loaded.",
      next_step: "Read kubectl -n kube-system logs -l k8s-app=kube-proxy, and check sysctl net.bridge.bridge-nf-call-iptables on the node.",
    };
  });
  return verdictOf(problems, `a new Service and the API's Service answer on ${count(probes.length, "node")}`);
}
