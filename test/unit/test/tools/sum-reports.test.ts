import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { openWorld } from "../../../support/harness/open-world.js";
import { root } from "../../repository/sources.js";

// the script is a program: its last line and its exit code are what CI reads
openWorld("processes");

const folder = mkdtempSync(join(tmpdir(), "hp-reports-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The vitest tiers that .ci/run runs; npm test is unit, smoke and python. */
const parts = ["unit", "smoke", "browser", "acceptance", "e2e"];
const pytestParts = ["python", "python-integration"];

function sum(failing: string | null) {
  for (const part of parts) {
    const bad = part === failing;
    const tests = [
      { status: "passed", fullName: "good", failureMessages: [] },
      ...(bad ? [{ status: "failed", fullName: "bad", failureMessages: ["ended with 1:\nDestroying...\nError: no\n\nIts reason."] }] : []),
    ];
    writeFileSync(
      join(folder, `vitest-${part}.json`),
      JSON.stringify({
        success: !bad,
        numPassedTests: 1,
        numFailedTests: bad ? 1 : 0,
        numPendingTests: 0,
        testResults: [{ name: `${part}.test.ts`, status: bad ? "failed" : "passed", message: "", assertionResults: tests }],
      }),
    );
  }
  for (const part of pytestParts)
    writeFileSync(
      join(folder, `${part}.xml`),
      '<testsuites><testsuite name="pytest" errors="0" failures="0" skipped="0" tests="1" /></testsuites>',
    );
  const { stdout, status } = spawnSync(process.execPath, [join(root, "test/tools/sum-reports.mjs"), folder, failing === null ? "0" : "1"]);
  return { lines: String(stdout).trim().split("\n"), status };
}

it("adds up every part that CI runs", () => {
  const scripts = JSON.parse(readFileSync(join(root, "package.json"), "utf8")).scripts;
  const commands = readFileSync(join(root, ".ci/run"), "utf8").replace(/npm (?:run -s )?(test|e2e)$/gm, (_, name) => scripts[name]);
  const run = [...commands.matchAll(/test\.mjs ([a-z0-9 -]+)$/gm)].flatMap(([, tiers = ""]) => tiers.split(" "));
  expect(run.sort()).toEqual([...parts, ...pytestParts].sort());
  const { lines, status } = sum(null);
  expect(lines.at(-1)).toBe(`${parts.length + pytestParts.length} passed, 0 failed`);
  expect(status).toBe(0);
});

it.each(parts)("names what failed in %s", (part) => {
  const { lines, status } = sum(part);
  expect(lines).toContain(`  ${part}: ${part}.test.ts: bad: ended with 1: Error: no Its reason.`);
  expect(lines.at(-1)).toBe(`${parts.length + pytestParts.length} passed, 1 failed`);
  expect(status).toBe(1);
});
