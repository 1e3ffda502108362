import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Clock } from "../../../../../provider/base/clock.js";
import { hasProc, identityOf } from "../../../../../provider/base/process-identity.js";
import { lockCluster, waitForOrphanedProvider } from "../../../../../provider/composite/state/run-lock.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { testClock } from "../../../../support/harness/clock.js";

// PIDs are reused: another start time means another process.
const gone = { pid: process.pid, started: "1" };
const living = identityOf(process.ppid);

describe.skipIf(!hasProc)("a cluster's apply lock", () => {
  let folder = "";
  const file = (): string => join(folder, "run");
  const held = (holder: object): void => writeFileSync(file(), JSON.stringify(holder));
  const holder = (): unknown => JSON.parse(readFileSync(file(), "utf8"));
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "hp-run-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("records the provider and its Terraform, and can be taken twice by one process", async () => {
    expect(await lockCluster(testContext(), folder)).toBeNull();
    expect(holder()).toEqual({ ...identityOf(process.pid), parent: living });
    expect(await lockCluster(testContext(), folder)).toBeNull();
    expect(readdirSync(folder)).toEqual(["run"]);
  });

  it("is refused while another provider and its Terraform are running", async () => {
    held({ ...living, parent: living });
    const refused = await lockCluster(testContext(), folder);
    expect(refused?.code).toBe("cluster-locked");
    expect(refused?.detail).toContain(`Process ${living.pid}`);
    expect(holder()).toMatchObject(living);
  });

  it("is taken over from a killed provider", async () => {
    held({ ...gone, parent: living });
    expect(await lockCluster(testContext(), folder)).toBeNull();
    expect(holder()).toMatchObject(identityOf(process.pid));
    expect(readdirSync(folder)).toEqual(["run"]);
  });

  /** Removes the lock file during the second sleep. */
  const releasingClock = (): Clock & { readonly slept: readonly number[] } => {
    const clock = testClock();
    const sleep = async (ms: number): Promise<void> => {
      await clock.sleep(ms);
      if (clock.slept.length === 2) rmSync(file());
    };
    return { ...clock, sleep };
  };

  it("is tried again when the holder releases it between the link and the read", async () => {
    // A dangling symlink exists for link(2) but cannot be read.
    symlinkSync(join(folder, "nowhere"), file());
    const clock = releasingClock();
    expect(await lockCluster({ ...testContext(), clock }, folder)).toBeNull();
    expect(clock.slept).toHaveLength(2);
    expect(holder()).toMatchObject(identityOf(process.pid));
  });

  it("waits for a provider whose Terraform was killed, in an apply and in a plan", async () => {
    const applying = releasingClock();
    const planning = releasingClock();
    held({ ...living, parent: gone });
    await waitForOrphanedProvider(folder, planning);
    held({ ...living, parent: gone });
    expect(await lockCluster({ ...testContext(), clock: applying }, folder)).toBeNull();
    expect([applying.slept.length, planning.slept.length]).toEqual([2, 2]);
  });

  it("is refused when that provider has not exited after 20 seconds", async () => {
    held({ ...living, parent: gone });
    const clock = testClock(0);
    expect((await lockCluster({ ...testContext(), clock }, folder))?.code).toBe("cluster-locked");
    expect(clock.now()).toBe(20_200);
  });

  it("does not delay a plan while the holder's Terraform is running", async () => {
    held({ ...living, parent: living });
    const clock = testClock();
    await waitForOrphanedProvider(folder, clock);
    await waitForOrphanedProvider(join(folder, "nothing"), clock);
    expect(clock.slept).toEqual([]);
  });
});
