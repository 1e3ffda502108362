// A Cluster Autoscaler that does not run while the cluster has machine pools. Pure.
import { autoscalerContainer, autoscalerName } from "../../../clients/kube/autoscaler.js";
import { autoscalerTrouble } from "../status/autoscaling.js";
import type { Evidence, Finding } from "./evidence.js";

function fixFor(state: string): string {
  if (state === "Missing") return "Set autoscaler on the cluster, and run terraform apply.";
  if (/Image/.test(state))
    return "Control plane nodes must be able to pull registry.k8s.io/autoscaling/cluster-autoscaler: add it to your mirror, or to iaas.local.images on the local cloud.";
  return `Read its log: kubectl -n kube-system logs deployment/${autoscalerName} -c ${autoscalerContainer} --previous.`;
}

export function ofAutoscaler({ autoscaling = null }: Evidence): readonly Finding[] {
  const text = autoscalerTrouble(autoscaling);
  if (text === null || autoscaling === null) return [];
  const evidence = autoscaling.pools.map(
    ({ group, size, max_size }) => `node group ${group} has ${size} of at most ${max_size} elastic machines`,
  );
  return [{ cause: "autoscaler", sureness: "certain", text, evidence, fix: [fixFor(autoscaling.autoscaler)] }];
}
