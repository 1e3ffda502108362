// How a shard stores usage. Each cluster has one open record, which the meter replaces by compare-and-swap, and one immutable
// ConfigMap for each closed day. They have a namespace of their own, which outlives clusters and shard.

import { isRecord } from "../../../base/json.js";
import { UserError } from "../../../base/user-error.js";
import { type KubeObject, prefix } from "../../../clients/kube/object.js";
import type { HostedUsage } from "../../../fleet/billing/hosted.js";

export const usageNamespace = (shard: string): string => `honest-usage-${shard}`;

/** "open", or the month of a closed day: "2026-12". */
export const usageLabel = `${prefix}usage`;
/** On a closed day that the backup target has. */
export const uploadedLabel = `${prefix}uploaded`;

/** The last reading of one container's CPU counter. Times are in milliseconds since the epoch, by the node's clock. */
export interface Counter {
  readonly started: number;
  readonly read: number;
  readonly cpu_milliseconds: number;
}

/** The counters and the hours that they were added to are one object, so no write can store one without the other. */
export interface OpenRecord {
  readonly uid: string;
  /** The last observation, in milliseconds since the epoch. All time up to here is accounted for. */
  readonly at: number;
  /** The cluster at that observation. */
  readonly state: "charged" | "free" | "absent";
  /** Since when `counters` is complete: a container that started later and has no entry was never counted. */
  readonly since: number;
  /** By "POD_UID/CONTAINER". */
  readonly counters: Readonly<Record<string, Counter>>;
  /** By day: "2026-12-01". */
  readonly days: Readonly<Record<string, HostedUsage>>;
}

export const dayOf = (at: number): string => new Date(at).toISOString().slice(0, 10);

const format = 1;
const dataKey = "usage.json";

const recordObject = (shard: string, name: string, label: string, content: object): KubeObject => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace: usageNamespace(shard), labels: { [usageLabel]: label } },
  data: { [dataKey]: JSON.stringify({ format, ...content }) },
});

export const openObject = (shard: string, record: OpenRecord): KubeObject => recordObject(shard, `open-${record.uid}`, "open", record);

export const closedObject = (day: string, usage: HostedUsage): KubeObject => ({
  ...recordObject(usage.shard, `${day}-${usage.uid}`, day.slice(0, 7), { day, ...usage }),
  immutable: true,
});

export const textOf = (object: KubeObject): string => String((isRecord(object.data) && object.data[dataKey]) || "");

/** The start of the keys of a month's closed days in the backup target. The rest is the ConfigMap's name and ".json". */
export const targetFolder = (keyPrefix: string, shard: string, month: string): string => `${keyPrefix}usage/${shard}/${month}/`;

function parseRecord(text: string, where: string, lists: readonly string[]): unknown {
  let record: unknown;
  try {
    record = JSON.parse(text);
  } catch {
    // reported below, with the fix
  }
  if (isRecord(record) && typeof record.format === "number" && record.format > format) {
    throw new UserError(`Usage record ${where} has format ${record.format}; this version reads format ${format}. Upgrade honest-paas.`);
  }
  const fields = isRecord(record) ? record : {};
  if (fields.format !== format || typeof fields.uid !== "string" || !lists.every((name) => isRecord(fields[name]))) {
    throw new UserError(`Usage record ${where} is damaged. Restore it from a backup, or delete it to go on without its usage.`);
  }
  return record;
}

export const placeOf = ({ metadata }: KubeObject): string => `${metadata.namespace}/${metadata.name}`;

export const parseOpen = (object: KubeObject): OpenRecord =>
  parseRecord(textOf(object), placeOf(object), ["counters", "days"]) as OpenRecord;

export type ClosedDay = HostedUsage & { readonly day: string };

export const parseClosed = (text: string, where: string): ClosedDay => parseRecord(text, where, ["hours"]) as ClosedDay;
