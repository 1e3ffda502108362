import fc from "fast-check";
import { expect, it } from "vitest";
import type { OpenRecord } from "../../../../../provider/cluster/hosted/usage/records.js";
import { absentAt, accrue, firstRecord, type Observation, type Sample } from "../../../../../provider/manager/meter/accrue.js";

const start = Date.parse("2026-11-30T23:58:00Z");
const seen = (at: number, sample?: Sample): Observation => ({
  shard: "one",
  uid: "u",
  cluster: "shop",
  account: "acme",
  replicas: 3,
  free: false,
  pods: ["pod"],
  diskMib: 1,
  at,
  samples: sample ? { "pod/etcd": sample } : {},
  complete: sample !== undefined,
});
const sample = (started: number, read: number, cpu_milliseconds: number): Sample => ({
  started,
  read,
  cpu_milliseconds,
  workingSetBytes: 1,
});
const hours = ({ days }: OpenRecord) => Object.values(days).flatMap((day) => Object.values(day.hours));
const cpuOf = (record: OpenRecord): number => hours(record).reduce((sum, hour) => sum + hour.cpu_milliseconds, 0);

it("never counts more CPU time than was used, nor more than an hour in an hour, whatever the kubelet repeats, forgets or misdates", () => {
  const event = fc.constantFrom("read", "restart", "stale", "missing", "misdated");
  const history = fc.array(fc.tuple(event, fc.constantFrom(1, 30, 30, 5000), fc.nat(9000)), { maxLength: 30 });
  fc.assert(
    fc.property(history, (events) => {
      let now = start;
      let used = 0;
      let truth = sample(start - 1000, start, 500);
      const earlier = [truth];
      let record = firstRecord(seen(now, truth));
      for (const [what, seconds, cpu] of events) {
        now += seconds * 1000;
        used += cpu;
        truth =
          what === "restart" ? sample(now, now, cpu) : sample(what === "misdated" ? now : truth.started, now, truth.cpu_milliseconds + cpu);
        record = accrue(
          record,
          seen(now, what === "missing" ? undefined : what === "stale" ? earlier[cpu % earlier.length] : truth),
          90_000,
        );
        earlier.push(truth);
      }
      const times = hours(record).map((hour) => hour.seconds + hour.gap_seconds);
      expect(cpuOf(record)).toBeLessThanOrEqual(used);
      expect(times.reduce((a, b) => a + b, 0)).toBe((now - start) / 1000);
      expect(Math.max(...times)).toBeLessThanOrEqual(3600);
    }),
    { numRuns: 300 },
  );
});

it("counts a container from zero only if it started after the record did", () => {
  const first = firstRecord(seen(start));
  const cpu = (started: number): number => cpuOf(accrue(first, seen(start + 30_000, sample(started, start + 30_000, 700)), 90_000));
  expect([cpu(start - 1000), cpu(start + 1000)]).toEqual([0, 700]);
});

it("adds nothing for a clock that goes back, or for the time that a cluster was in another shard", () => {
  const first = firstRecord(seen(start, sample(0, start, 1)));
  expect(accrue(first, seen(start - 1000, sample(0, start + 1, 9)), 90_000)).toBe(first);
  expect(accrue(absentAt(first, start + 1000), seen(start + 60_000, sample(start + 2000, start + 60_000, 9)), 90_000).days).toEqual({});
});
