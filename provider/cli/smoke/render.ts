// The results of a smoke test as text. Pure.
import { type CheckResult, checkNames, type Problem, type SmokeReport } from "../../cluster/health/smoke/result.js";

const labels = { passed: "PASS", failed: "FAIL", skipped: "SKIP" } as const;
const nameWidth = Math.max(...checkNames.map((name) => name.length));

const problemLines = ({ message, nodes, cause, next_step }: Problem): readonly string[] => [
  `      ${message}`,
  ...(nodes.length > 0 ? [`        Nodes:        ${nodes.join(", ")}`] : []),
  `        Likely cause: ${cause}`,
  `        Next step:    ${next_step}`,
];

export function resultLines({ name, status, summary, seconds, problems }: CheckResult): readonly string[] {
  const took = status === "skipped" ? "" : ` (${seconds.toFixed(1)} s)`;
  return [`${labels[status]}  ${name.padEnd(nameWidth)}  ${summary}${took}`, ...problems.flatMap(problemLines)];
}

export function summaryLines(cluster: string, { verdict, checks, cleanup }: SmokeReport): readonly string[] {
  const counts = Object.keys(labels).map((status) => `${checks.filter((check) => check.status === status).length} ${status}`);
  return [
    "",
    ...cleanup.remaining.map((what) => `Not cleaned up: ${what}`),
    ...(cleanup.remaining.length > 0 ? ["The next run removes it."] : []),
    `Smoke test of cluster ${cluster} ${verdict === "interrupted" ? "was interrupted" : verdict}: ${counts.join(", ")}.`,
  ];
}
