import { expect, it } from "vitest";
import type { KubeClient } from "../../../../provider/clients/kube/client.js";
import { managerReport } from "../../../../provider/clients/kube/manager.js";
import type { KubeObject } from "../../../../provider/clients/kube/object.js";
import { failed, ok } from "../../../../provider/clients/kube/outcome.js";
import { runElection } from "../../../../provider/manager/election.js";
import { testClock } from "../../../support/harness/clock.js";

interface World {
  lease: KubeObject | undefined;
  reachable: boolean;
}

const heldBy = (holderIdentity: string, version: number): KubeObject => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name: "m", resourceVersion: String(version) },
  // By its own time it expired long ago, which a candidate must not trust.
  spec: { holderIdentity, renewTime: "1960-01-01T00:00:00.000000Z" },
});

/** Runs one candidate for two minutes. `step` changes the world before each of its reads. Returns its terms in seconds. */
async function terms(world: World, step: (second: number) => void = () => undefined): Promise<readonly (readonly number[])[]> {
  const clock = testClock(0);
  const stop = new AbortController();
  const found = [] as number[][];
  const write = async (lease: KubeObject) => {
    world.lease = { ...lease, metadata: { ...lease.metadata, resourceVersion: `own-${clock.now()}` } };
    return ok(lease);
  };
  const get = async () => {
    step(clock.now() / 1000);
    if (clock.now() >= 120_000) stop.abort();
    return world.reachable ? ok(world.lease) : failed({ kind: "unreachable", message: "down" });
  };
  const client = { get, create: write, replace: write, now: clock.now } as unknown as KubeClient;
  const lead = (signal: AbortSignal) => {
    const from = clock.now() / 1000;
    return new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve(void found.push([from, clock.now() / 1000]))));
  };
  const health = () => ({ rssBytes: 1, problems: {} });
  await runElection({ client, clock, log: () => undefined, name: "m", identity: "me_1", health, lead }, stop.signal);
  return found;
}

it("leads at once without a holder, and releases the Lease when it stops", async () => {
  const world: World = { lease: undefined, reachable: true };
  const leaders = new Set<string | null>();
  expect(await terms(world, (second) => leaders.add(managerReport(world.lease, second * 1000).leader))).toEqual([[0, 120]]);
  expect([[...leaders], world.lease?.spec]).toEqual([[null, "me"], {}]);
});

it("takes over 30 seconds after the last renewal that it saw", async () => {
  const world: World = { lease: undefined, reachable: true };
  const renew = (second: number) => void (second <= 45 && Object.assign(world, { lease: heldBy("other", second) }));
  expect(await terms(world, renew)).toEqual([[75, 120]]);
});

it("stops leading before another may take over, and leads again when the API is back", async () => {
  const world: World = { lease: undefined, reachable: true };
  const outage = (second: number) => Object.assign(world, { reachable: second <= 9 || second >= 60 });
  expect(await terms(world, outage)).toEqual([
    [0, 24],
    [60, 120],
  ]);
});

it("stops leading when another replica holds the Lease", async () => {
  const world: World = { lease: undefined, reachable: true };
  const taken = (second: number) => void (second >= 9 && Object.assign(world, { lease: heldBy("other", second) }));
  expect(await terms(world, taken)).toEqual([[0, 9]]);
});
