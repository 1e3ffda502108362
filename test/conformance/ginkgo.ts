// Calls ginkgo: to list the conformance tests, and to run a batch of them.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { rm } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import type { Io } from "../../provider/cli/command.js";
import { exists } from "../../provider/clients/mirror/cache.js";
import { runProgram } from "../../provider/clients/mirror/program.js";
import type { Layout } from "./layout.js";
import { type Batch, focusOn } from "./plan.js";
import { nameOf, readReport, suiteFailures, sumResults } from "./results.js";
import type { Target } from "./target.js";

export async function listTests(layout: Layout, signal: AbortSignal): Promise<readonly string[]> {
  const report = join(layout.bin, "dry-run.json");
  const args = ["--ginkgo.dry-run", "--ginkgo.focus=\\[Conformance\\]", `--ginkgo.json-report=${report}`, "--provider=skeleton"];
  try {
    await runProgram(join(layout.bin, "e2e.test"), args, { cwd: layout.bin, signal });
    // a dry run reports the selected tests as passed
    return (await readReport(report))
      .filter((spec) => spec.LeafNodeType === "It" && spec.State === "passed")
      .map(nameOf)
      .sort();
  } finally {
    await rm(report, { force: true });
  }
}

/** Leaves a JSON report and a log in `layout.reports`, also when interrupted. Returns false if ginkgo reported a failure. */
export async function runBatch(layout: Layout, batch: Batch, { kubeconfig, kubectl }: Target, io: Io): Promise<boolean> {
  io.signal.throwIfAborted();
  const begun = new Date();
  const name = `${begun.toISOString().replaceAll(":", "")}-${batch.name}`;
  const log = join(layout.reports, `${name}.log`);
  const report = join(layout.reports, `${name}.json`);
  io.say(`${batch.name}: ${batch.tests.length} tests, ${batch.procs} at a time; log: ${log}`);
  const args = [
    ...[`--procs=${batch.procs}`, `--focus=${focusOn(batch.tests)}`, "--timeout=6h", "--grace-period=10s", "--no-color", "--silence-skips"],
    ...[`--output-dir=${layout.reports}`, `--json-report=${name}.json`, join(layout.bin, "e2e.test"), "--"],
    ...["--provider=skeleton", `--kubeconfig=${kubeconfig}`, `--kubectl-path=${kubectl}`],
    ...["--disable-log-dump", "--dump-logs-on-failure=false"],
  ];
  const output = openSync(log, "w");
  const child = spawn(join(layout.bin, "ginkgo"), args, {
    cwd: layout.bin,
    env: { ...io.env, KUBE_TEST_REPO_LIST: layout.repoList, PATH: `${dirname(kubectl)}${delimiter}${io.env.PATH ?? ""}` },
    stdio: ["ignore", output, output],
    // Its own process group, so that it gets each Ctrl-C once: after a third signal ginkgo exits without a report.
    detached: true,
  });
  closeSync(output);
  const interrupt = (): void => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid, "SIGINT");
  };
  const signals = [io.signal, ...(io.insist ? [io.insist] : [])];
  for (const signal of signals) signal.addEventListener("abort", interrupt);
  try {
    await once(child, "exit");
  } finally {
    for (const signal of signals) signal.removeEventListener("abort", interrupt);
  }

  if (!(await exists(report))) {
    io.say(`${batch.name}: ginkgo wrote no report; see ${log}`);
    return false;
  }
  const specs = await readReport(report);
  const passed = [...sumResults(specs).values()].filter((result) => result.state === "passed").length;
  io.say(`${batch.name}: ${passed} of ${batch.tests.length} passed in ${Math.round((Date.now() - begun.getTime()) / 1000)} s`);
  for (const failure of suiteFailures(specs)) io.say(`${batch.name}: ${failure}`);
  return child.exitCode === 0;
}
