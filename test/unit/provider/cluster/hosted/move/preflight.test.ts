import { expect, it } from "vitest";
import { moveBlocker } from "../../../../../../provider/cluster/hosted/move/preflight.js";
import { type FactsChange, healthy } from "../../../../../support/fixtures/facts.js";

const heldBy = (holder: string): FactsChange => ({ lease: { holder, drained: false, ageSec: 1 } });
const rotation = (state: string, waits: string | null = null): FactsChange => ({
  nodes: { b: { trust: { number: 1, state, waits, document: true } } },
});
const blocker = (change: FactsChange, hasNode = true) => moveBlocker({ facts: healthy(change), version: "1.36.3", hasNode });

it.each<[FactsChange, string]>([
  [{ etcd: { a: null, b: null, c: null } }, "no member of the control plane has reported"],
  [{ etcd: { c: "learner" } }, "c is still joining etcd"],
  [{ etcd: { c: "disputed" } }, "unreachable"],
  [heldBy("b"), "b is being replaced"],
  [{ nodes: { a: { version: "1.35.1" } } }, "a does not run Kubernetes 1.36.3"],
  [rotation("promote"), "a CA rotation is in progress on b"],
  [rotation("retire", "etcd"), "a CA rotation is in progress on b"],
])("refuses %j", (change, words) => expect(blocker(change)).toContain(words));

it("refuses a cluster without a node for the tunnel", () => expect(blocker({}, false)).toContain("add a worker"));

it.each([{}, heldBy("gone"), heldBy("migrated/shard/eu"), rotation("retire")])("passes %j", (change) => expect(blocker(change)).toBeNull());
