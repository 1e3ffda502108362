// The GPUs of the nodes of GPU node groups, for status and doctor.
import { gpuLabel, gpuRuntimeLabel } from "../../../../constructs/spec/gpu.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { readiness } from "../../lifecycle/facts/node-status.js";
import { allocatable } from "../../lifecycle/membership/devices.js";
import type { Evidence, Finding } from "../diagnosis/evidence.js";
import { table } from "../status/format.js";
import type { Problem } from "../status/problem.js";
import type { HealthFeature } from "./feature.js";

export interface GpuReport {
  readonly node: string;
  readonly ready: boolean;
  /** Whether its machine was created with NVIDIA's container runtime. */
  readonly runtime: boolean;
  /** The node's extended resources that have any allocatable units. */
  readonly allocatable: Readonly<Record<string, number>>;
}

function reportOf(node: KubeObject): GpuReport {
  const names = Object.keys(statusAs("Node", node).allocatable ?? {});
  const extended = names.filter((name) => name.includes("/") && allocatable(node, name) > 0).sort();
  return {
    node: node.metadata.name,
    ready: readiness(node).ready,
    runtime: node.metadata.labels?.[gpuRuntimeLabel] !== undefined,
    allocatable: Object.fromEntries(extended.map((name) => [name, allocatable(node, name)])),
  };
}

export const gpuReports = (nodes: readonly KubeObject[]): readonly GpuReport[] =>
  nodes
    .filter(({ metadata }) => metadata.labels?.[gpuLabel] === "true")
    .map(reportOf)
    .sort((a, b) => (a.node < b.node ? -1 : 1));

const withoutGpus = (reports: readonly GpuReport[]): readonly GpuReport[] =>
  reports.filter((report) => report.ready && Object.keys(report.allocatable).length === 0);

/** Without the runtime it is only a note: the operator may still be installing the driver, or the machine waits for its replacement. */
export const gpuProblems = (reports: readonly GpuReport[]): readonly Problem[] =>
  withoutGpus(reports).map(({ node, runtime }) => ({
    severity: runtime ? "problem" : "note",
    text: `GPU node ${node} has no allocatable GPU. Run honest-paas doctor.`,
  }));

const describe = (report: GpuReport): string =>
  Object.entries(report.allocatable)
    .map(([name, count]) => `${count} ${name}`)
    .join(", ") || "none";

export const gpuTable = (reports: readonly GpuReport[]): readonly string[] =>
  reports.length === 0
    ? []
    : table(
        ["GPU NODE", "ALLOCATABLE"],
        reports.map((report) => [report.node, describe(report)]),
      );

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
  const osImage = statusAs("Node", object).nodeInfo?.osImage ?? "";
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

export const gpus: HealthFeature<{ readonly gpus: readonly GpuReport[] }> = {
  unread: { gpus: [] },
  read: async ({ nodes }) => ({ gpus: gpuReports(nodes) }),
  problems: (found) => gpuProblems(found.gpus),
  tables: (found) => [gpuTable(found.gpus)],
  findings: (_, evidence) => ofGpus(evidence),
};
