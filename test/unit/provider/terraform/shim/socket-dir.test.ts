// A plugin's socket directory is removed when it is no longer needed.
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { hasProc } from "../../../../../provider/base/process-identity.js";
import { launchVendor } from "../../../../../provider/terraform/shim/launch.js";
import { makeSocketDir, sweepSocketDirs } from "../../../../../provider/terraform/shim/socket-dir.js";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("processes");

const quiet = (): undefined => undefined;
let dir = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "honest-sockets-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(dir, { recursive: true });
});

it.runIf(hasProc)("is swept also where the name of the temporary folder is too long for a socket", () => {
  const long = join(dir, "x".repeat(80));
  mkdirSync(long);
  vi.stubEnv("TMPDIR", long);
  const folder = makeSocketDir();
  expect(folder.startsWith(dir)).toBe(false);
  // process 1 is always there; its start time differs from that of the recorded owner
  writeFileSync(join(folder, "owner.json"), JSON.stringify({ owner: { pid: 1, started: "another" }, vendor: null }));
  sweepSocketDirs(quiet);
  expect(existsSync(folder)).toBe(false);
});

it("is removed when our process exits, without waiting for the plugin", async () => {
  vi.stubEnv("TMPDIR", dir);
  const program = join(dir, "terraform-provider-silent");
  writeFileSync(program, "#!/bin/sh\nexec sleep 30\n");
  chmodSync(program, 0o755);
  const before = process.listeners("exit");
  const launched = launchVendor({ program, name: "silent", log: quiet });
  const added = () => process.listeners("exit").filter((listener) => !before.includes(listener));
  await vi.waitUntil(() => added().length > 0);
  const folders = (): readonly string[] => readdirSync(dir).filter((name) => name.startsWith("honest-vendor-"));
  expect(folders()).toHaveLength(1);
  for (const listener of added()) listener(0);
  expect(folders()).toEqual([]);
  await expect(launched).rejects.toThrow(/was killed by SIGKILL before the handshake/);
});
