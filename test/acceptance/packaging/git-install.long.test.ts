// npm install from a Git URL, where npm builds the package itself. The tarball is in user-project.test.ts.
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import packageJson from "../../../package.json" with { type: "json" };
import { run } from "../../support/clusters/demo-project.js";
import { must, type UserProject, userProject } from "../../support/clusters/user-project.js";

const root = resolve(import.meta.dirname, "../../..");
const temporary = mkdtempSync(join(tmpdir(), "hp-git-"));
let project: UserProject;

/** A repository of the working tree, so that uncommitted changes are tested too. */
async function repository(): Promise<string> {
  const folder = join(temporary, "honest-paas");
  const listed = await must(run("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"], { cwd: root }));
  for (const path of listed.stdout.split("\0"))
    if (path !== "" && existsSync(join(root, path))) cpSync(join(root, path), join(folder, path));
  const identity = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"];
  for (const args of [["init"], ["add", "--all"], [...identity, "commit", "--message", "test"]])
    await must(run("git", args, { cwd: folder }));
  return folder;
}

/** A folder for the front of PATH, in which the compilers fail. */
function withoutCompilers(): string {
  const folder = join(temporary, "bin");
  mkdirSync(folder);
  for (const name of ["go", "python3", "gcc", "make"])
    writeFileSync(join(folder, name), `#!/bin/sh\necho "${name} was needed" >&2\nexit 127\n`, { mode: 0o755 });
  return folder;
}

beforeAll(async () => {
  project = await userProject({ tarball: `git+file://${await repository()}`, kit: "cdktf", path: [withoutCompilers()] });
}, 600_000);
afterAll(() => {
  project?.close();
  rmSync(temporary, { recursive: true, force: true });
});

it("installs the command and every file of the build, without Go or Python", async () => {
  expect((await must(project.npx(["--no", "--", "honest-paas", "--version"]))).stdout.trim()).toBe(packageJson.version);
  const names = (folder: string): string[] => readdirSync(join(folder, "dist"), { recursive: true, encoding: "utf8" }).sort();
  expect(names(join(project.dir, "node_modules/honest-paas"))).toEqual(names(root));
});

it("synthesizes the README's app; terraform installs the provider and plans", async () => {
  await must(project.npx(["tsx", "main.ts"]));
  await must(project.terraform(["init", "-no-color", "-input=false"]));
  const plan = await must(project.terraform(["plan", "-no-color", "-input=false"]));
  expect(plan.stdout).toMatch(/Plan: [1-9]\d* to add, 0 to change, 0 to destroy/);
});
