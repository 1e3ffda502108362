// Findings about the cloud's load balancer controller and CSI driver when their containers keep exiting. Pure.

import type { ContainerStatus } from "kubernetes-types/core/v1.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import { daemonSetNames } from "../../components/cloud-controllers/workload.js";
import type { Evidence, Finding } from "./evidence.js";

/** The message is the end of the container's log. */
function lastWords({ lastState }: ContainerStatus): string {
  const { exitCode, message = "" } = lastState?.terminated ?? {};
  return message.trim().split("\n").at(-1)?.slice(0, 300) || `exit code ${exitCode ?? "unknown"}`;
}

export function ofCloudControllers({ pods }: Evidence): readonly Finding[] {
  return Object.values(daemonSetNames).flatMap((name): readonly Finding[] => {
    const evidence = pods
      .filter(({ metadata }) => metadata.namespace === "kube-system" && metadata.labels?.["app.kubernetes.io/name"] === name)
      .flatMap((pod) =>
        (statusAs("Pod", pod).containerStatuses ?? [])
          .filter(({ state }) => state?.waiting?.reason === "CrashLoopBackOff")
          .map((container) => `${pod.metadata.name}, container ${container.name}: ${lastWords(container)}`),
      );
    if (evidence.length === 0) return [];
    const fix = [
      "Check the credentials, endpoints and images in cloud_integration, and that the nodes reach the cloud's API. Then run terraform apply.",
      `Read the log: kubectl -n kube-system logs daemonset/${name} --all-containers --previous.`,
    ];
    return [{ cause: "cloud-controller", sureness: "certain", text: `${name} keeps exiting.`, evidence: evidence.slice(0, 5), fix }];
  });
}
