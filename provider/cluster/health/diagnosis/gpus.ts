// Findings about GPU nodes whose GPUs pods cannot use. Pure.
import type { KubeObject } from "../../../clients/kube/object.js";
import { record } from "../../lifecycle/facts/node-status.js";
import { gpuReports, withoutGpus } from "../status/gpus.js";
import type { Evidence, Finding } from "./evidence.js";

/** The distributions of NVIDIA's driver images, as a Node's osImage begins. The GPU Operator derives the image's tag from the node's. */
const hasDriverImage = /^(Ubuntu|Red Hat Enterprise Linux|Rocky Linux)\b/;

type Explanation = Pick<Finding, "sureness" | "evidence" | "fix">;

const withRuntime = (node: string): Explanation => ({
  sureness: "certain",
  evidence: [`${node}: the driver found a GPU at boot, but no device plugin advertises it`],
  fix: [
    "Read the plugin's log: kubectl -n kube-system logs -l app.kubernetes.io/name=nvidia-device-plugin. If it has no pod, run terraform apply.",
  ],
});

/** A Node does not show whether its group uses the operator or waits for a rolling update, so the fix covers both. */
function withoutRuntime(node: string, object: KubeObject | undefined): Explanation {
  const osImage = String(record(record(object?.status).nodeInfo).osImage ?? "");
  const lacksDriver = osImage !== "" && !hasDriverImage.test(osImage);
  return {
    sureness: "possible",
    evidence: [
      `${node}: its machine was created without NVIDIA's runtime`,
      ...(lacksDriver ? [`${node}: it runs ${osImage}, for which NVIDIA publishes no driver image`] : []),
    ],
    fix: lacksDriver
      ? [
          'With gpu.driver = "operator", set the group\'s image to Ubuntu, or use an image with NVIDIA\'s driver and gpu.driver = "image".',
          "Otherwise finish the rolling update with honest-paas converge.",
        ]
      : [
          'With gpu.driver = "operator", add the addon gpu-operator and check kubectl -n gpu-operator get pods. Otherwise finish the rolling update with honest-paas converge.',
        ],
  };
}

export function ofGpus({ nodes }: Evidence): readonly Finding[] {
  const byName = new Map(nodes.map((node) => [node.metadata.name, node]));
  return withoutGpus(gpuReports(nodes)).map(({ node, runtime }) => ({
    cause: "gpu",
    text: `GPU node ${node} has no allocatable GPU.`,
    ...(runtime ? withRuntime(node) : withoutRuntime(node, byName.get(node))),
  }));
}
