// Finds problems with a cluster's etcd snapshots and returns one message for each. Pure; the time is a parameter.
import { formatDuration } from "../../../../constructs/spec/duration.js";
import type { NodeFacts, SnapshotsFacts } from "./facts.js";

/** How many scheduled snapshots may be missed before a problem is reported. */
const missed = 2;
/** Lower bound for short schedules: the agent checks only every 15 seconds, so two missed minutes prove nothing. */
const shortestDelayMs = 5 * 60_000;
/** Tolerated clock skew. A timestamp further in the future has an unknown age and must not count as recent. */
const aheadMs = 5 * 60_000;

/** Failures that an agent reports are passed on in the agent's wording. */
export function snapshotConcerns(nodes: Readonly<Record<string, Pick<NodeFacts, "snapshots">>>, now: number): readonly string[] {
  const reports = Object.entries(nodes)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, { snapshots }]) => (snapshots ? [{ name, snapshots }] : []));
  const own = reports.flatMap(({ name, snapshots }) => concern(snapshots, now).map((message) => `${name}: ${message}`));
  const all = reports.map(({ snapshots }) => snapshots);
  return [...own, ...uploadConcern(all, now)].map((line) => line.replace(/\.$/, ""));
}

/** Describes the newest verified snapshot on any etcd disk, which shows how much a restore from it would lose. */
export function lastGoodSnapshot(nodes: Readonly<Record<string, Pick<NodeFacts, "snapshots">>>, now: number): string {
  const [newest] = Object.entries(nodes)
    .flatMap(([node, { snapshots }]) => (snapshots?.last && !isAhead(snapshots.last.at, now) ? [{ node, ...snapshots.last }] : []))
    .sort((a, b) => b.at - a.at || (a.node < b.node ? -1 : 1));
  if (newest === undefined) return "No control plane node reports a verified snapshot of known age";
  const { at, name, node, keys, revision } = newest;
  const seconds = Math.max(0, (now - at) / 1000);
  const unit = [3600, 60].find((size) => seconds >= 2 * size) ?? 1;
  const age = formatDuration(Math.floor(seconds / unit) * unit);
  return `The latest verified snapshot is ${age} old: ${name} on ${node}, ${keys} keys at revision ${revision}`;
}

const delayMs = ({ scheduleSeconds }: SnapshotsFacts): number => Math.max(missed * scheduleSeconds * 1000, shortestDelayMs);
const describeSchedule = ({ scheduleSeconds }: SnapshotsFacts): string => `one is due every ${formatDuration(scheduleSeconds)}`;

function concern(report: SnapshotsFacts, now: number): readonly string[] {
  const { last, since, problem, scheduleSeconds } = report;
  const reported = problem === null ? [] : [problem];
  if (scheduleSeconds === 0) return reported;
  if (last !== null && isAhead(last.at, now)) return [`its latest verified snapshot is ${describeFutureDate(last.at, now)}`, ...reported];
  if (last !== null)
    return now - last.at > delayMs(report)
      ? [`its latest verified snapshot is from ${stamp(last.at)}, but ${describeSchedule(report)}`, ...reported]
      : reported;
  return since !== null && now - since > delayMs(report)
    ? [`it has no verified snapshot, but ${describeSchedule(report)}`, ...reported]
    : reported;
}

/** One member uploads for all, so the newest upload counts. A failed upload is already in the problem that the member reports. */
function uploadConcern(reports: readonly SnapshotsFacts[], now: number): readonly string[] {
  const uploaders = reports.filter(({ target, scheduleSeconds, last }) => target && scheduleSeconds > 0 && last !== null);
  const [first] = uploaders;
  if (first === undefined || uploaders.some(({ failed }) => failed.upload !== undefined)) return [];
  const sent = uploaders.flatMap(({ uploaded }) => uploaded?.taken ?? []);
  const newest = Math.max(0, ...sent.filter((taken) => !isAhead(taken, now)));
  if (newest > 0)
    return now - newest > delayMs(first) ? [`the latest uploaded snapshot is from ${stamp(newest)}, but ${describeSchedule(first)}`] : [];
  if (sent.length > 0) return [`the latest uploaded snapshot is ${describeFutureDate(Math.max(...sent), now)}`];
  const began = Math.min(...uploaders.map(({ since }) => since ?? now));
  return now - began > delayMs(first) ? ["no snapshot has been uploaded to the backup target yet"] : [];
}

export const isAhead = (at: number, now: number): boolean => at > now + aheadMs;
const describeFutureDate = (at: number, now: number): string =>
  `dated ${stamp(at)}, but the time on this host is ${stamp(now)}, so its age is unknown. Correct the clock of the node or of this host`;
const stamp = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19)}Z`;
