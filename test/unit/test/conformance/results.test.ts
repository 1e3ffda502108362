import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { formatSummary, notPassed, readResults, type SpecReport, suiteFailures, sumResults } from "../../../conformance/results.js";

const spec = (text: string, State: string, Message?: string): SpecReport => ({
  ContainerHierarchyTexts: ["[sig-node]", ""],
  LeafNodeType: "It",
  LeafNodeText: text,
  State,
  ...(Message ? { Failure: { Message } } : {}),
});
const names = (...texts: readonly string[]): readonly string[] => texts.map((text) => `[sig-node] ${text}`);

describe("summing reports", () => {
  it.each([
    ["passed", "passed"],
    ["failed", "failed"],
    ["panicked", "failed"],
    ["timedout", "failed"],
    ["aborted", "failed"],
    ["interrupted", "not run"],
    ["skipped", "not run"],
    ["pending", "not run"],
  ])("counts the ginkgo state %s as %s", (state, counted) => {
    expect(sumResults([spec("a", state)]).get("[sig-node] a")?.state).toBe(counted);
  });

  it("keeps a result when a later run skips the test or is interrupted", () => {
    const first = [spec("a", "passed"), spec("b", "failed", "no pod"), spec("c", "skipped", "needs 3 nodes")];
    const second = [spec("a", "skipped"), spec("b", "interrupted", "Interrupted by User"), spec("c", "skipped")];
    expect(sumResults([...first, ...second])).toEqual(sumResults(first));
  });

  it("reports a failed suite setup once, and not as a test", () => {
    const setup = { ...spec("", "failed", "no ready nodes"), ContainerHierarchyTexts: null, LeafNodeType: "SynchronizedBeforeSuite" };
    expect(sumResults([setup]).size).toBe(0);
    expect(suiteFailures([setup, setup, spec("a", "failed")])).toEqual(["SynchronizedBeforeSuite: no ready nodes"]);
  });

  it("counts all tests, and names failures, retries and the selected tests that did not run", () => {
    const results = sumResults([
      spec("a", "passed"),
      spec("b", "failed", "flake"),
      spec("c", "failed", "timed out\n  after 5m"),
      spec("other", "passed"),
      spec("b", "passed"),
    ]);
    expect(formatSummary(names("a", "b", "c", "d", "e"), names("b", "d"), results).split("\n")).toEqual([
      "Passed after an earlier failure:",
      "  [sig-node] b",
      "Not run:",
      "  [sig-node] d",
      "Failed:",
      "  [sig-node] c",
      "    timed out after 5m",
      "2 passed, 1 failed, 2 not run, of 5 conformance tests",
    ]);
  });
});

describe("resuming", () => {
  function reportFolder(files: Readonly<Record<string, string>>): string {
    const folder = mkdtempSync(join(tmpdir(), "honest-reports-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    return folder;
  }
  const report = (...specs: readonly SpecReport[]): string => JSON.stringify([{ SpecReports: specs }]);

  it("leaves the tests that failed, were interrupted or never started", async () => {
    const folder = reportFolder({
      "2-parallel.json": report(spec("a", "skipped"), spec("b", "passed"), spec("d", "interrupted")),
      "1-parallel.json": report(spec("a", "passed"), spec("b", "failed"), spec("c", "failed")),
      "1-parallel.log": "Running Suite",
    });
    const results = await readResults(folder, expect.fail);
    expect(notPassed(names("a", "b", "c", "d", "e"), results)).toEqual(names("c", "d", "e"));
  });

  it("warns of a truncated report and uses the others", async () => {
    const folder = reportFolder({ "1.json": report(spec("a", "passed")), "2.json": report(spec("b", "passed")).slice(0, 30) });
    const warnings: string[] = [];
    const results = await readResults(folder, (line) => warnings.push(line));
    expect(notPassed(names("a", "b"), results)).toEqual(names("b"));
    expect(warnings).toEqual([expect.stringContaining("2.json")]);
  });

  it("leaves every test when there was no earlier run", async () => {
    expect(notPassed(names("a"), await readResults(join(reportFolder({}), "reports"), expect.fail))).toEqual(names("a"));
  });
});
