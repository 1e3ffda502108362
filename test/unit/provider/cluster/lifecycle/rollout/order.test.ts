import { describe, expect, it } from "vitest";
import type { Facts } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { decideUpdate, nodesOf, type UpdateInput } from "../../../../../../provider/cluster/lifecycle/rollout/order.js";
import { healthy, nodeFacts, silent } from "../../../../../support/fixtures/facts.js";

const roster = { a: "r2", b: "r2", c: "r2" };
const input = (over: Partial<UpdateInput> = {}): UpdateInput => ({
  name: "a",
  role: "control-plane",
  pool: "cp",
  version: "1.36.3",
  current: "r1",
  wanted: "r2",
  unknownInput: false,
  facts: healthy(),
  members: ["a", "b", "c"],
  roster,
  inOneApply: false,
  ...over,
});
const lease = (holder: string, over = {}) => ({ holder, drained: false, ageSec: 5, ...over });
const never: Facts = { ...silent({}, []), born: false, complete: false };

type Row = readonly [what: string, over: Partial<UpdateInput>, action: string, rule: number, reason?: RegExp];
const rows: readonly Row[] = [
  ["a machine that is being created", { current: null, facts: null }, "take", 1],
  ["a new machine also while the API is unreachable", { current: null, facts: silent() }, "take", 1],
  ["an unknown input, whatever the facts", { unknownInput: true }, "no-op", 2],
  ["the revision it has", { current: "r2" }, "keep", 3],
  ["the revision it has, before anything was read", { current: "r2", facts: null }, "keep", 3],
  ["restore, and the API is unreachable", { restoring: true, facts: silent() }, "take", 0],
  ["restore, the cluster lives, the window is closed", { restoring: true, facts: healthy({ windowOpen: false }) }, "take", 0],
  ["restore, half of it done", { restoring: true, facts: healthy({ lease: lease("b"), etcd: { b: "dead" } }) }, "take", 0],
  ["restore, never read", { restoring: true, facts: null }, "take", 0],
  ["restore: this machine was made for it", { restoring: true, current: "r2", facts: silent() }, "keep", 3],
  ["restore, an input is unknown", { restoring: true, unknownInput: true }, "no-op", 2],
  ["no facts: refresh was off since the cluster was made", { facts: null }, "wait", 4, /has not been read/],
  ["a bootstrap that has not become ready", { facts: healthy({ complete: false }) }, "take", 5],
  ["a bootstrap whose API never answered: a wrong flag is corrected", { facts: never }, "take", 5],
  ["a bootstrap outside its window", { facts: healthy({ complete: false, windowOpen: false }) }, "take", 5],
  ["an API that was seen once and is unreachable now", { facts: { ...never, born: true } }, "wait", 6, /refused the connection/],
  ["a living cluster that does not answer", { facts: silent() }, "wait", 6, /refused the connection/],
  [
    "a killed run: the machine has it, the state does not say so",
    { facts: healthy({ nodes: { a: { release: "r2" } }, etcd: { b: "dead" } }) },
    "take",
    7,
  ],
  ["its member is dead", { facts: healthy({ etcd: { a: "dead" }, windowOpen: false }) }, "take", 8],
  ["its member has gone from etcd", { facts: healthy({ etcd: { a: null } }) }, "take", 8],
  ["two are dead: both may", { name: "b", facts: healthy({ etcd: { a: "dead", b: "dead" } }) }, "take", 8],
  ["it is being replaced and does not become Ready", { facts: healthy({ lease: lease("a"), nodes: { a: { ready: false } } }) }, "take", 8],
  [
    "it is being replaced, votes, and another is dead: it would be the second",
    { facts: healthy({ lease: lease("a"), nodes: { a: { ready: false } }, etcd: { b: "dead" } }) },
    "wait",
    10,
    /etcd member b is unreachable/,
  ],
  [
    "the only control plane node was given a revision that never came up",
    { current: "r-typo", members: ["a"], roster: { a: "r2" }, facts: silent({}, ["a"]) },
    "take",
    8,
  ],
  [
    "the only control plane node, alive when it was last seen",
    { members: ["a"], roster: { a: "r2" }, facts: silent({}, ["a"]) },
    "wait",
    6,
  ],
  ["one of three that never came up, API unreachable", { current: "r-typo", facts: silent() }, "wait", 6],
  [
    "somebody in etcd who is not configured any more",
    { members: ["a", "b"], roster: { a: "r2", b: "r2" } },
    "wait",
    9,
    /c must leave etcd first/,
  ],
  ["another member is dead", { facts: healthy({ etcd: { c: "dead" } }) }, "wait", 10, /etcd member c is unreachable/],
  ["two others are dead", { facts: healthy({ etcd: { b: "dead", c: "dead" } }) }, "wait", 10, /etcd members b, c are unreachable/],
  ["another member is disputed", { facts: healthy({ etcd: { c: "disputed" } }) }, "wait", 10, /c is unreachable/],
  ["its own member is disputed: no reason to hurry", { facts: healthy({ etcd: { a: "disputed" }, windowOpen: false }) }, "wait", 13],
  ["another member is only a learner", { facts: healthy({ etcd: { c: "learner" } }) }, "wait", 10, /c is unreachable/],
  ["one is to join first", { facts: healthy({ etcd: { c: null }, nodes: { c: null } }) }, "wait", 10, /c must join etcd first/],
  ["another is being replaced", { facts: healthy({ lease: lease("b") }) }, "wait", 10, /b is being replaced or removed/],
  ["its own lease, Ready again", { facts: healthy({ lease: lease("a") }) }, "take", 15],
  ["the lease of one who has left for good", { facts: healthy({ lease: lease("d") }) }, "take", 15],
  ["no node reports on etcd", { facts: { ...healthy(), etcd: {} } }, "wait", 10, /no control plane node has reported/],
  [
    "another runs it and is not Ready",
    { facts: healthy({ nodes: { b: { release: "r2", ready: false } } }) },
    "wait",
    11,
    /b has the new revision but is not Ready/,
  ],
  [
    "a closed window",
    { facts: healthy({ windowOpen: false, windowOpens: "2026-12-01T02:00Z" }) },
    "wait",
    13,
    /opens at 2026-12-01T02:00Z/,
  ],
  [
    "a window that was changed since the cluster was read",
    { facts: healthy({ windowOpen: false, windowNew: true }) },
    "wait",
    13,
    /window changed/,
  ],
  ["in one apply, all Ready", { name: "c", inOneApply: true }, "take", 14],
  [
    "in one apply, one of them is not Ready",
    { name: "b", inOneApply: true, facts: healthy({ nodes: { c: { ready: false } } }) },
    "wait",
    15,
  ],
  ["the first by name", {}, "take", 15],
  ["the second by name", { name: "b" }, "wait", 15],
  ["the second when the first has it", { name: "b", facts: healthy({ nodes: { a: { release: "r2" } } }) }, "take", 15],
  ["not Ready goes before Ready", { name: "c", facts: healthy({ nodes: { c: { ready: false } } }) }, "take", 15],
  ["Ready waits for the one that is not", { facts: healthy({ nodes: { c: { ready: false } } }) }, "wait", 15],
  ["edited twice: the first goes again", { wanted: "r3", current: "r2", roster: { a: "r3", b: "r3", c: "r3" } }, "take", 15],
];

