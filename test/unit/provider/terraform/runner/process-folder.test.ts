import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { onPath } from "../../../../../provider/terraform/runner/find.js";
import { processFolder } from "../../../../../provider/terraform/runner/process-folder.js";
import { openWorld } from "../../../../support/harness/open-world.js";

// Real processes are inspected with the real lsof.
openWorld("processes");

describe.each([
  { platform: "linux", possible: process.platform === "linux" },
  { platform: "darwin", possible: onPath("lsof", process.env) !== undefined },
] as const)("as on $platform", ({ platform, possible }) => {
  it.skipIf(!possible)("finds the working directory of a running process only (needs /proc or lsof)", () => {
    expect(processFolder(process.pid, platform)).toBe(process.cwd());
    expect(processFolder(spawnSync("true").pid, platform)).toBeUndefined();
  });
});
