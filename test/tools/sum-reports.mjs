// Sums the reports of vitest (JSON) and pytest (JUnit XML) into the last line of the CI run. A part that failed without a
// failing test (a build, a lint, a crash before the first test) counts as one failure, so that the line never looks green.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

const [folder = ".", brokenParts = "0"] = process.argv.slice(2);
let passed = 0;
let failed = 0;
/** One line for each failure, so that the end of the output says where to look. */
const broken = [];
const durations = [];
/** The first line, and the first error after it with its reason: a program's whole output may follow "ended with 1". */
function gist(text) {
  const [first = "", ...rest] = (text ?? "").replace(/\u001b\[[0-9;]*m/g, "").split("\n");
  const error = rest.findIndex((line) => /^\W*Error: /.test(line));
  return [first, ...(error < 0 ? [] : rest.slice(error))].join(" ").replace(/\s+/g, " ").slice(0, 900);
}
for (const part of ["unit", "smoke", "browser", "acceptance", "e2e"]) {
  const file = join(folder, `vitest-${part}.json`);
  if (!existsSync(file)) {
    console.log(`no report of ${part}`);
    failed += 1;
    continue;
  }
  const report = JSON.parse(readFileSync(file, "utf8"));
  passed += report.numPassedTests;
  failed += report.numFailedTests;
  // a file that cannot be loaded has no failing test
  if (!report.success && report.numFailedTests === 0) failed += 1;
  for (const file of report.testResults) {
    const name = file.name.replace(`${process.cwd()}/`, "");
    durations.push([Math.round((file.endTime - file.startTime) / 1000) || 0, name]);
    const bad = file.assertionResults.filter(({ status }) => status === "failed");
    for (const test of bad) broken.push(`${part}: ${name}: ${test.fullName}: ${gist(test.failureMessages[0])}`);
    if (file.status === "failed" && bad.length === 0) broken.push(`${part}: ${name}: ${gist(file.message)}`);
  }
  console.log(`${part}: ${report.numPassedTests} passed, ${report.numFailedTests} failed, ${report.numPendingTests} skipped`);
}
for (const part of ["python", "python-integration"]) {
  const file = join(folder, `${part}.xml`);
  if (!existsSync(file)) {
    console.log(`no report of ${part}`);
    failed += 1;
    continue;
  }
  const xml = readFileSync(file, "utf8");
  const count = (name) => Number(new RegExp(`<testsuite[^>]* ${name}="(\\d+)"`).exec(xml)?.[1] ?? 0);
  for (const [, where, name, message] of xml.matchAll(
    /<testcase classname="([^"]*)" name="([^"]*)"[^>]*><(?:failure|error) message="([^"]*)"/g,
  ))
    broken.push(`${part}: ${where}: ${name}: ${message.split("&#10;")[0].slice(0, 300)}`);
  const seconds = new Map();
  for (const [, where, time] of xml.matchAll(/<testcase classname="([^"]*)" name="[^"]*" time="([\d.]+)"/g))
    seconds.set(where, (seconds.get(where) ?? 0) + Number(time));
  for (const [where, sum] of seconds) durations.push([Math.round(sum), `${where.replaceAll(".", "/")}.py`]);
  const bad = count("failures") + count("errors");
  passed += count("tests") - bad - count("skipped");
  failed += bad;
  console.log(`${part}: ${count("tests") - bad - count("skipped")} passed, ${bad} failed, ${count("skipped")} skipped`);
}
const slowest = durations.sort(([a], [b]) => b - a).slice(0, 20);
console.log(`\nslowest files:\n${slowest.map(([seconds, name]) => `${String(seconds).padStart(6)} s  ${name}`).join("\n")}`);
if (broken.length > 0) console.log(`\nwhat failed:\n${broken.map((line) => `  ${line}`).join("\n")}\n`);
if (failed === 0) failed += Number(brokenParts);
console.log(`${passed} passed, ${failed} failed`);
process.exit(failed === 0 && passed > 0 ? 0 : 1);
