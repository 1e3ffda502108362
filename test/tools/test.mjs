// Runs test tiers by name: the projects of vitest.config.ts, and the selections of pytest below. Each writes a report to
// HONEST_REPORTS, which sum-reports.mjs adds up. Everything from the first path or flag on goes to vitest.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const root = resolve(dirname(fileURLToPath(import.meta.url)), "../..");
const reports = resolve(root, process.env.HONEST_REPORTS ?? "coverage/reports");
mkdirSync(reports, { recursive: true });

const words = process.argv.slice(2);
const firstForVitest = words.findIndex((word) => word.startsWith("-") || word.includes("/"));
const tiers = firstForVitest < 0 ? words : words.slice(0, firstForVitest);
const rest = words.slice(tiers.length);

// a run under another Node.js version has its own report
const under = process.env.HONEST_NODE ? `-node${process.env.HONEST_NODE}` : "";
// each boots a machine: CI keeps the plain boots, on one Debian release
const slowBoots = "test_real_cloud_init and (trixie or disk)";
const pytestSelections = {
  python: ["-m", "not engine and not binaries"],
  "python-integration": ["-m", "engine or binaries", "-k", `not (${slowBoots})`],
  "python-long": ["-k", slowBoots],
};

function command(tier) {
  const selection = pytestSelections[tier];
  if (selection) return ["test/tools/python.mjs", "pytest", "-q", "-rs", ...selection, `--junitxml=${join(reports, `${tier}.xml`)}`];
  const report = `--outputFile.json=${join(reports, `vitest-${tier}${under}.json`)}`;
  const projects = tier === "unit" ? "unit*" : tier;
  return ["node_modules/vitest/vitest.mjs", "run", "--project", projects, "--reporter=default", "--reporter=json", report, ...rest];
}

/** With `held`, the output is printed at the end, so that it does not mix with another tier's. */
async function run(tier, held = false) {
  const begun = Date.now();
  const output = held ? "pipe" : "inherit";
  const child = spawn(process.execPath, command(tier), { cwd: root, stdio: ["ignore", output, output] });
  const chunks = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on("data", (chunk) => chunks.push(chunk));
  const [status, signal] = await once(child, "close");
  process.stdout.write(Buffer.concat(chunks));
  console.log(`${tier}: ${status === 0 ? "passed" : `failed (${status ?? signal})`} in ${((Date.now() - begun) / 1000).toFixed(0)} s`);
  if (status !== 0) process.exitCode = 1;
}

// the Python unit tests mostly wait, and share nothing with the other tiers
const python = tiers.includes("python") ? run("python", tiers.length > 1) : undefined;
for (const tier of tiers) if (tier !== "python") await run(tier);
await python;
