// The CLI on a file system of 64 MiB: the demo fails before it creates anything, and an error about a full disk names the folder
// with its free and required space.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { leftovers, run } from "../../support/clusters/demo-project.js";

const cli = join(import.meta.dirname, "../../../dist/cli/honest-paas.js");
const dir = mkdtempSync(join(tmpdir(), "hp-full-"));
const cache = join(dir, "cache");
const name = "acc-full";

/** Returns null, or the reason why the file system cannot be mounted. */
function mountSmall(): string | null {
  mkdirSync(cache);
  try {
    execFileSync("mount", ["-t", "tmpfs", "-o", "size=64m", "tmpfs", cache], { stdio: "pipe" });
    return null;
  } catch (cause) {
    return `cannot mount a tmpfs on this host: ${(cause as Error).message}`;
  }
}
const reason = mountSmall();
afterAll(() => {
  if (reason === null) execFileSync("umount", [cache]);
  rmSync(dir, { recursive: true, force: true });
});
const tool = (...args: string[]) =>
  run(process.execPath, [cli, ...args], { cwd: dir, env: { HONEST_PAAS_CACHE: cache, HONEST_DEMO_NAME: name } });

it.skipIf(reason !== null)(`a small disk fails the demo and is reported by doctor${reason ? ` (skipped: ${reason})` : ""}`, async () => {
  const refused = await tool("demo", "--no-install");
  expect(refused.code).toBe(1);
  expect(refused.stderr).toMatch(
    /Not enough disk space\.\n.*\/cache has 67 MB free; 800 MB are needed: 800 MB in .*\/cache for files and images/,
  );
  expect(refused.stderr).toContain("--no-space-check");
  expect(await leftovers(name)).toEqual([]);
  expect(existsSync(join(cache, "mirror"))).toBe(false);
  const examined = await tool("doctor");
  expect(examined.code).toBe(1);
  expect(examined.stdout).toMatch(/^MISSING {2}space .*67 MB free; 800 MB are needed/m);
});

it.skipIf(reason !== null)("the error for a full disk names the folder", async () => {
  const filler = join(cache, "filler");
  expect(() => writeFileSync(filler, Buffer.alloc(80_000_000))).toThrow(/ENOSPC/);
  const failed = await tool("mirror", "build", "--source", "upstream", "--no-install");
  expect(failed.code).toBe(1);
  expect(failed.stderr).toMatch(/no space left/i);
  expect(failed.stderr).toMatch(/\/cache: 0\.0 kB free \(0 bytes\); needs 800 MB for each Kubernetes version/);
});
