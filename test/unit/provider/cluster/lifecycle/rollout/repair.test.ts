import { describe, expect, it } from "vitest";
import type { NodeFacts } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { dueForRepair, notReadyOf } from "../../../../../../provider/cluster/lifecycle/rollout/repair.js";
import { type FactsChange, healthy, nodeFacts } from "../../../../../support/fixtures/facts.js";

const worker = (over: Partial<NodeFacts> = {}): NodeFacts => nodeFacts({ pool: "web", release: "r2", ...over });
const sick = (notReadySec: number, over: Partial<NodeFacts> = {}): NodeFacts => worker({ ready: false, notReadySec, ...over });
const web = (n: number, end = "00000"): string => `demo-web-a-${n}-${end}`;
const roster = [0, 1, 2, 3].map((n) => `demo-web-a-${n}`);

/** Three control plane nodes and four workers that serve, but for what is said. */
const due = (nodes: FactsChange["nodes"], over: FactsChange = {}, atOnce = 1): readonly string[] => {
  const all = { ...Object.fromEntries(roster.map((_, n) => [web(n), worker()])), ...nodes };
  return dueForRepair(notReadyOf(healthy({ ...over, nodes: all }), roster), 30, atOnce);
};

describe("a machine whose Node stays NotReady", () => {
  it("is due when its time is over, and not before", () => {
    expect(due({})).toEqual([]);
    expect(due({ [web(1)]: sick(1799) })).toEqual([]);
    expect(due({ [web(1)]: sick(1800) })).toEqual(["demo-web-a-1"]);
  });

  it("is one of as many as may be missing: the longest first, and those that are being replaced count", () => {
    const two = { [web(1)]: sick(2000), [web(2)]: sick(3000) };
    expect(due(two)).toEqual(["demo-web-a-2"]);
    expect(due(two, {}, 2)).toEqual(["demo-web-a-2", "demo-web-a-1"]);
    expect(due({ ...two, [web(3)]: sick(10) }, {}, 2)).toEqual(["demo-web-a-2"]);
    expect(due({ [web(1)]: sick(2000), [web(3)]: sick(10) })).toEqual([]);
  });

  it("is not due while most nodes are NotReady: then it is not the machines", () => {
    const three = { [web(0)]: sick(2000), [web(1)]: sick(2000), [web(2)]: sick(2000) };
    expect(due(three, {}, 4)).toHaveLength(3);
    const most = { ...three, a: { ready: false, notReadySec: 2000 } };
    expect(due(most, {}, 4)).toEqual([]);
  });

  it("is half of a cluster of two, which is not most", () => {
    const facts = healthy({ nodes: { [web(0)]: sick(2000) } }, ["a"]);
    expect(dueForRepair(notReadyOf(facts, ["demo-web-a-0"]), 30, 1)).toEqual(["demo-web-a-0"]);
  });

  it.each([
    ["its replacement serves", { [web(1)]: sick(2000), [web(1, "11111")]: worker() }],
    ["its replacement has not had its time", { [web(1)]: sick(2000), [web(1, "11111")]: sick(60) }],
    ["somebody drains it", { [web(1)]: sick(2000, { draining: true }) }],
    ["a new bootstrap token lets it back in", { [web(1)]: sick(2000, { lockedOut: true }) }],
    [
      "the operator works on it",
      { [web(1)]: sick(2000, { health: { problems: [], healed: [], selfHeal: true, maintenance: "ann, disk" } }) },
    ],
    ["nobody knows since when", { [web(1)]: worker({ ready: false }) }],
    ["it has no Node", { [web(1)]: null }],
  ])("is left alone while %s", (_, nodes) => {
    expect(due(nodes)).toEqual([]);
  });

  it.each([
    ["does not answer", { reachable: false }],
    ["is not ready", { complete: false }],
    ["is torn down", { tornDown: true }],
  ])("is left alone while its cluster %s", (_, over) => {
    expect(due({ [web(1)]: sick(2000) }, over)).toEqual([]);
  });
});
