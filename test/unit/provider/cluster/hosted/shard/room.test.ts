import { expect, it } from "vitest";
import {
  type Amounts,
  amountsOf,
  memberAmounts,
  type NodeRoom,
  rankShards,
  roomOf,
  type ShardRoom,
} from "../../../../../../provider/cluster/hosted/shard/room.js";
import type { ShardSettings } from "../../../../../../provider/cluster/hosted/shard/settings.js";

const members = (count: number): Amounts => amountsOf((name) => count * memberAmounts("small")[name]);
const node = (free: Partial<Amounts> = {}, running = 0, zone = "a"): NodeRoom => ({
  zone,
  free: { ...members(300), ...free },
  members: members(running),
});
const shard = (over: Partial<ShardRoom> = {}, settings: Partial<ShardSettings> = {}): ShardRoom => ({
  settings: { name: "one", state: "open", capacity: 500, versions: [], kit_version: "1.0.0", ...settings } as ShardSettings,
  clusters: 0,
  nodes: [node(), node(), node()],
  unscheduled: members(0),
  freePorts: 2768,
  ...over,
});
const request = { size: "small", replicas: 3, zones: [], version: "1.36.3", kitVersion: "1.0.0" } as const;

it.each<[string, Partial<ShardRoom>, number, string]>([
  ["two of three nodes", {}, 200, "memory"],
  ["slots", { clusters: 490 }, 10, "slots"],
  ["a capacity that was lowered", { clusters: 501 }, 0, "slots"],
  ["node ports", { freePorts: 9 }, 4, "ports"],
  ["volume attachments", { nodes: [node({ volumes: 25 }), node({ volumes: 25 }), node({ volumes: 25 })] }, 16, "volumes"],
  ["the members of the lost node", { nodes: [node({ memory: 0 }, 90), node()] }, 0, "memory"],
  ["the loss of the largest node", { nodes: [node({ cpu: 0.9 }), node()] }, 3, "cpu"],
  ["members that have no node yet", { unscheduled: members(30) }, 190, "memory"],
  ["a single node", { nodes: [node()] }, 0, "nodes"],
])("limits room by %s", (_, over, clusters, limit) => {
  expect(roomOf(shard(over), request)).toEqual({ clusters, limit });
});

it("ranks by room, and says why a shard is out", () => {
  const zoned = { nodes: [node({}, 0, "b"), node({}, 0, "b")] };
  const shards = [
    shard(zoned, { name: "closed", state: "closed" }),
    shard(zoned, { name: "newer", kit_version: "1.1.0" }),
    shard(zoned, { name: "older", versions: ["1.35"] }),
    shard({}, { name: "elsewhere" }),
    shard({ ...zoned, clusters: 499 }, { name: "tight" }),
    shard(zoned, { name: "roomy" }),
  ];
  expect(rankShards(shards, { ...request, zones: ["b"] }).map(({ shard, refusal }) => `${shard}: ${refusal}`)).toEqual([
    "roomy: null",
    "tight: null",
    "closed: it is closed",
    "newer: it needs honest-paas 1.1.0 or later",
    "older: it offers only Kubernetes 1.35",
    "elsewhere: it has no usable node in zone b",
  ]);
});
