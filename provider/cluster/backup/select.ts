// Selects one snapshot at the backup target.

import { UserError } from "../../base/user-error.js";
import { type Stored, storedSnapshots } from "../../clients/s3/target.js";
import type { BackupTarget } from "./target.js";

/** Selects the newest if `id` is undefined. */
export async function selectSnapshot({ s3, prefix }: BackupTarget, id: string | undefined, signal: AbortSignal): Promise<Stored> {
  const stored = await storedSnapshots(s3, prefix, signal);
  const selected = id === undefined ? stored.at(-1) : stored.find((one) => one.id === id);
  if (selected) return selected;
  const where = `in bucket ${s3.bucket}${prefix ? ` under ${prefix}` : ""}`;
  throw new UserError(
    id === undefined
      ? `No snapshot found ${where}.`
      : `Snapshot "${id}" not found ${where}. Run "honest-paas snapshot list" to see the IDs.`,
  );
}
