import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { nodesFromState, withNodeProgress } from "../../../../../provider/cli/demo/node-progress.js";
import type { NodePhase } from "../../../../../provider/cluster/health/local/node-phases.js";
import { testClock } from "../../../../support/harness/clock.js";

type Poll = Readonly<Record<string, NodePhase>> | Error;

/** Each poll takes the next entry; the last one repeats. `polled` resolves when the last but one was taken. */
function setUp(polls: Poll[]) {
  const lines: string[] = [];
  let resolve = (): void => undefined;
  const polled = new Promise<void>((done) => {
    resolve = done;
  });
  const phases = async () => {
    const next = (polls.length > 1 ? polls.shift() : polls[0]) ?? {};
    if (polls.length === 1) resolve();
    if (next instanceof Error) throw next;
    return new Map(Object.entries(next));
  };
  const stage = { node: (name: string, state: string) => lines.push(`${name}: ${state}`), detail: (line: string) => lines.push(line) };
  const nodes = { list: async () => [], close: vi.fn(async () => undefined) };
  return { lines, polled, progress: { stage, phases, nodes, clock: testClock() } };
}

it("reports each node, survives a failed poll, and polls once more after the work", async () => {
  const { lines, polled, progress } = setUp([
    { a: "installing", b: "ready" },
    new Error("engine is busy"),
    { a: "not-ready" },
    { a: "ready" },
  ]);
  expect(await withNodeProgress(progress, () => polled.then(() => 7))).toBe(7);
  expect(lines).toEqual([
    "a: installing Kubernetes",
    "b: Ready",
    "cannot read the state of the nodes: engine is busy",
    "a: joined, not Ready yet",
    "b: deleted",
    "a: Ready",
    "b: deleted",
  ]);
  expect(progress.nodes.close).toHaveBeenCalledOnce();
});

it("passes on an error of the work and stops polling", async () => {
  const { lines, polled, progress } = setUp([{ a: "booting" }, { a: "ready" }]);
  const work = async (): Promise<void> => {
    await polled;
    throw new Error("apply failed");
  };
  await expect(withNodeProgress(progress, work)).rejects.toThrow("apply failed");
  await progress.clock.sleep(10_000);
  expect(lines).toEqual(["a: booting"]);
  expect(progress.nodes.close).toHaveBeenCalledOnce();
});

it.each([undefined, "", '{"resources": [', '{"resources": []}'])("lists no nodes while the state file is %j", async (text) => {
  const folder = mkdtempSync(join(tmpdir(), "honest-progress-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, "terraform.tfstate");
  if (text !== undefined) writeFileSync(file, text);
  expect(await nodesFromState(file, "demo").list(new AbortController().signal)).toEqual([]);
});
