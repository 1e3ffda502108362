// Reads one month of a shard's usage, from the management cluster and from the backup target.

import { inParallel } from "../../../base/parallel.js";
import { UserError } from "../../../base/user-error.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { describeFailure } from "../../../clients/kube/outcome.js";
import { getText, listKeys, type S3Place } from "../../../clients/s3/s3.js";
import type { HostedUsage } from "../../../fleet/billing/hosted.js";
import type { Period } from "../../../fleet/billing/period.js";
import { type ClosedDay, dayOf, parseClosed, parseOpen, placeOf, targetFolder, textOf, usageLabel, usageNamespace } from "./records.js";

export interface UsageTarget {
  readonly s3: S3Place;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
}

export interface UsageSource {
  readonly shard: string;
  /** The management cluster. Without it only the closed days in `target` are read. */
  readonly client?: KubeClient | undefined;
  /** Needed for the days that the meter has deleted from the cluster: those before the previous month. */
  readonly target?: UsageTarget | undefined;
  readonly signal?: AbortSignal | undefined;
}

const nameOf = ({ day, uid }: ClosedDay): string => `${day}-${uid}`;

async function daysInCluster(client: KubeClient, { shard, signal }: UsageSource, month: string): Promise<readonly ClosedDay[]> {
  const list = async (label: string): Promise<readonly KubeObject[]> => {
    const call = { namespace: usageNamespace(shard), labelSelector: `${usageLabel}=${label}`, signal, timeoutMs: 120_000 };
    const found = await client.list("v1", "ConfigMap", call);
    if (!found.ok) throw new UserError(`Cannot read the usage of shard "${shard}": ${describeFailure(found.failure)}.`);
    return found.value;
  };
  // The meter creates a closed day before it drops it from the open record, so this order misses none.
  const open = (await list("open")).flatMap((object) => Object.entries(parseOpen(object).days).map(([day, usage]) => ({ ...usage, day })));
  const closed = (await list(month)).map((object) => parseClosed(textOf(object), placeOf(object)));
  return [...open.filter(({ day }) => day.startsWith(month)), ...closed];
}

/** One entry for each cluster and day, by cluster name and day. The current hour is incomplete, and up to five minutes behind. */
export async function readUsage(source: UsageSource, period: Period): Promise<readonly HostedUsage[]> {
  const { client, target, shard, signal = new AbortController().signal } = source;
  const month = dayOf(period.start).slice(0, 7);
  const days = new Map((client ? await daysInCluster(client, source, month) : []).map((day) => [nameOf(day), day]));
  if (target) {
    const folder = targetFolder(target.prefix, shard, month);
    const keys = (await listKeys(target.s3, folder, signal)).filter((key) => key.endsWith(".json"));
    const missing = keys.filter((key) => !days.has(key.slice(folder.length, -".json".length)));
    const fetched = await inParallel(missing, 16, async (key) => parseClosed(await getText(target.s3, key, signal), key));
    for (const day of fetched) days.set(nameOf(day), day);
  }
  const order = (day: ClosedDay): string => `${day.cluster} ${nameOf(day)}`;
  return [...days.values()].sort((a, b) => (order(a) < order(b) ? -1 : 1));
}
