import { hostname } from "node:os";
import { expect, it } from "vitest";
import { ownerAnnotation, smokeLabel } from "../../../../../../provider/cluster/health/smoke/namespace.js";
import { runSmoke } from "../../../../../../provider/cluster/health/smoke/run.js";
import { type Faults, SmokeCluster, testLimits } from "../../../../../support/fakes/kube/smoke-cluster.js";

const snapshot: Faults["snapshot"] = (at) => ({ asked: { at, name: "1" }, uploaded: { id: "1-cp-a", taken: 1 } });
const leftovers = (cluster: SmokeCluster): readonly string[] =>
  [...cluster.objects]
    .filter(([id, object]) => id.includes("honest-smoke") || JSON.stringify(object).includes("_snapshot"))
    .map(([id]) => id);

it("leaves nothing after a run", async () => {
  const cluster = new SmokeCluster({ snapshot });
  const { cleanup } = await runSmoke(cluster.options());
  expect(cleanup).toEqual({ deleted: [expect.stringMatching(/^honest-smoke-/)], remaining: [] });
  expect(leftovers(cluster)).toEqual([]);
});

it("leaves nothing and blames nothing, at whichever request it is interrupted", async () => {
  let requests = 0;
  const counting = new SmokeCluster({ snapshot, api: () => void requests++ });
  await runSmoke(counting.options());
  expect(requests).toBeGreaterThan(50);
  for (let at = 2; at <= requests; at += 1) {
    const interrupt = new AbortController();
    let seen = 0;
    const cluster = new SmokeCluster({ snapshot, api: () => void (++seen === at && interrupt.abort()) });
    const report = await runSmoke(cluster.options({ signal: interrupt.signal }));
    expect(report.verdict, `request ${at}`).toBe("interrupted");
    expect(
      report.checks.flatMap(({ problems }) => problems),
      `request ${at}`,
    ).toEqual([]);
    expect(leftovers(cluster), `request ${at}`).toEqual([]);
  }
});

it("cleans up after an unexpected error", async () => {
  const cluster = new SmokeCluster();
  await expect(runSmoke(cluster.options({ exec: () => Promise.reject(new Error("bug")) }))).rejects.toThrow("bug");
  expect(leftovers(cluster)).toEqual([]);
});

it("deletes the namespaces of killed runs, and no others", async () => {
  const cluster = new SmokeCluster();
  const future = new Date(Date.now() + 3_600_000).toISOString();
  const past = new Date(Date.now() - 1_000).toISOString();
  // Above the largest process id of Linux and macOS.
  const deadPid = 2 ** 22 + 1;
  for (const [name, host, pid, expires] of [
    ["honest-smoke-killed", hostname(), deadPid, future],
    ["honest-smoke-expired", "elsewhere", 1, past],
    ["honest-smoke-running", hostname(), process.pid, future],
    ["honest-smoke-remote", "elsewhere", deadPid, future],
    ["production", "elsewhere", 1, past],
  ] as const) {
    const annotations = { [ownerAnnotation]: JSON.stringify({ host, pid, expires }) };
    cluster.put({ apiVersion: "v1", kind: "Namespace", metadata: { name, labels: { [smokeLabel]: "true" }, annotations } });
  }
  await runSmoke(cluster.options());
  expect(cluster.all("Namespace").map(({ metadata }) => metadata.name)).toEqual([
    "honest-smoke-running",
    "honest-smoke-remote",
    "production",
  ]);
});

it("fails when its namespace does not go away", async () => {
  const report = await runSmoke(new SmokeCluster({ stuckNamespaces: true }).options({ limits: { ...testLimits, cleanupMs: 5 } }));
  expect(report.verdict).toBe("failed");
  expect(report.cleanup).toEqual({ deleted: [], remaining: [expect.stringMatching(/^namespace honest-smoke-.*still terminating/)] });
});

it("stops waiting for the deletion on a second interrupt", async () => {
  const insist = new AbortController();
  const cluster = new SmokeCluster({ stuckNamespaces: true, api: (request) => void (request.startsWith("delete") && insist.abort()) });
  const { cleanup } = await runSmoke(cluster.options({ cleanupSignal: insist.signal }));
  expect(cleanup.remaining).toEqual([expect.stringContaining("stopped")]);
});
