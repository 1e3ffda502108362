// One shard's meter. It needs no leader election. Every record in memory descends from one stored version and from observations made
// after that version was read, and is written only over that version. So a restart or a second meter loses a write at worst.

import { messageOf } from "../../base/error-message.js";
import { inParallel } from "../../base/parallel.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { type KubeObject, keyOf } from "../../clients/kube/object.js";
import { isConflict, isNotFound } from "../../clients/kube/outcome.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import type { UsageTarget } from "../../cluster/hosted/usage/read.js";
import { type OpenRecord, openObject, parseOpen, usageLabel, usageNamespace } from "../../cluster/hosted/usage/records.js";
import { absentAt, accrue, firstRecord, type Observation } from "./accrue.js";
import { archiveDays, closeDays, endedDays, orThrow } from "./close.js";
import type { ReadKubelet } from "./kubelet.js";
import { observeShard } from "./observe.js";

export interface MeterOptions {
  readonly shard: string;
  readonly client: KubeClient;
  readonly readKubelet: ReadKubelet;
  /** Read for each round, because credentials change without a restart. */
  readonly target: () => UsageTarget | undefined;
  /** The time between two rounds. Records are written every tenth round, and three missed rounds are a gap. */
  readonly intervalMs: number;
  readonly now: () => number;
}

interface Entry {
  record: OpenRecord;
  /** Of the stored record that this one descends from; undefined if there is none. */
  version: string | undefined;
  /** When that version was read or written. A meter that lost a write waits a full period, so that the other keeps winning. */
  syncedAt: number;
}

export class Meter {
  private readonly entries = new Map<string, Entry>();
  private archiveAt = 0;

  constructor(private readonly options: MeterOptions) {}

  /** Observes all clusters, and writes the records that are due, or with `flush` all. Returns the problems. */
  async round(signal: AbortSignal, flush = false): Promise<readonly string[]> {
    const problems: string[] = [];
    const note = (cause: unknown): void => void problems.push(messageOf(cause));
    try {
      await this.load(signal, note);
      const at = Math.floor(this.options.now() / 1000) * 1000;
      const { clusters, unread } = await observeShard(this.options, at, signal);
      // kubelets that a shutdown cut off are no gap
      signal.throwIfAborted();
      problems.push(...unread);
      this.add(clusters, at);
    } catch (cause) {
      note(cause);
    }
    const due = [...this.entries.values()].filter((entry) => flush || this.isDue(entry));
    await inParallel(due, 8, (entry) => this.store(entry, signal).catch(note));
    if (!flush) await this.archive(signal).catch(note);
    return problems;
  }

  /** Takes over what another meter has written, such as the last records of the pod that this one replaces. */
  private async load(signal: AbortSignal, note: (cause: unknown) => void): Promise<void> {
    const { client, shard, now } = this.options;
    const call = { namespace: usageNamespace(shard), labelSelector: `${usageLabel}=open`, signal };
    const list = async (metadataOnly: boolean) =>
      orThrow(await client.list("v1", "ConfigMap", { ...call, metadataOnly }), "read the usage records");
    const versions = new Set((await list(true)).map(({ metadata }) => metadata.resourceVersion));
    for (const [uid, { version }] of this.entries) if (!versions.delete(version)) this.entries.delete(uid);
    for (const object of versions.size > 0 ? await list(false) : []) {
      try {
        const record = parseOpen(object);
        if (!this.entries.has(record.uid))
          this.entries.set(record.uid, { record, version: object.metadata.resourceVersion, syncedAt: now() });
      } catch (cause) {
        // It stays as it is, because creating its replacement conflicts.
        note(cause);
      }
    }
  }

  private add(clusters: ReadonlyMap<string, Observation>, at: number): void {
    for (const [uid, entry] of this.entries) {
      const seen = clusters.get(uid);
      if (!seen && entry.record.state !== "absent") entry.syncedAt = Number.NEGATIVE_INFINITY;
      entry.record = seen ? accrue(entry.record, seen, 3 * this.options.intervalMs) : absentAt(entry.record, at);
    }
    for (const [uid, seen] of clusters) {
      if (!this.entries.has(uid))
        this.entries.set(uid, { record: firstRecord(seen), version: undefined, syncedAt: Number.NEGATIVE_INFINITY });
    }
  }

  private isDue({ record, syncedAt }: Entry): boolean {
    return endedDays(record).length > 0 || this.options.now() - syncedAt >= 10 * this.options.intervalMs;
  }

  private async store(entry: Entry, signal: AbortSignal): Promise<void> {
    const { client, shard } = this.options;
    if (!(await this.write(entry, signal))) return;
    if (endedDays(entry.record).length > 0) {
      entry.record = await closeDays(client, entry.record, signal);
      this.archiveAt = 0;
      if (!(await this.write(entry, signal))) return;
    }
    if (entry.record.state === "absent" && Object.keys(entry.record.days).length === 0) {
      orThrow(await client.delete(keyOf(openObject(shard, entry.record)), { signal }), "delete an empty usage record");
      this.entries.delete(entry.record.uid);
    }
  }

  /** False if the stored record is another than expected: another meter wrote it, or this one did and missed the answer. */
  private async write(entry: Entry, signal: AbortSignal): Promise<boolean> {
    const { client, shard, now } = this.options;
    const wanted = openObject(shard, entry.record);
    const over = (resourceVersion: string): KubeObject => ({ ...wanted, metadata: { ...wanted.metadata, resourceVersion } });
    const written = await (entry.version === undefined
      ? client.create(wanted, { signal })
      : client.replace(over(entry.version), { signal }));
    if (!written.ok && (isConflict(written.failure) || (entry.version !== undefined && isNotFound(written.failure)))) {
      this.entries.delete(entry.record.uid);
      return false;
    }
    entry.version = orThrow(written, `write the usage record ${wanted.metadata.name}`).metadata.resourceVersion;
    entry.syncedAt = now();
    return true;
  }

  private async archive(signal: AbortSignal): Promise<void> {
    const { client, shard, now, intervalMs } = this.options;
    const target = this.options.target();
    if (target === undefined || now() < this.archiveAt) return;
    // A target that hangs must not cause a gap.
    const more = await withTimeLimit(Math.max(intervalMs, 10_000), signal, (limited) => archiveDays(client, shard, target, now(), limited));
    if (!more) this.archiveAt = now() + 120 * intervalMs;
  }
}
