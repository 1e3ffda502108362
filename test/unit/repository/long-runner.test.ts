// The command line of .ci/long (.ci/runner.sh), in a temporary Git repository whose shards are one-line scripts.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { openWorld } from "../../support/harness/open-world.js";
import { root } from "./sources.js";

// the runner is a shell script that asks Git
openWorld("processes");

const script = `set -uo pipefail
source "${join(root, ".ci/runner.sh")}"
list_shards() { printf '%s\\n' one two three; }
prepare_shard() { [ ! -e "../$1.unprepared" ]; }
run_shard() {
  echo "$1" >>../started
  if [ -e "../$1.sh" ]; then bash "../$1.sh"; fi
  echo "the last command of a shard succeeds"
}
main "$@"
`;
const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1" };
const resultsFile = ".ci/long-results.tsv";
/** Holds what controls the shards, and the repository. */
let folder: string;
let cwd: string;

const git = (...args: readonly string[]): string =>
  execFileSync("git", ["-c", "user.name=test", "-c", "user.email=test@example.com", ...args], { cwd, env, encoding: "utf8" }).trim();
const head = (): string => git("rev-parse", "--short=12", "HEAD");
const linesOf = (path: string): string[] => (existsSync(path) ? readFileSync(path, "utf8").trimEnd().split("\n") : []);
const rows = (): string[][] => linesOf(join(cwd, resultsFile)).map((line) => line.split("\t"));
const results = (): string[] => rows().flatMap((row, n) => (n === 0 ? [] : row.slice(0, 3).join(" ")));
const shardDoes = (shard: string, commands: string): void => writeFileSync(join(folder, `${shard}.sh`), commands);

function edit(path: string): void {
  mkdirSync(dirname(join(cwd, path)), { recursive: true });
  appendFileSync(join(cwd, path), "a line\n");
}

function commit(...edited: readonly string[]): void {
  for (const path of edited) edit(path);
  git("add", "--all");
  git("commit", "--message", "change");
}

function long(...args: readonly string[]) {
  rmSync(join(folder, "started"), { force: true });
  const { status, stdout, stderr } = spawnSync("bash", [".ci/long", ...args], { cwd, env, encoding: "utf8" });
  return { status, stdout, stderr, started: linesOf(join(folder, "started")) };
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hp-long-"));
  cwd = join(folder, "repository");
  mkdirSync(join(cwd, ".ci"), { recursive: true });
  writeFileSync(join(cwd, ".ci/long"), script);
  git("init", "--quiet");
  commit("code.ts");
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it("runs every shard in order, and records its commit, date and seconds", () => {
  expect(long("all")).toMatchObject({ status: 0, started: ["one", "two", "three"] });
  const row = (shard: string) => [shard, "passed", head(), expect.stringMatching(/^\d{4}-\d\d-\d\d$/), expect.stringMatching(/^\d+$/)];
  expect(rows()).toEqual([["shard", "result", "commit", "date", "seconds"], row("one"), row("two"), row("three")]);
});

it("continues after a failure, exits with 1, and repeats only the failed shard", () => {
  shardDoes("two", "exit 7");
  const { status, started, stdout } = long("all");
  expect([status, started]).toEqual([1, ["one", "two", "three"]]);
  expect(stdout).toMatch(/\n2 passed, 0 passed earlier, 1 failed: two\n$/);
  expect(results()).toEqual([`one passed ${head()}`, `two failed ${head()}`, `three passed ${head()}`]);
  shardDoes("two", "true");
  expect(long("all")).toMatchObject({ status: 0, started: ["two"] });
});

it("keeps passes when results or docs are committed, and not when code is", () => {
  long("all");
  commit("docs/picture.png", "README.md", "examples/one/README.md");
  expect(long("all")).toMatchObject({ status: 0, started: [] });
  commit("code.ts");
  expect(long("all").started).toEqual(["one", "two", "three"]);
});

it("repeats a shard that passed on a commit which the clone does not have", () => {
  long("all");
  writeFileSync(join(cwd, resultsFile), readFileSync(join(cwd, resultsFile), "utf8").replace(head(), "0123456789ab"));
  expect(long("all").started).toEqual(["one"]);
});

it("runs a single shard again, and replaces its pass with its failure", () => {
  expect([long("three").status, long("one").status]).toEqual([0, 0]);
  shardDoes("three", "false");
  expect(long("three")).toMatchObject({ status: 1, started: ["three"] });
  expect(results()).toEqual([`one passed ${head()}`, `three failed ${head()}`]);
});

it.each(["code.ts", "untracked.ts"])("skips nothing and records only failures while %s is not committed", (path) => {
  long("one");
  long("two");
  edit(path);
  shardDoes("two", "false");
  const { started, stdout } = long("all");
  expect(started).toEqual(["one", "two", "three"]);
  expect(stdout).toContain(`not recorded: the code differed from commit ${head()}`);
  expect(results()).toEqual([`one passed ${head()}`, `two failed ${head()}-dirty`]);
});

it("records no pass if the code changed while the shard ran", () => {
  shardDoes("one", "echo more >>code.ts");
  shardDoes("two", "git checkout code.ts");
  expect([long("one").status, long("two").status, results()]).toEqual([0, 0, []]);
});

it("fails without a result for a shard whose set-up fails", () => {
  writeFileSync(join(folder, "one.unprepared"), "");
  expect(long("all")).toMatchObject({ status: 1, started: ["two", "three"], stderr: expect.stringContaining("one did not start") });
  expect(results()).toEqual([`two passed ${head()}`, `three passed ${head()}`]);
});

it.each([
  ["SIGINT", 130],
  ["SIGTERM", 143],
  ["SIGHUP", 129],
] as const)("stops the running shard at %s, and resumes with it", async (signal, code) => {
  shardDoes("two", "touch ../waiting; exec sleep 600");
  const child = spawn("bash", [".ci/long", "all"], { cwd, env });
  child.stdout.resume();
  child.stderr.resume();
  await vi.waitUntil(() => existsSync(join(folder, "waiting")), { timeout: 30_000 });
  child.kill(signal);
  // The pipes close only when the shard's processes have ended too.
  expect(await once(child, "close")).toEqual([code, null]);
  expect(results()).toEqual([`one passed ${head()}`]);
  shardDoes("two", "true");
  expect(long("all")).toMatchObject({ status: 0, started: ["two", "three"] });
});

it("lists the shards, helps, and rejects other arguments without running anything", () => {
  expect(long("--list")).toMatchObject({ status: 0, stdout: "one\ntwo\nthree\n", started: [] });
  expect(long("--help")).toMatchObject({ status: 0, stdout: expect.stringContaining("one two three"), started: [] });
  expect(long("tw")).toMatchObject({ status: 2, stderr: expect.stringContaining('Unknown shard "tw". Allowed: all, one, two, three.') });
  for (const args of [[], ["one", "two"]]) expect(long(...args)).toMatchObject({ status: 2, started: [] });
});
