// Adds one observation of a cluster to its open record. Pure. Every doubt is resolved for the tenant: nothing is counted twice or guessed.

import { type Counter, dayOf, type OpenRecord } from "../../cluster/hosted/usage/records.js";
import type { HostedHour, HostedUsage } from "../../fleet/billing/hosted.js";
import { hourMs, timestamp } from "../../fleet/billing/period.js";

export interface Sample extends Counter {
  readonly workingSetBytes: number;
}

export interface Observation extends Omit<HostedUsage, "hours"> {
  /** In whole seconds, as milliseconds since the epoch. */
  readonly at: number;
  readonly replicas: number;
  /** A move is under way, or the API does not answer. */
  readonly free: boolean;
  /** The uids of the members' pods that exist, whether their kubelet answered or not. */
  readonly pods: readonly string[];
  /** By "POD_UID/CONTAINER". */
  readonly samples: Readonly<Record<string, Sample>>;
  /** False if a member that serves has no sample. */
  readonly complete: boolean;
  readonly diskMib: number;
}

const emptyHour: HostedHour = {
  seconds: 0,
  free_seconds: 0,
  gap_seconds: 0,
  member_seconds: 0,
  cpu_milliseconds: 0,
  memory_byte_seconds: 0,
  disk_mib_seconds: 0,
};

/** The CPU time since `last`, and the reading to keep. */
function advance(last: Counter | undefined, sample: Sample, since: number): readonly [number, Counter] {
  const { workingSetBytes: _, ...next } = sample;
  if (last === undefined) return [next.started > since ? next.cpu_milliseconds : 0, next];
  if (next.read <= last.read) return [0, last];
  // A restarted kubelet may report another start time for the same cgroup, so a new start time alone proves no new counter.
  if (next.cpu_milliseconds >= last.cpu_milliseconds) return [next.cpu_milliseconds - last.cpu_milliseconds, next];
  return next.started > last.started ? [next.cpu_milliseconds, next] : [0, last];
}

function readCounters(record: OpenRecord, seen: Observation): { readonly cpu: number; readonly counters: OpenRecord["counters"] } {
  // A counter stays for as long as its pod does, so that CPU time comes back after its kubelet was unreachable.
  const counters = Object.fromEntries(Object.entries(record.counters).filter(([key]) => seen.pods.includes(key.split("/")[0] ?? "")));
  let cpu = 0;
  for (const [key, sample] of Object.entries(seen.samples)) {
    const [used, counter] = advance(counters[key], sample, record.since);
    counters[key] = counter;
    cpu += used;
  }
  return { cpu, counters };
}

function usedIn(seconds: number, cpu: number, kind: "charged" | "gap" | "free", seen: Observation): HostedHour {
  if (kind === "free") return { ...emptyHour, free_seconds: seconds };
  const known = { ...emptyHour, cpu_milliseconds: cpu, member_seconds: seconds * seen.replicas, disk_mib_seconds: seconds * seen.diskMib };
  if (kind === "gap") return { ...known, gap_seconds: seconds };
  const workingSet = Object.values(seen.samples).reduce((sum, sample) => sum + sample.workingSetBytes, 0);
  return { ...known, seconds, memory_byte_seconds: seconds * workingSet };
}

const sum = (a: HostedHour, b: HostedHour): HostedHour =>
  (Object.keys(emptyHour) as (keyof HostedHour)[]).reduce((total, name) => Object.assign(total, { [name]: a[name] + b[name] }), { ...a });

/** The record of a cluster that is seen for the first time. What its counters hold is not charged. */
export function firstRecord(seen: Observation, days: OpenRecord["days"] = {}): OpenRecord {
  const record = { uid: seen.uid, at: seen.at, since: seen.at, state: seen.free ? "free" : "charged", counters: {}, days } as const;
  return { ...record, counters: readCounters(record, seen).counters };
}

/** The record of a cluster that has left the shard. */
export const absentAt = (record: OpenRecord, at: number): OpenRecord => ({
  ...record,
  at: Math.max(at, record.at),
  state: "absent",
  counters: {},
});

/** An interval longer than `maxIntervalMs` is a gap. */
export function accrue(record: OpenRecord, seen: Observation, maxIntervalMs: number): OpenRecord {
  const length = seen.at - record.at;
  if (length <= 0) return record;
  if (record.state === "absent") return firstRecord(seen, record.days);
  const { cpu, counters } = readCounters(record, seen);
  const kind = seen.free || record.state === "free" ? "free" : length > maxIntervalMs || !seen.complete ? "gap" : "charged";
  const cpuUntil = (at: number): number => Math.floor(cpu * ((at - record.at) / length));
  const days = { ...record.days };
  for (let hour = Math.floor(record.at / hourMs) * hourMs; hour < seen.at; hour += hourMs) {
    const from = Math.max(hour, record.at);
    const to = Math.min(hour + hourMs, seen.at);
    const used = usedIn((to - from) / 1000, cpuUntil(to) - cpuUntil(from), kind, seen);
    const hours = days[dayOf(hour)]?.hours ?? {};
    const { shard, uid, cluster, account } = seen;
    days[dayOf(hour)] = {
      shard,
      uid,
      cluster,
      account,
      hours: { ...hours, [timestamp(hour)]: sum(hours[timestamp(hour)] ?? emptyHour, used) },
    };
  }
  return { ...record, at: seen.at, state: seen.free ? "free" : "charged", counters, days };
}
