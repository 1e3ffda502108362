// Before the first test of a part: removes what an earlier run of the same part left in the engine when it was cut off (a
// kill, a computer that went down). Its networks would hold the ranges that the tests ask for. Two runs of one part beside
// each other on one engine have the same names and cannot work anyway.
import type { TestProject } from "vitest/node";
import { createEngine } from "../../../provider/clouds/local/engine.js";
import { EngineError } from "../../../provider/clouds/local/error.js";
import { ownedClusters } from "../../../provider/clouds/local/owned.js";

/** What names of clusters begin with that a part's tests make. */
const prefixes: Readonly<Record<string, string>> = { acceptance: "acc-", e2e: "e2e-", long: "e2e-" };

export async function removeEarlierRuns(prefix: string): Promise<readonly string[]> {
  const engine = createEngine();
  try {
    const left = (await ownedClusters(engine)).filter((name) => name.startsWith(prefix));
    for (const name of left) await engine.removeOwned(name);
    return left;
  } catch (cause) {
    // tests that need an engine say so themselves
    if (cause instanceof EngineError && cause.kind === "unreachable") return [];
    throw cause;
  } finally {
    await engine.close();
  }
}

/** `vitest list` loads the same project, and a look at what there is must not take away what runs. */
const isListing = (): boolean => process.argv.slice(2).includes("list");

/** The long acceptance tests and the virtual machine test create no e2e clusters, so those of other runs are left alone. */
function withoutClusters(part: string): boolean {
  const files = process.argv.slice(2).filter((word) => word.startsWith("test/"));
  return (
    part === "long" && files.length > 0 && files.every((file) => file.startsWith("test/acceptance/") || file === "test/e2e/vm.long.test.ts")
  );
}

export default async function setup(project: TestProject): Promise<void> {
  if (isListing()) return;
  if (project.name === "long" && process.argv.some((word) => word.includes("/local-iaas/"))) await removeEarlierRuns("acc-");
  if (withoutClusters(project.name)) return;
  const prefix = prefixes[project.name];
  if (prefix === undefined) throw new Error(`tests of "${project.name}" have no prefix in ${import.meta.filename}`);
  const removed = await removeEarlierRuns(prefix);
  if (removed.length > 0) console.log(`removed what an earlier run left of ${removed.join(", ")}`);
}
