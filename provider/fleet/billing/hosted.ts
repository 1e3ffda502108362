// The meters of hosted control planes, and the form in which a shard stores their usage.
import type { BilledResource, Meter, UsageRecord } from "./charges.js";
import { quantityOf } from "./decimal.js";

/** One hour of one cluster on one shard. All figures are integers, and cover only the time that is charged unless they say otherwise. */
export interface HostedHour {
  /** Time in which the API answered and no move ran. */
  readonly seconds: number;
  /** Time under a move, or in which the API did not answer. */
  readonly free_seconds: number;
  /** Time that the meter did not observe. It is charged for CPU and disk only. */
  readonly gap_seconds: number;
  /** Replicas × time, gaps included: what dedicated machines would have run. */
  readonly member_seconds: number;
  readonly cpu_milliseconds: number;
  /** Of the working set. */
  readonly memory_byte_seconds: number;
  /** As provisioned. */
  readonly disk_mib_seconds: number;
}

export interface HostedUsage {
  readonly shard: string;
  /** Stays the same when the cluster moves to another shard. */
  readonly uid: string;
  readonly cluster: string;
  /** `control_plane.hosted.account`. */
  readonly account: string;
  /** By the start of the hour: "2026-12-01T08:00:00Z". */
  readonly hours: Readonly<Record<string, HostedHour>>;
}

const service = "Hosted control plane";
const compute = { service, category: ["Compute", "Containers"], cap: "capped" } as const;

export const hostedMeters = {
  base: { ...compute, id: "base_hour", unit: "Hours", description: "Control plane base price" },
  cpu: { ...compute, id: "cpu_core_hour", unit: "Core-Hours", description: "Control plane CPU used" },
  memory: { ...compute, id: "memory_gib_hour", unit: "GiB-Hours", description: "Control plane memory used" },
  disk: {
    service: `${service} storage`,
    category: ["Storage", "Block Storage"],
    id: "disk_gib_hour",
    unit: "GiB-Hours",
    description: "etcd volumes",
  },
  limit: { ...compute, cap: "limit", id: "dedicated_member_hour", unit: "Hours", description: "Cap at the price of dedicated machines" },
} as const satisfies Readonly<Record<string, Meter>>;

/** The custom columns that `hostedRecords` fills. */
export const hostedColumns = ["x_Shard", "x_FreeSeconds", "x_GapSeconds"] as const;

/** `owner` replaces what the shard knows of the resource, such as its account. */
export function* hostedRecords(usage: HostedUsage, owner: Partial<BilledResource> = {}): Generator<UsageRecord> {
  const resource = { id: usage.uid, name: usage.cluster, type: service, account: { id: usage.account, name: usage.account }, ...owner };
  const shard = { x_Shard: usage.shard };
  for (const start of Object.keys(usage.hours).sort()) {
    const used = usage.hours[start] as HostedHour;
    const common = { resource, hour: Date.parse(start), extra: shard };
    // only on the base row, so that a column's sum counts each hour once
    const extra = { ...shard, x_FreeSeconds: used.free_seconds, x_GapSeconds: used.gap_seconds };
    yield { ...common, meter: hostedMeters.base, quantity: quantityOf(used.seconds, 3600), extra };
    yield { ...common, meter: hostedMeters.cpu, quantity: quantityOf(used.cpu_milliseconds, 3_600_000) };
    yield { ...common, meter: hostedMeters.memory, quantity: quantityOf(used.memory_byte_seconds, 3600 * 2 ** 30) };
    yield { ...common, meter: hostedMeters.disk, quantity: quantityOf(used.disk_mib_seconds, 3600 * 2 ** 10) };
    yield { ...common, meter: hostedMeters.limit, quantity: quantityOf(used.member_seconds, 3600) };
  }
}
