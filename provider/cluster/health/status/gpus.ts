// The GPUs of the nodes of GPU node groups, for status and doctor. Pure.
import { gpuLabel, gpuRuntimeLabel } from "../../../../constructs/spec/gpu.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { readiness } from "../../lifecycle/facts/node-status.js";
import { allocatable } from "../../lifecycle/membership/devices.js";
import { table } from "./format.js";
import type { Problem } from "./problem.js";

export interface GpuReport {
  readonly node: string;
  readonly ready: boolean;
  /** Whether its machine was created with NVIDIA's container runtime. */
  readonly runtime: boolean;
  /** The node's extended resources that have any allocatable units. */
  readonly allocatable: Readonly<Record<string, number>>;
}

function reportOf(node: KubeObject): GpuReport {
  const names = Object.keys((node.status as { allocatable?: object } | undefined)?.allocatable ?? {});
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

export const withoutGpus = (reports: readonly GpuReport[]): readonly GpuReport[] =>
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