describe("control plane", () => {
  for (const [what, over, action, rule, reason] of rows) {
    it(what, () => {
      const decision = decideUpdate(input(over));
      expect([decision.action, decision.rule]).toEqual([action, rule]);
      if (reason) expect(decision.reason).toMatch(reason);
    });
  }

  it("lets exactly one of three healthy ones take it, whatever their states say", () => {
    const taking = ["a", "b", "c"].filter((name) => decideUpdate(input({ name })).action === "take");
    expect(taking).toEqual(["a"]);
  });
});

const pool = { "w-0": "r2", "w-1": "r2", "w-2": "r2" };
const workers = (over: Parameters<typeof healthy>[0] = {}): Facts =>
  healthy({
    ...over,
    nodes: {
      "w-0-0aaaa": nodeFacts({ pool: "w" }),
      "w-1-0bbbb": nodeFacts({ pool: "w" }),
      "w-2-0cccc": nodeFacts({ pool: "w" }),
      ...over.nodes,
    },
  });
const worker = (over: Partial<UpdateInput> = {}): UpdateInput =>
  input({ name: "w-0", role: "worker", pool: "w", roster: pool, facts: workers(), ...over });

const workerRows: readonly Row[] = [
  ["the first by name", {}, "take", 15],
  ["the second by name", { name: "w-1" }, "wait", 15],
  ["two at once: the second", { name: "w-1", atOnce: 2 }, "take", 15],
  ["two at once: the third", { name: "w-2", atOnce: 2 }, "wait", 15],
  ["none at once counts as one", { atOnce: 0 }, "take", 15],
  ["in one apply control plane nodes go; workers go by their number", { name: "w-2", atOnce: 2, inOneApply: true }, "wait", 15],
  [
    "two at once, one is missing already: the first",
    { name: "w-0", atOnce: 2, facts: workers({ nodes: { "w-2-0cccc": null } }) },
    "take",
    15,
  ],
  [
    "two at once, one is missing already: the second",
    { name: "w-1", atOnce: 2, facts: workers({ nodes: { "w-2-0cccc": null } }) },
    "wait",
    15,
  ],
  ["a control plane node is down: no matter of workers", { facts: workers({ etcd: { c: "dead" } }) }, "take", 15],
  ["a control plane node has not reached its version", { version: "1.37.2" }, "wait", 12, /a, b, c are not at 1.37.2/],
  [
    "one of them has",
    { version: "1.37.2", facts: workers({ nodes: { a: { version: "1.37.2" }, b: { version: "1.37.2" } } }) },
    "wait",
    12,
    /\(c is not at 1.37.2/,
  ],
  ["control plane nodes are newer", { version: "1.35.9" }, "take", 15],
  ["a control plane node without a Node", { facts: workers({ nodes: { b: null } }) }, "wait", 12, /\(b is not at/],
  ["control plane nodes of different revisions, as they always are", { facts: workers({ nodes: { a: { release: "rx" } } }) }, "take", 15],
  [
    "one that has it is not Ready",
    { name: "w-1", atOnce: 3, facts: workers({ nodes: { "w-0-0aaaa": { release: "r2", ready: false } } }) },
    "wait",
    11,
  ],
  ["its replacement stands already", { facts: workers({ nodes: { "w-0-0dddd": { release: "r2" } } }) }, "take", 7],
  ["a closed window", { facts: workers({ windowOpen: false }) }, "wait", 13],
  ["its machine has vanished", { name: "w-2", facts: workers({ nodes: { "w-2-0cccc": null } }) }, "take", 15],
];

describe("worker", () => {
  for (const [what, over, action, rule, reason] of workerRows) {
    it(what, () => {
      const decision = decideUpdate(worker(over));
      expect([decision.action, decision.rule]).toEqual([action, rule]);
      if (reason) expect(decision.reason).toMatch(reason);
    });
  }

  it("is told from a worker whose name begins with its own", () => {
    const facts = workers({ nodes: { "w-0-0-0eeee": nodeFacts({ release: "r9" }), "w-0-store": nodeFacts({ release: "r8" }) } });
    expect(nodesOf(facts, "worker", "w-0").map((node) => node.release)).toEqual(["r1"]);
  });
});
