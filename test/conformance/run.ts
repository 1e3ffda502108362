// One conformance run: build, create the cluster, test, report, delete the cluster.
import { mkdir, rename, rm } from "node:fs/promises";
import { UserError } from "../../provider/base/user-error.js";
import type { Io } from "../../provider/cli/command.js";
import { exists } from "../../provider/clients/mirror/cache.js";
import type { MirroredImage } from "../../provider/clients/mirror/oci.js";
import { buildBinaries } from "./binaries.js";
import { listTests, runBatch } from "./ginkgo.js";
import { buildImages } from "./images.js";
import type { Layout } from "./layout.js";
import type { Options } from "./options.js";
import { planSteps, selectTests } from "./plan.js";
import { formatSummary, notPassed, readResults } from "./results.js";
import { deleteEarlierNamespaces, importImages, serveImages, type Target, type TestCluster } from "./target.js";

/** Keeps one earlier run, so that a forgotten --resume loses nothing. */
async function rotateReports(reports: string, io: Io): Promise<void> {
  if (!(await exists(reports))) return;
  await rm(`${reports}.previous`, { recursive: true, force: true });
  await rename(reports, `${reports}.previous`);
  io.say(`Moved the earlier reports to ${reports}.previous.`);
}

/** Returns false if any call of ginkgo failed. */
async function runTests(
  layout: Layout,
  options: Options,
  target: Target,
  tests: readonly string[],
  images: readonly MirroredImage[],
  io: Io,
): Promise<boolean> {
  await deleteEarlierNamespaces(target, io.signal);
  await Promise.all(target.nodes.map((node) => importImages(node, images, io)));
  const registry = await serveImages(layout, target, io.signal);
  try {
    await mkdir(layout.reports, { recursive: true });
    const outcomes: boolean[] = [];
    for (const step of planSteps(tests, options.procs))
      outcomes.push(...(await Promise.all(step.map((batch) => runBatch(layout, batch, target, io)))));
    io.signal.throwIfAborted();
    return outcomes.every(Boolean);
  } finally {
    await registry.close();
  }
}

/** Returns the exit code: 0 if every selected test has passed. */
export async function runConformance(layout: Layout, options: Options, cluster: TestCluster, io: Io): Promise<number> {
  if (options.destroy) {
    await cluster.destroy();
    return 0;
  }
  const binaries = await buildBinaries(layout, options.components, io.say, io.signal);
  const all = await listTests(layout, io.signal);
  const selected = selectTests(all, options.focus, options.only);
  if (selected.length === 0) throw new UserError(`None of the ${all.length} conformance tests matches. Change --focus or --only.`);
  const images = await buildImages(layout, binaries, io.say, io.signal);
  const pending = options.resume ? notPassed(selected, await readResults(layout.reports, io.say)) : selected;
  io.say(`Kubernetes ${options.components.kubernetes}: ${images.length} images, ${pending.length} of ${all.length} tests to run`);
  if (options.buildOnly) return 0;

  if (!options.resume) await rotateReports(layout.reports, io);
  let succeeded = false;
  try {
    succeeded = pending.length === 0 || (await runTests(layout, options, await cluster.open(), pending, images, io));
  } finally {
    if (options.keep) io.say("Not deleting the cluster. To delete it: npm run conformance -- --destroy");
    // reported, not thrown: it must hide neither the results nor an earlier error
    else
      await cluster.destroy().catch((cause: Error) => {
        io.say(`error: ${cause.message}`);
        succeeded = false;
      });
    if (await exists(layout.reports)) {
      const results = await readResults(layout.reports, io.say);
      io.out(`${formatSummary(all, selected, results)}\nReports and logs: ${layout.reports}\n`);
      succeeded &&= notPassed(selected, results).length === 0;
    }
  }
  return succeeded ? 0 : 1;
}
