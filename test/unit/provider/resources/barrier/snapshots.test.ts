import { afterEach, describe, expect, it, vi } from "vitest";
import type { NodeFacts, SnapshotsFacts } from "../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { snapshotWarnings } from "../../../../../provider/resources/barrier/snapshots.js";
import { nodeFacts } from "../../../../support/fixtures/facts.js";

const hour = 3_600_000;
const now = Date.parse("2026-06-02T12:00:00Z");
const last = (hoursAgo: number): SnapshotsFacts["last"] => ({ name: "n", at: now - hoursAgo * hour, size: 1, revision: 2, keys: 3 });
const node = (over: Partial<SnapshotsFacts> = {}): NodeFacts =>
  nodeFacts({
    snapshots: {
      scheduleSeconds: 6 * 3600,
      target: false,
      since: now - 100 * hour,
      last: last(1),
      held: [],
      uploaded: null,
      drill: null,
      failed: {},
      problem: null,
      asked: null,
      ...over,
    },
  });
const words = (nodes: Readonly<Record<string, NodeFacts>>): string => snapshotWarnings("demo", nodes, now)[0]?.detail ?? "";

describe("the warning about snapshots", () => {
  it("is none while they are taken and go where they should, nor for nodes that say nothing", () => {
    const sent = { target: true, uploaded: { id: "x", taken: now - hour } };
    expect(snapshotWarnings("demo", { a: node(), b: node(sent), w: nodeFacts() }, now)).toEqual([]);
  });

  it.each<[string, Partial<SnapshotsFacts>, string]>([
    [
      "older than two intervals",
      { last: last(12.1) },
      "a: its latest verified snapshot is from 2026-06-01T23:54:00Z, but one is due every 6h.",
    ],
    ["two intervals old", { last: last(12) }, ""],
    ["never taken", { last: null }, "a: it has no verified snapshot, but one is due every 6h."],
    ["not yet due", { last: null, since: now - hour }, ""],
    ["an agent that does not say since when", { last: null, since: null }, ""],
    ["off, however old", { scheduleSeconds: 0, last: last(900) }, ""],
    ["off, but a drill fails", { scheduleSeconds: 0, problem: "drill: no room" }, "a: drill: no room."],
    ["each minute, four minutes old", { scheduleSeconds: 60, last: last(4 / 60) }, ""],
    ["each minute, six minutes old", { scheduleSeconds: 60, last: last(0.1) }, "one is due every 1m."],
    ["an upload fails", { target: true, failed: { upload: "403" }, problem: "upload: 403" }, "a: upload: 403."],
    [
      "a copy that is old",
      { target: true, uploaded: { id: "x", taken: now - 13 * hour } },
      "the latest uploaded snapshot is from 2026-06-01T23:00:00Z",
    ],
    [
      "stamped later than now",
      { last: last(-1) },
      "a: its latest verified snapshot is dated 2026-06-02T13:00:00Z, but the time on this host is 2026-06-02T12:00:00Z, so its age is unknown. Correct the clock",
    ],
    ["of a clock that is ahead by little", { last: last(-0.05) }, ""],
    [
      "a copy that is stamped later than now",
      { target: true, uploaded: { id: "x", taken: now + hour } },
      "the latest uploaded snapshot is dated 2026-06-02T13:00:00Z",
    ],
    ["a target without a copy", { target: true }, "no snapshot has been uploaded to the backup target yet."],
    ["a new target", { target: true, since: now - hour }, ""],
  ])("%s", (_, over, wanted) => {
    if (wanted === "") expect(words({ a: node(over) })).toBe("");
    else expect(words({ a: node(over) })).toContain(wanted);
  });

  it("counts the newest copy, whichever node uploaded it", () => {
    const old = node({ target: true, uploaded: { id: "x", taken: now - 99 * hour } });
    expect(words({ a: old, b: node({ target: true, uploaded: { id: "y", taken: now - hour } }) })).toBe("");
    // but not one of a clock that was ahead
    expect(words({ a: old, b: node({ target: true, uploaded: { id: "y", taken: now + hour } }) })).toContain(
      "is from 2026-05-29T09:00:00Z",
    );
  });

  it("is one for the whole cluster, in the order of names, and says where help is", () => {
    const [first, ...others] = snapshotWarnings("demo", { b: node({ problem: "y." }), a: node({ problem: "x" }) }, now);
    expect(others).toEqual([]);
    expect(first?.summary).toBe("Snapshots of cluster demo need attention");
    expect(first?.detail).toMatch(
      /^a: x\. b: y\. The latest verified snapshot .* Changes since the last snapshot .*docs\/guides\/backup\.md/,
    );
  });
});

describe("the last good snapshot at plan", () => {
  afterEach(() => void vi.unstubAllEnvs());

  it("is named beside a failure: that is how far back a restore would go", () => {
    expect(words({ a: node({ last: last(7), problem: "take: no room" }) })).toContain("The latest verified snapshot is 7h old: n on a");
  });

  it.each<[string, Record<string, NodeFacts>, string]>([
    ["the youngest", { a: node(), b: node({ last: last(0.5) }) }, "The latest verified snapshot is 30m old: n on b, 3 keys at revision 2."],
    ["seconds", { a: node({ last: last(0.01) }) }, "is 36s old"],
    ["a clock that is ahead by little", { a: node({ last: last(-0.01) }) }, "is 0s old"],
    ["not one of a wrong clock", { a: node({ last: last(-1) }), b: node({ last: last(3) }) }, "is 3h old: n on b"],
    [
      "none",
      { a: node({ last: null, scheduleSeconds: 0 }), w: nodeFacts() },
      "No control plane node reports a verified snapshot of known age.",
    ],
  ])("is named on request: %s", (_, nodes, wanted) => {
    vi.stubEnv("HONEST_PAAS_SHOW_SNAPSHOTS", "1");
    expect(words(nodes)).toContain(wanted);
  });
});
