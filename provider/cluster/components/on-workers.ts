// Moves the controllers that run on control plane nodes to the workers, for a cluster with a hosted control plane. They act on objects that
// the cluster's admins write, so they must not run in the management cluster (docs/decisions/0081-hosted-controllers-on-workers.md).
import type { KubeObject } from "../../clients/kube/object.js";
import { elasticLabel } from "../lifecycle/facts/elastic-nodes.js";
import { controlPlaneLabel, record } from "../lifecycle/facts/node-status.js";

/** The autoscaler must not delete its own node, and could not bring the first one back. */
const onFixedWorkers = {
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key: elasticLabel, operator: "DoesNotExist" }] }],
    },
  },
};

const tolerations = ["not-ready", "unreachable"].map((state) => ({
  key: `node.kubernetes.io/${state}`,
  operator: "Exists",
  effect: "NoExecute",
  tolerationSeconds: 60,
}));

function onWorker(object: KubeObject): KubeObject {
  const { selector, minReadySeconds, template } = record(object.spec);
  const { nodeSelector, ...pod } = record(record(template).spec);
  if (!(controlPlaneLabel in record(nodeSelector))) return object;
  return {
    ...object,
    kind: "Deployment",
    spec: {
      // One, so that only one worker receives the cloud's credentials.
      replicas: 1,
      selector,
      ...(minReadySeconds === undefined ? {} : { minReadySeconds }),
      // No surge: in the host's network, a second pod on the same worker would find its ports taken.
      strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
      template: { ...record(template), spec: { ...pod, tolerations, affinity: onFixedWorkers } },
    },
  };
}

export const onWorkers = (objects: readonly KubeObject[]): readonly KubeObject[] => objects.map(onWorker);
