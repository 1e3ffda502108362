// Reads the list of snapshots from the cluster and from the backup target. Either may be unavailable.

import { UserError } from "../../base/user-error.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { storedSnapshots } from "../../clients/s3/target.js";
import { chooseCluster, clustersIn } from "../access/access.js";
import { clientOf } from "../access/client.js";
import { readClusterObjects } from "../lifecycle/facts/read.js";
import { atTarget, type ListedSnapshot, merged, onDisks, type ReadError, type SnapshotList } from "./list.js";
import type { BackupTarget, ClusterSource } from "./target.js";

interface Listing {
  readonly snapshots: readonly ListedSnapshot[];
  readonly error: ReadError;
}

/** Expected errors become part of the list. Anything else is a bug and is thrown. */
async function tryListing(read: () => Promise<readonly ListedSnapshot[]>): Promise<Listing> {
  try {
    return { snapshots: await read(), error: null };
  } catch (cause) {
    if (cause instanceof Error && (cause instanceof UserError || /Failed\d*$/.test(cause.constructor.name)))
      return { snapshots: [], error: cause.message };
    throw cause;
  }
}

async function readDisks({ state, folder, cluster }: ClusterSource, signal: AbortSignal): Promise<readonly ListedSnapshot[]> {
  if (state === null) return [];
  const client = clientOf(chooseCluster(clustersIn(state), cluster ?? undefined, folder));
  try {
    const read = await readClusterObjects(client, signal);
    if (!read.ok) throw new UserError(describeFailure(read.failure));
    return onDisks(read.value.nodes);
  } finally {
    await client.close();
  }
}

export async function listSnapshots(source: ClusterSource, target: BackupTarget | undefined, signal: AbortSignal): Promise<SnapshotList> {
  const [disks, stored] = await Promise.all([
    tryListing(() => readDisks(source, signal)),
    target === undefined
      ? { snapshots: [], error: "backup.target is not set, so snapshots are stored only on the control plane nodes" }
      : tryListing(async () => atTarget(await storedSnapshots(target.s3, target.prefix, signal))),
  ]);
  signal.throwIfAborted();
  return {
    format: 1,
    cluster: source.cluster,
    disks: disks.error,
    target: stored.error,
    snapshots: merged(disks.snapshots, stored.snapshots),
  };
}
