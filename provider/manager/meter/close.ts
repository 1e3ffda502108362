// Closes days: an immutable ConfigMap first, then a copy in the backup target. Each step may be repeated after a kill.

import { inParallel } from "../../base/parallel.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { keyOf } from "../../clients/kube/object.js";
import { describeFailure, isConflict, type Outcome } from "../../clients/kube/outcome.js";
import { putText } from "../../clients/s3/s3.js";
import type { UsageTarget } from "../../cluster/hosted/usage/read.js";
import {
  closedObject,
  dayOf,
  type OpenRecord,
  targetFolder,
  textOf,
  uploadedLabel,
  usageLabel,
  usageNamespace,
} from "../../cluster/hosted/usage/records.js";
import { monthOf } from "../../fleet/billing/period.js";

export function orThrow<T>(outcome: Outcome<T>, what: string): T {
  if (!outcome.ok) throw new Error(`cannot ${what}: ${describeFailure(outcome.failure)}`);
  return outcome.value;
}

export const endedDays = (record: OpenRecord): readonly string[] => Object.keys(record.days).filter((day) => day < dayOf(record.at));

/** Returns the record without its ended days. `stored` must be in the cluster: only then can no meter add to those days. */
export async function closeDays(client: KubeClient, stored: OpenRecord, signal: AbortSignal): Promise<OpenRecord> {
  const ended = endedDays(stored);
  const days = Object.entries(stored.days);
  for (const [day, usage] of days.filter(([name]) => ended.includes(name))) {
    const created = await client.create(closedObject(day, usage), { signal });
    if (!created.ok && !isConflict(created.failure)) orThrow(created, `close ${day}`);
  }
  return { ...stored, days: Object.fromEntries(days.filter(([day]) => !ended.includes(day))) };
}

/** So that a backlog cannot delay the next observation. */
const batch = 100;

/**
 * Uploads closed days, and deletes uploaded ones from the cluster after the end of the following month. Returns whether more are left.
 * It goes by labels, so an outage of the target neither loses a day nor lets open records grow.
 */
export async function archiveDays(
  client: KubeClient,
  shard: string,
  target: UsageTarget,
  now: number,
  signal: AbortSignal,
): Promise<boolean> {
  const list = async (labelSelector: string) => {
    const call = { namespace: usageNamespace(shard), labelSelector, metadataOnly: true, signal };
    return orThrow(await client.list("v1", "ConfigMap", call), "list closed days").map(keyOf);
  };
  const waiting = await list(`${usageLabel},${usageLabel}!=open,!${uploadedLabel}`);
  await inParallel(waiting.slice(0, batch), 8, async (key) => {
    const day = orThrow(await client.get(key, { signal }), `read ${key.name}`);
    if (day === undefined) return;
    await putText(target.s3, `${targetFolder(target.prefix, shard, key.name.slice(0, 7))}${key.name}.json`, textOf(day), signal);
    orThrow(await client.patch(key, { metadata: { labels: { [uploadedLabel]: "true" } } }, { signal }), `label ${key.name}`);
  });
  const kept = [monthOf(now).start - 1, now].map((at) => dayOf(at).slice(0, 7));
  const old = await list(`${uploadedLabel},${usageLabel} notin (open,${kept.join(",")})`);
  await inParallel(old.slice(0, batch), 8, async (key) => orThrow(await client.delete(key, { signal }), `delete ${key.name}`));
  return Math.max(waiting.length, old.length) > batch;
}
