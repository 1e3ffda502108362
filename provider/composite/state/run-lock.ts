// Allows one apply at a time for each cluster of a project: reading a checkpoint that another apply still writes would lose objects.
// A provider whose Terraform was killed (an orphan) exits once its pending calls return, so the next apply waits for it.
import { join } from "node:path";
import { type Clock, systemClock } from "../../base/clock.js";
import { isAlive, type LockHolder, lockPollMs, readLockHolder, tryLock } from "../../base/lock.js";
import { identityOf } from "../../base/process-identity.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { atExit } from "./at-exit.js";

/** A provider notices within two seconds that Terraform is gone, and gives pending calls ten more. */
const orphanMs = 20_000;

/** `folder`: the cluster's checkpoint folder. */
const lockPath = (folder: string): string => join(folder, "run");

const isOrphan = ({ parent }: LockHolder): boolean => parent !== undefined && !isAlive(parent);

/** null: this process holds the lock until it exits. */
async function acquire(path: string, clock: Clock): Promise<Diagnostic | null> {
  const own: LockHolder = { ...identityOf(process.pid), parent: identityOf(process.ppid) };
  for (const deadline = clock.now() + orphanMs; ; await clock.sleep(lockPollMs)) {
    const attempt = tryLock(path, own, 0o600);
    if (attempt.acquired) {
      atExit(attempt.release);
      return null;
    }
    const { holder } = attempt;
    if (holder?.pid === own.pid) return null;
    if ((holder !== undefined && !isOrphan(holder)) || clock.now() > deadline) return locked(holder, path);
  }
}

const locked = (holder: LockHolder | undefined, path: string): Diagnostic =>
  error(
    "cluster-locked",
    "Cluster is locked by another run",
    `${holder ? `Process ${holder.pid}` : "Another process"} is changing the same cluster and holds ${path}. Nothing was changed. Wait until it exits, then apply again.`,
  );

/** Takes the cluster's lock. Call it before reading the checkpoint in order to change the cluster. Returns null on success. */
export const lockCluster = (context: Context, folder: string): Promise<Diagnostic | null> =>
  context.once(`run/${folder}`, () =>
    acquire(lockPath(folder), context.clock).catch((cause: NodeJS.ErrnoException) => {
      if (cause.code === undefined) throw cause;
      return error(
        "checkpoint-not-writable",
        "Cannot write the apply checkpoint",
        `${folder}: ${cause.message}. Nothing was changed. Make the folder writable, then apply again.`,
      );
    }),
  );

/** Waits until no orphaned provider writes the checkpoint. Call it before reading the checkpoint without the lock. */
export async function waitForOrphanedProvider(folder: string, clock: Clock = systemClock): Promise<void> {
  for (const deadline = clock.now() + orphanMs; clock.now() < deadline; await clock.sleep(lockPollMs)) {
    const holder = readLockHolder(lockPath(folder));
    if (holder === undefined || holder.pid === process.pid || !isAlive(holder) || !isOrphan(holder)) return;
  }
}
