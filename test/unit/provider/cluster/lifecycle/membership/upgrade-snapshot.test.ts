import { expect, it } from "vitest";
import { isFirstUpgradeStep, snapshotCandidates } from "../../../../../../provider/cluster/lifecycle/membership/upgrade-snapshot.js";
import type { SnapshotsFacts } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { type NodeInput, nodeInput } from "../../../../../../provider/resources/node/schema.js";
import { type FactsChange, healthy } from "../../../../../support/fixtures/facts.js";
import { partial } from "../../../../../support/fixtures/values.js";

const access = { endpoint: "https://x", ca_bundle: "", client_ca_cert: "", client_ca_key: "" };
const node = (over: object = {}): NodeInput =>
  nodeInput(
    partial({
      cluster: "demo",
      name: "a",
      role: "control-plane",
      pool: "cp",
      vm_id: "i-a",
      release: "r1",
      members: ["a", "b", "c"],
      access,
      ...over,
    }),
  );

it.each<[string, object, string | null, FactsChange, boolean]>([
  ["the first one", {}, "1.37.2", {}, true],
  ["another has moved", {}, "1.37.2", { nodes: { b: { version: "1.37.2" } } }, false],
  ["another has moved that is no member any more", { members: ["a"] }, "1.37.2", { nodes: { b: { version: "1.37.2" } } }, false],
  ["back, while one has moved", {}, "1.36.3", { nodes: { a: { version: "1.37.2" } } }, false],
  ["the same version", {}, "1.36.3", {}, false],
  ["a plan that did not know", {}, null, {}, false],
  ["a dead one whose Node is gone", {}, "1.37.2", { nodes: { a: null }, etcd: { a: "dead" } }, true],
  [
    "a machine that never said its version, where no other did",
    { members: ["a"] },
    "1.37.2",
    { nodes: { a: null, b: null, c: null } },
    false,
  ],
  ["a worker", { role: "worker" }, "1.37.2", {}, false],
])("%s", (_, over, version, change, wanted) => {
  expect(isFirstUpgradeStep(node(over), version, healthy(change))).toBe(wanted);
});

it("prefers the other nodes, and only those that are healthy and support snapshots", () => {
  const snapshots = {} as SnapshotsFacts;
  const all = { a: { snapshots }, b: { snapshots }, c: { snapshots } };
  expect(snapshotCandidates(node(), healthy({ nodes: all }))).toEqual(["b", "c", "a"]);
  expect(snapshotCandidates(node(), healthy({ nodes: { ...all, b: { snapshots, agentFresh: false } }, etcd: { c: "dead" } }))).toEqual([
    "a",
  ]);
  expect(snapshotCandidates(node(), healthy())).toEqual([]);
});
