import { expect, it } from "vitest";
import type { Member } from "../../../../../../provider/cluster/lifecycle/membership/member.js";
import { checkWorker, type WorkerCheckInput } from "../../../../../../provider/cluster/lifecycle/membership/worker-checks.js";
import type { Facts, NodeFacts } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";

const node = { nodeName: "w" } as Member;
const alive: NodeFacts = {
  pool: "w",
  ready: true,
  release: "r",
  version: "1.36.3",
  machineId: "i-1",
  agentFresh: true,
  gen: "g",
  unschedulable: false,
};
const facts: Facts = {
  reachable: true,
  born: true,
  complete: true,
  tornDown: false,
  windowOpen: true,
  lease: null,
  etcd: {},
  nodes: { w: alive },
};
const outage: Facts = { ...facts, reachable: false, complete: false, nodes: {}, unreachable: "refused" };

it.each<[string, Partial<WorkerCheckInput>, object]>([
  ["a live node is drained", {}, { verdict: "pass", drain: true }],
  [
    "a dead one has nothing to drain",
    { facts: { ...facts, nodes: { w: { ...alive, ready: false, agentFresh: false } } } },
    { verdict: "pass", drain: false },
  ],
  [
    "one that is not Ready but whose agent reports is drained",
    { facts: { ...facts, nodes: { w: { ...alive, ready: false } } } },
    { verdict: "pass", drain: true },
  ],
  ["one that is not there passes", { facts: { ...facts, nodes: {} } }, { verdict: "pass", drain: false }],
  ["a replacement of the same name is left alone", { gen: "older" }, { verdict: "skip" }],
  [
    "a Node without a membership ID is ours",
    { facts: { ...facts, nodes: { w: { ...alive, gen: null } } } },
    { verdict: "pass", drain: true },
  ],
  ["it waits while the API is unreachable", { facts: outage }, { verdict: "wait" }],
  [
    "the API is unreachable after a failed bootstrap",
    { facts: outage, everComplete: false, how: "leave" },
    { verdict: "pass", rule: "G3" },
  ],
  ["the same, but it is only replaced", { facts: outage, everComplete: false, how: "replace" }, { verdict: "wait" }],
  [
    "a cluster that was never ready has no workloads",
    { facts: { ...facts, complete: false }, everComplete: false },
    { verdict: "pass", drain: false },
  ],
  ["torn down by this run", { tornDown: true, facts: outage }, { verdict: "pass", rule: "G3" }],
  ["torn down by an earlier run", { facts: { ...facts, tornDown: true } }, { verdict: "pass", rule: "G3" }],
  ["a teardown skips the drain only for a permanent removal", { tornDown: true, how: "replace" }, { verdict: "pass", drain: true }],
  ["declared lost", { facts: outage, lost: true }, { verdict: "pass", drain: false, rule: "G9" }],
])("%s", (_, change, verdict) => {
  const asked = { node, how: "leave", gen: "g", facts, tornDown: false, everComplete: true, lost: false } as const;
  expect(checkWorker({ ...asked, minReady: null, goingDown: new Set(), ...change })).toMatchObject(verdict);
});

const three: Facts = { ...facts, nodes: { w: alive, x: alive, y: alive, other: { ...alive, pool: "v" } } };
const but = (x: Partial<NodeFacts>): Facts => ({ ...three, nodes: { ...three.nodes, x: { ...alive, ...x } } });
it.each<[string, Partial<WorkerCheckInput>, object]>([
  ["as many others as have to stay", {}, { verdict: "pass", drain: true }],
  [
    "one too few",
    { minReady: 3 },
    { verdict: "wait", reason: expect.stringMatching(/^2 other workers of w are Ready, and 3 are required/) },
  ],
  ["another is not Ready", { facts: but({ ready: false }) }, { verdict: "wait" }],
  ["another is being drained", { facts: but({ draining: true }) }, { verdict: "wait" }],
  ["another goes in this run", { goingDown: new Set(["x"]) }, { verdict: "wait" }],
  [
    "removing a node that is not Ready costs no capacity",
    { minReady: 3, facts: { ...three, nodes: { ...three.nodes, w: { ...alive, ready: false } } } },
    { verdict: "pass" },
  ],
  ["a scale-down is not checked", { minReady: 3, how: "leave" }, { verdict: "pass" }],
  ["a surge machine is Ready", { minReady: null, goingDown: new Set(["x", "y"]) }, { verdict: "pass" }],
])("without surge: %s", (_, change, verdict) => {
  const pool = { ...node, pool: "w" };
  const asked = { node: pool, how: "replace", gen: "g", facts: three, tornDown: false, everComplete: true, lost: false } as const;
  expect(checkWorker({ ...asked, minReady: 2, goingDown: new Set(), ...change })).toMatchObject(verdict);
});
