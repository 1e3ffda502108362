// A control plane of three goes from its machines to a shard, to another shard and back, under a writer and a watcher.
// move-managed.long.test.ts does the same with one member. HONEST_KEEP names a folder that keeps the shards and cluster for the next run.
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Management, managementCluster, weighWorkers } from "../support/hosted/management.js";
import { accessOf, expectMembers, type Home, runMove, underLoad } from "../support/hosted/move.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

/**
 * Three control planes and three booting machines saturate two cores, so that answers take over a second before any member changes.
 * A loss of quorum would still show, because it lasts until a member has started.
 */
const longestGapMs = availableParallelism() < 4 ? 5_000 : 2_000;
const keep = process.env.HONEST_KEEP;
let management: Management;
const shards: Record<string, TestShard> = {};

beforeAll(async () => {
  management = await managementCluster();
  await weighWorkers(management, 3);
  await Promise.all(
    ["move-east", "move-west"].map(async (name) => (shards[name] = await shardIn(management, name, {}, keep && join(keep, name)))),
  );
});

afterAll(async () => {
  if (keep) return;
  for (const shard of Object.values(shards)) await shard.close();
  await management.close();
});

describe("with three members", () => {
  const replicas = 3;
  const cluster = workloadCluster(`e2e-move${replicas}`, keep && join(keep, String(replicas)));
  const home = (name: string): Home => shards[name] ?? null;

  afterAll(() => (keep ? undefined : cluster.destroy()));

  it("is created on machines", async () => {
    await cluster.change(merged(baseProps, { controlPlane: { replicas }, vpcConfig: { cidr: `10.91.${replicas}.0/24` } }));
  });

  for (const [from = "", to = ""] of [
    ["cp", "move-east"],
    ["move-east", "move-west"],
    ["move-west", "cp"],
  ])
    it(`moves from ${from} to ${to} without a gap above ${longestGapMs} ms`, async () => {
      const written = await underLoad(accessOf(cluster), () => runMove(cluster, home(from), home(to)), 1_000);
      await expectMembers(
        cluster,
        [..."abc".slice(0, replicas)].map((letter) => `${cluster.name}-${to}-${letter}`),
      );
      // The pods of a deleted node are listed for another minute.
      const logs = async () => (await cluster.project.kubectl(["-n", "kube-system", "logs", "deployment/coredns", "--tail=1"])).code;
      await expect.poll(logs, { timeout: 120_000, interval: 2_000 }).toBe(0);
      expect(written.longestGapMs).toBeLessThanOrEqual(longestGapMs);
    }, 1_200_000);
});
